import { Chart } from 'cdk8s';
import { Finding } from '../../rules/finding';
import { ClusterContext } from '../cluster-context';
import type { CheckedConstruct } from './checked-construct';
import { isBelow } from './in-tree';
import type { RenderedApp } from './rendered-app';
import type { Json } from '../../model/values/json';
import { acknowledged } from '../../rules/engine';

interface RenderedSet {
  readonly construct: CheckedConstruct;
  readonly json: Json;
}

const RULE = 'duplicate-object';

/**
 * Warns if two charts declare a StatefulSet with the same namespace and name. It is not an error, because the charts
 * may go to different clusters. There is no warning if their cluster settings differ, or if they set no namespace.
 */
export function acrossCharts(
  rendered: RenderedApp,
  constructs: readonly CheckedConstruct[],
): Array<{ readonly construct: CheckedConstruct; readonly finding: Finding }> {
  const first = new Map<string, RenderedSet>();
  const found: Array<{ construct: CheckedConstruct; finding: Finding }> = [];
  for (const construct of constructs) {
    const { subject } = construct._internals.declaration;
    const json = isBelow(subject, construct) ? rendered.manifestOf(subject) : undefined;
    const { name, namespace } = json?.metadata ?? {};
    if (json?.kind !== 'StatefulSet' || !name || !namespace) continue;
    const set = { construct, json };
    const key = JSON.stringify([construct.node.tryGetContext(ClusterContext.CLUSTER), namespace, name]);
    const other = first.get(key);
    if (!other) first.set(key, set);
    if (
      !other ||
      other.construct._internals.declaration.target !== construct._internals.declaration.target ||
      Chart.of(other.construct) === Chart.of(construct)
    ) {
      continue;
    }
    if ([json, other.json].some((one) => acknowledged(one, RULE) !== undefined)) continue;
    const charts = [other, set].map((one) => JSON.stringify(Chart.of(one.construct).node.path)).join(' and ');
    found.push({
      construct,
      finding: {
        ruleId: RULE,
        severity: 'warning',
        message:
          `the charts ${charts} both declare StatefulSet ${JSON.stringify(name)} in namespace ${JSON.stringify(namespace)}: ` +
          'if both are applied to one cluster, the second silently overwrites the first',
        fix: 'give one of them another name or namespace; or, if the charts are for different clusters, set ClusterContext.CLUSTER to a different name on each chart, or acknowledge this finding',
        apiVersion: json.apiVersion,
        kind: json.kind,
        namespace,
        name,
        path: 'metadata.name',
        acknowledgeable: true,
        constructPath: construct.node.path,
      },
    });
  }
  return found;
}
