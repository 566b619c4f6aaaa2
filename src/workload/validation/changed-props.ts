// The constructs keep the objects that they are given, and read some of their values only during the synth. Copying
// them would change the pods of released programs, so a value that has changed in between gets a warning.
import { isDeepStrictEqual } from 'util';
import { Construct } from 'constructs';
import type { DeclarationProblem } from './problem';
import { PROP_CHANGED } from '../../rules/rule';
import { isToken } from '../synth/tokens';

type Entries = Record<string, unknown>;

/** Reports the values that differ from those at the call of `watch()`. */
export type ChangeCheck = () => DeclarationProblem[];

/** No option is nested more deeply, and a user's object may refer to itself. */
const DEPTH = 6;

/**
 * Remembers the values of some options. It resolves no token and calls no getter.
 *
 * @param prefix what comes before the name of an option in a message
 * @param keys the options that are read later; all if absent
 */
export function watch<T extends object>(
  prefix: string,
  options: T,
  keys?: ReadonlyArray<keyof T & string>,
): ChangeCheck {
  const before = copiedEntries(options, DEPTH, keys);
  return () => {
    const now = copiedEntries(options, DEPTH, keys);
    return changedKeys(before, now).map((key) => changedProp(prefix + key, before[key], now[key]));
  };
}

/** Like `watch()`, for options whose values have been copied, but which are rendered only if they are still set. */
export function watchPresence(prefix: string, isSet: () => Record<string, boolean>): ChangeCheck {
  const before = isSet();
  return () => changedKeys(before, isSet()).map((key) => changedProp(prefix + key));
}

export function changedProp(field: string, before?: unknown, now?: unknown): DeclarationProblem {
  // Other values could be secrets.
  const values = typeof before === 'number' && typeof now === 'number' ? ` from ${before} to ${now}` : '';
  return {
    ruleId: PROP_CHANGED,
    severity: 'warning',
    acknowledgeable: true,
    field,
    message: `your code has changed this value${values} after passing it, and the change also reaches the manifests of this construct`,
    fix: 'give each construct its own objects and lists, with their final values; if this one is deployed, use the values that its manifests have now',
  };
}

function copiedEntries(object: object, depth: number, keys?: readonly string[]): Entries {
  const copy: Entries = {};
  for (const key of Object.keys(object)) {
    if (keys && !keys.includes(key)) continue;
    const { value } = Object.getOwnPropertyDescriptor(object, key)!;
    if (value !== undefined) copy[key] = depth > 0 && isData(value) ? copiedEntries(value, depth - 1) : value;
  }
  return copy;
}

function changedKeys(before: Entries, now: Entries): string[] {
  const added = Object.keys(now).filter((key) => !Object.hasOwn(before, key));
  return Object.keys(before)
    .filter((key) => !isUnchanged(before[key], now[key]))
    .concat(added);
}

function isUnchanged(before: unknown, now: unknown): boolean {
  if (Object.is(before, now)) return true;
  if (isData(before) && isData(now)) return changedKeys(before, now).length === 0;
  // A loop may assign an equal Size or Duration again.
  return !Construct.isConstruct(before) && isDeepStrictEqual(before, now);
}

/** Whether a value is a list or a plain object. */
function isData(value: unknown): value is Entries {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || (value.constructor?.name === 'Object' && !isToken(value));
}
