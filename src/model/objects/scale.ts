import type { Autoscaler } from './autoscalers';

/** What the manifests say about the size of a StatefulSet. A `SetView` has all of it. */
export interface Scale {
  readonly replicas: number;
  readonly replicasWritten: boolean;
  readonly range?: readonly [number, number];
  readonly scaler?: Autoscaler;
}

/** The minimum size of a StatefulSet while it is not idle: the minimum of its autoscaler, or else its `replicas`. */
export function fewest(set: Scale): number {
  return set.scaler?.activeMin ?? set.replicas;
}

/** The maximum size of a StatefulSet: the maximum of its autoscaler, or else its `replicas`. */
export function most(set: Scale): number {
  if (set.scaler !== undefined) return set.scaler.max ?? set.replicas;
  return set.replicasWritten ? set.replicas : (set.range?.[1] ?? set.replicas);
}

/** Whether an autoscaler is meant to remove all pods while there is no work. */
export function scalesToZero({ scaler, range }: Scale): boolean {
  return scaler?.min === 0 || range?.[0] === 0;
}

/** The minimum of the autoscaler of a StatefulSet that leaves `replicas` to it. */
export function lowestOfAutoscaler({ scaler, range, replicasWritten }: Scale): number | undefined {
  return replicasWritten ? undefined : (scaler?.min ?? range?.[0]);
}
