import { KubernetesObject } from '../../harness/control-plane/resource-paths';

/** A summary of what has happened to the objects. */
export type Fate = 'kept' | 'deleted' | 'some deleted';

/** The UIDs of the objects that still exist. An object that is terminating counts as deleted. */
export function uids(objects: readonly KubernetesObject[]): string[] {
  return objects.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.uid);
}

/** Compares objects by UID, because a re-created object with the same name is a different object. */
export function fate(before: readonly string[], after: readonly string[]): Fate {
  const left = before.filter((uid) => after.includes(uid)).length;
  if (left === before.length) return 'kept';
  return left === 0 ? 'deleted' : 'some deleted';
}
