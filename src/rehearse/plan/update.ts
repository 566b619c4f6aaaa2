// Decides what an update to the second input does, apart from applying its objects.
import type { Version } from './version';
import { isKept } from '../../model/objects/pruning';
import { type Json, isSame } from '../../model/values/json';
import { nameOf } from '../names';

export function changesNothing(old: Version, next: Version): boolean {
  const isUnchanged = (object: Json) => isSame(object, counterpartIn(old, object));
  return old.applied.objects.length === next.applied.objects.length && next.applied.objects.every(isUnchanged);
}

/** The template of a Job cannot be changed, so a changed Job is deleted and runs again. */
export function changedJobs(old: Version, next: Version): Json[] {
  return old.applied.ofKind('Job').filter((job) => {
    const later = counterpartIn(next, job);
    return later !== undefined && !isSame(job.spec, later.spec);
  });
}

/** The objects that a GitOps tool would delete, because the new version no longer has them. */
export function prunedObjects(old: Version, next: Version): Json[] {
  return old.applied.objects.filter(
    (object) => counterpartIn(next, object) === undefined && !isKept(object, undefined),
  );
}

function counterpartIn({ applied }: Version, object: Json): Json | undefined {
  const { kind, namespace, name } = nameOf(object);
  return applied.find(kind, namespace, name);
}
