// An overlay that another one includes, and objects that Kustomize renames.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { rmSync } from 'fs';
import { App, BASE, type Files, jsonPatch, overlay } from './app';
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
  slowTest('diff lists a rejection for review if only an including overlay hides it', async (run) => {
    const app = new App(run, OVERRIDDEN).commit().write(prodWith('20Gi'));
    const { code, json } = await diff(app.folder, { failOnReview: true });
    deepStrictEqual(
      [code, json.changes, json.notJudged.map(({ name, builds }: Json) => `${name} ${builds}`)],
      [1, [], ['db prod']],
    );
    const report = await diff(app.folder, { format: 'text' });
    strictEqual(report.code, 0);
    match(report.text, /StatefulSet prod\/db \(kustomization prod\)[^]*10Gi[^]*20Gi[^]*also\s+deployed\s+by\s+itself/);
  });

  slowTest('diff does not list a rejection of an included overlay again if the including one has it', async (run) => {
    const app = new App(run, { ...prodWith('10Gi'), ...stagingWith('namePrefix: qa-') }).commit();
    const outcome = await diff(app.write(prodWith('20Gi')).folder);
    deepStrictEqual([hazardsOf(outcome), outcome.json.notJudged], [['diff-vct-size staging'], []]);
  });

  slowTest('diff rejects a change of an included overlay that Argo CD applies', async (run) => {
    const application =
      '{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: prod}}}';
    const app = new App(run, { ...OVERRIDDEN, 'argo/prod.yaml': application }).commit();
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
