import { ObjectSet } from './object-set';
import { PRESUMED, isPresumed } from '../../software/recognition';
import { type Json, text } from '../values/json';

/** The objects, with older names, likely copies and other builds of images taken for the servers that they suggest. */
export function withPresumedImages(objects: readonly Json[]): ObjectSet {
  return new ObjectSet(objects, PRESUMED);
}

const presumedVersions = new WeakMap<ObjectSet, ObjectSet>();

/** Like `withPresumedImages()`, for repeated use: the indexes of the result are built only once. */
export function presumedVersionOf(all: ObjectSet): ObjectSet {
  if (!presumedVersions.has(all)) presumedVersions.set(all, withPresumedImages(all.objects));
  return presumedVersions.get(all)!;
}

export function hasPresumedImage({ sets }: ObjectSet): boolean {
  return sets.some(({ containers }) => containers.some(({ container }) => isPresumed(text(container.image) ?? '')));
}
