import { map, shown } from './json';
import { memoized } from '../../text/memoized';
import { isDnsSubdomain } from '../identity/dns-names';
import { MAX_LABEL } from '../identity/names';

const WORD = /^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/;

/** A key of a metadata map and what is wrong with it or its value. */
export interface BadEntry {
  readonly key: string;
  readonly problem: string;
}

/** What is wrong with one annotation, or with all of them together. */
export interface BadAnnotation {
  /** The annotation's key as a path under `annotations`; empty if the problem is their total size. */
  readonly at: readonly string[];
  readonly problem: string;
  readonly fix: string;
}

/** Bytes that the keys and values of an object's annotations may have together. */
const MOST_ANNOTATIONS = 256 * 1024;

/** Whether a key is `name` or `prefix/name` as labels and annotations need it. */
export const isQualifiedName = memoized((key: string): boolean => {
  const parts = key.split('/');
  const name = parts.pop() ?? '';
  return parts.length <= 1 && parts.every(isDnsSubdomain) && name.length <= MAX_LABEL && WORD.test(name);
});

export function isLabelValue(value: string): boolean {
  return value === '' || (value.length <= MAX_LABEL && WORD.test(value));
}

/** The entries of a `labels` field that the API server rejects. */
export function badLabels(labels: unknown): BadEntry[] {
  const bad: BadEntry[] = [];
  const all = map(labels);
  for (const key of Object.keys(all)) {
    const value = all[key];
    if (!isQualifiedName(key)) {
      bad.push({ key, problem: `label key ${shown(key)} is not a qualified name` });
    } else if (typeof value === 'string' ? !isLabelValue(value) : value !== null) {
      bad.push({
        key,
        problem: `label ${key} has the value ${shown(value)}, which is not ${typeof value === 'string' ? 'a valid label value' : 'a string'}`,
      });
    }
  }
  return bad;
}

/** The annotations that the API server rejects. Keys may have upper case; values are any string within the limit. */
export function badAnnotations(annotations: unknown): BadAnnotation[] {
  const entries = Object.entries(map(annotations));
  const bad = entries.flatMap(([key, value]) => {
    if (!isQualifiedName(key.toLowerCase())) {
      return { at: [key], problem: `annotation key ${shown(key)} is not a qualified name`, fix: ANNOTATION_FIX };
    }
    return typeof value === 'string' || value === null
      ? []
      : {
          at: [key],
          problem: `annotation ${key} has the value ${shown(value)}, which is not a string`,
          fix: ANNOTATION_FIX,
        };
  });
  return isTooLong(entries)
    ? [...bad, { at: [], problem: `the annotations have more than ${MOST_ANNOTATIONS} bytes in total`, fix: SIZE_FIX }]
    : bad;
}

/** A UTF-16 code unit takes at most three bytes in UTF-8, so bytes are counted only if the limit is within reach. */
function isTooLong(entries: ReadonlyArray<readonly [string, unknown]>): boolean {
  const texts = entries.flatMap(([key, value]) => (typeof value === 'string' ? [key, value] : [key]));
  const sum = (size: (each: string) => number) => texts.reduce((total, each) => total + size(each), 0);
  return sum((each) => each.length) * 3 > MOST_ANNOTATIONS && sum((each) => Buffer.byteLength(each)) > MOST_ANNOTATIONS;
}

export const LABEL_FIX =
  'write the key as name or prefix/name and the value as a quoted string of at most 63 letters, digits, "-", "_" and ".", ' +
  'with a letter or digit at both ends';

const ANNOTATION_FIX =
  'write the key as name or prefix/name (name: at most 63 letters, digits, "-", "_" and ".") and the value as a quoted string';

const SIZE_FIX = `keep the keys and values of all annotations within ${MOST_ANNOTATIONS} bytes; put long values in a ConfigMap`;
