import type { SetView } from './set-view';
import { map } from '../values/json';

/** The minimum size of a StatefulSet: its autoscaler's `minReplicas`, or else its `replicas`. */
export function fewest(set: SetView): number {
  const autoscaler = set.autoscaler;
  return autoscaler === undefined ? set.replicas : (integer(map(autoscaler.spec).minReplicas) ?? 1);
}

/** The maximum size of a StatefulSet: its autoscaler's `maxReplicas`, or else its `replicas`. */
export function most(set: SetView): number {
  const autoscaler = set.autoscaler;
  if (autoscaler !== undefined) return integer(map(autoscaler.spec).maxReplicas) ?? set.replicas;
  return set.replicasWritten ? set.replicas : (set.range?.[1] ?? set.replicas);
}

export function integer(value: unknown): number | undefined {
  return Number.isInteger(value) ? (value as number) : undefined;
}
