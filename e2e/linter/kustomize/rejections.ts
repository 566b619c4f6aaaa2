// The error of `check` for a kustomization that Kustomize rejects.
import { deepStrictEqual, doesNotMatch, strictEqual } from 'assert';
import { chmodSync, rmSync } from 'fs';
import { delimiter, dirname, normalize } from 'path';
import { App, type Files, appliedByArgo, appliedByFlux, overlay, withPath } from './app';
import { check, git } from './commands';
import type { CheckArguments } from '../../../src/cli/check/run-check';
import type { Json } from '../../../src/model/values/json';
import { slowTest } from '../../harness/slow-test';

const RULE = 'input-build-failed';
const PROD = 'prod/kustomization.yaml';
const SETTINGS = '.cdk8s-stateful.yaml';
const MISSING = 'patches: [{path: gone.yaml}]';
const BROKEN = { [PROD]: overlay(MISSING) };
const WITH_ENV = { [PROD]: overlay('secretGenerator: [{name: a, envs: [a.env]}]') };
const FROM_ROOT = { paths: ['.'] };

/** Flux applies `prod`, which needs `vendor/db`, from a source that includes another repository. */
function withInclude(entry: string): Files {
  return {
    [PROD]: overlay('bases: [../vendor/db]'),
    'a.yaml': appliedByFlux('prod'),
    'b.yaml': `{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: a}, spec: {include: [${entry}]}}`,
  };
}

/** Unless a case says otherwise, `prod` lists a missing patch and is the only argument. */
type Case = readonly [when: string, files: Files, args?: Partial<CheckArguments>];

const ERRORS: readonly Case[] = [
  ['it is passed', {}, { paths: ['./prod/'] }],
  ['it is passed with its overlay', { 'qa/kustomization.yaml': 'resources: [../prod]' }, { paths: ['.', 'prod'] }],
  ['Flux names it', { 'a.yaml': appliedByFlux('./prod') }, FROM_ROOT],
  ['Argo CD names it', { 'a.yaml': appliedByArgo('prod') }, FROM_ROOT],
  ['it lacks an env file that Git would track', WITH_ENV],
  ['Flux includes a repository elsewhere', withInclude('{repository: {name: vendor}, toPath: other}'), FROM_ROOT],
  ['it has two kustomization files', { 'prod/Kustomization': overlay() }],
  ['one of its bases is empty', { [PROD]: overlay('bases: [a]'), 'prod/a/kustomization.yaml': '' }],
  ['its first document is empty', { [PROD]: `---\n---\n${overlay()}` }],
  ['its base is not valid YAML', { [PROD]: overlay(), 'base/kustomization.yaml': 'resources: [' }],
  ['it has a wrong literal', { [PROD]: overlay('secretGenerator: [{name: a, literals: [hunter2]}]') }],
  ['values are hidden', {}, { hideValues: true }],
];

const NO_ERRORS: readonly Case[] = [
  ['nothing names it', {}, FROM_ROOT],
  ['allowUnbuilt covers it', { [SETTINGS]: 'allowUnbuilt: {paths: [prod]}' }],
  ['the finding is suppressed', { [SETTINGS]: `suppressions: [{rule: ${RULE}, file: ${PROD}, reason: known}]` }],
  ['it needs Helm', { [PROD]: overlay(`${MISSING}\nhelmCharts: [{name: a}]`) }],
  ['it needs a plugin', { [PROD]: overlay(`${MISSING}\ngenerators: ["{apiVersion: a/v1, kind: A}"]`) }],
  ['a plugin of Argo CD renders it', { 'a.yaml': appliedByArgo('prod', 'plugin: {}') }, FROM_ROOT],
  ['it needs the network', { [PROD]: overlay(`${MISSING}\nbases: ["https://example.invalid/a"]`) }],
  ['it needs a submodule', { [PROD]: overlay('bases: [../vendor]'), '.gitmodules': '[submodule "a"]\npath = vendor' }],
  ['Flux includes its base at a path', withInclude('{repository: {name: b}, toPath: ./vendor/db}'), FROM_ROOT],
  ['Flux includes its base by name', withInclude('{repository: {name: vendor}}'), FROM_ROOT],
  ['it needs a file that Git ignores', { ...WITH_ENV, '.gitignore': '*.env' }],
  ['it needs a directory that Git ignores', { [PROD]: overlay('bases: [dist]'), '.gitignore': 'dist/' }],
  ['it needs an encrypted file', { ...WITH_ENV, 'prod/a.env': '\0GITCRYPT\0\na\na\n' }],
  [
    'only some versions of Kustomize reject it',
    {
      [PROD]: overlay('images: [{name: a, newTag: b}]'),
      'base/db.yaml': '{apiVersion: example.com/v1, kind: Policy, metadata: {name: a}, spec: {volumes: [secret]}}',
    },
  ],
  ['it times out', {}, { buildTimeout: '0.001' }],
  ['its only base is empty', { [PROD]: overlay(), 'base/kustomization.yaml': '' }],
  ['it is empty', { [PROD]: 'resources:\n# - ../base\n' }],
];

/** The exit code, the number of kustomizations that were not built, and the directories with the error. */
async function verdictOn({ folder }: App, args?: Partial<CheckArguments>): Promise<[number, number, string[]]> {
  const { code, json, text } = await check(folder, { paths: ['prod'], ...args });
  doesNotMatch(text, /hunter2/);
  const errors = json.findings.filter(({ ruleId }: Json) => ruleId === RULE);
  return [code, json.summary.notBuilt?.length, errors.map(({ file }: Json) => dirname(normalize(file)))];
}

export function declareRejections(): void {
  for (const [when, files, args] of ERRORS) {
    slowTest(`a failed build is an error if ${when}`, async (run) => {
      deepStrictEqual(await verdictOn(new App(run, { ...BROKEN, ...files }), args), [1, 1, ['prod']]);
    });
  }

  for (const [when, files, args] of NO_ERRORS) {
    slowTest(`a failed build is no error if ${when}`, async (run) => {
      deepStrictEqual(await verdictOn(new App(run, { ...BROKEN, ...files }), args), [0, 1, []]);
    });
  }

  slowTest('a failed build is reported without a line of its file', async (run) => {
    const { folder } = new App(run, { [PROD]: 'secretGenerator: [{name: a, literals: [hunter2]}]' });
    const { code, text } = await check(folder, { paths: ['prod'], format: 'text' });
    deepStrictEqual([code, text.includes('hunter2')], [1, false]);
  });

  slowTest('a failed build is no error if a sparse checkout has left out its base', async (run) => {
    const app = new App(run).commit();
    git(app.folder, 'sparse-checkout', 'set', 'prod');
    deepStrictEqual(await verdictOn(app), [0, 1, []]);
  });

  slowTest('a failed build is an error for a deleted file, but not for one that Git has never written', async (run) => {
    const app = new App(run).commit();
    rmSync(app.path('base/db.yaml'));
    deepStrictEqual(await verdictOn(app), [1, 1, ['prod']]);
    git(app.folder, 'read-tree', 'HEAD');
    deepStrictEqual(await verdictOn(app), [0, 1, []]);
  });

  slowTest('a failed build is no error once the baseline has it', async (run) => {
    const { folder } = new App(run, BROKEN);
    await check(folder, { paths: ['prod'], recordBaseline: true });
    strictEqual((await check(folder, { paths: ['prod'] })).code, 0);
  });

  slowTest('a failed build is no error if a version manager has not started Kustomize', async (run) => {
    const app = new App(run, { '../bin/kustomize': '#!/bin/sh\necho No version is set >&2\nexit 126\n' });
    chmodSync(app.path('../bin/kustomize'), 0o755);
    deepStrictEqual(await withPath(app.path('../bin') + delimiter + process.env.PATH, () => verdictOn(app)), [
      0,
      1,
      [],
    ]);
  });
}
