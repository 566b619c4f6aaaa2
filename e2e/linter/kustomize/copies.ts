// Kustomize builds a copy of the files, which must give the same result as the original.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { readFileSync, realpathSync } from 'fs';
import { dirname } from 'path';
import { App, BASE, type Files, jsonPatch, overlay, withPath } from './app';
import { check, diff, git, hazardsOf } from './commands';
import { type Likeness, compareWithOriginals } from './same-builds';
import { oldKubectlBinary } from '../../harness/build/renderers';
import { slowTest } from '../../harness/slow-test';

const plugin = (kind: string, fields: string, name = 'a'): string =>
  `{apiVersion: builtin, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`;
const prefix = (text: string): string =>
  plugin('PrefixTransformer', `prefix: ${text}-, fieldSpecs: [{path: metadata/name}]`, text);
const ANNOTATOR =
  'apiVersion: builtin\nkind: AnnotationsTransformer\nmetadata: {name: a}\n' +
  'fieldSpecs: [{path: metadata/annotations, create: true}]\nannotations: ';
const TIMES = [
  'a: 2024-1-2',
  'b: 2024-01-02 3:04:05',
  'c: 2024-01-02T03:04:05.000Z',
  'd: 2024-01-02t03:04:05.50+00:00',
  'e: 2024-01-02T03:04:05+02:00',
  'f: 2024-01-02T03:04:05',
  'g: 2024-02-30',
];
const PATCH = '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2}}';
const JOB =
  '{apiVersion: batch/v1, kind: Job, metadata: {name: init}, spec: {template: {spec: {restartPolicy: Never, ' +
  'containers: [{name: a, image: "a:1"}], volumes: [{name: a, configMap: {name: sql}}, {name: b, secret: {secretName: key}}]}}}}';

/** The fields of an overlay, its other files, and how its build compares with that of the original files. */
const OVERLAYS: ReadonlyArray<readonly [fields: string, files?: Files, likeness?: Likeness]> = [
  ['commonAnnotations: {a: "x\\Ny\\L\\uFEFF😀 # b", b: 2024-01-01, c: "yes", d: !!binary YQ==, <<: {e: f}}'],
  [`patchesStrategicMerge: ["${PATCH}", size.yaml]`, { 'prod/size.yaml': PATCH.replace('2', '3') }],
  [`transformers: [late.yaml, "${prefix('early')}"]`, { 'prod/late.yaml': prefix('late') }],
  [
    'transformers: [a.yaml]',
    {
      'prod/a.yaml': plugin(
        'AnnotationsTransformer',
        'annotations: {on: yes, b: 010, c: 1.50, d: true, e: 2024-01-01, f: 12345678901234567890}, fieldSpecs: [{path: metadata/annotations, create: true}]',
      ),
    },
  ],
  ...[`{${TIMES.join(', ')}}`, TIMES.map((time) => `\n  ${time}`).join('')].map(
    (annotations) => ['transformers: [times.yaml]', { 'prod/times.yaml': ANNOTATOR + annotations }] as const,
  ),
  [`transformers: ["${plugin('ValueAddTransformer', 'targets: [{fieldPath: metadata/namespace}]')}"]`],
  [
    'generators: [../set]',
    {
      'set/kustomization.yaml': 'resources: [list.yaml]\nnamePrefix: set-',
      'set/list.yaml': `{apiVersion: v1, kind: List, items: [${plugin('ConfigMapGenerator', 'files: [a.conf]')}]}`,
      'prod/a.conf': 'a\r\n\0b',
    },
  ],
  ['configMapGenerator: [{name: a, files: [kustomization.yaml, b=sub/c.txt]}]', { 'prod/sub/c.txt': 'c' }],
  ['components: ["../c++ (old)"]', { 'c++ (old)/kustomization.yaml': 'kind: Component\nnameSuffix: -a' }],
  [
    'bases: [job.yaml]',
    {
      'prod/job.yaml': JOB.replace(
        'name: init',
        'name: init, annotations: {internal.config.kubernetes.io/needsHashSuffix: enabled}',
      ),
    },
  ],
  // By default, the ConfigMap would come first.
  ...[
    'sortOptions: {order: fifo}',
    'SortOptions: {order: fifo}',
    'sortOptions: {order: legacy, legacySortOptions: {orderFirst: [StatefulSet]}}',
  ].map((order) => [`${order}\nconfigMapGenerator: [{name: a}]`] as const),
  [
    'commonAnnotations: {a: $(PORT), b: $(NAME)}\nvars:\n' +
      '- {name: NAME, objref: {apiVersion: v1, kind: Service, name: db}}\n' +
      '- {name: PORT, objref: {apiVersion: v1, kind: Service, name: db}, fieldref: {fieldPath: "spec.ports[0].port"}}',
  ],
  ['sortOptions: {order: fifo}\nbuildMetadata: [managedByLabel, transformerAnnotations]\nnamespace: a'],
  [
    'patches: [{path: ../shared/size.yaml}]\nconfigMapGenerator: [{name: a, files: [../shared/size.yaml]}]',
    { 'shared/size.yaml': PATCH },
    'the same without load restrictions',
  ],
  [`patches: [{path: "${PATCH}"}]`, {}, 'both fail'],
  ['configMapGenerator: [{name: a, files: [a=b=c]}]', { 'prod/c': '', 'prod/b=c': '' }, 'both fail'],
  ['bases: [..]', { 'kustomization.yaml': 'resources: []' }, 'both fail'],
];

export function declareCopies(): void {
  slowTest('the copy of an overlay gives the same build as its original files', async (run) => {
    const app = new App(run);
    for (const [fields, files = {}, likeness = 'the same'] of OVERLAYS) {
      app.write({ 'prod/kustomization.yaml': overlay(fields), ...files });
      const results = await compareWithOriginals([realpathSync(app.path('prod/kustomization.yaml'))]);
      deepStrictEqual([...results.values()], [likeness], fields);
    }
  });

  slowTest('check and diff build a file outside the directory of its kustomization, as Flux does', async (run) => {
    const app = new App(run, { 'prod/kustomization.yaml': 'resources: [../base/db.yaml]' }).commit();
    app.write({ 'base/db.yaml': BASE.replace('16.4', '17.2') });
    const strict = { paths: ['prod'], requireBuild: true };
    const { code, json } = await check(app.folder, strict);
    deepStrictEqual([code, json.summary.builds], [0, ['prod']]);
    deepStrictEqual(hazardsOf(await diff(app.folder, strict)), ['diff-data-format prod']);
  });

  slowTest('a trusted overlay may compute the path of a patch', async (run) => {
    const app = new App(run, {
      'prod/kustomization.yaml': overlay('transformers: [../set]'),
      'prod/patches/size.yaml': PATCH,
      'set/a.yaml': plugin('PatchTransformer', 'path: unset.yaml'),
      'set/kustomization.yaml': `resources: [a.yaml]\n${jsonPatch('/path', 'patches/size.yaml', 'PatchTransformer')}`,
    });
    deepStrictEqual((await check(app.folder, { paths: ['prod'], allowExternal: true })).json.summary.builds, ['prod']);
  });

  slowTest('check says that kubectl 1.21 is too old, and does not blame the files', async (run) => {
    const { folder } = new App(run);
    const { text } = await withPath(dirname(oldKubectlBinary()), () => check(folder, { format: 'text' }));
    match(text, /: the kustomize or kubectl on the PATH is too old; install kustomize 5 or later\n/);
  });

  slowTest('diff builds a base in a submodule at its recorded commit', async (run) => {
    const app = new App(run, { 'prod/kustomization.yaml': 'resources: [../vendor]' });
    app.write({ '../lib/kustomization.yaml': 'resources: [db.yaml]', '../lib/db.yaml': BASE });
    for (const args of [['init'], ['add', '.'], ['commit', '--message', 'a']]) git(app.path('../lib'), ...args);
    git(app.folder, '-c', 'protocol.file.allow=always', 'submodule', 'add', app.path('../lib'), 'vendor');
    const strict = { paths: ['prod'], requireBuild: true };
    strictEqual((await diff(app.commit().folder, strict)).code, 0);
    app.write({ 'vendor/db.yaml': BASE.replace('16.4', '17.2') });
    deepStrictEqual(hazardsOf(await diff(app.folder, strict)), ['diff-data-format prod']);
  });

  slowTest('diff invents no change for the inputs of generators that Git converts', async (run) => {
    const generators =
      'configMapGenerator: [{name: sql, files: [a.sql]}]\nsecretGenerator: [{name: key, envs: [a.env]}]';
    const app = new App(run, {
      '.gitattributes': '*.sql text eol=crlf\n*.env filter=pack\n',
      'prod/kustomization.yaml': `resources: [../base, job.yaml]\n${generators}\n`,
      'prod/job.yaml': JOB,
      'prod/a.sql': 'select 1;\r\n',
      'prod/a.env': 'key=hunter2\n',
    });
    git(app.folder, 'config', 'filter.pack.clean', 'gzip -n');
    const kustomization = readFileSync(app.commit().path('prod/kustomization.yaml'), 'utf8');
    app.write({ 'prod/kustomization.yaml': kustomization + jsonPatch('/spec/revisionHistoryLimit', 5) });
    const { code, json } = await diff(app.folder, { requireBuild: true });
    deepStrictEqual([code, json.changes.length, json.forecasts[0].restarts], [0, 1, 'none']);
  });
}
