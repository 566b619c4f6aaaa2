import { ApiObjectMetadataDefinition, Lazy } from 'cdk8s';

/**
 * Resolves tokens, sorts keys and drops absent values as cdk8s does, but in a single pass.
 *
 * @param value anything that a manifest may hold
 * @param sorted whether keys are sorted
 * @param filled whether empty lists and maps are dropped too, as in metadata
 */
export function plain(value: any, sorted: boolean, filled = false): any {
  if (value === null || typeof value !== 'object') return value ?? undefined;
  if (Array.isArray(value)) {
    return filled && value.length === 0 ? undefined : value.map((item) => plain(item, sorted, filled));
  }
  if (value.constructor !== Object) {
    if (value instanceof Lazy) return plain(value.produce(), sorted, filled);
    if (typeof value.resolve === 'function') return plain(value.resolve(), sorted, filled);
    if (['number', 'string'].includes(typeof value.value)) return value.value;
    throw new Error(`can't render non-simple object of type '${value.constructor?.name}'`);
  }
  const keys = Object.keys(value);
  if (sorted) keys.sort();
  const result: Record<string, any> = {};
  let empty = true;
  for (const key of keys) {
    const original = value[key];
    if (key === 'resolve' && typeof original === 'function') return plain(value.resolve(), sorted, filled);
    const item =
      original === null || typeof original !== 'object' ? (original ?? undefined) : plain(original, sorted, filled);
    if (item === undefined) continue;
    result[key] = item;
    empty = false;
  }
  return filled && empty ? undefined : result;
}

/**
 * Labels and annotations as they were declared. cdk8s has no public way to read them: `toJson()` omits entries without a value, and
 * runs the app's resolvers, which would then see the metadata of pods twice.
 */
export function declaredEntries(metadata: ApiObjectMetadataDefinition): {
  readonly labels?: object;
  readonly annotations?: object;
} {
  const { labels, annotations } = metadata as any;
  return labels && annotations ? { labels, annotations } : (metadata.toJson() ?? {});
}

/** The result, or undefined if rendering throws. */
export function attempt<T>(produce: () => T): T | undefined {
  try {
    return produce();
  } catch {
    return undefined;
  }
}
