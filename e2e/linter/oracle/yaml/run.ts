/**
 * Compares our YAML parser with kubectl's. The inputs are the texts in `texts.ts`, the styles in `styles.ts`, random
 * scalars, and slightly damaged manifests of the examples. `--write` records kubectl's results for the texts in `test/model/yaml/kubectl.json`.
 *
 * If both parsers accept an input, they must read the same value. At most one in fifty damaged manifests may be
 * rejected by only one of them. `--seed N` repeats the same scalars and the same damage.
 */
import { ok, strictEqual } from 'assert';
import { readFileSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { parseArgs } from 'util';
import * as fc from 'fast-check';
import { Reading, kubectl } from './kubectl';
import { ours } from './ours';
import { documentsWithTabs, styledDocuments } from './styles';
import { FILES, TEXTS } from './texts';
import { exampleManifests } from '../../../../scripts/docs/example-folders';
import { slowTest } from '../../../harness/slow-test';

const ROOT = resolve(__dirname, '../../../..');
const RECORD = join(ROOT, 'test/model/yaml/kubectl.json');
const SCALARS = 20_000;
const DAMAGED = 5_000;
const TOLERATED = DAMAGED / 50;

type Difference = 'none' | 'value' | 'refused by us' | 'refused by kubectl';

function difference(mine: Reading, theirs: Reading): Difference {
  if (mine.error !== undefined && theirs.error !== undefined) return 'none';
  if (mine.error !== undefined) return 'refused by us';
  if (theirs.error !== undefined) return 'refused by kubectl';
  return canonical(mine) === canonical(theirs) ? 'none' : 'value';
}

/**
 * Converts to JSON with sorted keys. Runs of white space are collapsed, because it does not matter to a rule how a
 * damaged string is folded.
 */
function canonical(reading: Reading): string {
  const sorted = (value: any): unknown => {
    if (typeof value === 'string') return value.replace(/\s+/g, ' ');
    const isMapping = value !== null && typeof value === 'object' && !Array.isArray(value);
    return isMapping ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  };
  return JSON.stringify(reading, (_, value) => sorted(value));
}

function compare(name: string, texts: readonly (string | Buffer)[]): Record<Difference, number> {
  const counts: Record<Difference, number> = { 'none': 0, 'value': 0, 'refused by us': 0, 'refused by kubectl': 0 };
  const theirs = kubectl(texts);
  texts.forEach((text, i) => {
    const mine = ours(text);
    const found = difference(mine, theirs[i]);
    if (found !== 'none' && counts[found]++ < 3) {
      const [a, b] = [mine, theirs[i]].map(canonical);
      const from = Math.max(0, [...a].findIndex((char, at) => char !== b[at]) - 60);
      console.log(
        `${name}, ${found}: ${JSON.stringify(text.toString().slice(0, 100))}\n  ours    ${a.slice(from, from + 200)}\n  kubectl ${b.slice(from, from + 200)}`,
      );
    } else if (found === 'none') {
      counts.none++;
    }
  });
  console.log(
    `${name}: ${texts.length} texts, ${Object.entries(counts)
      .map(([key, count]) => `${key} ${count}`)
      .join(', ')}`,
  );
  return counts;
}

/** The scalars are not tried as keys, because Go writes a key such as 98E6 as 9.8e+07, which no manifest has. */
const scalar = fc
  .string({ unit: fc.constantFrom(...'0123456789+-._eExXobnNyYtTfF~:?'), minLength: 1, maxLength: 8 })
  .filter((text) => !text.endsWith(':'));
/** In a list, kubectl takes a leading question mark for the start of a key. We refuse that, because a string was meant. */
const inList = scalar.filter((text) => !text.startsWith('?'));
const entry = fc.oneof(
  scalar.map((text) => `a: ${text}\n`),
  scalar.map((text) => `- ${text}\n`),
  scalar.map((text) => `x: {a: ${text}}\n`),
  inList.map((text) => `x: [a, ${text}]\n`),
);

const PIECES = [
  '\t',
  '  ',
  '\n',
  ':',
  '- ',
  '{',
  '}',
  '[',
  ']',
  '"',
  "'",
  '#',
  '&a',
  '*a',
  '<<: ',
  '|',
  '>',
  '!',
  '%',
  '@',
  '`',
  '---\n',
  '? ',
  ',',
  '\r\n',
  'é',
  '\u2028',
  ': ',
  ' #',
];

function damaged(): fc.Arbitrary<string> {
  const manifests = exampleManifests().map((file) => readFileSync(file, 'utf8'));
  const damage = fc.tuple(fc.noBias(fc.nat(1_000_000)), fc.constantFrom(...PIECES), fc.nat(3));
  const apply = (text: string, damages: ReadonlyArray<readonly [number, string, number]>) =>
    damages.reduce((now, [where, piece, gone]) => {
      const at = where % now.length;
      return now.slice(0, at) + piece + now.slice(at + gone);
    }, text);
  return fc
    .tuple(fc.constantFrom(...manifests), fc.array(damage, { minLength: 1, maxLength: 3 }))
    .map(([text, damages]) => apply(text, damages));
}

function recordReadings(): void {
  const given = [...Object.entries(TEXTS), ...Object.entries(FILES)];
  const readings = kubectl(given.map(([, file]) => file));
  const record = given.map(([name, file], i) => ({
    name,
    ...(typeof file === 'string' ? { text: file } : { base64: file.toString('base64') }),
    documents: readings[i].documents,
    refused: readings[i].error !== undefined,
  }));
  writeFileSync(RECORD, `${JSON.stringify(record, undefined, 2)}\n`);
  console.log(`written: ${record.length} readings`);
}

function expectAgreement(counts: Record<Difference, number>, toleratedRefusals = 0): void {
  strictEqual(counts.value, 0, `${counts.value} inputs are read as different values`);
  const refusals = counts['refused by us'] + counts['refused by kubectl'];
  ok(refusals <= toleratedRefusals, `${refusals} inputs are refused by only one parser`);
}

const { values: options } = parseArgs({ options: { write: { type: 'boolean' }, seed: { type: 'string' } } });
const seed = Number(options.seed ?? Math.floor(Math.random() * 2 ** 31));
console.log(`seed ${seed}`);
if (options.write) recordReadings();

slowTest('texts are read as kubectl reads them', () => expectAgreement(compare('texts', Object.values(TEXTS))));
slowTest('files are read as kubectl reads them', () => expectAgreement(compare('files', Object.values(FILES))));
slowTest('every style that kubectl accepts is read as kubectl reads it', () => {
  const documents = styledDocuments();
  const theirs = kubectl(documents);
  const accepted = documents.filter((_, i) => theirs[i].error === undefined);
  expectAgreement(compare('styles', accepted));
});
slowTest('tabs are accepted and refused where kubectl accepts and refuses them', () => {
  expectAgreement(compare('tabs', documentsWithTabs()));
});
slowTest('scalars are read as kubectl reads them', async () => {
  expectAgreement(compare('scalars', await fc.sample(entry, { numRuns: SCALARS, seed })));
});
slowTest('damaged manifests are read as kubectl reads them, apart from a few refusals', async () => {
  expectAgreement(compare('damaged manifests', await fc.sample(damaged(), { numRuns: DAMAGED, seed })), TOLERATED);
});
