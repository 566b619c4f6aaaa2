import type { Pair } from './pairs';
import { CLASS_ANNOTATION } from '../../model/identity/labels';
import { type Json, list, map, text } from '../../model/values/json';
import { classThatCopies } from '../../software/copying';

/** The class that could copy the data of a StatefulSet which no server class has rendered. */
export function classThatCopiesSet(set: Json): string | undefined {
  const containers = list(set.spec?.template?.spec?.containers).map(map);
  // Earlier releases of the classes have no annotation.
  if (classOf(set) !== undefined || containers.some(({ command }) => list(command)[0] === '/scripts/start.sh')) {
    return undefined;
  }
  return containers.map(({ image }) => classThatCopies(text(image) ?? '')).find((name) => name !== undefined);
}

/** The old StatefulSets whose place a server class takes, under the same name or under another one. */
export function replacedByClass(pairs: readonly Pair[], live: boolean): Json[] {
  const added = new Set(pairs.flatMap(({ old, next }) => (old === undefined ? (classOf(next) ?? []) : [])));
  return pairs.flatMap(({ old, next }) => {
    // What runs in a cluster and is not rendered may be anybody's.
    const successors = next === undefined ? (live ? [] : [...added]) : [classOf(next)];
    if (old?.kind !== 'StatefulSet' || !successors.some((name) => name !== undefined)) return [];
    const name = classThatCopiesSet(old);
    return name !== undefined && successors.includes(name) ? [old] : [];
  });
}

function classOf(set: Json): string | undefined {
  return text(map(set.metadata?.annotations)[CLASS_ANNOTATION]);
}
