import { withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

export interface SpreadConstraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly whenUnsatisfiable: string;
  readonly minDomains?: number;
  readonly selector?: Readonly<Record<string, string>>;
}

/** Each constraint counts the StatefulSet's own pods, unless it has its own selector. */
export function spreadConstraints(
  constraints: readonly SpreadConstraint[],
  selector: kube.LabelSelector,
): kube.TopologySpreadConstraint[] {
  return constraints.map((constraint) =>
    withoutUndefined<kube.TopologySpreadConstraint>({
      labelSelector: constraint.selector ? { matchLabels: constraint.selector } : selector,
      maxSkew: constraint.maxSkew,
      minDomains: constraint.minDomains,
      topologyKey: constraint.topologyKey,
      whenUnsatisfiable: constraint.whenUnsatisfiable,
    }),
  );
}
