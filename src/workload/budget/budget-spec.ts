import { majority, scaled } from '../../model/identity/quorum';
import { withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

/** The availability requirement that a `Disruption` expresses. */
export interface BudgetIntent {
  readonly minAvailable?: number | string;
  readonly maxUnavailable?: number | string;
  /** Keeps ⌊n/2⌋+1 pods available. */
  readonly majority?: boolean;
  /** Keeps all pods available, which blocks every drain. */
  readonly everyMember?: boolean;
}

export interface BudgetModel {
  readonly intent: BudgetIntent;
  /** The number of pods, or the minimum if the workload is autoscaled. */
  readonly replicas: number;
  readonly selector: kube.LabelSelector;
  readonly unhealthyPodEvictionPolicy?: string;
}

/**
 * Converts percentages to integers, which makes the rounding visible: Kubernetes rounds up, so `maxUnavailable: 34%`
 * allows evicting two of three pods.
 */
export function disruptionBudgetSpec(model: BudgetModel): kube.PodDisruptionBudgetSpec {
  const { intent, replicas } = model;
  let { minAvailable } = intent;
  if (intent.everyMember) minAvailable = replicas;
  else if (intent.majority) minAvailable = majority(replicas);
  return withoutUndefined<kube.PodDisruptionBudgetSpec>({
    maxUnavailable:
      minAvailable === undefined ? (scaled(intent.maxUnavailable, replicas) ?? intent.maxUnavailable) : undefined,
    minAvailable: minAvailable === undefined ? undefined : (scaled(minAvailable, replicas) ?? minAvailable),
    selector: model.selector,
    unhealthyPodEvictionPolicy: model.unhealthyPodEvictionPolicy,
  });
}
