/**
 * Copies the lists and plain objects in an argument of a public constructor or method, so that the caller may reuse or
 * change them afterwards. Constructs, tokens, lazy values and other instances of a class in it stay references, unless
 * the class is the user's own and has getters.
 */
export function copyInput<T>(input: T): T {
  if (typeof input !== 'object' || input === null || isResolvedLater(input)) return input;
  // The argument itself may have a callback, or be an instance of a class that implements the interface of the props.
  return copyOf(input, new Map());
}

function isResolvedLater({ resolve, produce }: { resolve?: unknown; produce?: unknown }): boolean {
  return typeof resolve === 'function' || typeof produce === 'function';
}

type Data = Record<string, unknown>;

/**
 * @param copies what has been copied so far, because a user's object may refer to itself
 * @param classes the prototypes whose getters have led here, because a getter may return a new instance each time
 */
function copyOf(original: any, copies: Map<object, unknown>, classes: readonly object[] = []): any {
  const copy = Array.isArray(original) ? [...original] : { ...original };
  copies.set(original, copy);
  const copied = (value: unknown, above: readonly object[]): unknown => {
    if (!isData(value) || above.includes(Object.getPrototypeOf(value))) return value;
    return copies.get(value) ?? copyOf(value, copies, above);
  };
  for (const key in original) copy[key] = copied(original[key], classes);
  if (Array.isArray(original) || isPlainObject(original)) return copy;
  const prototype = Object.getPrototypeOf(original);
  // A spread would lose the getters of the class, and they could not read the private fields of a copy.
  for (const key of gettersOf(original)) copy[key] = copied(original[key], [...classes, prototype]);
  return Object.setPrototypeOf(copy, prototype);
}

/** The names of the getters that an object has from its class and the classes above that. */
function gettersOf(instance: object): string[] {
  if (isPlainObject(instance)) return [];
  const prototype = Object.getPrototypeOf(instance);
  const getters = Object.entries(Object.getOwnPropertyDescriptors(prototype)).filter(([, { get }]) => get);
  return [...getters.map(([name]) => name), ...gettersOf(prototype)];
}

/** jsii marks the classes of cdk8s, cdk8s-plus and this library with it. */
const OF_LIBRARY = Symbol.for('jsii.rtti');

/** Whether a value is an instance of a class with which the user implements nested options, such as `workload`. */
function isOptionsWithGetters(value: any): boolean {
  if (typeof value !== 'object' || value === null || value.constructor?.[OF_LIBRARY] !== undefined) return false;
  const isBuiltIn = Object.prototype.toString.call(value) !== '[object Object]';
  return !isBuiltIn && !isResolvedLater(value) && !('node' in value) && gettersOf(value).length > 0;
}

/** An object with a method implements an interface, as a token does, or a class that is written in Python. */
function isData(value: unknown): value is object {
  if (!isPlainObject(value)) return Array.isArray(value) || isOptionsWithGetters(value);
  return !Object.getOwnPropertyNames(value).some((name) => typeof value[name] === 'function');
}

/** It compares the name, because Jest gives each test its own `Object`. */
function isPlainObject(value: unknown): value is Data {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || prototype.constructor?.name === 'Object';
}
