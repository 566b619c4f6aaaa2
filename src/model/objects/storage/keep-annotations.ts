// The values of the annotations of `OUTLIVES_APP` on an object that may have its own.
import { NEVER_PRUNED, OUTLIVES_APP } from '../../identity/labels';
import {
  COMPARE_OPTIONS,
  SYNC_OPTIONS,
  syncOptionsIn,
  withDefaultOptions,
  withSyncOptions,
} from '../../identity/sync-options';
import { type Json, map, text } from '../../values/json';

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

/** A manifest with every annotation that keeps it, except where it states another value. */
export function keptByDefault(manifest: Json): Json {
  const own = map(manifest.metadata?.annotations);
  const keeping = Object.keys(OUTLIVES_APP).map((key) => [key, keptByDefaultValue(key, own[key])]);
  return { ...manifest, metadata: { ...manifest.metadata, annotations: { ...own, ...Object.fromEntries(keeping) } } };
}

/** The annotations and the sync options against deletion to which an object gives no value, whether ours or another. */
export function undecidedKeepOptions(object: Json): string[] {
  const own = map(object.metadata?.annotations);
  const stated = optionNamesIn(own[SYNC_OPTIONS]);
  const ofArgoCd = optionNamesIn(NEVER_PRUNED[SYNC_OPTIONS]).filter((name) => !stated.includes(name));
  return [
    ...(ofArgoCd.length === 0 ? [] : [`${ofArgoCd.join(' and ')} in ${SYNC_OPTIONS}`]),
    ...Object.keys(NEVER_PRUNED).filter((key) => key !== SYNC_OPTIONS && own[key] === undefined),
  ];
}

/** Whether an object tells each of Argo CD, Flux and Helm something about its deletion. */
export function isDecidedForEveryTool(object: Json): boolean {
  const own = map(object.metadata?.annotations);
  const stated = optionNamesIn(own[SYNC_OPTIONS]);
  const tellsArgoCd = optionNamesIn(NEVER_PRUNED[SYNC_OPTIONS]).some((name) => stated.includes(name));
  return tellsArgoCd && Object.keys(NEVER_PRUNED).every((key) => own[key] !== undefined);
}

function optionNamesIn(value: unknown): string[] {
  return syncOptionsIn(text(value) ?? '').map((option) => option.split('=')[0]);
}
