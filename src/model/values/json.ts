/** Accessors that never throw, even if a field of a manifest has the wrong type. */

/** A rendered object, or a part of one, as plain JSON. */
export type Json = any;

/** Path of a field: keys and list indices. */
export type FieldPath = ReadonlyArray<string | number>;

/** Whether a field has a value: the API server treats null as absent. */
export function isSet(value: unknown): boolean {
  return value !== undefined && value !== null;
}

/** The value if it is a list, otherwise an empty one. */
export function list(value: unknown): any[] {
  return Array.isArray(value) ? value : [];
}

/** Whether a value is a mapping: neither a list nor a scalar. */
export function isMap(value: unknown): value is Record<string, any> {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

/** The value if it is an object, otherwise an empty one. */
export function map(value: unknown): Record<string, any> {
  return isMap(value) ? value : {};
}

/** The value if it is a string, otherwise undefined. */
export function text(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

/** Every string that is nested in a value. */
export function textsIn(value: unknown): string[] {
  const texts: string[] = [];
  const collect = (part: unknown): void => {
    if (typeof part === 'string') texts.push(part);
    else if (Array.isArray(part)) for (const item of part) collect(item);
    // This reads whole apps, and `Object.values()` would create a list for each map.
    else if (isMap(part)) for (const key in part) collect(part[key]);
  };
  collect(value);
  return texts;
}

/** How a value is shown in a message: JSON, cut to a readable length. */
export function shown(value: unknown): string {
  // JSON.stringify() would print NaN as null, which would suggest a different mistake.
  const json = typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? 'nothing');
  return json.length > 80 ? `${json.slice(0, 77)}…` : json;
}

/** Formats a value that the user is meant to paste. Unlike `shown()`, it never cuts the value off. */
export function inFull(value: unknown): string {
  return JSON.stringify(value) ?? 'nothing';
}

/** Formats a value to follow "<field> is" in a message. */
export function stated(value: unknown): string {
  return value === undefined ? 'not set' : shown(value);
}

/** Formats a path like `spec.containers[0].name`. Keys that are not identifiers are quoted in brackets. */
export function formatPath(path: ReadonlyArray<string | number>): string {
  return path
    .map((part, i) => {
      if (typeof part === 'number') return `[${part}]`;
      if (!/^[A-Za-z_][A-Za-z0-9_]*$/.test(part)) return `["${part}"]`;
      return i === 0 ? part : `.${part}`;
    })
    .join('');
}

/** The value of a field; undefined if it or one above it is missing. */
export function valueAt(root: Json, path: FieldPath): Json {
  return path.reduce((value, key) => value?.[key], root);
}

/** The value if it is a whole number, and otherwise undefined. */
export function integer(value: unknown): number | undefined {
  return Number.isInteger(value) ? (value as number) : undefined;
}

/** Whether two values are the same, whatever the order of their keys. */
export function isSame(old: Json, next: Json): boolean {
  if (Object.is(old, next)) return true;
  if (Array.isArray(old) && Array.isArray(next)) {
    return old.length === next.length && old.every((item, i) => isSame(item, next[i]));
  }
  if (!isMap(old) || !isMap(next)) return false;
  const keys = Object.keys(old);
  return (
    keys.length === Object.keys(next).length &&
    keys.every((key) => Object.hasOwn(next, key) && isSame(old[key], next[key]))
  );
}

/** The number that a quoted one such as `"3"` was meant to be. Other values stay as they are. */
export function unquoted(value: Json): Json {
  return typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : value;
}
