import { integer } from './scale';
import { needsMajority, voterCount } from './server-conditions';
import type { SetView } from './set-view';
import { tolerated } from '../identity/quorum';
import { map } from '../values/json';

/** The minor version from which `maxUnavailable` is kept by itself (gate MaxUnavailableStatefulSet). */
export const MAX_UNAVAILABLE = 37;

/** Whether the controller rolls updates out by itself: RollingUpdate is also the default. */
export function rolls(set: SetView): boolean {
  return (map(set.spec.updateStrategy).type || 'RollingUpdate') === 'RollingUpdate';
}

/** `updateStrategy.rollingUpdate`; empty when it is missing or no object. */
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

/** How many members a rolling update takes down at once: percentages round down here, to one at least. */
export function takenDown(set: SetView, replicas = set.replicas): number {
  const value = rolls(set) ? rollingUpdate(set).maxUnavailable : undefined;
  const percent = typeof value === 'string' ? /^([0-9]+)%$/.exec(value) : null;
  return Math.max(1, percent ? Math.floor((Number(percent[1]) * replicas) / 100) : (integer(value) ?? 1));
}

/** Whether `maxUnavailable`, where it is in force, takes more members than a quorum tolerates. */
export function takesQuorum(set: SetView, minor: number): boolean {
  return minor >= 35 && takenDown(set) > 1 && takenDown(set) > tolerated(voterCount(set)) && needsMajority(set);
}

/** Whether an API server that knows `maxUnavailable` takes the value: a positive whole number, or 1% to 100%. */
export function isMaxUnavailable(value: unknown): boolean {
  const percent = typeof value === 'string' ? /^([0-9]+)%$/.exec(value) : null;
  return percent
    ? Number(percent[1]) >= 1 && Number(percent[1]) <= 100
    : Number.isInteger(value) && (value as number) >= 1;
}
