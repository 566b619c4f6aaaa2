import { deepStrictEqual, match, strictEqual } from 'assert';
import { readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { App, BASE, type Files, overlay } from './app';
import { diff, git, hazardsOf, kustomizeBuild } from './commands';
import { slowTest } from '../../harness/slow-test';

const tag = (version: string): string => `images: [{name: postgres, newTag: "${version}"}]`;
const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: {name: auth}\nstringData: {password: hunter2}\n';
const NOTE = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note}\n';
const BROKEN = { 'prod/kustomization.yaml': overlay('patches: [{path: gone.yaml}]') };

/** The ways in which an overlay can choose the version of Postgres. */
const VERSION_SOURCES: ReadonlyArray<readonly [string, (version: string) => Files]> = [
  ['images', (version) => ({ 'prod/kustomization.yaml': overlay(tag(version)) })],
  [
    'a JSON file',
    (version) => ({
      'prod/kustomization.yaml': overlay('patches: [{path: image.json, target: {kind: StatefulSet}}]'),
      'prod/image.json': `[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"postgres:${version}"}]`,
    }),
  ],
  [
    'a directory of transformers',
    (version) => ({
      'prod/kustomization.yaml': overlay('transformers: [../tags]'),
      'tags/kustomization.yaml': 'resources: [tag.yaml]',
      'tags/tag.yaml': `{apiVersion: builtin, kind: ImageTagTransformer, metadata: {name: a}, imageTag: {name: postgres, newTag: "${version}"}}`,
    }),
  ],
  [
    'a hidden env file that feeds a replacement',
    (version) => ({
      'prod/kustomization.yaml': overlay(
        'configMapGenerator: [{name: versions, envs: [.env]}]\nreplacements: [{source: {kind: ConfigMap, fieldPath: data.IMAGE}, ' +
          'targets: [{select: {kind: StatefulSet}, fieldPaths: [spec.template.spec.containers.0.image]}]}]',
      ),
      'prod/.env': `IMAGE=postgres:${version}\n`,
    }),
  ],
];

/** The names and the times of all files, including Git's own. */
function stateOf(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.map((name) => `${name} ${statSync(join(folder, name)).mtimeMs}`);
}

export function declareDiffs(): void {
  for (const [source, filesFor] of VERSION_SOURCES) {
    slowTest(`diff stops a new major version of Postgres in ${source}, and writes nothing`, async (run) => {
      const app = new App(run, filesFor('16.4')).commit().write(filesFor('17.2'));
      const state = stateOf(app.folder);
      for (const path of ['.', 'prod']) {
        const outcome = await diff(app.folder, { paths: [path] });
        deepStrictEqual([outcome.code, hazardsOf(outcome)], [1, ['diff-data-format prod']]);
      }
      deepStrictEqual(stateOf(app.folder), state);
    });
  }

  slowTest('diff follows a symbolic link in the revision, and reports a change of the base once', async (run) => {
    const app = new App(run, { 'prod/kustomization.yaml': 'resources: [shared]', 'dev/kustomization.yaml': overlay() });
    app
      .link('prod/shared', '../base')
      .commit()
      .write({ 'base/db.yaml': BASE.replace('16.4', '17.2') });
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-data-format dev,prod']);
    match(
      (await diff(app.folder, { format: 'text' })).text,
      /^1 hazard, .*2 of 2 StatefulSets[^]*StatefulSet db \(kustomizations dev, prod\)/,
    );
  });

  slowTest('diff builds only the kustomizations whose files have changed', async (run) => {
    const app = new App(run, { 'dev/kustomization.yaml': overlay('namespace: dev') }).commit();
    strictEqual(await app.countBuilds(() => diff(app.folder)), 0);
    app.write({ 'prod/kustomization.yaml': overlay(tag('16.5')) });
    strictEqual(await app.countBuilds(() => diff(app.folder)), 2);
  });

  slowTest('diff sees that an unchanged build uses a Secret that another build loses', async (run) => {
    const app = new App(run, {
      'secrets/kustomization.yaml': 'resources: [all.yaml]',
      'secrets/all.yaml': `${SECRET}---\n${NOTE}`,
    });
    app.commit().write({ 'secrets/all.yaml': NOTE });
    const outcome = await diff(app.folder);
    deepStrictEqual([outcome.code, hazardsOf(outcome)], [1, ['diff-object-removed prod']]);
  });

  slowTest('diff pairs an overlay with its old directory, with its base, and with a file', async (run) => {
    const app = new App(run).commit();
    writeFileSync(app.path('../old.yaml'), kustomizeBuild(app.path('prod')));
    renameSync(app.path('prod'), app.path('live'));
    deepStrictEqual((await diff(app.folder)).json.changes, []);

    app.write({ 'live/kustomization.yaml': overlay(tag('17.2')) });
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-data-format live']);
    deepStrictEqual(hazardsOf(await diff(app.folder, { git: undefined, paths: ['../old.yaml', 'live'] })), [
      'diff-data-format live',
    ]);

    rmSync(app.path('live'), { recursive: true });
    app.commit().write({ 'live/kustomization.yaml': overlay(tag('17.2')) });
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-data-format live']);
  });

  slowTest(
    'diff works in a directory two levels below the paths, and with a revision that has a slash',
    async (run) => {
      const app = new App(run, { 'a/b/note.txt': '' })
        .commit()
        .write({ 'prod/kustomization.yaml': overlay(tag('17.2')) });
      git(app.folder, 'branch', 'team/main');
      const outcome = await diff(app.path('a/b'), { git: 'team/main', paths: ['../../prod'] });
      deepStrictEqual(hazardsOf(outcome), ['diff-data-format ../../prod']);
    },
  );

  slowTest('diff uses an env file that Git ignores for both versions, and says so', async (run) => {
    const generator = 'secretGenerator: [{name: auth, envs: [secret.env]}]';
    const files = {
      '.gitignore': '*.env',
      'prod/secret.env': 'password=hunter2',
      'prod/kustomization.yaml': overlay(generator),
    };
    const app = new App(run, files).commit();
    strictEqual((await diff(app.folder, { requireBuild: true, failOnReview: true })).code, 0);
    const outcome = await diff(
      app.write({ 'prod/kustomization.yaml': overlay(`${generator}\n${tag('17.2')}`) }).folder,
    );
    deepStrictEqual(hazardsOf(outcome), ['diff-data-format prod']);
    match(outcome.json.notices.join(), /Git ignores prod\/secret.env/);
  });

  slowTest('diff stops a change that breaks a build, until the hazard is accepted', async (run) => {
    const app = new App(run).commit().write(BROKEN);
    for (const hideValues of [false, true]) {
      const { code, text } = await diff(app.folder, { format: 'text', hideValues });
      strictEqual(code, 1);
      match(text, /^1 changed input not rendered, 1 hazard, 1 entry to review: [^]*lists\s+gone.yaml/);
    }
    strictEqual((await diff(app.folder, { requireBuild: true })).code, 2);

    const [{ ruleId, name, accept }] = (await diff(app.folder)).json.changes;
    deepStrictEqual([ruleId, name], ['diff-build-broken', 'prod']);
    app.write({ '.cdk8s-stateful.yaml': `acceptedHazards:\n  ${accept.setting.replace('<reason>', 'retired')}` });
    for (const folder of [app.folder, app.path('prod')]) {
      const { code, json } = await diff(folder);
      deepStrictEqual(
        [code, json.changes[0].accepted, json.notices.join().includes('do not occur')],
        [0, 'retired', false],
      );
    }
  });

  slowTest('diff sees no broken build in a new chart, a timeout, or a build that was already broken', async (run) => {
    const app = new App(run).commit().write({ 'prod/kustomization.yaml': overlay('helmCharts: [{name: web}]') });
    const outcomes = [await diff(app.folder)];
    app.write({ 'prod/kustomization.yaml': overlay(tag('16.5')) });
    outcomes.push(await diff(app.folder, { buildTimeout: '0.001' }));
    app
      .write(BROKEN)
      .commit()
      .write({ 'base/db.yaml': BASE.replace('16.4', '16.5') });
    outcomes.push(await diff(app.folder));
    // The overlay has a StatefulSet, so it must be built, but none of these failures is the hazard of a broken build.
    for (const outcome of outcomes) {
      deepStrictEqual([outcome.code, hazardsOf(outcome), outcome.json.notJudged[0].topic], [2, [], 'unrendered']);
    }

    strictEqual((await diff(app.folder, { requireBuild: true })).code, 2);
    app.write({ '.cdk8s-stateful.yaml': 'allowUnbuilt: {paths: [prod]}' });
    strictEqual((await diff(app.folder, { requireBuild: true })).code, 0);
  });

  slowTest('diff passes a change that repairs a build, and lists it for review', async (run) => {
    const app = new App(run, BROKEN).commit().write({ 'prod/kustomization.yaml': overlay() });
    const { code, json } = await diff(app.folder, { requireBuild: true });
    deepStrictEqual(
      [code, json.notJudged.map(({ field }: { field: string }) => field)],
      [0, ['prod/kustomization.yaml']],
    );
    strictEqual((await diff(app.folder, { requireBuild: true, failOnReview: true })).code, 1);
  });

  const UNREADABLE = [
    ['a syntax error in an overlay', 'prod/kustomization.yaml', `${overlay()}\na: b: c\n`],
    ['a syntax error in a base', 'base/kustomization.yaml', 'resources: [db.yaml'],
    ['a syntax error in a resource', 'base/db.yaml', `${BASE}\na: b: c\n`],
    ['a resource without a kind', 'base/db.yaml', BASE.replace('kind: StatefulSet', 'knd: StatefulSet')],
  ];
  for (const [what, file, text] of UNREADABLE) {
    slowTest(`diff passes a change that repairs ${what}, and lists it for review`, async (run) => {
      const app = new App(run, {});
      const repaired = readFileSync(app.path(file), 'utf8');
      app.write({ [file]: text }).commit();
      app.write({ [file]: repaired });
      const { code, json } = await diff(app.folder, { requireBuild: true });
      deepStrictEqual([code, json.notJudged.map(({ field }: { field: string }) => field)], [0, [file]]);
    });
  }

  slowTest('diff sees no repair in the removal of a file that has a Git filter', async (run) => {
    const app = new App(run, {
      '.gitattributes': 'note.yaml filter=pack\n',
      'base/kustomization.yaml': 'resources: [db.yaml, note.yaml]',
      'base/note.yaml': NOTE,
    });
    git(app.folder, 'config', 'filter.pack.clean', "printf '\\0GITCRYPT\\0'; gzip -n");
    app.commit().write({ 'base/kustomization.yaml': 'resources: [db.yaml]' });
    rmSync(app.path('base/note.yaml'));
    strictEqual((await diff(app.folder, { requireBuild: true })).code, 2);
    const { code, text } = await diff(app.folder);
    strictEqual(code, 2);
    match(text, /HEAD:base\/note\.yaml needs a Git filter/);
  });

  slowTest('diff sees no repair in a build whose resources Git ignores', async (run) => {
    const app = new App(run, { '.gitignore': 'db.yaml' }).commit();
    strictEqual((await diff(app.folder, { requireBuild: true })).code, 2);
  });
}
