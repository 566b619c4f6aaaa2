/** Copies an object without its undefined values. Pass the type argument, so that the field names are checked. */
export function withoutUndefined<T extends object>(object: T): T {
  return compact(object) ?? ({} as T);
}

/** Like `withoutUndefined()`, but returns undefined instead of an empty object. */
export function compact<T extends object>(object: T): T | undefined {
  let kept: T | undefined;
  for (const key of Object.keys(object) as Array<keyof T>) {
    if (object[key] !== undefined) (kept ??= {} as T)[key] = object[key];
  }
  return kept;
}

/** The list, or undefined when it is empty. */
export function nonEmpty<T>(items: readonly T[]): readonly T[] | undefined {
  return items.length > 0 ? items : undefined;
}

/** The names of the options that have a value, apart from some. */
export function givenExcept(options: object | undefined, keys: readonly string[]): string[] {
  return Object.entries(options ?? {})
    .filter(([key, value]) => value !== undefined && !keys.includes(key))
    .map(([key]) => key);
}
