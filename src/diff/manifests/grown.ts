import { GROWN_LABEL } from '../../model/identity/labels';
import { type Json, map } from '../../model/values/json';

/** Whether the object is a PVC that `growTo` renders. */
export function isGrown(object: Json): boolean {
  return object.kind === 'PersistentVolumeClaim' && GROWN_LABEL in map(object.metadata?.labels);
}
