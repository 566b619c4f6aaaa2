import { withoutUndefined } from './json';
import type * as kube from './kubernetes';
import { majority, scaled } from '../../model/identity/quorum';

/** What the application needs, as `Disruption` says it. */
export interface BudgetIntent {
  readonly minAvailable?: number | string;
  readonly maxUnavailable?: number | string;
  /** Keep ⌊n/2⌋+1. */
  readonly majority?: boolean;
  /** Keep every one of them: no drain passes. */
  readonly everyMember?: boolean;
}

export interface BudgetModel {
  readonly intent: BudgetIntent;
  /** How many pods there are (at least). */
  readonly replicas: number;
  readonly selector: kube.LabelSelector;
  readonly unhealthyPodEvictionPolicy?: string;
}

/**
 * Always integers: the controller rounds percentages up, which for `maxUnavailable` takes a quorum of three with 34 %.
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
