// Generated spellings and broken files. The copy must build only if the original does, and then give the same output.
import { deepStrictEqual, ok } from 'assert';
import { realpathSync } from 'fs';
import { basename } from 'path';
import * as fc from 'fast-check';
import { type ToStringOptions, stringify } from 'yaml';
import { App, type Files } from './app';
import { compareWithOriginals } from './same-builds';
import type { Json } from '../../../src/model/values/json';
import { slowTest } from '../../harness/slow-test';

const SAMPLE = { numRuns: Number(process.env.SPELLINGS ?? 400), seed: Number(process.env.SEED ?? 1) };

const NOTES = ['b', 'a'].map((name) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`).join('\n---\n');
const SHORT = {
  apiVersion: 'kustomize.config.k8s.io/v1beta1',
  kind: 'Kustomization',
  resources: ['notes'],
  sortOptions: { order: 'fifo' },
  commonAnnotations: { team: 'shop' },
};
const LITERALS = ['a=1', 'b=one two\nthree\n'];
const LONG = { ...SHORT, configMapGenerator: [{ name: 'c', literals: LITERALS }] };
const PLUGIN = { apiVersion: 'builtin', kind: 'ConfigMapGenerator', metadata: { name: 'c' }, literals: LITERALS };

/** The values that the copy writes anew, and the files of a build that has a spelling of them. */
const PLACES: ReadonlyArray<readonly [Json, (text: string) => Files]> = [
  [SHORT, (text) => ({ 'kustomization.yaml': text, 'notes': NOTES })],
  [LONG, (text) => ({ 'kustomization.yaml': text, 'notes': NOTES })],
  [LONG, (text) => ({ 'kustomization.yaml': 'resources: [a]', 'a/kustomization.yaml': text, 'a/notes': NOTES })],
  [PLUGIN, (text) => ({ 'kustomization.yaml': 'generators: [plugin]', 'plugin': text })],
  [PLUGIN, (text) => ({ 'kustomization.yaml': JSON.stringify({ generators: [text] }) })],
];

const STYLES: readonly ToStringOptions[] = [
  {},
  { indentSeq: false },
  { indent: 4, blockQuote: 'folded' },
  { collectionStyle: 'flow' },
  { defaultStringType: 'QUOTE_SINGLE' },
  { defaultStringType: 'QUOTE_DOUBLE' },
  { defaultStringType: 'BLOCK_LITERAL', defaultKeyType: 'PLAIN' },
];

type Edit = (text: string) => string;

const INSERTIONS = [
  ...['\t', ' ', '  ', '\r', '\ufeff', '\u00a0', '\u0085', '\u2028', '#', ' # a', ':', ',', '?', '? ', '- ', '"', '\\'],
  ...['&a ', '&a.b ', '!!str ', '! ', '!a ', '@', '%', '+', '2'],
];
const LINES = ['', '\t', ' \t', '\t# a', '# a', '---', '--- # a', '...', 'null', 'namePrefix: a', 'unknown: a'];
const EDITS_OF_TEXT: readonly Edit[] = [
  (text) => text.trimEnd(),
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => text.replace(/[|>]$/m, '$&+'),
  ...['\ufeff', '---\n', '# a\n---\n', '---\n# a\n---\n', '%YAML 1.1\n---\n'].map(
    (start) => (text: string) => start + text,
  ),
  ...[' ', ' '.repeat(14), '---', '---\na: b\n'].map((end) => (text: string) => text + end),
];
const EDITS_OF_LINE: readonly Edit[] = [
  () => '',
  (line) => line.slice(1),
  (line) => line.toLowerCase(),
  (line) => line.replace(/[a-z]/, (letter) => letter.toUpperCase()),
  (line) => line.replace(/([-:]) /, '$1\t'),
  (line) => line.replace(/: .*/, ':'),
  (line) => `${line}\n${line}`,
  ...LINES.map((added) => (line: string) => `${added}\n${line}`),
];

/** Edits one of the matches of a pattern. */
function editsAt(pattern: RegExp, edits: readonly Edit[]): fc.Arbitrary<Edit> {
  return fc.tuple(fc.nat(), fc.constantFrom(...edits)).map(([choice, edit]) => (text) => {
    const matches = [...text.matchAll(pattern)];
    const { index, 0: found } = matches[choice % matches.length];
    return text.slice(0, index) + edit(found) + text.slice(index + found.length);
  });
}

function spellings(): fc.Arbitrary<Files> {
  const insertions = INSERTIONS.map((added) => () => added);
  const anEdit = fc.oneof(
    fc.constantFrom(...EDITS_OF_TEXT),
    editsAt(/^.*$/gm, EDITS_OF_LINE),
    editsAt(/^|$|(?<=\S )/gm, insertions),
  );
  return fc
    .tuple(fc.constantFrom(...PLACES), fc.constantFrom(...STYLES), fc.array(anEdit, { minLength: 1, maxLength: 2 }))
    .map(([[value, filesWith], style, edits]) =>
      filesWith(edits.reduce((text, edit) => edit(text), stringify(value, style))),
    );
}

export function declareSpellings(): void {
  slowTest('the copy of a generated spelling builds or fails as the original does', async (run) => {
    const app = new App(run);
    const cases = await fc.sample(fc.noBias(spellings()), SAMPLE);
    for (const [i, files] of cases.entries()) {
      for (const [name, text] of Object.entries(files)) app.write({ [`cases/${i}/${name}`]: text });
    }
    const results = await compareWithOriginals(
      cases.map((_, i) => realpathSync(app.path(`cases/${i}/kustomization.yaml`))),
    );
    const byLikeness = Map.groupBy([...results], ([, likeness]) => likeness);
    console.log([...byLikeness].map(([likeness, all]) => `${all.length} ${likeness}`).join(', '));
    const different = (byLikeness.get('different') ?? []).map(([folder]) =>
      JSON.stringify(cases[Number(basename(folder))]),
    );
    deepStrictEqual(different.length, 0, different.join('\n'));
    ok(byLikeness.has('the same') && byLikeness.has('both fail'));
  });
}
