import type { SetView } from './set-view';

/** The minimum size of a StatefulSet while it is not idle: the minimum of its autoscaler, or else its `replicas`. */
export function fewest(set: SetView): number {
  return set.scaler?.activeMin ?? set.replicas;
}

/** The maximum size of a StatefulSet: the maximum of its autoscaler, or else its `replicas`. */
export function most(set: SetView): number {
  if (set.scaler !== undefined) return set.scaler.max ?? set.replicas;
  return set.replicasWritten ? set.replicas : (set.range?.[1] ?? set.replicas);
}

/** Whether an autoscaler is meant to remove all pods while there is no work. */
export function scalesToZero({ scaler, range }: SetView): boolean {
  return scaler?.min === 0 || range?.[0] === 0;
}

/** The minimum of the autoscaler of a StatefulSet that leaves `replicas` to it. */
export function lowestOfAutoscaler({ scaler, range, replicasWritten }: SetView): number | undefined {
  return replicasWritten ? undefined : (scaler?.min ?? range?.[0]);
}
