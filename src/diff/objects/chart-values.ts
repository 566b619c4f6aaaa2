// The values of a Helm release. They may hold passwords, so only the keys called `enabled` are read, and only as true or false.
import { isMap } from '../../model/values/json';
import { Unreadable } from '../../model/yaml/input-problem';
import { readDocument } from '../../model/yaml/read-document';
import type { FieldPath } from '../../rules/rule';

/** One of the places from which a release gets its values. */
export interface ValueSource {
  /** A mapping, or a text of YAML. A key may contain dots, as in `helm --set`. */
  readonly content: unknown;
  /** The field of the object that has this content. */
  readonly path?: FieldPath;
}

export interface Switch {
  readonly isOn: boolean;
  /** The field of the object that has just this value, if there is one. */
  readonly path?: FieldPath;
}

/** The switches by what they turn on: `primary.persistence` for `primary.persistence.enabled`. */
export type Switches = ReadonlyMap<string, Switch>;

const SUFFIX = '.enabled';
const DEEPEST = 8;

/** @param sources a later one overrides an earlier one */
export function switchesOf(sources: readonly ValueSource[]): Switches {
  const switches = new Map<string, Switch>();
  const visit = (value: unknown, keys: readonly string[], path: FieldPath | undefined): void => {
    if (isMap(value) && keys.length < DEEPEST) {
      for (const [key, inner] of Object.entries(value as object)) visit(inner, [...keys, key], path && [...path, key]);
      return;
    }
    const [name, isOn] = [keys.join('.'), booleanOf(value)];
    if (name.endsWith(SUFFIX) && isOn !== undefined) switches.set(name.slice(0, -SUFFIX.length), { isOn, path });
  };
  for (const { content, path } of sources) {
    if (typeof content === 'string') visit(parsed(content), [], undefined);
    else visit(content, [], path);
  }
  return switches;
}

/** Whether the values turn persistence off, and nowhere on. */
export function isWithoutPersistence(switches: Switches): boolean {
  const isOff = ['', 'master.', 'primary.'].some((part) => switches.get(`${part}persistence`)?.isOn === false);
  // An application may keep its own files nowhere, and still bring a database.
  return isOff && ![...switches].some(([name, { isOn }]) => isOn && name.endsWith('.persistence'));
}

/** The parameters of Argo CD are strings. */
function booleanOf(value: unknown): boolean | undefined {
  if (value === true || value === 'true') return true;
  return value === false || value === 'false' ? false : undefined;
}

function parsed(yaml: string): unknown {
  try {
    return readDocument(yaml).value;
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}
