import type { SetView } from './set-view';

/** The ordinals that can have a pod, up to the maximum of an autoscaler. */
export interface OrdinalRange {
  readonly first: number;
  readonly last: number;
}

/** Undefined if the manifests do not specify the number of replicas, or the StatefulSet is scaled to zero. */
export function ordinalRange(set: SetView): OrdinalRange | undefined {
  const { autoscaler, start } = set;
  if (!set.replicasWritten && !autoscaler && !set.range) return undefined;
  const max = autoscaler?.spec?.maxReplicas ?? set.range?.[1];
  const count = Math.max(set.replicas, Number.isInteger(max) ? max : 0);
  return count > 0 ? { first: start, last: start + count - 1 } : undefined;
}
