import { manifest } from '../../check/manifests';
import { check, useEmptyDirectory, write } from '../repository';

const FOREIGN_SERVICE = 'kind: Service\nmetadata: {name: wiki.team}\nspec: {mode: WEB, port: 80}\n';
const object = (apiVersion: string, kind: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: cache}\n`;

describe('check at the root of a repository', () => {
  useEmptyDirectory();

  test.each([
    FOREIGN_SERVICE,
    'apiVersion: v1\nmetadata: {name: lab}\nbaseDomain: example.com\ncontrolPlane: {replicas: 3}\n',
    'services:\n  db: {image: postgres}\n',
    'version: 3\ntasks:\n  build: {{.TOOL}} build\n',
    'theme: a\ntheme: b\n',
  ])('skips and counts the document %j', async (text) => {
    write({ 'db.yaml': manifest(), 'other.yaml': text });
    const { code, out } = await check();
    expect(code).toBe(0);
    expect(JSON.parse(out).summary).toMatchObject({
      objects: 2,
      skippedDocuments: 1,
      filesWithSkippedDocuments: ['other.yaml'],
    });
  });

  test.each([
    ['a StatefulSet without apiVersion', 1, manifest({ 'apiVersion: apps/v1\n': '' })],
    [
      'a mistake in a Service without apiVersion',
      1,
      manifest({ 'clusterIP: None': 'clusterIP: none', 'apiVersion: v1\n': '' }),
    ],
    ['a Service without kind', 1, manifest({ 'kind: Service\n': '' })],
    ['a ConfigMap without kind', 1, 'apiVersion: v1\nmetadata: {name: a}\ndata:\ncolour: red\nshape: round\n'],
    ['a Service with only unknown fields', 1, `apiVersion: v1\n${FOREIGN_SERVICE}`],
    ['a broken manifest', 2, manifest({ 'replicas: 3': 'replicas: [' })],
    ['the message of a failed command', 2, 'Error: open db: no such file\n'],
  ])('still fails for %s', async (_, code, text) => {
    write({ 'db.yaml': text });
    expect((await check()).code).toBe(code);
  });

  test('checks a foreign document among manifests if its file is named or is a resource of a kustomization', async () => {
    write({ 'db.yaml': `${manifest()}---\n${FOREIGN_SERVICE}` });
    expect((await check()).code).toBe(0);
    expect((await check({ paths: ['db.yaml'] })).code).toBe(1);
    write({ 'kustomization.yaml': 'resources: [db.yaml]' });
    expect((await check()).code).toBe(1);
  });

  test('skips a file that a kustomization puts into a ConfigMap', async () => {
    write({
      'kustomization.yaml': 'configMapGenerator: [{name: a, files: [key=job.yaml]}]',
      'job.yaml': 'kind: {{ a }}',
    });
    expect((await check()).code).toBe(0);
  });

  test.each(['text', 'github', 'sarif', 'junit'])(
    'says in the %s report what was not checked, even without infos and values',
    async (format) => {
      write({
        'app/kustomization.yaml': 'resources: [db.yaml]',
        'app/db.yaml': manifest(),
        'flux.yaml': object('helm.toolkit.fluxcd.io/v2', 'HelmRelease'),
        'argo.yaml': object('argoproj.io/v1alpha1', 'Application'),
        'other.yaml': object('app.k8s.io/v1beta1', 'Application'),
        'openshift.yaml': object('template.openshift.io/v1', 'Template'),
        'values.yaml': 'size: 3',
      });
      const { out } = await check({ format, minSeverity: 'error', hideValues: true });
      expect(out).toContain(': kustomize build app | cdk8s-stateful check -');
      for (const kind of ['HelmRelease', 'Application', 'Template']) {
        expect(out).toContain(
          `1 ${kind} was not rendered, so what it deploys may be wrong without a finding: cache; run `,
        );
      }
      expect(out).toContain('1 document that is not a Kubernetes object was skipped, in values.yaml');
    },
  );
});
