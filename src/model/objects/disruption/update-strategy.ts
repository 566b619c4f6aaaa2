import { MAX_UNAVAILABLE, batchSize, updateBatches } from './update-order';
import { tolerated } from '../../identity/quorum';
import { integer, map } from '../../values/json';
import { most } from '../scale';
import { needsMajority, voterCount } from '../servers/server-conditions';
import type { SetView } from '../set-view';

/** Whether the update strategy is RollingUpdate, which is the default. */
export function rolls(set: SetView): boolean {
  return (map(set.spec.updateStrategy).type || 'RollingUpdate') === 'RollingUpdate';
}

/** `updateStrategy.rollingUpdate`; empty if it is missing or not an object. */
export function rollingUpdate(set: SetView): Record<string, any> {
  return map(map(set.spec.updateStrategy).rollingUpdate);
}

/** The partition of a rolling update; 0 is the default. */
export function partition(set: SetView): number {
  return rolls(set) ? (integer(rollingUpdate(set).partition) ?? 0) : 0;
}

/** Whether pods are created one after the other: OrderedReady is also the default. */
export function ordered(set: SetView): boolean {
  return (set.spec.podManagementPolicy || 'OrderedReady') === 'OrderedReady';
}

/** The ordinals of the pods that an update replaces, in its order. */
export function updatedOrdinals(set: SetView): number[] {
  return updateBatches(set.spec, [set.start, set.start + set.replicas]).flat();
}

/** How many pods a rolling update takes down at once, if `maxUnavailable` takes effect. */
export function podsUpdatedAtOnce(set: SetView, replicas = set.replicas, minor = MAX_UNAVAILABLE): number {
  return rolls(set) ? batchSize(set.spec, replicas, Math.max(minor, MAX_UNAVAILABLE)) : 1;
}

/** Whether `maxUnavailable`, if it takes effect, lets an update take down more pods than the quorum tolerates. */
export function updateCanLoseQuorum(set: SetView, minor: number): boolean {
  const taken = podsUpdatedAtOnce(set, set.replicas, minor);
  return minor >= 35 && taken > 1 && taken > tolerated(voterCount(set)) && needsMajority(set);
}

/** Whether an update replaces no pod while one is not ready, even if the new template would repair that pod. */
export function waitsForFailingPod(set: SetView): boolean {
  return ordered(set) && rolls(set);
}

/**
 * Whether a deleted pod can come back with the old template during a rolling update. That holds below a partition.
 * If `type` is stated without `rollingUpdate`, it holds for every ordinal below the number of pods that are still old.
 *
 * @see kubernetes v1.34.3 pkg/controller/statefulset/stateful_set_utils.go (newVersionedStatefulSetPod), and a run of it
 */
export function recreatesOldPods(set: SetView): boolean {
  const { type, rollingUpdate: options } = map(set.spec.updateStrategy);
  return partition(set) > 0 || (type === 'RollingUpdate' && !options && most(set) > 1);
}

/** Whether a value is valid for a StatefulSet's `maxUnavailable`: a positive integer, or 1% to 100%. */
export function isMaxUnavailable(value: unknown): boolean {
  const percent = typeof value === 'string' ? /^([0-9]+)%$/.exec(value) : null;
  return percent
    ? Number(percent[1]) >= 1 && Number(percent[1]) <= 100
    : Number.isInteger(value) && (value as number) >= 1;
}
