import { pathKey } from './shape';
import { ObjectSet } from '../../../model/objects/object-set';
import type { Json, Rule, Target } from '../../rule';
import { runRule } from '../versions';

/** What a rule did with the objects of one family. */
export interface Reading {
  readonly rule: Rule;
  /** Whether it found nothing. */
  readonly silent: boolean;
  /** Places of the values that it read, as `pathKey()` writes them. */
  readonly places: ReadonlySet<string>;
}

/**
 * Runs each rule and records which values it reads: its result cannot depend on any other. Each rule gets fresh objects, so that no
 * cache filled by another rule hides a read.
 */
export function readingsOf(objects: readonly Json[], rules: readonly Rule[], target: Target): Reading[] {
  return rules.map((rule) => {
    const places = new Set<string>();
    const watched = objects.map((object, i) => watch(object, [`${i}`], places));
    return { rule, silent: isSilent(rule, new ObjectSet(watched), target), places };
  });
}

function isSilent(rule: Rule, all: ObjectSet, target: Target): boolean {
  try {
    return runRule(rule, all, target).length === 0;
  } catch {
    // The real run will show the error.
    return false;
  }
}

/** Wraps an object or list so that reads are recorded. An object that occurs in two places gets two wrappers. */
function watch(value: Json, path: readonly string[], places: Set<string>): Json {
  if (value === null || typeof value !== 'object') return value;
  const parts = new Map<string, Json>();
  return new Proxy(value, {
    get(target, key) {
      const part = Reflect.get(target, key);
      if (typeof key === 'symbol' || !Object.hasOwn(target, key)) return part;
      if (part === null || typeof part !== 'object') {
        places.add(pathKey([...path, key]));
        return part;
      }
      let watched = parts.get(key);
      if (watched === undefined) parts.set(key, (watched = watch(part, [...path, key], places)));
      return watched;
    },
  });
}
