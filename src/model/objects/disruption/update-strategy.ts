import { tolerated } from '../../identity/quorum';
import { integer, map } from '../../values/json';
import { needsMajority, voterCount } from '../servers/server-conditions';
import type { SetView } from '../set-view';

/** The first minor version that enables `maxUnavailable` by default (gate MaxUnavailableStatefulSet). */
export const MAX_UNAVAILABLE = 37;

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

/** How many pods a rolling update takes down at once. Percentages round down, to a minimum of one. */
export function podsUpdatedAtOnce(set: SetView, replicas = set.replicas): number {
  const value = rolls(set) ? rollingUpdate(set).maxUnavailable : undefined;
  const percent = typeof value === 'string' ? /^([0-9]+)%$/.exec(value) : null;
  return Math.max(1, percent ? Math.floor((Number(percent[1]) * replicas) / 100) : (integer(value) ?? 1));
}

/** Whether `maxUnavailable`, if it takes effect, lets an update take down more pods than the quorum tolerates. */
export function updateCanLoseQuorum(set: SetView, minor: number): boolean {
  return (
    minor >= 35 &&
    podsUpdatedAtOnce(set) > 1 &&
    podsUpdatedAtOnce(set) > tolerated(voterCount(set)) &&
    needsMajority(set)
  );
}

/** Whether a value is valid for a StatefulSet's `maxUnavailable`: a positive integer, or 1% to 100%. */
export function isMaxUnavailable(value: unknown): boolean {
  const percent = typeof value === 'string' ? /^([0-9]+)%$/.exec(value) : null;
  return percent
    ? Number(percent[1]) >= 1 && Number(percent[1]) <= 100
    : Number.isInteger(value) && (value as number) >= 1;
}
