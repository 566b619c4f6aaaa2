import { createHash } from 'crypto';
import { readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';

/** A hash for each object that has pods, by its kind, namespace and name. */
export type PodHashes = Record<string, string>;

function withSortedKeys(_key: string, value: unknown): unknown {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Hashes a result of `podsOf()`. The order of keys does not count, because it restarts no pod. */
export function hashesOf(pods: Record<string, unknown>): PodHashes {
  const hashOf = (pod: unknown) =>
    createHash('sha256').update(JSON.stringify(pod, withSortedKeys)).digest('hex').slice(0, 16);
  return Object.fromEntries(Object.entries(pods).map(([name, pod]) => [name, hashOf(pod)]));
}

/** The hashes that a release has for some declarations, by the name of the declaration. `compat` compares all of them. */
export function releasedHashes(release: string): Record<string, PodHashes> {
  return parse(readFileSync(join(__dirname, `pods-${release}.yaml`), 'utf8'));
}
