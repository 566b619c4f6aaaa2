import { type InManifest, RENAMED_POD_FIELDS } from './kubernetes';
import { isMap } from '../../model/values/json';

export const RENAMED: Readonly<Record<string, string>> = RENAMED_POD_FIELDS;

/** Fields that are maps with user-chosen keys. Those keys are never renamed. */
export const FREE: readonly string[] = [
  'annotations',
  'labels',
  'limits',
  'matchLabels',
  'nodeSelector',
  'options',
  'overhead',
  'requests',
  'volumeAttributes',
];

/**
 * Converts a spec of cdk8s-plus to its form in a manifest: field names as the API spells them, and plain values for
 * Quantity and IntOrString. The conversion functions of cdk8s-plus are slower: they copy an object once for each field.
 */
export function inApiSpelling<T>(value: T): InManifest<T> {
  return converted(value) as InManifest<T>;
}

function converted(value: unknown, free = false): unknown {
  if (Array.isArray(value)) return value.map((item) => converted(item));
  if (!isMap(value)) return value;
  // Quantity and IntOrString hold one value; tokens of cdk8s are resolved later.
  if (value.constructor !== Object) {
    return typeof value.value === 'string' || typeof value.value === 'number' ? value.value : value;
  }
  const result: Record<string, unknown> = {};
  for (const key of Object.keys(value)) {
    const item = value[key];
    if (item === undefined) continue;
    const apiKey = (!free && RENAMED[key]) || key;
    result[apiKey] = typeof item === 'object' ? converted(item, !free && FREE.includes(key)) : item;
  }
  return result;
}
