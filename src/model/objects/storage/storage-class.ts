import { type Json, map, text } from '../../values/json';

/** The predecessor of `storageClassName`, which still takes precedence over that field. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** The StorageClass name of a PersistentVolume or PVC. Empty means no class, and undefined means unspecified. */
export function storageClassOf(object: Json): string | undefined {
  return (
    text(map(map(map(object).metadata).annotations)[CLASS_ANNOTATION]) ?? text(map(map(object).spec).storageClassName)
  );
}
