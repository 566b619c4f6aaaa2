import { type Json, text } from './json';
import { parseImage } from '../../facts/image';

/** Words in a label key, after any prefix, which suggest that the value changes with each release. */
const MOVING: ReadonlySet<string> = new Set([
  'chart',
  'version',
  'revision',
  'commit',
  'sha',
  'checksum',
  'timestamp',
  'build',
]);

/** Whether the value of a label or annotation is likely to change from release to release. */
export function isMoving(key: string): boolean {
  return (key.split('/').pop() ?? '')
    .toLowerCase()
    .split(/[-._]/)
    .some((word) => MOVING.has(word));
}

/**
 * Like `isMoving()`, but also checks the value: `version: v1` and branch names without digits usually stay the same.
 */
export function moves([key, value]: readonly [key: string, value: unknown]): boolean {
  return isMoving(key) && (key === 'version' ? /[0-9]\.[0-9]/ : /[0-9]/).test(String(value));
}

/** Two or three numbers with dots, alone or as a part of a value such as `redis-7.4.1-alpine`. An IP address has four. */
const VERSION = /(?:^|[-_])(v?)(\d+\.\d+(\.\d+)?)(?=$|[-_]|\.?(?:rc|alpha|beta|final))/i;
/** Keys under which two numbers are more likely a version than a decimal number. */
const RELEASE_KEY = /(release|tag|image|instance|version|(?<![a-z])ver)$/i;
/** Keys whose dotted numbers name a place or an interface, which a release does not change. */
const FIXED_KEY = /(?<![a-z])(rack|zone|shard|subnet|network|cost-?cent(er|re)|protocol|created)(?![a-z])[^/]*$/i;

/** What shows whether a label of a StatefulSet follows its releases. */
interface Labelled {
  readonly name: string;
  readonly containers: ReadonlyArray<{ readonly container: Json }>;
}

/** Whether the value of a label looks like a version that the next release of this StatefulSet changes. */
export function hasVersion([key, value]: readonly [key: string, value: unknown], set: Labelled): boolean {
  const [, prefix, numbers, patch] = VERSION.exec(text(value) ?? '') ?? [];
  if (numbers === undefined || FIXED_KEY.test(key)) return false;
  const appearsIn = (name: string): boolean =>
    new RegExp(`(?<!\\d)${numbers.replaceAll('.', '[-.]?')}(?!\\d)`).test(name);
  // If the name has the version too, the next version is another StatefulSet.
  if (appearsIn(set.name)) return false;
  if (prefix || patch || (RELEASE_KEY.test(key) && String(value).startsWith(numbers))) return true;
  const tags = set.containers.map(({ container }) => parseImage(text(container.image) ?? '').tag);
  return tags.some((tag) => `${VERSION.exec(tag)?.[2]}.`.startsWith(`${numbers}.`));
}
