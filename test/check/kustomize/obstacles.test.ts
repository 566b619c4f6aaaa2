import { type Files, fill } from './sources';
import { Texts } from '../../../src/check/engine';
import { failureOf } from '../../../src/check/engine/kustomize/failure';
import type { Kustomization } from '../../../src/check/engine/kustomize/kustomization';
import { reasonNotToBuild } from '../../../src/check/engine/kustomize/not-built';

const URL = 'https://user:hunter2@example.com/a.yaml';
const plugin = (fields: string): string => `{apiVersion: builtin, kind: A, metadata: {name: a}, ${fields}}`;

function topOf(kustomization: string, others: Files = {}): Kustomization {
  return fill(new Texts(), { 'app/kustomization.yaml': kustomization, ...others }).builds().kustomizations.tops[0];
}

describe('a kustomization is not given to Kustomize', () => {
  test.each<[string, Files?]>([
    ...['resources', 'bases', 'components', 'crds', 'configurations', 'generators', 'transformers', 'validators']
      .concat('patchesStrategicMerge', 'Resources', 'reſources')
      .map((field): [string] => [`${field}: ["${URL}"]`]),
    ...['patches', 'patchesJson6902', 'replacements'].map((field): [string] => [`${field}: [{PATH: "${URL}"}]`]),
    [`openapi: {path: "${URL}"}`],
    [`configMapGenerator: [{name: a, files: ["key=${URL}"]}]`],
    [`secretGenerator: [{name: a, envs: ["${URL}"]}]`],
    [`secretGenerator: [{name: a, env: "${URL}"}]`],
    [`resources: [!!binary ${Buffer.from(URL).toString('base64')}]`],
    ...['HTTP://example.com/a', 'git@example.com:a/b', 'ssh://example.com/a/b', 'git::https://example.com/a/b']
      .concat('GitHub.com/a/b', 'me@example.com/a/b', 'file:///srv/repo')
      .map((address): [string] => [`resources: ["${address}"]`]),
    ['resources: [github.com/a/b]', { 'app/github.com/a/b': 'not YAML: [' }],
    ['resources: [../base]', { 'base/kustomization.yaml': `resources: ["${URL}"]` }],
    ...[`path: '${URL}'`, `paths: ['${URL}']`, `files: ['${URL}']`, `targetFilePath: '${URL}'`].map(
      (fields): [string] => [`transformers: ["${plugin(fields)}"]`],
    ),
    ['transformers: [a.txt]', { 'app/a.txt': plugin(`replacements: [{path: '${URL}'}]`) }],
    ['transformers: [a.txt]', { 'app/a.txt': `{kind: List, items: [${plugin(`path: '${URL}'`)}]}` }],
    [
      'generators: [../set]',
      { 'set/kustomization.yaml': 'resources: [a.txt]', 'set/a.txt': plugin(`envs: ['${URL}']`) },
    ],
  ])('if it reaches an address through %j', (kustomization, others = {}) => {
    const hindrance = reasonNotToBuild(topOf(kustomization, others), false);
    expect(hindrance?.cause).toBe('address');
    expect(hindrance!.reason).not.toContain('hunter2');
    expect(reasonNotToBuild(topOf(kustomization, others), true)).toBeUndefined();
  });

  test.each<[string, Files]>([
    ['a patched transformer', { 'app/t/kustomization.yaml': 'resources: []\npatches: [{patch: "[]"}]' }],
    ['a merge key', { 'app/t': plugin(`path: '${URL}', <<: {path: a}`) }],
    ['a repeated key', { 'app/t': plugin(`path: '${URL}', path: a`) }],
    ['text after the end of a document', { 'app/t': `${plugin('')}\n...\n${plugin(`path: '${URL}'`)}` }],
    ['invalid YAML', { 'app/t/kustomization.yaml': 'resources: [' }],
  ])('if %s may hide an address', (_, files) => {
    expect(reasonNotToBuild(topOf('transformers: [t]', files), false)?.cause).toBe('unknown-files');
  });

  test.each([
    ['helmCharts: [{name: a}]', 'helm'],
    ['generators: ["{apiVersion: builtin, kind: HelmChartInflationGenerator}"]', 'helm'],
    [`resources: ["${URL}"]\ngenerators: ["{apiVersion: viaduct.ai/v1, kind: ksops}"]`, 'plugin'],
  ])('if it has %j, even with the option for addresses', (kustomization, cause) => {
    expect(reasonNotToBuild(topOf(kustomization), true)?.cause).toBe(cause);
  });
});

test.each([
  `commonAnnotations: {docs: "${URL}"}`,
  `configMapGenerator: [{name: a, literals: ["url=${URL}"], files: [getty@tty1/a.conf]}]`,
  `patchesStrategicMerge: ["kind: ConfigMap\\ndata: {url: '${URL}'}"]`,
  `transformers: ["${plugin("fieldSpecs: [{path: /spec/a}], patch: 'cat <<END'")}"]`,
])('a kustomization with %j is given to Kustomize', (kustomization) => {
  expect(reasonNotToBuild(topOf(kustomization), false)).toBeUndefined();
});

test.each([
  [
    'resources: [gone.yaml]',
    '',
    'the build fails, because app/kustomization.yaml lists gone.yaml, which is neither a file nor a kustomization',
  ],
  [
    'secretGenerator: [{files: [password=hunter2]}]',
    'hunter2',
    'the build fails, because app/kustomization.yaml lists a file, which does not exist',
  ],
  [
    'resources: []',
    'Error: loading KV pairs: literal sources [hunter2]',
    'the build fails, because a generator has an invalid or repeated entry',
  ],
  ['resources: []', 'Error: something new about hunter2', 'the build fails'],
])('the failure of %j is described without a word of its message', (kustomization, message, reason) => {
  expect(failureOf(topOf(kustomization), message)).toEqual({ cause: 'failed', reason });
});
