import { type Json, map, text } from '../../values/json';

/** The predecessor of `storageClassName`, which still takes precedence over that field. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** The only cure that reaches a PVC which already waits, and that changes no PVC which has bound. */
export const MARK_DEFAULT_CLASS =
  'if a PVC is Pending because the cluster has no default StorageClass, mark a class with the annotation ' +
  'storageclass.kubernetes.io/is-default-class: "true", and the waiting PVC gets that class';

/** The StorageClass name of a PersistentVolume or PVC. Empty means no class, and undefined means unspecified. */
export function storageClassOf(object: Json): string | undefined {
  return (
    text(map(map(map(object).metadata).annotations)[CLASS_ANNOTATION]) ?? text(map(map(object).spec).storageClassName)
  );
}
