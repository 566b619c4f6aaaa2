import { manifest } from '../../check/manifests';
import { check, diff, useEmptyDirectory, write } from '../repository';

const SETTINGS = '.cdk8s-stateful.yaml';
const HELM = 'helmCharts: [{name: web, repo: "https://charts.invalid"}]\n';
const REMOTE = 'components: ["https://git.invalid/a//b"]\n';
const PLUGIN = 'generators: ["{apiVersion: viaduct.ai/v1, kind: ksops, metadata: {name: a}}"]\n';
const STRICT = { build: true, requireBuild: true };

function writeApp(folder: string, extra: string, text = manifest()): void {
  write({ [`${folder}/kustomization.yaml`]: `resources: [db.yaml]\n${extra}`, [`${folder}/db.yaml`]: text });
}

function complaint(): string[] {
  return String(jest.mocked(process.stderr.write).mock.calls.at(-1)![0]).trimEnd().split('\n');
}

useEmptyDirectory();

// Without a program, nothing is ever built, so the results do not depend on the machine.
const path = process.env.PATH;
beforeEach(() => (process.env.PATH = '.'));
afterEach(() => (process.env.PATH = path));

test.each([
  ['Helm', HELM, '', 2],
  ['Helm', HELM, 'allowUnbuilt: {reasons: [helm]}', 0],
  ['Helm', HELM, 'allowUnbuilt: {reasons: [remote, plugin]}', 2],
  ['a remote base', REMOTE, 'allowUnbuilt: {reasons: [remote]}', 0],
  ['a plugin', PLUGIN, 'allowUnbuilt: {reasons: [plugin]}', 0],
  ['Helm and a remote base', HELM + REMOTE, 'allowUnbuilt: {reasons: [helm]}', 2],
  ['Helm and a remote base', HELM + REMOTE, 'allowUnbuilt: {reasons: [helm, remote]}', 0],
  ['a missing program', '', 'allowUnbuilt: {reasons: [helm, remote, plugin]}', 2],
  ['Helm', HELM, 'allowUnbuilt: {paths: [new/app]}', 0],
  ['Helm', HELM, 'allowUnbuilt: {paths: [./new/app/]}', 0],
  ['Helm', HELM, 'allowUnbuilt: {paths: ["new/**"]}', 0],
  ['Helm', HELM, 'allowUnbuilt: {paths: [new/app-2, app]}', 2],
])('a kustomization that needs %s (%j) with the settings %j exits with %d', async (_, extra, settings, code) => {
  writeApp('old/app', extra);
  writeApp('new/app', extra, manifest({ '1.2.3': '1.2.4' }));
  write({ [SETTINGS]: settings });
  expect([(await check({ ...STRICT, paths: ['new'] })).code, (await diff(STRICT)).code]).toEqual([code, code]);
});

test('an allowed kustomization is still named, listed for review, and judged as it is written', async () => {
  writeApp('old', HELM);
  writeApp('new', HELM, manifest({ '1.2.3': '1.2.4' }));
  write({ [SETTINGS]: 'allowUnbuilt: {reasons: [helm]}' });
  expect(JSON.parse((await diff(STRICT)).out).notJudged).toMatchObject([{ topic: 'unrendered', field: 'new/db.yaml' }]);
  expect((await diff({ ...STRICT, failOnReview: true })).code).toBe(1);

  writeApp('new', HELM, manifest({ 'clusterIP: None': 'clusterIP: none' }));
  const { code, out } = await check({ ...STRICT, paths: ['new'] });
  expect([code, JSON.parse(out).summary.unbuiltKustomizations]).toEqual([1, ['new']]);
});

test('the failure prints a line that makes the same call pass, from any working directory', async () => {
  writeApp('repository/apps/chart', HELM + REMOTE);
  writeApp('repository/apps/[odd] one', 'components: [../../../outside]\n');
  write({
    'outside/kustomization.yaml': 'kind: Component',
    'repository/.git/HEAD': '',
    [`repository/${SETTINGS}`]: 'allowUnbuilt: {reasons: [plugin], paths: [legacy]}',
  });
  process.chdir('repository/apps');
  expect((await check(STRICT)).code).toBe(2);
  const [failure, advice, line] = complaint();
  expect(failure).toBe('--require-build is set, but 2 kustomizations were not built: [odd] one, chart');
  expect(advice).toMatch(/replace allowUnbuilt in \S*\.cdk8s-stateful\.yaml with:$/);
  expect(line).toBe('  allowUnbuilt: { reasons: [helm, remote, plugin], paths: ["legacy", "apps/\\\\[odd\\\\] one"] }');

  write({ [`../${SETTINGS}`]: line.trim() });
  expect((await check(STRICT)).code).toBe(0);
});

test('the failure suggests no setting if Kustomize is not installed', async () => {
  writeApp('app', '');
  expect((await check(STRICT)).code).toBe(2);
  expect(complaint()).toEqual(['--require-build is set, but 1 kustomization was not built: app']);
});

test.each([
  ['[helm]', 'allowUnbuilt: expected a mapping with reasons or paths'],
  ['{reason: [helm]}', 'allowUnbuilt.reason: there is no field "reason"'],
  ['{reasons: helm}', 'allowUnbuilt.reasons: expected a list of strings'],
  ['{reasons: [failed]}', 'allowUnbuilt.reasons[0]: "failed" is not a reason that can be allowed; write one of helm,'],
  ['{paths: [""]}', 'allowUnbuilt.paths: expected a list of strings'],
])('allowUnbuilt: %s is refused with a way out', async (value, message) => {
  write({ [SETTINGS]: `allowUnbuilt: ${value}` });
  await expect(check()).rejects.toThrow(message);
});

describe('diff without --require-build, on a machine without Kustomize,', () => {
  const CLAIM = '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}}';
  const NOTE = '{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}';

  function writeOverlays(ofBase: string, extra = ''): void {
    for (const [side, tag] of [
      ['old', '16'],
      ['new', '17'],
    ]) {
      writeApp(`${side}/base`, '', ofBase);
      const images = `images: [{name: postgres, newTag: "${tag}"}]`;
      write({ [`${side}/prod/kustomization.yaml`]: `resources: [../base]\n${images}\n${extra}` });
    }
  }

  test.each([
    ['a StatefulSet', 2, manifest(), ''],
    ['a PVC', 2, CLAIM, ''],
    ['neither', 0, NOTE, ''],
    ['a StatefulSet, and needs Helm', 2, manifest(), HELM],
    ['a StatefulSet, and needs a remote base', 2, manifest(), REMOTE],
    ['a StatefulSet, and needs a plugin', 2, manifest(), PLUGIN],
    ['a PVC, and needs Helm', 2, CLAIM, HELM],
    ['neither, and needs Helm', 0, NOTE, HELM],
  ])('exits for a changed overlay that has %s with %d', async (_, code, ofBase, extra) => {
    writeOverlays(ofBase, extra);
    expect((await diff({ build: true })).code).toBe(code);
  });

  test.each([
    ['a StatefulSet', 2, manifest(), {}],
    ['a PVC', 2, CLAIM, {}],
    ['neither', 0, NOTE, {}],
    ['a StatefulSet, with --no-build,', 0, manifest(), { build: false }],
    ['a StatefulSet, with --synth,', 0, manifest(), { synth: true }],
  ])('agrees with check, which exits for an overlay that has %s with %d', async (_, code, ofBase, args) => {
    writeOverlays(ofBase);
    expect((await check({ build: true, paths: ['new'], ...args })).code).toBe(code);
  });

  test.each([HELM, REMOTE, PLUGIN])('prints a setting that lets an overlay with %j pass', async (extra) => {
    writeOverlays(manifest(), extra);
    await diff({ build: true });
    const [failure, , line] = complaint();
    expect(failure).toBe('the change may affect a StatefulSet or a PVC, but 1 kustomization was not built: new/prod');
    expect((await diff({ build: true, paths: ['new', 'new'] })).code).toBe(0);
    write({ [SETTINGS]: line.trim() });
    expect((await diff({ build: true })).code).toBe(0);
  });

  test('names the overlay and both ways out', async () => {
    writeOverlays(manifest());
    await diff({ build: true });
    expect(complaint()).toEqual([
      'cannot tell what the change does to the StatefulSets and PVCs of new/prod, because neither kustomize nor kubectl is on the PATH; ' +
        'install kustomize or kubectl, or pass --no-build to compare the files as they are written',
    ]);
  });

  test('passes with --no-build, if allowUnbuilt lists the overlay, or if nothing changes', async () => {
    writeOverlays(manifest());
    expect((await diff({ build: false })).code).toBe(0);
    expect((await diff({ build: true, paths: ['new', 'new'] })).code).toBe(0);
    write({ [SETTINGS]: 'allowUnbuilt: {paths: [new/prod]}' });
    expect((await diff({ build: true })).code).toBe(0);
  });
});
