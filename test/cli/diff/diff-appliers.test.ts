import { execFileSync } from 'child_process';
import { rmSync } from 'fs';
import { rendering } from '../../diff/short-set';
import { diff, useEmptyDirectory, write } from '../repository';

type Files = Record<string, object | object[] | string>;

const SIZE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const claim = (name = 'files', annotations: object = {}) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace: 'prod', annotations },
  spec: SIZE,
});
const NOTE = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'note', namespace: 'prod' } };
const flux = (more: object = {}) => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name: 'shop' },
  spec: { path: 'apps/shop', prune: true, ...more },
});

async function reportOn(old: Files, next: Files) {
  const textOf = (content: Files[string]): string =>
    typeof content === 'string'
      ? content
      : [content]
          .flat()
          .map((each) => JSON.stringify(each))
          .join('\n---\n');
  for (const [side, files] of Object.entries({ old, new: next })) {
    for (const [name, content] of Object.entries(files)) write({ [`${side}/${name}`]: textOf(content) });
  }
  const { code, out } = await diff();
  return { code, ...JSON.parse(out) };
}

useEmptyDirectory();

describe('an ApplicationSet with a files generator', () => {
  const generating = (pattern: string, path = '{{.path.path}}', inMatrix = false) => {
    const git = { git: { files: [{ path: pattern }] } };
    const generator = inMatrix ? { matrix: { generators: [{ clusters: {} }, git] } } : git;
    const spec = { generators: [generator], template: { metadata: { name: '{{.name}}' }, spec: { source: { path } } } };
    return {
      'argo/set.yaml': { apiVersion: 'argoproj.io/v1alpha1', kind: 'ApplicationSet', metadata: { name: 'apps' }, spec },
    };
  };
  const CONFIG = { name: 'db' };
  const folder = (name: string): Files => ({ [`${name}/pvc.yaml`]: claim(), [`${name}/config.json`]: CONFIG });
  const [DB, WEB] = [{ 'apps/db/pvc.yaml': claim() }, { 'apps/web/note.yaml': NOTE }];

  test.each<[string, number, Files, Files, Files]>([
    ['loses the file beside a PVC', 1, generating('apps/*/config.json'), folder('apps/db'), DB],
    ['is in a matrix and loses it', 1, generating('apps/*/config.json', undefined, true), folder('apps/db'), DB],
    [
      'has a nested folder renamed',
      1,
      generating('apps/**/config.json'),
      folder('apps/shop/db'),
      folder('apps/shop/pg'),
    ],
    [
      'finds such a folder with one star',
      1,
      generating('apps/*/config.json'),
      folder('apps/shop/db'),
      folder('apps/shop/pg'),
    ],
    [
      'loses a file that names the folder',
      1,
      generating('list/*.yaml', 'apps/{{.name}}'),
      { ...DB, 'list/db.yaml': CONFIG },
      DB,
    ],
    [
      'loses the file of a folder without data',
      0,
      generating('apps/*/config.json'),
      { ...folder('apps/db'), ...WEB, 'apps/web/config.json': CONFIG },
      { ...folder('apps/db'), ...WEB },
    ],
    ['loses a file that it does not look for', 0, generating('apps/*/app.json'), folder('apps/db'), DB],
  ])('that %s has %d entries about the PVC', async (_, count, set, old, next) => {
    const { code, notJudged } = await reportOn({ ...set, ...old }, { ...set, ...next });
    const entry = { name: 'apps', message: expect.stringContaining('may no longer apply the PVC files') };
    expect({ code, notJudged }).toMatchObject({ code: 0, notJudged: Array(count).fill(entry) });
  });

  test('has that entry with --git too', async () => {
    const files = Object.entries({ ...generating('apps/*/config.json'), ...folder('apps/db') });
    write(Object.fromEntries(files.map(([name, content]) => [name, JSON.stringify(content)])));
    const identity = ['-c', 'user.name=a', '-c', 'user.email=a@example.com', '-c', 'commit.gpgsign=false'];
    for (const args of [['init'], ['add', '.'], ['commit', '-m', 'first']]) {
      execFileSync('git', [...identity, ...args], { stdio: 'ignore' });
    }
    rmSync('apps/db/config.json');
    expect(JSON.parse((await diff({ git: 'HEAD', paths: ['.'] })).out).notJudged).toMatchObject([{ name: 'apps' }]);
  });

  test('has no such entry if two files are compared', async () => {
    write({ 'a.yaml': JSON.stringify(generating('*.json')['argo/set.yaml']) });
    expect(JSON.parse((await diff({ paths: ['a.yaml', 'a.yaml'] })).out).notJudged).toEqual([]);
  });
});

describe('what Flux adds to a build', () => {
  const mounting = (claimName: string) => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
    const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
    return rendering({ replicas: 1, container, pod: { volumes }, spec: { volumeClaimTemplates: undefined } })[0];
  };

  test.each([
    ['files', '${APP}', 0],
    ['${APP}', 'files', 0],
    ['shop-files', '${APP:=shop}-files', 0],
    ['files', '${APP}-data', 1],
    ['${APP}-a', '${APP}-b', 1],
  ])('makes a PVC that is renamed from %s to %s exit with %d', async (from, to, code) => {
    const [old, next] = [from, to].map((name) => ({ 'app.yaml': [claim(name), mounting(name)] }));
    const report = await reportOn(old, next);
    const doubts = report.notJudged.filter(({ message }: any) => message.includes('whether this name changes'));
    expect([report.code, doubts.length]).toEqual([code, code === 0 ? 2 : 0]);
  });

  test.each([
    [['../../parts/claim'], 0],
    [[], 1],
  ])('makes a PVC that moves into a component, with the components %j, exit with %d', async (components, code) => {
    const shop = (resources: string) => ({
      'apps/shop/kustomization.yaml': `resources: [${resources}]`,
      'apps/shop/note.yaml': NOTE,
    });
    const old = { 'cluster/shop.yaml': flux(), ...shop('note.yaml, pvc.yaml'), 'apps/shop/pvc.yaml': claim() };
    const component = {
      'parts/claim/kustomization.yaml': 'kind: Component\nresources: [pvc.yaml]',
      'parts/claim/pvc.yaml': claim(),
    };
    const next = { 'cluster/shop.yaml': flux({ components }), ...shop('note.yaml'), ...component };
    expect((await reportOn(old, next)).code).toBe(code);
  });
});

test.each([
  [{ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }, 'Flux does not prune it, but no longer manages it'],
  [{ 'argocd.argoproj.io/sync-options': 'Prune=false' }, 'pruning deletes it'],
])('a removed PVC of Flux with the annotations %j is a hazard that says "%s"', async (annotations, effect) => {
  const rest = { 'cluster/shop.yaml': flux(), 'apps/shop/note.yaml': NOTE };
  const { changes } = await reportOn({ ...rest, 'apps/shop/pvc.yaml': claim('files', annotations) }, rest);
  expect(changes[0]).toMatchObject({ ruleId: 'diff-claim-removed', message: expect.stringContaining(effect) });
});

describe('a change that deletes an invalid file', () => {
  const INVALID = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: |\n    b\nc\nd: : e\n';
  const REST = { 'note.yaml': NOTE };

  test('passes, and lists the file for review', async () => {
    expect(await reportOn({ ...REST, 'bad.yaml': INVALID }, REST)).toMatchObject({
      code: 0,
      notJudged: [
        { field: expect.stringMatching(/bad\.yaml$/), message: expect.stringMatching(/^is removed; what was invalid/) },
      ],
    });
  });

  test.each<[string, Files]>([
    ['another file', { 'bad.yaml': INVALID, 'pvc.yaml': claim() }],
    ['that file', { 'bad.yaml': `${JSON.stringify(claim())}\n---\n${INVALID}` }],
  ])('reports a PVC that is removed with %s', async (_, files) => {
    expect(await reportOn({ ...REST, ...files }, REST)).toMatchObject({
      code: 1,
      changes: [{ ruleId: 'diff-claim-removed', name: 'files' }],
    });
  });
});
