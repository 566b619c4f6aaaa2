/**
 * Copies the lists and plain objects in an argument of a public constructor or method, so that the caller may reuse or
 * change them afterwards. Constructs, tokens, lazy values and other instances of a class stay references.
 */
export function copyInput<T>(input: T): T {
  // The props of a subclass may have a callback, which must not keep them from being copied.
  const isProps = isPlainObject(input) && typeof input.resolve !== 'function';
  return isProps || Array.isArray(input) ? copyOf(input, new Map()) : input;
}

type Data = Record<string, unknown>;

/** @param copies what has been copied so far, because a user's object may refer to itself */
function copyOf(original: any, copies: Map<object, unknown>): any {
  const copy = Array.isArray(original) ? [...original] : { ...original };
  copies.set(original, copy);
  for (const key in original) {
    const value = original[key];
    copy[key] = isData(value) ? (copies.get(value) ?? copyOf(value, copies)) : value;
  }
  return copy;
}

/** An object with a method implements an interface, as a token does, or a class that is written in Python. */
function isData(value: unknown): value is object {
  if (!isPlainObject(value)) return Array.isArray(value);
  return !Object.getOwnPropertyNames(value).some((name) => typeof value[name] === 'function');
}

/** It compares the name, because Jest gives each test its own `Object`. */
function isPlainObject(value: unknown): value is Data {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || prototype.constructor?.name === 'Object';
}
