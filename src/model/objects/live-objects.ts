import { type Json, map, text } from '../values/json';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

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
