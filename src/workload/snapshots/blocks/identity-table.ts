import { POD_NAME_LABEL } from '../../../model/identity/labels';
import { Names, hostFqdn, peerFqdn, peerServiceName } from '../../../model/identity/names';
import { ordinals } from '../../../model/identity/ordinals';
import { majority, scaled } from '../../../model/identity/quorum';
import { strategyOf } from '../../../model/objects/disruption/update-order';
import { updatedOrdinals } from '../../../model/objects/disruption/update-strategy';
import { voterCount } from '../../../model/objects/servers/server-conditions';
import { SetView } from '../../../model/objects/set-view';

export interface IdentityRow {
  readonly ordinal: number;
  readonly pod: string;
  readonly fqdn: string;
  /** The DNS name of the pod's peer Service, if it has one. */
  readonly peer?: string;
  readonly claims: readonly string[];
  /** Whether the pod exists only when an autoscaler scales above the minimum. */
  readonly scaled?: true;
}

/** A summary of one StatefulSet: its names, and the order in which its pods start and stop. */
export interface IdentityTable {
  readonly podManagementPolicy: string;
  readonly updateStrategy: string;
  readonly selector: string;
  /**
   * The replica range of an autoscaled StatefulSet. The PodDisruptionBudget and the orders are shown for the minimum.
   */
  readonly replicas?: string;
  readonly pods: readonly IdentityRow[];
  /** `start`, `update` and `scaleDown` each describe the order of the pods in that operation. */
  readonly start: string;
  readonly update: string;
  readonly scaleDown: string;
}

/** @param namespace the namespace to use in DNS names */
export function identityTable(set: SetView, namespace: string, domain: string): IdentityTable {
  const names: Names = { set: set.name, service: set.serviceName ?? '', namespace, domain };
  const all = ordinals(set.start, set.replicas);
  const range = set.replicasWritten ? undefined : set.range;
  const possible = range ? ordinals(set.start, Math.max(range[1], set.replicas)) : all;
  return {
    podManagementPolicy: set.parallel ? 'Parallel' : 'OrderedReady',
    updateStrategy: strategy(set),
    selector: selectorText(set.selector),
    ...(range ? { replicas: `${range[0]} to ${range[1]}` } : {}),
    pods: possible.map((ordinal, i) => ({
      ordinal,
      pod: set.podName(ordinal),
      fqdn: hostFqdn(names, set.podName(ordinal)),
      ...(hasPeer(set, set.podName(ordinal)) ? { peer: peerFqdn(names, set.podName(ordinal)) } : {}),
      claims: set.claims.map((_, claim) => set.claimName(set.claimNameAt(claim), ordinal)),
      ...(i < all.length ? {} : { scaled: true }),
    })),
    start: startOrder(set),
    update: updateOrder(set),
    scaleDown: order([...all].reverse(), set.parallel, 'all surplus ones at once', 'each when the one before is gone'),
  };
}

function hasPeer(set: SetView, pod: string): boolean {
  return set.all.find('Service', set.namespace, peerServiceName(pod))?.spec?.selector?.[POD_NAME_LABEL] === pod;
}

function strategy(set: SetView): string {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  if (strategyOf(set.spec) !== 'RollingUpdate') return type;
  return rollingUpdate?.partition
    ? `RollingUpdate from ordinal ${set.start + rollingUpdate.partition}`
    : 'RollingUpdate';
}

function startOrder(set: SetView): string {
  return order(ordinals(set.start, set.replicas), set.parallel, 'all at once', 'each when the one before is ready');
}

function updateOrder(set: SetView): string {
  const type = strategyOf(set.spec);
  if (type === 'OnDelete') return 'when a pod is deleted';
  if (type === 'Recreate' && set.replicas > 1) {
    return `all stop at once; when the last is gone, start ${startOrder(set)}`;
  }
  return order(updatedOrdinals(set), false, '', 'each when the one before is ready');
}

function order(sequence: readonly number[], parallel: boolean, together: string, apart: string): string {
  if (sequence.length === 0) return 'none';
  const text = sequence.length > 8 ? [...sequence.slice(0, 3), '…', sequence[sequence.length - 1]] : sequence;
  if (sequence.length === 1) return `${text[0]}`;
  return parallel ? `${text.join(' ')}, ${together}` : `${text.join(', then ')}, ${apart}`;
}

export function selectorText(selector: any): string {
  const labels = Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
  const expressions = (selector?.matchExpressions ?? []).map((e: any) =>
    `${e.key} ${e.operator} ${(e.values ?? []).join('|')}`.trim(),
  );
  return [...labels.sort(), ...expressions].join(', ');
}

export function budgetText(budget: any, set: SetView): string {
  const { minAvailable, maxUnavailable, unhealthyPodEvictionPolicy: policy } = budget.spec ?? {};
  const n = set.replicas;
  const least = minAvailable !== undefined ? scaled(minAvailable, n) : n - (scaled(maxUnavailable, n) ?? n);
  const allowed = least === undefined ? '?' : Math.max(0, n - Math.max(0, least));
  const said = minAvailable !== undefined ? `minAvailable ${minAvailable}` : `maxUnavailable ${maxUnavailable}`;
  const voters = voterCount(set);
  const quorum = set.quorum ? `, a majority is ${majority(voters)}${voters < n ? ` of ${voters} voters` : ''}` : '';
  return `${said} of ${n}: a drain may take ${allowed}${quorum}${policy ? ` (${policy})` : ''}`;
}

/** Formats rows as lines whose columns are aligned. */
export function aligned(rows: readonly string[][]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]))
      .join('  ')
      .trimEnd(),
  );
}
