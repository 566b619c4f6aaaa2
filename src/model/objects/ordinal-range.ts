import type { SetView } from './set-view';

/** The ordinals that can have a pod, up to the maximum of an autoscaler. */
export interface OrdinalRange {
  readonly first: number;
  readonly last: number;
}

/** Undefined if the manifests do not specify the number of replicas, or the StatefulSet is scaled to zero. */
export function ordinalRange(set: SetView): OrdinalRange | undefined {
  const { scaler, start } = set;
  if (!set.replicasWritten && !scaler && !set.range) return undefined;
  const count = Math.max(set.replicas, scaler?.max ?? set.range?.[1] ?? 0);
  return count > 0 ? { first: start, last: start + count - 1 } : undefined;
}
