// Recognizes the objects that are probably never applied as they are written.
import type { Group } from './groups';
import type { LoadedObject } from './load';
import type { Source } from './source';
import { podSpecOf } from '../../../model/objects/workloads';
import { type Json, list, map } from '../../../model/values/json';

/**
 * The objects in files that their kustomization does not list, and in components that nothing includes. Whoever names a
 * file may apply it by hand, so its objects are left out.
 */
export function unusedObjects(groups: readonly Group[]): Set<Json> {
  return new Set(groups.flatMap(unusedIn).map(({ object }) => object));
}

function unusedIn({ kind, hindrance, top, objects }: Group): LoadedObject[] {
  if (kind === 'unlisted') return objects.filter(({ source }) => wasFound(source));
  const isUnusedComponent = hindrance?.cause === 'component' && wasFound(top!.source);
  return isUnusedComponent ? objects.filter(({ source }) => source.origin !== 'argument') : [];
}

/** Whether a workload has neither a selector nor an image, like a patch or a fragment for server-side apply. */
export function isPartial(object: Json): boolean {
  const pod = object?.kind === 'Pod' ? undefined : podSpecOf(object);
  if (pod === undefined || isSet(map(object.spec).selector)) return false;
  return ![...list(pod.containers), ...list(pod.initContainers)].some((container) => isSet(container?.image));
}

function wasFound({ origin }: Source): boolean {
  return origin === 'directory';
}

function isSet(value: Json): boolean {
  return value !== undefined && value !== null;
}
