// An overlay that another one includes, and objects that Kustomize renames.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { rmSync } from 'fs';
import { App, BASE, type Files, appliedByFlux, jsonPatch, overlay } from './app';
import { diff, hazardsOf } from './commands';
import type { Json } from '../../../src/model/values/json';
import { slowTest } from '../../harness/slow-test';

const SIZE = '/spec/volumeClaimTemplates/0/spec/resources/requests/storage';
const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: {name: auth}\nstringData: {password: hunter2}\n';
const prodWith = (size: string): Files => ({
  'prod/kustomization.yaml': overlay(`namespace: prod\n${jsonPatch(SIZE, size)}`),
});
const stagingWith = (fields = ''): Files => ({
  'staging/kustomization.yaml': `resources: [../prod]\nnamespace: staging\n${fields}`,
});
const application = (path: string, name = 'a'): string =>
  JSON.stringify({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name, finalizers: ['resources-finalizer.argocd.argoproj.io'] },
    spec: { source: { path } },
  });
const OVERRIDDEN = { ...prodWith('10Gi'), ...stagingWith(jsonPatch(SIZE, '1Gi')) };

/** The ways in which a base provides the Secret of its StatefulSet, and the fields of the overlay. */
const RENAMED_SECRETS: ReadonlyArray<readonly [provided: string, remaining: string, ofOverlay: string]> = [
  ['resources: [db.yaml, auth.yaml]', 'resources: [db.yaml]', 'namePrefix: prod-'],
  ['resources: [db.yaml, auth.yaml]\nnameSuffix: -a', 'resources: [db.yaml]\nnameSuffix: -a', 'nameSuffix: -b'],
  ['resources: [db.yaml]\nsecretGenerator: [{name: auth, literals: [password=hunter2]}]', 'resources: [db.yaml]', ''],
  [
    'resources: [db.yaml]\ngenerators: ["{apiVersion: builtin, kind: SecretGenerator, metadata: {name: auth}, literals: [password=hunter2]}"]',
    'resources: [db.yaml]',
    'namePrefix: prod-\nnamespace: prod',
  ],
];

export function declareIncludedOverlays(): void {
  slowTest('diff stops a rejection of prod that staging includes and hides', async (run) => {
    const app = new App(run, OVERRIDDEN).commit().write(prodWith('20Gi'));
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-vct-size prod']);
    const report = await diff(app.folder, { format: 'text' });
    strictEqual(report.code, 1);
    match(report.text, /StatefulSet prod\/db \(kustomization prod\)[^]*10Gi[^]*20Gi/);
  });

  slowTest('diff stops a rejection that prod gets from its base, and that staging hides', async (run) => {
    const prod = { 'prod/kustomization.yaml': overlay('namespace: prod') };
    const app = new App(run, { ...prod, ...stagingWith(jsonPatch(SIZE, '1Gi')) }).commit();
    app.write({ 'base/db.yaml': BASE.replace(/storage: \w+/, 'storage: 77Gi') });
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-vct-size prod']);
  });

  slowTest('diff lists a rejection of a base for review if its overlays hide it', async (run) => {
    const bases: Array<[string, Files]> = [
      ['bases/db', {}],
      ['common', {}],
      ['shared', { 'argo/staging.yaml': application('staging') }],
    ];
    for (const [folder, others] of bases) {
      const base = (size: string): Files => ({
        [`${folder}/kustomization.yaml`]: `resources: [db.yaml]\n${jsonPatch(SIZE, size)}`,
        [`${folder}/db.yaml`]: BASE,
      });
      const staging = { 'staging/kustomization.yaml': `resources: [../${folder}]\n${jsonPatch(SIZE, '1Gi')}` };
      const app = new App(run, { ...base('10Gi'), ...staging, ...others }).commit().write(base('20Gi'));
      const { code, json } = await diff(app.folder);
      deepStrictEqual(
        [code, json.notJudged.map(({ name, builds }: Json) => `${name} ${builds}`)],
        [0, [`db ${folder}`]],
      );
      match(json.notJudged[0].message, /also deployed by itself/);
    }
  });

  slowTest('diff reports a rejection for both prod and the staging that includes it', async (run) => {
    const app = new App(run, { ...prodWith('10Gi'), ...stagingWith('namePrefix: qa-') }).commit();
    const outcome = await diff(app.write(prodWith('20Gi')).folder);
    deepStrictEqual(hazardsOf(outcome), ['diff-vct-size staging', 'diff-vct-size prod']);
  });

  slowTest('diff passes an object that moves between the directories that one kustomization collects', async (run) => {
    const collected = (owner: string, other: string): Files => ({
      'apps/kustomization.yaml': 'resources: [a, b]',
      [`apps/${owner}/kustomization.yaml`]: 'resources: [../../base]',
      [`apps/${other}/kustomization.yaml`]: 'resources: []',
    });
    const app = new App(run, collected('a', 'b')).commit().write(collected('b', 'a'));
    deepStrictEqual(hazardsOf(await diff(app.folder)), []);
  });

  slowTest('diff stops the rename of an Application if only the build shows that it deletes PVCs', async (run) => {
    const policy = jsonPatch('/spec/persistentVolumeClaimRetentionPolicy', { whenDeleted: 'Delete' });
    const prod = { 'prod/kustomization.yaml': overlay(policy) };
    const app = new App(run, { ...prod, 'argo/prod.yaml': application('prod') }).commit();
    const { json } = await diff(app.write({ 'argo/prod.yaml': application('prod', 'b') }).folder);
    const hazards = json.changes.filter(({ effect }: Json) => effect === 'hazard');
    deepStrictEqual(
      hazards.map(({ ruleId, name }: Json) => `${ruleId} ${name}`),
      ['diff-claim-removed a'],
    );
  });

  const claim = '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}}';
  const shop = { 'apps/shop/kustomization.yaml': 'resources: [claim.yaml]', 'apps/shop/claim.yaml': claim };
  const appOfApps = {
    'apps/all/kustomization.yaml': 'resources: [shop.yaml]',
    'apps/all/shop.yaml': application('apps/shop', 'shop'),
  };
  for (const [what, applier, files] of [
    ['an Application', application('apps/shop'), shop],
    ['a Flux Kustomization', appliedByFlux('./apps/shop', 'prune: true'), shop],
    ['an app of apps', application('apps/all'), { ...shop, ...appOfApps }],
  ] as const) {
    slowTest(`diff stops the removal of ${what} whose unchanged kustomization has a PVC of its own`, async (run) => {
      const app = new App(run, { ...files, 'cluster/a.yaml': applier }).commit();
      rmSync(app.path('cluster'), { recursive: true });
      const { code, json } = await diff(app.folder);
      const hazards = json.changes.filter(({ effect }: Json) => effect === 'hazard');
      deepStrictEqual(
        [code, hazards.map(({ ruleId, name }: Json) => `${ruleId} ${name}`)],
        [1, ['diff-claim-removed a']],
      );
    });
  }

  slowTest('diff rejects a change of an included overlay that Argo CD applies', async (run) => {
    const app = new App(run, { ...OVERRIDDEN, 'argo/prod.yaml': application('prod') }).commit();
    deepStrictEqual(hazardsOf(await diff(app.write(prodWith('20Gi')).folder)), ['diff-vct-size prod']);
  });

  slowTest('diff keeps judging an overlay while another one begins or ceases to include it', async (run) => {
    const app = new App(run, prodWith('10Gi')).commit().write(OVERRIDDEN);
    deepStrictEqual(hazardsOf(await diff(app.folder)), []);
    deepStrictEqual(hazardsOf(await diff(app.write(prodWith('20Gi')).folder)), ['diff-vct-size prod']);

    app.commit().write(prodWith('30Gi'));
    rmSync(app.path('staging'), { recursive: true });
    deepStrictEqual(hazardsOf(await diff(app.folder)), ['diff-vct-size prod', 'diff-sts-removed HEAD:staging']);
  });

  slowTest('diff stops the removal of a needed Secret that Kustomize has renamed', async (run) => {
    const app = new App(run, { 'base/db.yaml': BASE });
    for (const [provided, remaining, ofOverlay] of RENAMED_SECRETS) {
      const files = { 'base/kustomization.yaml': provided, 'prod/kustomization.yaml': overlay(ofOverlay) };
      app.write({ ...files, 'base/auth.yaml': SECRET }).commit();
      app.write({ 'base/kustomization.yaml': remaining });
      for (const hideValues of [false, true]) {
        const outcome = await diff(app.folder, { paths: ['prod'], hideValues });
        deepStrictEqual(hazardsOf(outcome), ['diff-object-removed prod'], provided);
        match(outcome.text, /still needs it/);
      }
    }
  });
}
