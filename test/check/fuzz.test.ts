import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import * as fc from 'fast-check';
import { manifest } from './manifests';
import { exampleManifests } from '../../scripts/docs/example-folders';
import { Check } from '../../src/check/engine/check';
import { readConfig, ConfigError } from '../../src/check/engine/settings/config';
import { REPORTS } from '../../src/check/reports';
import { decode } from '../../src/model/yaml/decode';
import { sampleSize, sampledTest } from '../sample';

const NASTY = join(__dirname, 'nasty');
const MANIFESTS = [manifest(), ...exampleManifests().map((file) => readFileSync(file, 'utf8'))];

/** Judges a text and writes every report; whatever it holds, each finding has a place in it. */
function survive(text: string): void {
  const check = new Check();
  check.add({ file: 'x.yaml', text });
  const result = check.run();
  const lines = text.split('\n').length;
  expect({
    misplaced: result.findings.filter(({ line, column }) => !(line! >= 1 && line! <= lines && column! >= 1)),
    unrated: result.findings.filter(({ severity }) => !['error', 'warning', 'info'].includes(severity)),
    empty: Object.values(REPORTS).filter((report) => report({ ...result, version: '0', colours: true }).length === 0),
  }).toEqual({ misplaced: [], unrated: [], empty: [] });
}

/** Pieces on which readers and rules have stumbled. */
const PIECES = [
  '\t',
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
  '&a ',
  '*a',
  '<<: *a',
  '|',
  '>',
  '!',
  '!!int ',
  '%',
  '@',
  '`',
  '---\n',
  '...\n',
  '? ',
  ',',
  '\r',
  '\0',
  '\uFEFF',
  '\u2028',
  '\ud800',
  '{{',
  'null',
  '~',
  '-1',
  '1e400',
  '.nan',
  '__proto__: ',
  'constructor: ',
  '9'.repeat(30),
  'x'.repeat(300),
  ' kind: List\nitems:\n',
];

const damage = fc.array(
  fc.tuple(
    fc.noBias(fc.nat(1_000_000)),
    fc.oneof(fc.constantFrom(...PIECES), fc.string({ unit: 'binary', maxLength: 4 })),
    fc.nat(12),
  ),
  { minLength: 1, maxLength: 6 },
);
const apply = (text: string, damages: ReadonlyArray<readonly [number, string, number]>) =>
  damages.reduce((now, [where, piece, gone]) => {
    const at = where % (now.length + 1);
    return now.slice(0, at) + piece + now.slice(at + gone);
  }, text);
const damaged = fc.tuple(fc.constantFrom(...MANIFESTS), damage).map(([text, damages]) => apply(text, damages));
const SETTINGS = `kubernetesVersion: "1.31"
closedWorld: true
disable: [pdb-present]
severities: {replicas-zero: error}
suppressions:
- {rule: pdb-present, reason: x, file: "**"}
`;

sampledTest.each(readdirSync(NASTY))('check does not crash on the malformed file %s', (file) => {
  const text = decode(readFileSync(join(NASTY, file)));
  if (typeof text === 'string') survive(text);
  else expect(text.id).toBe('input-not-text');
});

const SET =
  'kind: StatefulSet, apiVersion: apps/v1, metadata: {name: a, namespace: default}, spec: {serviceName: a, selector: {matchLabels: {a: b}}}';

sampledTest.each([
  ['20,000 brackets', `kind: StatefulSet\nspec: ${'['.repeat(20_000)}\n`],
  [
    'mappings that are nested 450 deep',
    `kind: StatefulSet\nspec:\n${Array.from({ length: 450 }, (_, i) => `${' '.repeat(i + 1)}a:\n`).join('')}`,
  ],
  [
    'aliases that are chained 3,000 deep',
    `a0: &a0 {x: 1}\n${Array.from({ length: 3000 }, (_, i) => `a${i + 1}: &a${i + 1} {x: *a${i}}\n`).join('')}kind: StatefulSet\nspec: *a3000\n`,
  ],
  ['300 copies of one object', `kind: List\nitems:\n- &x {${SET}}\n${'- *x\n'.repeat(300)}`],
])('check does not crash on %s', (_, text) => survive(text));

test('check does not crash on randomly damaged manifests', async () => {
  await fc.assert(fc.property(damaged, survive), { numRuns: sampleSize(400) });
});

test('check does not crash on a value of the wrong type anywhere in a manifest', async () => {
  const lines = manifest().split('\n');
  const junk = fc.constantFrom(
    'null',
    '3',
    '-1',
    'true',
    '""',
    '[]',
    '{}',
    '[null]',
    '[[]]',
    '{a: null}',
    '"x"',
    '1e30',
    '.5',
    '!!binary ""',
    '{kind: List, items: [1]}',
  );
  await fc.assert(
    fc.property(fc.nat(lines.length - 1), junk, (at, value) => {
      survive(lines.map((line, i) => (i === at ? line.replace(/: .*$|:$/, `: ${value}`) : line)).join('\n'));
    }),
    { numRuns: sampleSize(300) },
  );
});

test('check does not crash on random text', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.oneof(fc.constantFrom(...PIECES), fc.string({ unit: 'grapheme' }))).map((parts) => parts.join('')),
      survive,
    ),
    { numRuns: sampleSize(300) },
  );
});

test('random bytes are either rejected as not being text or checked without a crash', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
      const text = decode(bytes);
      if (typeof text === 'string') survive(text);
    }),
    { numRuns: sampleSize(300) },
  );
});

test('a randomly damaged settings file is either read or rejected with a ConfigError', async () => {
  await fc.assert(
    fc.property(damage, (damages) => {
      try {
        new Check(readConfig('c.yaml', apply(SETTINGS, damages))).run();
      } catch (error) {
        expect(error).toBeInstanceOf(ConfigError);
      }
    }),
    { numRuns: sampleSize(300) },
  );
});
