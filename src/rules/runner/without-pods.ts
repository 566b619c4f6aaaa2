import { usersOfHost } from '../../model/objects/hosts/host-users';
import { otherBackendOf, runsPods } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import type { Finding } from '../finding';
import { isForeign } from '../rule';

interface Subject {
  readonly finding: Finding;
  readonly object?: Json;
  readonly set?: SetView;
  readonly severityFacts?: { readonly mayFailApply?: boolean };
}

/** Rules whose findings do harm even if no pod runs: an apply fails, overwrites an object, or deletes PVCs. */
const EVEN_WITHOUT_PODS: ReadonlySet<string> = new Set([
  'duplicate-object',
  'pvc-name-collision',
  'pvc-when-deleted-delete',
  'pvc-when-scaled-delete',
  'selector-labels-stable',
  'unknown-field',
  'vct-labels-stable',
  'vct-metadata-owner',
  'vct-type-written',
  'missing-value',
  'workload-selector-overlap',
  'autoscaler-target-exists',
  'protection-matches-set',
  'protection-survives-prune',
]);

/** Whether a finding concerns only the pods of a StatefulSet that runs none. */
export function concernsOnlyAbsentPods({ finding, object, set, severityFacts }: Subject): boolean {
  if (finding.severity === 'info' || set === undefined || runsPods(set)) return false;
  if (severityFacts?.mayFailApply || isForeign(finding.ruleId) || EVEN_WITHOUT_PODS.has(finding.ruleId)) return false;
  return isOnlyFor(set, object);
}

function isOnlyFor(set: SetView, object: Json): boolean {
  if (object.kind !== 'Service') return object === set.object;
  const hasUsers = usersOfHost(set.all, set.namespace, object.metadata?.name).length > 0;
  return !hasUsers && otherBackendOf(object, set) === undefined;
}
