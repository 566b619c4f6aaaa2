// The input may come from a stranger's pull request. Every address here is that of the test's own server on loopback.
import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'assert';
import { once } from 'events';
import { chmodSync, existsSync, rmSync } from 'fs';
import { createServer } from 'http';
import type { AddressInfo } from 'net';
import { App, BASE, type Files, jsonPatch, overlay } from './app';
import { check, diff, kustomizeBuild } from './commands';
import type { Json } from '../../../src/model/values/json';
import { slowTest } from '../../harness/slow-test';

const transformer = (path: string): string =>
  `{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: '${path}', target: {kind: Service}}`;
const inOverlay = (fields: string): Files => ({ 'prod/kustomization.yaml': overlay(fields) });

/** Each of these makes Kustomize ask the address, which the test proves with the option that allows it. */
const DOWNLOADS: ReadonlyArray<(url: string) => Files> = [
  (url) => ({ 'base/kustomization.yaml': `resources: [db.yaml, "${url}"]` }),
  (url) => ({ 'base/kustomization.yaml': `ReſourceS: [db.yaml, "${url}"]` }),
  (url) => inOverlay(`components: ["${url}/repository.git"]`),
  (url) => inOverlay(`patches: [{path: "${url}"}]`),
  (url) => inOverlay(`patchesStrategicMerge: ["${url}"]`),
  (url) => inOverlay(`replacements: [{path: "${url}"}]`),
  (url) => inOverlay(`configMapGenerator: [{name: a, files: ["key=${url}"]}]`),
  (url) => inOverlay(`secretGenerator: [{name: a, envs: ["${url}"]}]`),
  (url) => inOverlay(`openapi: {path: "${url}"}`),
  (url) => inOverlay(`crds: ["${url}"]`),
  (url) => inOverlay(`configurations: ["${url}"]`),
  (url) => inOverlay(`transformers: ["${transformer(url)}"]`),
  (url) => ({ ...inOverlay('validators: [a.txt]'), 'prod/a.txt': transformer(url) }),
  (url) => ({
    ...inOverlay('transformers: [../patched]'),
    'patched/a.yaml': transformer('harmless.yaml'),
    'patched/kustomization.yaml': `resources: [a.yaml]\n${jsonPatch('/path', url, 'PatchTransformer')}`,
  }),
];

/** Kustomize quotes the password in its message for each of these. */
const BROKEN_SECRETS: readonly Files[] = [
  inOverlay('secretGenerator: [{name: a, literals: [hunter2]}]'),
  inOverlay('secretGenerator: [{name: a, literals: [a=hunter2, =b]}]'),
  inOverlay('secretGenerator: [{name: a, files: [password=hunter2]}]'),
  inOverlay('patches: [{patch: "password: hunter2"}]'),
];

const MARKER = 'marker-of-the-test';
const base64 = (text: string): string => Buffer.from(text).toString('base64');
/** Copies the content of the generated ConfigMap into an image, which reports print. */
const PRINTING =
  'replacements: [{source: {kind: ConfigMap, fieldPath: data.marker}, ' +
  'targets: [{select: {kind: StatefulSet}, fieldPaths: [spec.template.spec.containers.0.image]}]}]';
const generatorOf = (path: string): string => `configMapGenerator: [{name: a, files: ["marker=${path}"]}]`;
const pluginWith = (fields: string): string =>
  `{apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: a}, ${fields}}`;

/** Each of these makes Kustomize print a marker if it builds the original files without load restrictions. */
const LEAKS: ReadonlyArray<readonly [files: Files, links?: Files]> = [
  [{ 'prod/kustomization.yaml': '! <<: {resources: [../../private]}' }],
  [{ 'prod/kustomization.yaml': `resources: [!!bin%61ry ${base64('../../private')}]` }],
  [{ 'prod/kustomization.yaml': `resources: [!!binary ${base64('../../private/db.yaml')}]` }],
  [inOverlay(`! <<: {${generatorOf('../.git/marker')}}\n${PRINTING}`)],
  [inOverlay(`${generatorOf('../.git/marker')}\n${PRINTING}`)],
  [inOverlay(`${generatorOf('../../private/marker')}\n${PRINTING}`)],
  [inOverlay(`${generatorOf('link')}\n${PRINTING}`), { 'prod/link': '../../private/marker' }],
  [{}, { 'prod/kustomization.yaml': '../../private/elsewhere.yaml' }],
  [
    {
      ...inOverlay(`generators: [a.txt]\n${PRINTING}`),
      'prod/a.txt': pluginWith(`files: [!!bin%61ry ${base64('../../private/marker')}]`),
    },
  ],
  [
    {
      ...inOverlay(`generators: [../patched]\n${PRINTING}`),
      'patched/a.yaml': pluginWith('files: [marker=kustomization.yaml]'),
      'patched/kustomization.yaml': `resources: [a.yaml]\n${jsonPatch('/files', ['../../private/marker'], 'ConfigMapGenerator')}`,
    },
  ],
];
const PRIVATE: Files = {
  '../private/kustomization.yaml': 'resources: [db.yaml]',
  '../private/elsewhere.yaml': `resources: [../base]\nnamePrefix: ${MARKER}-`,
  '../private/db.yaml': BASE.replaceAll('name: db', `name: ${MARKER}`),
  '../private/marker': MARKER,
};

function causesOf({ summary }: Json): string[] {
  return (summary.notBuilt ?? []).map(({ cause }: Json) => cause);
}

export function declareStrangers(): void {
  slowTest('no address in a kustomization is asked, unless the command line allows it', async (run) => {
    let requests = 0;
    const server = createServer((_, response) => {
      requests++;
      response.writeHead(404).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/a/b`;
    try {
      const app = new App(run).commit();
      for (const filesFor of DOWNLOADS) {
        const files = filesFor(url);
        app.write({ 'base/kustomization.yaml': 'resources: [db.yaml]', ...inOverlay(''), ...files });
        requests = 0;
        const { json } = await check(app.folder, { paths: ['prod'] });
        await diff(app.folder, { paths: ['prod'] });
        strictEqual(requests, 0, JSON.stringify(files));
        match(causesOf(json).join(), /^(address|unknown-files)$/);
        await check(app.folder, { paths: ['prod'], allowExternal: true });
        ok(requests > 0, `Kustomize does not download for ${JSON.stringify(files)}`);
      }
    } finally {
      server.close();
    }
  });

  slowTest('a path that leaves the repository is only followed if the command line allows it', async (run) => {
    const app = new App(run, { '../private/kustomization.yaml': 'resources: [db.yaml]', '../private/db.yaml': BASE });
    app.link('prod/linked', '../../private');
    for (const resource of ['../../private', 'linked']) {
      app.write({ 'prod/kustomization.yaml': `resources: [${resource}]` });
      const paths = ['prod/kustomization.yaml'];
      const [refused, allowed] = [
        await check(app.folder, { paths }),
        await check(app.folder, { paths, allowExternal: true }),
      ];
      deepStrictEqual([causesOf(refused.json), refused.json.summary.objects], [['outside'], 0]);
      deepStrictEqual([causesOf(allowed.json), allowed.json.summary.objects], [[], 2]);
    }
    app.write({ 'kustomization.yaml': 'configMapGenerator: [{name: a, files: [.git/config]}]' });
    deepStrictEqual(causesOf((await check(app.folder, { paths: ['kustomization.yaml'] })).json), ['outside']);
  });

  slowTest('no report prints a marker from outside the repository or from its Git directory', async (run) => {
    const app = new App(run, PRIVATE).commit().write({ '.git/marker': MARKER });
    for (const [files, links = {}] of LEAKS) {
      for (const folder of ['prod', 'patched']) rmSync(app.path(folder), { recursive: true, force: true });
      app.write({ 'prod/note.txt': '', ...files });
      for (const [name, target] of Object.entries(links)) app.link(name, target);
      const about = JSON.stringify([files, links]);
      ok(kustomizeBuild(app.path('prod'), '--load-restrictor=LoadRestrictionsNone').includes(MARKER), about);
      const paths = ['prod'];
      const reports = [await check(app.folder, { paths }), await diff(app.folder, { paths, all: true })];
      // The same files are then read from a revision.
      app.commit();
      rmSync(app.path('prod'), { recursive: true });
      // A link that leaves the revision is refused with a message.
      const ofRevision = await diff(app.write(inOverlay('')).folder, { paths, all: true }).catch((error: Error) => ({
        text: error.message,
      }));
      for (const { text } of [...reports, ofRevision]) ok(!text.includes(MARKER), about);
      match(causesOf(reports[0].json).join(), /^(outside|unknown-files)$/, about);
      app.commit();
    }
  });

  slowTest('a second kustomization file beside one that is a link is not built', async (run) => {
    const app = new App(run, { ...PRIVATE, 'harmless.txt': 'resources: []' });
    rmSync(app.path('base/kustomization.yaml'));
    app
      .write({ 'base/kustomization.yml': 'resources: [../../private]' })
      .link('base/kustomization.yaml', '../harmless.txt');
    ok(kustomizeBuild(app.path('prod')).includes(MARKER));
    const { text } = await check(app.folder, { paths: ['prod'], format: 'text' });
    match(text, /the directory base has several kustomization files/);
    ok(!text.includes(MARKER));
  });

  slowTest('without a repository, a generator only reads files in the directories of the input', async (run) => {
    const app = new App(run, {
      'private/marker': MARKER,
      ...inOverlay(`${generatorOf('../private/marker')}\n${PRINTING}`),
    });
    rmSync(app.path('.git'), { recursive: true });
    const [refused, allowed] = [await check(app.folder, { paths: ['prod'] }), await check(app.folder)];
    deepStrictEqual([causesOf(refused.json), refused.text.includes(MARKER)], [['outside'], false]);
    deepStrictEqual([causesOf(allowed.json), allowed.text.includes(MARKER)], [[], true]);
  });

  slowTest('no plugin runs, whatever the options', async (run) => {
    const app = new App(run, {
      ...inOverlay('generators: [plugin.yaml]'),
      'prod/plugin.yaml':
        'apiVersion: example.com/v1\nkind: Plugin\nmetadata:\n  name: a\n  annotations: {config.kubernetes.io/function: "exec: {path: ./run}"}\n',
      'prod/run': '#!/bin/sh\ntouch "$0.ran"\n',
    });
    chmodSync(app.path('prod/run'), 0o755);
    const { json } = await check(app.folder, { paths: ['prod'], allowExternal: true });
    deepStrictEqual([causesOf(json), existsSync(app.path('prod/run.ran'))], [['plugin'], false]);
  });

  slowTest('no report prints a password of a generator, whether the build fails or not', async (run) => {
    const generator = (password: string): Files =>
      inOverlay(`secretGenerator: [{name: auth, literals: [password=${password}]}]`);
    const app = new App(run, generator('hunter1')).commit();
    for (const files of [generator('hunter2'), ...BROKEN_SECRETS]) {
      app.write(files);
      const reports = [
        ...[await check(app.folder), await check(app.folder, { format: 'text', verbose: true })],
        ...[await diff(app.folder), await diff(app.folder, { format: 'markdown', all: true })],
      ];
      for (const { text } of reports) doesNotMatch(text, /hunter|aHVudGVy/);
    }
  });

  slowTest('a build that doubles its objects at each level is ended at the time limit', async (run) => {
    const app = new App(run);
    let below = '../base';
    for (let level = 0; level < 20; level++) {
      for (const side of 'ab') {
        app.write({ [`${side}${level}/kustomization.yaml`]: `namePrefix: ${side}\nresources: [${below}]` });
      }
      below = `../a${level}, ../b${level}`;
    }
    app.write({ 'prod/kustomization.yaml': `resources: [${below}]` });
    deepStrictEqual(causesOf((await check(app.folder, { buildTimeout: '1' })).json), ['too-slow']);
  });
}
