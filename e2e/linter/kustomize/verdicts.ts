// The changes for which `diff` must not be more lenient than Kustomize, or stricter than the tool that applies them.
import { deepStrictEqual, match, rejects, strictEqual, throws } from 'assert';
import { cpSync, renameSync, rmSync } from 'fs';
import { App, BASE, type Files, appliedByArgo, appliedByFlux, jsonPatch, overlay } from './app';
import { type Outcome, diff, git, kustomizeBuild } from './commands';
import type { Json } from '../../../src/model/values/json';
import { slowTest } from '../../harness/slow-test';

const PROD = 'prod/kustomization.yaml';
const NOTE = '{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}';
const SETTINGS = '.cdk8s-stateful.yaml';
/** Release 0.10.0 printed this id for every failure of `prod`. */
const OF_0_10_0 = { [SETTINGS]: 'acceptedHazards: {diff-build-broken-9b580072: retired}' };
const STRICT = { requireBuild: true };
const job = (tag: number): string =>
  `{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:${tag}"}]}}}}`;

const BREAKS: readonly Files[] = [
  { [PROD]: 'resources:\n- ../base\n\t\nnamespace: a\n' },
  { [PROD]: 'resources:\n-\t../base\n' },
  { [PROD]: `---\n# A comment.\n---\n${overlay()}` },
  { [PROD]: overlay('kind: kustomization') },
  { [PROD]: overlay('apiVersion: v1') },
  { 'base/kustomization.yaml': 'resources: [db.yaml' },
];

/** The fields of an overlay, and the files that it needs. */
const INPUTS: ReadonlyArray<readonly [string, Files]> = [
  ['secretGenerator: [{name: a, envs: [input]}]', { 'prod/input': 'a=b' }],
  ['bases: [input]', { 'prod/input': NOTE }],
  ['components: [input]', { 'prod/input/kustomization.yaml': 'kind: Component\nnamespace: a' }],
];

function brokenIn({ json }: Outcome): Json[] {
  return json.changes.filter(({ ruleId }: Json) => ruleId === 'diff-build-broken');
}

function acceptanceOf(outcome: Outcome): Files {
  return {
    [SETTINGS]: `acceptedHazards:\n  ${brokenIn(outcome)[0].accept.setting.replace('<reason>', 'known')}`,
  };
}

export function declareVerdicts(): void {
  declareBreaks();
  declareStoredAcceptances();
  declareRepairs();
  declareTools();
}

function declareBreaks(): void {
  slowTest('diff stops the spellings that Kustomize rejects', async (run) => {
    const app = new App(run).commit();
    for (const files of BREAKS) {
      git(app.folder, 'checkout', '.');
      throws(() => kustomizeBuild(app.write(files).path('prod')), /Error: /, JSON.stringify(files));
      strictEqual(brokenIn(await diff(app.folder, { paths: ['prod'] })).length, 1, JSON.stringify(files));
    }
  });

  slowTest('diff names the position of a tab in a manifest that Kustomize rejects', async (run) => {
    const app = new App(run).commit().write({ 'base/db.yaml': `${BASE}\t# A comment.\n` });
    throws(() => kustomizeBuild(app.path('prod')), /Error: /);
    await rejects(diff(app.folder, { paths: ['prod'] }), /base\/db\.yaml:35:1: there is a tab here/);
  });

  slowTest('diff sees the restart that a final line break in a literal causes', async (run) => {
    const text = overlay('secretGenerator:\n- name: auth\n  literals:\n  - |\n    password=a');
    const app = new App(run, { [PROD]: text.trimEnd() }).commit().write({ [PROD]: text });
    match((await diff(app.folder, { format: 'text' })).text, /1 rolling restart/);
  });

  slowTest('an accepted failure passes --require-build, and does not cover another one', async (run) => {
    const app = new App(run).commit().write({ [PROD]: overlay('bases: [gone.yaml]') });
    app.write(acceptanceOf(await diff(app.folder)));
    strictEqual((await diff(app.folder, STRICT)).code, 0);
    for (const fields of ['bases: [typo.yaml]', 'bases: [gone.yaml, typo.yaml]', 'unknown: a']) {
      strictEqual((await diff(app.write({ [PROD]: overlay(fields) }).folder)).code, 1, fields);
    }
  });
}

function declareStoredAcceptances(): void {
  const missing = { [PROD]: overlay('bases: [gone.yaml]') };
  const empty = { [PROD]: 'resources:\n' };
  /** The reasons with which the broken builds are accepted, against the last commit or another directory. */
  const reasonsIn = async ({ folder }: App, old?: string): Promise<unknown[]> => {
    const outcome = await diff(folder, { appliedBy: 'kubectl', ...(old && { git: undefined, paths: [old, '.'] }) });
    return brokenIn(outcome).map(({ accepted }) => accepted);
  };

  for (const [where, old, ofCopy] of [
    ['a new settings file', {}, undefined],
    ['the existing settings', { [SETTINGS]: 'appliedBy: kubectl' }, 'retired'],
  ] as const) {
    slowTest(`an acceptance of 0.10.0 covers the change that adds it to ${where}`, async (run) => {
      const app = new App(run, old);
      cpSync(app.folder, app.path('../copy'), { recursive: true, filter: (path) => !path.endsWith('.git') });
      git(app.commit().folder, 'clone', '.', '../clone');
      app.write({ ...missing, ...OF_0_10_0 });
      const { code, json } = await diff(app.path('prod'));
      deepStrictEqual([code, json.notices.join().includes('diff-build-broken')], [0, false]);
      deepStrictEqual([await reasonsIn(app, '../clone'), await reasonsIn(app, '../copy')], [['retired'], [ofCopy]]);
    });
  }

  for (const [how, files] of [
    ['committed', {}],
    ['ignored', { '.gitignore': SETTINGS }],
  ] as const) {
    slowTest(`an acceptance of 0.10.0 that is ${how} covers only an empty kustomization`, async (run) => {
      const app = new App(run, { ...OF_0_10_0, ...files }).commit().write(missing);
      git(app.folder, 'clone', '.', '../clone');
      const { code, text } = await diff(app.folder);
      deepStrictEqual([code, await reasonsIn(app, '../clone')], [1, [undefined]]);
      match(text, /does not say which failure it accepts/);
      deepStrictEqual(await reasonsIn(app.write(empty)), ['retired']);
    });
  }

  slowTest('an acceptance of 0.10.0 does not cover a file outside the kustomization', async (run) => {
    const app = new App(run, { note: NOTE }).commit().write({ ...OF_0_10_0, [PROD]: overlay('bases: [../note]') });
    deepStrictEqual(await reasonsIn(app), [undefined]);
  });

  slowTest('an acceptance of an empty kustomization covers no other failure in the same change', async (run) => {
    const app = new App(run).commit().write(empty);
    app.write(acceptanceOf(await diff(app.folder)));
    deepStrictEqual([await reasonsIn(app), await reasonsIn(app.write(missing))], [['known'], [undefined]]);
  });
}

function declareRepairs(): void {
  for (const [fields, files] of INPUTS) {
    slowTest(`diff sees a repair of ${fields} only once Git tracks the input`, async (run) => {
      const app = new App(run, { [PROD]: overlay(fields) }).commit();
      git(app.folder, 'clone', '.', '../clone');
      for (const name of ['base', 'prod']) cpSync(app.path(name), app.path(`../copy/${name}`), { recursive: true });
      app.write({ ...files, [PROD]: overlay(`${fields}\nimages: [{name: postgres, newTag: "17"}]`) });
      const codeFor = async (old?: string): Promise<number> =>
        (await diff(app.folder, { ...STRICT, ...(old && { git: undefined, paths: [old, '.'] }) })).code;
      deepStrictEqual([await codeFor(), await codeFor('../clone')], [2, 2]);
      git(app.folder, 'add', '--all');
      deepStrictEqual([await codeFor(), await codeFor('../clone'), await codeFor('../copy')], [0, 0, 2]);
    });
  }

  slowTest('diff sees no repair in a new name for an input that Git neither tracks nor ignores', async (run) => {
    const app = new App(run, { [PROD]: overlay(INPUTS[0][0]) }).commit();
    app.write({ [PROD]: overlay('secretGenerator: [{name: a, envs: [renamed]}]'), 'prod/renamed': 'a=b' });
    strictEqual((await diff(app.folder, STRICT)).code, 2);
    strictEqual((await diff(app.write({ '.gitignore': 'renamed' }).folder, STRICT)).code, 0);
  });

  slowTest('diff sees no repair in an ignored file that differs between two checkouts', async (run) => {
    const app = new App(run, { [PROD]: overlay(INPUTS[0][0]), '.gitignore': 'input' }).commit();
    git(app.folder, 'clone', '.', '../clone');
    app.write({ '../clone/prod/input': 'a=1\na=2', 'prod/input': 'a=1' });
    strictEqual((await diff(app.folder, { ...STRICT, git: undefined, paths: ['../clone', '.'] })).code, 2);
  });
}

function declareTools(): void {
  slowTest('diff judges a new file outside the kustomization by the tool that applies it', async (run) => {
    const app = new App(run, { note: NOTE }).commit().write({ [PROD]: overlay('bases: [../note]') });
    throws(() => kustomizeBuild(app.path('prod')), /is not in or below/);
    const lifted =
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm}, data: {kustomize.buildOptions: --load-restrictor LoadRestrictionsNone}}';
    const cases: Array<[appliedBy: string | undefined, objects: string[], code: number, isListed: boolean]> = [
      ['kubectl', [], 1, false],
      ['argo-cd', [], 1, false],
      ['flux', [], 0, false],
      [undefined, [], 0, true],
      [undefined, [appliedByFlux('prod')], 0, false],
      [undefined, [appliedByFlux('prod'), appliedByArgo('prod')], 1, false],
      [undefined, [appliedByArgo('prod'), lifted], 0, false],
    ];
    for (const [appliedBy, objects, ...expected] of cases) {
      const { code, json } = await diff(app.write({ 'tool.yaml': objects.join('\n---\n') }).folder, { appliedBy });
      deepStrictEqual(
        [code, json.notJudged.some(({ field }: Json) => field === 'note')],
        expected,
        `${appliedBy} ${objects}`,
      );
    }
  });

  slowTest('diff passes a file outside the kustomization that is accepted, or was there before', async (run) => {
    const args = { ...STRICT, appliedBy: 'argo-cd' };
    const app = new App(run, { note: NOTE })
      .commit()
      .link('prod/link', '../note')
      .write({ [PROD]: overlay('bases: [link]') });
    app.write(acceptanceOf(await diff(app.folder, args)));
    strictEqual((await diff(app.folder, args)).code, 0);
    app.commit().write({ [PROD]: overlay('bases: [../note]') });
    deepStrictEqual(brokenIn(await diff(app.folder, args)), []);
    renameSync(app.path('prod'), app.path('live'));
    deepStrictEqual(brokenIn(await diff(app.folder, args)), []);
    rmSync(app.path('live'), { recursive: true });
    app.write({ 'overlays/prod/kustomization.yaml': 'resources: [../../base, ../../note]' });
    deepStrictEqual(brokenIn(await diff(app.folder, args)), []);
  });

  slowTest('diff builds an empty kustomization for Flux, and judges what is pruned', async (run) => {
    const empty = 'kind: Kustomization\nresources:\n# - a\n';
    const app = new App(run, { 'notes/kustomization.yaml': 'resources: [a]', 'notes/a': NOTE }).commit();
    const ofFlux = { ...STRICT, appliedBy: 'flux' };
    app.write({ 'notes/kustomization.yaml': empty });
    deepStrictEqual([(await diff(app.folder)).code, (await diff(app.folder, ofFlux)).code], [1, 0]);
    strictEqual((await diff(app.write({ 'flux.yaml': appliedByFlux('notes') }).folder, STRICT)).code, 0);
    match((await diff(app.write({ [PROD]: empty }).folder, ofFlux)).text, /diff-sts-removed/);
    app.write({ [PROD]: overlay(), 'base/kustomization.yaml': empty });
    strictEqual(brokenIn(await diff(app.folder, ofFlux)).length, 1);
  });

  for (const force of [true, false]) {
    slowTest(`diff reads force: ${force} from the build of an unchanged overlay`, async (run) => {
      const app = new App(run, {
        'base/db.yaml': appliedByFlux('jobs', `force: ${!force}`),
        [PROD]: overlay(jsonPatch('/spec/force', force, 'Kustomization')),
        'jobs/job.yaml': job(1),
      });
      app.commit().write({ 'jobs/job.yaml': job(2) });
      strictEqual((await diff(app.folder)).code, force ? 0 : 1);
      strictEqual((await diff(app.folder, { build: false })).code, 1);
    });
  }
}
