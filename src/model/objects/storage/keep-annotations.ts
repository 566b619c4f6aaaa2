// The values of the annotations of `OUTLIVES_APP` on an object that may have its own.
import { OUTLIVES_APP } from '../../identity/labels';
import {
  COMPARE_OPTIONS,
  SYNC_OPTIONS,
  syncOptionsIn,
  withDefaultOptions,
  withSyncOptions,
} from '../../identity/sync-options';
import { text } from '../../values/json';

const LISTS = new Set([SYNC_OPTIONS, COMPARE_OPTIONS]);

/** The value that keeps the object whatever it says itself. Its unrelated options of Argo CD stay. */
export function neverPrunedValue(key: string, own: unknown): string {
  return LISTS.has(key) ? withSyncOptions(text(own) ?? '', syncOptionsIn(OUTLIVES_APP[key])) : OUTLIVES_APP[key];
}

/** The value that keeps the object unless it says otherwise. */
export function keptByDefaultValue(key: string, own: unknown): string {
  if (!LISTS.has(key)) return text(own) ?? OUTLIVES_APP[key];
  return withDefaultOptions(text(own) ?? '', syncOptionsIn(OUTLIVES_APP[key]));
}
