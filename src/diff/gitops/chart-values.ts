// The values of a Helm release. They may hold passwords, so only the keys called `enabled` are read, and only as true or false.
import { type FieldPath, isMap } from '../../model/values/json';
import { parsedValues } from '../../model/yaml/helm-values';

/** One of the places from which a release gets its values. */
export interface ValueSource {
  /** A mapping or a YAML string. A key may contain dots, as in `helm --set`. */
  readonly content: unknown;
  /** The field of the object that has this content. */
  readonly path?: FieldPath;
}

export interface Switch {
  readonly isOn: boolean;
  /** The path of this `enabled` value in the object, if the value is a field of its own. */
  readonly path?: FieldPath;
}

/** A release's `enabled` values, keyed without the suffix: `primary.persistence` for `primary.persistence.enabled`. */
export type Switches = ReadonlyMap<string, Switch>;

const SUFFIX = '.enabled';
const DEEPEST = 8;

/** Collects the `enabled` values of a release. A later source overrides an earlier one. */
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
    if (typeof content === 'string') visit(parsedValues(content), [], undefined);
    else visit(content, [], path);
  }
  return switches;
}

/** Whether the values disable the main persistence and do not enable persistence for any component. */
export function isWithoutPersistence(switches: Switches): boolean {
  const isOff = ['', 'master.', 'primary.'].some((part) => switches.get(`${part}persistence`)?.isOn === false);
  // An application without persistence may still include a database that has it.
  return isOff && ![...switches].some(([name, { isOn }]) => isOn && name.endsWith('.persistence'));
}

/** Also accepts 'true' and 'false', because Argo CD's Helm parameters are strings. */
function booleanOf(value: unknown): boolean | undefined {
  if (value === true || value === 'true') return true;
  return value === false || value === 'false' ? false : undefined;
}
