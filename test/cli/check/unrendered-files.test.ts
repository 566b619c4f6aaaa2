import { manifest } from '../../check/manifests';
import { check, diff, useEmptyDirectory, write } from '../repository';

type Files = Record<string, string>;

const CHART: Files = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
  'chart/values.yaml': 'size: 1Gi\n',
  'chart/templates/db.yaml': manifest({ 'replicas: 3': 'replicas: {{ .Values.replicas }}' }),
  'chart/templates/_helpers.tpl': '{{/* names */}}',
  'chart/charts/cache/Chart.yaml': 'apiVersion: v2\nname: cache\nversion: 1.0.0\n',
  'chart/charts/cache/templates/a.yaml': '{{- include "a" . }}',
};
const hidden = (what: string): string => `ENC[AES256_GCM,data:${what},iv:aa==,tag:bb==,type:str]`;
const ENCRYPTED: ReadonlyArray<readonly [string, string]> = [
  ['sops --decrypt', `apiVersion: ${hidden('a')}\nkind: ${hidden('b')}\nsops: {version: 3.9.0}\n`],
  ['git-crypt unlock && cat', '\0GITCRYPT\0abc'],
  ['ansible-vault view', '$ANSIBLE_VAULT;1.1;AES256\n3132\n'],
  ['age --decrypt --identity KEY', '-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n'],
];
const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

useEmptyDirectory();

describe('a Helm chart', () => {
  test('in a directory is skipped, and named once with the command that renders it', async () => {
    write({ ...CHART, 'db.yaml': manifest() });
    const { code, out } = await check({ format: 'text' });
    expect([code, out.split('\n')[0]]).toEqual([
      0,
      '1 Helm chart was skipped: chart; to check it, run helm template RELEASE chart | cdk8s-stateful check -',
    ]);
  });

  test('exits with 2 if it is named, or if nothing else is found', async () => {
    write(CHART);
    expect((await check()).code).toBe(2);
    write({ 'db.yaml': manifest() });
    expect((await check({ paths: ['chart/', 'db.yaml'] })).code).toBe(2);
  });

  test('is checked if it has no templates', async () => {
    const typo = manifest({ 'clusterIP: None': 'clusterIP: none' });
    write({
      'dist/Chart.yaml': CHART['chart/Chart.yaml'],
      'dist/templates/db.yaml': typo,
      'db.yaml': 'kind: A\napiVersion: v1',
    });
    expect((await check()).code).toBe(1);
  });

  test.each(['values.yaml', 'templates/db.yaml', 'templates/_helpers.tpl'])(
    'has its changed %s listed for review',
    async (name) => {
      const files = { ...CHART, 'db.yaml': manifest() };
      write({
        ...below('old', files),
        ...below('new', files),
        [`new/chart/${name}`]: `${CHART[`chart/${name}`]}\n# a\n`,
      });
      expect(JSON.parse((await diff()).out).notJudged).toMatchObject([
        { topic: 'unrendered', field: `new/chart/${name}` },
      ]);
      const { code, out } = await diff({ format: 'text', failOnReview: true });
      expect([code, out.split(':')[0]]).toEqual([
        1,
        '1 changed input not rendered, no hazard found in the rest, 1 entry to review',
      ]);
    },
  );
});

describe.each(ENCRYPTED)('a file for %s', (command, text) => {
  test('is skipped in a directory, and exits with 2 if nothing else is found', async () => {
    write({ 'secret.yaml': text });
    expect((await check()).code).toBe(2);
    write({ 'db.yaml': manifest() });
    const { code, out } = await check();
    expect([code, JSON.parse(out).summary.unrenderedFiles]).toEqual([
      0,
      [{ kind: 'encrypted', path: 'secret.yaml', command: `${command} secret.yaml | cdk8s-stateful check -` }],
    ]);
  });

  test('is listed for review only if it changes', async () => {
    const files = { 'secret.yaml': text, 'db.yaml': manifest() };
    write({ ...below('old', files), ...below('new', files) });
    expect((await diff({ failOnReview: true })).code).toBe(0);
    write({ 'new/secret.yaml': `${text}\n` });
    expect(JSON.parse((await diff()).out).notJudged).toMatchObject([{ field: 'new/secret.yaml' }]);
  });
});
