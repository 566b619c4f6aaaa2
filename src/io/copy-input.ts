/**
 * Copies the lists and plain objects in an argument of a public constructor or method, so that the caller may reuse or
 * change them afterwards. Constructs, tokens, lazy values and other instances of a class in it stay references.
 */
export function copyInput<T>(input: T): T {
  if (typeof input !== 'object' || input === null || isResolvedLater(input)) return input;
  // The argument itself may have a callback, or be an instance of a class that implements the interface of the props.
  const copy = copyOf(input, new Map());
  return isPlainObject(input) ? copy : Object.setPrototypeOf(copy, Object.getPrototypeOf(input));
}

function isResolvedLater({ resolve, produce }: { resolve?: unknown; produce?: unknown }): boolean {
  return typeof resolve === 'function' || typeof produce === 'function';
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
