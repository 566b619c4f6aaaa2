import { once } from 'events';
import { createServer } from 'http';
import type { AddressInfo } from 'net';
import { posix } from 'path';
import * as fc from 'fast-check';
import { parse, parseAllDocuments } from 'yaml';
import type { Files } from './sources';
import { Texts } from '../../../src/check/engine';
import { jsonForYaml } from '../../../src/check/engine/kustomize/documents';
import { type FileTree, treeOfSources } from '../../../src/check/engine/kustomize/file-tree';
import type { Kustomization } from '../../../src/check/engine/kustomize/kustomization';
import { reasonNotToBuild } from '../../../src/check/engine/kustomize/not-built';
import { type CopiedFile, VettedCopy } from '../../../src/check/engine/kustomize/vetted-copy';
import { type Json, isMap, textsIn } from '../../../src/model/values/json';
import { sampleSize } from '../../sample';

const NOTE = '{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}';
const REPOSITORY: Files = {
  'app/note.yaml': NOTE,
  'shared/note.yaml': NOTE,
  'base/kustomization.yaml': 'resources: [../shared/note.yaml]',
  'outside/kustomization.yaml': 'resources: [marker.yaml]',
  'outside/marker.yaml': NOTE,
};

/** The kustomization in `app`, in a tree in which the directory `outside` must not be read. */
function topOf(files: Files): Kustomization {
  const sources = Object.entries({ ...REPOSITORY, ...files }).map(([file, text]) => ({ file, text }));
  const all = treeOfSources(sources);
  const tree: FileTree = {
    ...all,
    resolve: (directory, written) => {
      const isOutside = /^(\/|\.\.|outside)/.test(written.startsWith('/') ? written : posix.join(directory, written));
      return isOutside ? 'outside' : all.resolve(directory, written);
    },
  };
  const texts = new Texts();
  texts.add({ file: 'app/kustomization.yaml', text: files['app/kustomization.yaml'] });
  return texts.builds(tree).kustomizations.tops[0];
}

function copyOf(files: Files): Record<string, string> {
  const copied = new VettedCopy().add(topOf(files)).files;
  return Object.fromEntries(copied.map((file) => [file.path, 'text' in file ? file.text.trim() : file.original]));
}

describe('the copy that Kustomize builds', () => {
  test('has a file from another directory beside its kustomization, under the key that it had', () => {
    const kustomization = 'resources: [../base]\nconfigMapGenerator: [{name: a, files: [../shared/note.yaml]}]';
    expect(copyOf({ 'app/kustomization.yaml': kustomization })).toEqual({
      'tree/app/kustomization.yaml':
        '{"resources":["../base"],"configMapGenerator":[{"name":"a","files":["note.yaml=./entry+0"]}]}',
      'tree/app/entry+0': 'shared/note.yaml',
      'tree/base/kustomization.yaml': '{"resources":["./entry+0"]}',
      'tree/base/entry+0': 'shared/note.yaml',
    });
  });

  test('has the configurations of plugins anew, the inline ones first, and their files beside their user', () => {
    const files = {
      'app/kustomization.yaml': 'transformers: [../set, "{apiVersion: builtin, kind: A, value: yes}"]',
      'set/kustomization.yaml': 'resources: [a.yaml]',
      'set/a.yaml': 'apiVersion: builtin # A comment.\nkind: B\npath: note.yaml',
    };
    expect(copyOf(files)).toEqual({
      'tree/app/kustomization.yaml': '{"transformers":["./entry+0","./entry+1"]}',
      'tree/app/entry+0': '{"apiVersion":"builtin","kind":"A","value":"yes"}',
      'tree/app/entry+1/kustomization.yaml': '{"resources":["./entry+0"]}',
      'tree/app/entry+1/entry+0': '{"apiVersion":"builtin","kind":"B","path":"./entry+2"}',
      'tree/app/entry+2': 'app/note.yaml',
    });
  });

  test.each([
    ['2024-01-02', '2024-01-02T00:00:00Z'],
    ['2024-1-2', '2024-01-02T00:00:00Z'],
    ['2024-01-02 3:04:05', '2024-01-02T03:04:05Z'],
    ['2024-01-02T03:04:05.500Z', '2024-01-02T03:04:05.5Z'],
    ['2024-01-02T03:04:05.000Z', '2024-01-02T03:04:05Z'],
    ['2024-01-02t03:04:05+00:00', '2024-01-02T03:04:05Z'],
    ['2024-01-02T03:04:05+02:00', '2024-01-02T03:04:05+02:00'],
    ['2024-01-02T03:04:05', '2024-01-02T03:04:05'],
    ['2024-02-30', '2024-02-30'],
    ['1234-56-78', '1234-56-78'],
  ])('has the unquoted value %s of a plugin as %s, which is how Kustomize reads it', (written, read) => {
    const files = { 'app/kustomization.yaml': 'transformers: [a]', 'app/a': `apiVersion: builtin\nvalue: ${written}` };
    expect(JSON.parse(copyOf(files)['tree/app/entry+0']).value).toBe(read);
  });

  test('never has the bytes of a file under the name of a kustomization file', () => {
    const files = {
      'app/kustomization.yaml': 'resources: [Kustomization]\nsecretGenerator: [{files: [kustomization.yaml]}]',
      'app/Kustomization/kustomization.yaml': 'resources: []',
    };
    expect(copyOf(files)).toEqual({
      'tree/app/kustomization.yaml':
        '{"resources":["./directory+0"],"secretGenerator":[{"files":["kustomization.yaml=./entry+0"]}]}',
      'tree/app/entry+0': 'app/kustomization.yaml',
      'tree/app/directory+0/kustomization.yaml': '{"resources":[]}',
    });
  });
});

test.each<[string, Files]>([
  ['unknown-files', { 'app/kustomization.yaml': '! <<: {resources: [../outside]}' }],
  ['unknown-files', { 'app/kustomization.yaml': 'resources: [!!bin%61ry Li4vb3V0c2lkZQ==]' }],
  ['unknown-files', { 'app/kustomization.yaml': 'generators: [a]', 'app/a': '{apiVersion: builtin, "\\x3c<": {}}' }],
  ['failed', { 'app/kustomization.yaml': 'resources: []', 'app/Kustomization': 'resources: [../outside]' }],
  ['failed', { 'app/kustomization.yaml': 'resources: [../base]', 'base/kustomization.yml': 'resources: [../outside]' }],
])('the cause %s keeps %j from being built', (cause, files) => {
  expect(reasonNotToBuild(topOf(files), false)?.cause).toBe(cause);
});

test('another YAML parser reads the same value from the JSON that we write', async () => {
  const letter = fc.constantFrom(...'a"\\\n\r\t\0#:- <\u007f\u0085\u00a0\u2028\ufeff\uffff😀');
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: letter })), (value) => {
      expect(jsonForYaml(value)).toMatch(/^[ -~\u00a0😀]*\n$/u);
      expect(parseAllDocuments(jsonForYaml(value), { version: '1.1' }).map((each) => each.toJS())).toEqual([value]);
    }),
  );
});

describe('however its YAML is spelled', () => {
  const listener = createServer();
  beforeAll(() => once(listener.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => listener.close());

  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  const escaped = (text: string): string => text.replace(/./g, (letter) => `\\u${hexOf(letter)}`);
  const hexOf = (letter: string): string => letter.charCodeAt(0).toString(16).padStart(4, '0');
  const STRINGS: ReadonlyArray<(text: string) => string> = [
    (text) => `"${text}"`,
    (text) => `'${text}'`,
    (text) => `"${escaped(text)}"`,
    (text) => `!!str "${text}"`,
    (text) => `! "${text}"`,
    (text) => `&anchor "${text}"`,
    (text) => `"${text.slice(0, 3)}\\\n    ${text.slice(3)}"`,
    (text) => `!!binary ${base64(text)} `,
    (text) => `!<tag:yaml.org,2002:binary> ${base64(text)} `,
    (text) => `!!bin%61ry ${base64(text)} `,
  ];
  const CASES: ReadonlyArray<(key: string) => string> = [
    (key) => key,
    (key) => key.toUpperCase(),
    (key) => key.replace('s', 'ſ'),
  ];
  const MAPPINGS: ReadonlyArray<(key: string, value: string) => string> = [
    (key, value) => `${key}: ${value}`,
    (key, value) => `? ${key} : ${value}`,
    (key, value) => `${key}: null, ${key}: ${value}`,
    ...['<<', '!!merge <<', '! <<', '"<<"'].map(
      (merge) => (key: string, value: string) => `${merge}: {${key}: ${value}}`,
    ),
  ];
  const OF_KUSTOMIZATION = [
    ...['resources', 'bases', 'components', 'crds', 'configurations', 'generators', 'transformers', 'validators']
      .concat('patchesStrategicMerge')
      .map((list) => `${list}.*`),
    ...['patches.*.path', 'patchesJson6902.*.path', 'replacements.*.path', 'openapi.path'],
    ...['configMapGenerator.*.files.*', 'secretGenerator.*.envs.*', 'secretGenerator.*.env'],
  ];
  const OF_PLUGIN = ['path', 'paths.*', 'files.*', 'envs.*', 'replacements.*.path', 'targetFilePath'];
  const NO_PATHS = ['builtin', 'A', ...textsIn(parse(NOTE))];
  /** The files of a build whose plugin has a configuration. */
  const PLUGIN_PLACES: ReadonlyArray<(plugin: string) => Files> = [
    (plugin) => ({ 'app/kustomization.yaml': `transformers: [${JSON.stringify(plugin)}]` }),
    (plugin) => ({ 'app/kustomization.yaml': 'generators: [../shared/plugin]', 'shared/plugin': plugin }),
    (plugin) => ({ 'app/kustomization.yaml': 'validators: [list]', 'app/list': `{kind: List, items: [${plugin}]}` }),
    (plugin) => ({
      'app/kustomization.yaml': 'transformers: [../set]',
      'set/kustomization.yaml': 'resources: [plugin]',
      'set/plugin': `---\n${plugin}\n---\n`,
    }),
  ];

  /** The plain spelling is the most frequent one, so that most cases are read. */
  const oneOf = <T>(choices: readonly T[]): fc.Arbitrary<T> =>
    fc.oneof(fc.constant(choices[0]), fc.constantFrom(...choices));

  /** The entries of a mapping that has the target at a path. */
  function entriesFor([step, ...rest]: readonly string[], target: string): fc.Arbitrary<string> {
    return fc
      .tuple(oneOf(MAPPINGS), oneOf(STRINGS), oneOf(CASES), valueFor(rest, target))
      .map(([mapping, string, cased, value]) => mapping(string(cased(step)), value));
  }

  function valueFor(path: readonly string[], target: string): fc.Arbitrary<string> {
    if (path.length === 0) return fc.constantFrom(...STRINGS).map((string) => string(target));
    if (path[0] === '*') return valueFor(path.slice(1), target).map((item) => `[${item}]`);
    return entriesFor(path, target).map((entries) => `{${entries}}`);
  }

  function filesFor(target: string): fc.Arbitrary<Files> {
    const entriesIn = (fields: readonly string[]): fc.Arbitrary<string> =>
      fc.constantFrom(...fields).chain((field) => entriesFor(field.split('.'), target));
    return fc.oneof(
      entriesIn(OF_KUSTOMIZATION).map((entries) => ({ 'app/kustomization.yaml': `{${entries}}` })),
      entriesIn(OF_KUSTOMIZATION).map((entries) => ({
        'app/kustomization.yaml': 'resources: [../middle]',
        'middle/kustomization.yaml': `\ufeff# A comment.\r\n{${entries}}`,
      })),
      fc
        .tuple(entriesIn(OF_PLUGIN), fc.constantFrom(...PLUGIN_PLACES))
        .map(([entries, place]) => place(`{apiVersion: builtin, kind: A, ${entries}}`)),
    );
  }

  /** The strings in the kustomizations and configurations of a copy. They must be JSON, which has only one reading. */
  function stringsIn(files: readonly CopiedFile[]): Array<{ directory: string; text: string }> {
    return files.flatMap((file) => {
      const isSettings = 'text' in file && (file.path.endsWith('kustomization.yaml') || file.text.startsWith('{'));
      const values: Json[] = isSettings ? file.text.split('---\n').map((each) => JSON.parse(each)) : [];
      expect(values.every(isMap)).toBe(true);
      return textsIn(values).map((text) => ({ directory: posix.dirname(file.path), text }));
    });
  }

  test('the copy never names an address or a path outside itself, even if the build would be refused anyway', async () => {
    const host = `127.0.0.1:${(listener.address() as AddressInfo).port}`;
    const targets = [
      ...[`http://${host}/a`, `HTTP://${host}/a`, `git::http://${host}/a/b`, `ssh://git@${host}/a/b`],
      ...['../outside', '../outside/marker.yaml', '/outside/marker.yaml', 'a/../../outside', '../../../outside'],
      ...['note.yaml', '../shared/note.yaml', '../base'],
    ];
    const causes = new Set<string | undefined>();
    await fc.assert(
      fc.property(fc.constantFrom(...targets).chain(filesFor), (files) => {
        const top = topOf(files);
        const cause = reasonNotToBuild(top, false)?.cause;
        causes.add(cause);
        // We cannot tell what such a file says, so there is no copy of it.
        if (cause === 'unknown-files') return;
        const copy = new VettedCopy().add(top).files;
        for (const { directory, text } of stringsIn(copy).filter((each) => !NO_PATHS.includes(each.text))) {
          const path = text.replace(/^[\w.]+=/, '');
          expect(path).toMatch(/^(\.\/entry\+\d+|\.\/missing\+|\.\.\/(base|middle))$/);
          expect(posix.join(directory, path)).toMatch(/^tree\//);
        }
        expect(copy.filter((file) => 'original' in file && !file.original.endsWith('/note.yaml'))).toEqual([]);
      }),
      { numRuns: sampleSize(1000) },
    );
    expect([...causes]).toEqual(expect.arrayContaining([undefined, 'address', 'outside', 'unknown-files']));
  });
});
