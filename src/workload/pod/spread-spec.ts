import { selects } from '../../model/values/selector';
import { withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';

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

/** What identifies the pods of a StatefulSet in a term of an affinity. */
export interface OwnPods {
  readonly selector: kube.LabelSelector;
  readonly namespace?: string;
}

/**
 * Adds a preferred anti-affinity by host name to the user's affinities. If they already say whether these pods share
 * a node, they stay as they are, because another term would only restart the pods or contradict them.
 */
export function preferringOwnNodes(affinity: kube.Affinity | undefined, own: OwnPods): kube.Affinity | undefined {
  const { podAffinity, podAntiAffinity } = affinity ?? {};
  const terms = [podAffinity, podAntiAffinity].flatMap((kind) => [
    ...(kind?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(kind?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ]);
  if (terms.some((term) => term.topologyKey === HOSTNAME_LABEL && isAbout(own, term))) return affinity;
  const preferred = [
    ...(podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []),
    { podAffinityTerm: { labelSelector: own.selector, topologyKey: HOSTNAME_LABEL }, weight: 100 },
  ];
  return {
    ...affinity,
    podAntiAffinity: { ...podAntiAffinity, preferredDuringSchedulingIgnoredDuringExecution: preferred },
  };
}

function isAbout(
  own: OwnPods,
  { labelSelector, namespaces }: kube.WeightedPodAffinityTerm['podAffinityTerm'],
): boolean {
  const inNamespace = namespaces?.some((name) => name === own.namespace) ?? true;
  return inNamespace && selects(labelSelector, own.selector.matchLabels ?? {});
}
