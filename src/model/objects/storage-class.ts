import { type Json, map, text } from '../values/json';

/** The annotation that named the class before the field did, and still comes first. */
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** The class that a PersistentVolume, or a claim, carries the name of; empty for none, undefined where nothing is said. */
export function storageClassOf(object: Json): string | undefined {
  return (
    text(map(map(map(object).metadata).annotations)[CLASS_ANNOTATION]) ?? text(map(map(object).spec).storageClassName)
  );
}
