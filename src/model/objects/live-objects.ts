import { LAST_APPLIED } from '../values/applied-size';
import { type Json, map, text } from '../values/json';

/** Whether the object was read from a cluster. */
export function isLive(object: Json): boolean {
  const { uid, resourceVersion, managedFields } = map(object?.metadata);
  return Boolean(uid ?? resourceVersion ?? managedFields);
}

export function lastApplied(live: Json): Record<string, any> | undefined {
  try {
    const applied = JSON.parse(text(map(live.metadata.annotations)[LAST_APPLIED]) ?? 'null');
    return applied === null ? undefined : map(applied);
  } catch {
    return undefined;
  }
}
