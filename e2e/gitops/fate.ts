import { KubernetesObject } from '../control-plane/resource-paths';

/** A summary of what has happened to the objects. */
export type Fate = 'kept' | 'deleted' | 'some deleted';

/** Those that nobody has deleted; one that is being deleted is lost already. */
export function uids(objects: readonly KubernetesObject[]): string[] {
  return objects.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.uid);
}

/** @param before and after: their uids, since another object of the same name is another object */
export function fate(before: readonly string[], after: readonly string[]): Fate {
  const left = before.filter((uid) => after.includes(uid)).length;
  if (left === before.length) return 'kept';
  return left === 0 ? 'deleted' : 'some deleted';
}
