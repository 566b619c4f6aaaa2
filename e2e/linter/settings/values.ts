import * as fc from 'fast-check';
import type { KnownSetting } from '../../../src/facts/settings/setting';

const NUMBERS =
  '0 1 -1 -0 +5 007 08 0x1F 0x1B 1.5 .5 -.5 5. 0.4 2.5 1e3 1e 1E-2 1,000 1_000 64 100 101 512 65536'.split(' ');
const UNITS =
  'B b k K kB KB kb Ki KiB m M MB mb Mi g G GB gb Gi gi T TB tb Ti % us ms MS s S sec min mins h d days w'.split(' ');
const WORDS = 'on off ON of o yes no Yes y n true FALSE tru 1 0 2 enabled none auto always nan inf x'.split(' ');

const spaces = fc.constantFrom('', '', '', '', '', ' ');
const number = fc.oneof(fc.constantFrom(...NUMBERS), fc.nat(5000).map(String), fc.integer().map(String));
const unit = fc.oneof(fc.constant(''), fc.constantFrom(...UNITS), fc.constantFrom(...UNITS));
const measure = fc.tuple(spaces, number, spaces, unit, spaces).map((parts) => parts.join(''));
const word = fc.constantFrom(...WORDS, '');

/** Values that somebody might write for a setting, right and wrong. */
export function valueFor({ name, kind, words }: KnownSetting): fc.Arbitrary<string> {
  if (name === 'save') return fc.array(fc.oneof(number, word), { maxLength: 4 }).map((all) => all.join(' '));
  if (name === 'client-output-buffer-limit') {
    const size = fc.tuple(fc.nat(600), unit).map((parts) => parts.join(''));
    return fc.tuple(size, size, fc.constantFrom('60', '')).map((limits) => `replica ${limits.join(' ')}`);
  }
  if (words === undefined) return kind === 'switch' ? word : fc.oneof(measure, measure, measure, word);
  const listed = fc.constantFrom(...words);
  return fc.oneof(
    word,
    listed.map((each) => each.toUpperCase()),
    listed.map((each) => each.slice(1)),
    listed.map((each) => each.replace(/[-_ ]/g, (separator) => (separator === '-' ? '_' : '-'))),
    fc.tuple(listed, listed).map((pair) => pair.join(' ')),
  );
}

/** The allowed words of a setting, and the numbers on both sides of its limits. */
export function edgeValues({ kind, min, max, words = [], unlisted = [] }: KnownSetting): string[] {
  if (kind === 'read-only') return ['1'];
  if (min === undefined || max === undefined) return [...words, ...unlisted];
  if (kind === 'real') return [min, max, `${Number(min) - 0.001}`, `${Number(max) * 1.001}`];
  return [min, max, `${BigInt(min) - 1n}`, `${BigInt(max) + 1n}`];
}
