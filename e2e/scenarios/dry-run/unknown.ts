// The answer to everything that only a cluster or a real program could say.
import fs from 'fs';
import path from 'path';
import consumers from 'stream/consumers';

/** What `UNKNOWN` looks like in a text. It is a valid name of an object. */
export const UNKNOWN_TEXT = 'unknown-answer';
/** The number of items that a loop or a destructuring gets. */
const ITEMS = 6;
/** A loop that waits for a certain answer would never end. */
const MOST_READS = 200_000;

/** Counts how often a scenario has looked into an unknown answer, or has got a stand-in for one. */
export const reads = { count: 0 };

function read(key: string | symbol): unknown {
  // `await` asks every value for this.
  if (key === 'then') return undefined;
  if (++reads.count > MOST_READS) throw new Error('a loop waits for an answer of the cluster; use context.until()');
  if (key === Symbol.toPrimitive) return (hint: string) => (hint === 'string' ? UNKNOWN_TEXT : 1);
  if (key === Symbol.iterator) return () => Array(ITEMS).fill(UNKNOWN).values();
  if (key === 'toJSON') return () => UNKNOWN_TEXT;
  // The library checks the types of these, if a scenario passes them on.
  if (key === 'length' || key === 'ordinal') return 1;
  return typeof key === 'symbol' ? undefined : UNKNOWN;
}

/** Each of its properties is unknown too, and so is the result of calling it. */
export const UNKNOWN: any = new Proxy(function () {}, {
  get: (_, key) => read(key),
  set: () => true,
  apply: () => UNKNOWN,
  construct: () => UNKNOWN,
});

/** Whether a value is, contains or mentions an unknown answer. */
export function hasUnknown(value: unknown, seen = new Set<unknown>()): boolean {
  if (value === UNKNOWN) return true;
  if (typeof value === 'string') return value.includes(UNKNOWN_TEXT);
  if (typeof value !== 'object' || value === null || seen.has(value)) return false;
  seen.add(value);
  return Object.entries(value).some((entry) => entry.some((part) => hasUnknown(part, seen)));
}

/** The functions of Node that scenarios call with an answer, and that would refuse this one for its type. */
const BUILT_INS: ReadonlyArray<readonly [owner: any, names: string]> = [
  [JSON, 'parse'],
  [Buffer, 'from'],
  [Object, 'fromEntries values'],
  [RegExp.prototype, 'exec'],
  [consumers, 'text'],
  [path, 'join dirname basename'],
  [fs, 'readFileSync readdirSync readlinkSync realpathSync statSync writeFileSync appendFileSync mkdirSync chownSync'],
];

/** Makes those functions return an unknown answer for an unknown argument. Only the process of the dry run may call this. */
export function passUnknownThroughBuiltIns(): void {
  for (const [owner, names] of BUILT_INS) {
    for (const name of names.split(' ')) {
      owner[name] = new Proxy(owner[name], {
        apply: (real, self, args) => (args.includes(UNKNOWN) ? UNKNOWN : Reflect.apply(real, self, args)),
      });
    }
  }
}
