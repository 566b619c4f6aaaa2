import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, Size, Testing } from 'cdk8s';
import {
  ClusterContext,
  type ImageFacts,
  ManifestAssertions,
  ManifestChecker,
  type ManifestCheckerProps,
  ManifestDiff,
  ManifestValidation,
  StatefulWorkload,
  type StatefulWorkloadProps,
} from '../../src';
import { Check } from '../../src/check/engine/check';
import { readConfig } from '../../src/check/engine/settings/config';
import { textReport } from '../../src/check/reports/text';
import type { Finding } from '../../src/rules/finding';
import { validSet } from '../rules/harness';

const APP = 'registry.example.com/team/app';
const images: Record<string, ImageFacts> = {
  [APP]: { user: 'app', runAs: 10001, dataDirectories: ['/var/lib/app'], volumes: ['/var/lib/app'] },
};
const WRONG = { [APP]: { dataDirectories: ['data'] } };
const MISTAKE = `images["${APP}"].dataDirectories[0]: "data" is not a directory inside a container`;

interface Declared {
  readonly ofApp?: object;
  readonly ofChart?: object;
  readonly props?: StatefulWorkloadProps;
  readonly tag?: string;
}

/** A workload whose PVC is above the VOLUME of its image. */
function declare({ ofApp, ofChart, props = { runAs: 10001 }, tag = '1.0.0' }: Declared = {}) {
  const app = Testing.app();
  if (ofApp) app.node.setContext(ClusterContext.IMAGES, ofApp);
  const chart = new Chart(app, 'chart', { namespace: 'prod' });
  if (ofChart) chart.node.setContext(ClusterContext.IMAGES, ofChart);
  const workload = new StatefulWorkload(chart, 'app', { replicas: 3, untracked: true, ...props });
  const container = workload.addContainer({ image: `${APP}:${tag}` });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/var/lib');
  return { chart, workload };
}

const aboutImage = (findings: readonly Finding[]) =>
  findings.filter(({ ruleId }) => ['data-off-claim', 'run-as-user-known'].includes(ruleId));
const OFF_CLAIM = [{ ruleId: 'data-off-claim', severity: 'warning' }];

describe('a synth with stated facts', () => {
  test('warns like check, passes, and renders the same manifests', () => {
    const [stated, plain] = [declare({ ofApp: images }), declare()];
    expect(aboutImage(stated.workload.findings)).toMatchObject(OFF_CLAIM);
    expect(aboutImage(plain.workload.findings)).toEqual([]);
    expect(Testing.synth(stated.chart)).toEqual(Testing.synth(plain.chart));
  });

  test('adds the entries of a chart to those of the app, and prefers them', () => {
    const withOther = declare({ ofApp: images, ofChart: { 'acme/other': { user: 'other' } } });
    expect(aboutImage(withOther.workload.findings)).toMatchObject(OFF_CLAIM);
    const withSame = declare({ ofApp: images, ofChart: { [APP]: { dataDirectories: ['/var/lib'] } } });
    expect(aboutImage(withSame.workload.findings)).toEqual([]);
  });

  test.each<[ImageFacts, string[]]>([
    [{ user: 'app', runAs: 10001 }, ['write runAs: 10001']],
    [{ runAs: 10001 }, ['write runAs: 10001']],
    [{ user: '10001' }, []],
  ])('gives a workload without runAs, whose image has the facts %j, the advice %j', (facts, fixes) => {
    const { workload } = declare({ ofApp: { [APP]: facts }, props: {} });
    expect(aboutImage(workload.findings).map(({ fix }) => fix)).toEqual(fixes);
  });

  test('fails for a mistake in the facts, and names its place', () => {
    expect(() => Testing.synth(declare({ ofApp: WRONG }).chart)).toThrow(MISTAKE);
  });
});

describe('the prop images', () => {
  const manifests = (tag?: string) => Testing.synth(declare({ tag }).chart);

  test('gives ManifestChecker and ManifestAssertions the facts', () => {
    expect(aboutImage(new ManifestChecker({ images }).checkObjects(manifests()))).toMatchObject(OFF_CLAIM);
    expect(() => ManifestAssertions.expectNoWarnings(manifests(), { images })).toThrow('data-off-claim');
  });

  test('gives ManifestDiff the facts', () => {
    const ruleIds = (diff: ManifestDiff) =>
      diff.compareObjects(manifests(), manifests('1.0.1')).changes.map(({ ruleId }) => ruleId);
    expect(ruleIds(new ManifestDiff({ images }))).toContain('diff-data-ephemeral');
    expect(ruleIds(new ManifestDiff())).not.toContain('diff-data-ephemeral');
  });

  test.each([ManifestChecker, ManifestDiff, ManifestValidation])('is refused by %p if it has a mistake', (Class) => {
    expect(() => new Class({ images: WRONG })).toThrow(MISTAKE);
  });
});

describe('the validation plugin', () => {
  const before = process.cwd();
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'stated-images-'));
    mkdirSync(join(folder, 'app'));
    process.chdir(join(folder, 'app'));
  });
  afterEach(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  /** Runs the plugin in a directory below the settings file. */
  async function validate(settings: string, props?: ManifestCheckerProps) {
    writeFileSync('../.cdk8s-stateful.yaml', settings);
    writeFileSync(
      'app.yaml',
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: Testing.synth(declare().chart) }),
    );
    const report = { addViolation: jest.fn(), submit: jest.fn() };
    await new ManifestValidation(props).validate({ manifests: ['app.yaml'], report });
    const ruleNames = report.addViolation.mock.calls.map(([{ ruleName }]) => ruleName);
    return { status: report.submit.mock.calls[0][0], warns: ruleNames.includes('data-off-claim (warning)') };
  }

  const SECTION = `images: ${JSON.stringify(images)}`;

  test.each<[string, string, ManifestCheckerProps | undefined, boolean]>([
    ['takes the facts from its properties', '', { images }, true],
    ['takes the facts from the settings file', SECTION, undefined, true],
    ['prefers its properties to the file', SECTION, { images: {} }, false],
    ['ignores the other settings', `${SECTION}\ndisable: [data-off-claim]\nmisspelt: true`, {}, true],
    ['ignores a broken file that has no facts', 'disable: [', {}, false],
  ])('%s, and lets the synth pass', async (_, settings, props, warns) => {
    expect(await validate(settings, props)).toEqual({ status: 'success', warns });
  });

  test('only warns if the settings file cannot be read', async () => {
    mkdirSync('.cdk8s-stateful.yaml');
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(await validate('')).toEqual({ status: 'success', warns: false });
    expect(write).toHaveBeenCalledWith(expect.stringContaining('cannot read .cdk8s-stateful.yaml: EISDIR'));
    write.mockRestore();
  });

  test.each([
    [`images: ${JSON.stringify(WRONG)}`, `.cdk8s-stateful.yaml:1:62 ${MISTAKE}`],
    ['images:\n  acme/app:\n    volumes: [/a\n    user: app', '.cdk8s-stateful.yaml:4:'],
  ])('names the place of the mistake in %j', async (settings, message) => {
    await expect(validate(settings)).rejects.toThrow(message);
  });
});

describe('the summary of check', () => {
  function notes(image: string, facts?: object, hideValues = false): string[] {
    const s = validSet();
    s.container.image = image;
    const check = new Check(readConfig('s.yaml', JSON.stringify({ hideValues, images: facts && { [APP]: facts } })));
    check.addObjects(s.objects);
    const report = textReport({ ...check.run(), version: '0', colours: false });
    return report.split('for another version)\n')[1].split('\n').slice(0, -1);
  }

  test.each([
    [
      'qdrant/qdrant:v1.19.0-unprivileged',
      ['the clustering of Qdrant is not checked, so its pods may run as separate servers without a finding'],
    ],
    ['quay.io/coreos/etcd:v3.6.5', []],
  ])('says of three pods of %s: %j', (image, expected) => {
    expect(notes(image)).toEqual(expected);
  });

  const NOTHING = `no facts about 1 image, so its user, data directory and settings may be wrong without a finding: ${APP}:1`;
  const NO_DATA = `no facts about the data directories of 1 image, so data may be lost without a finding: ${APP}:1`;
  const NO_SETTINGS = 'no facts about the settings of 1 image, so a setting may be wrong without a finding:';
  const CURE =
    'you can state facts under images in .cdk8s-stateful.yaml; see node_modules/cdk8s-stateful/docs/guides/platform-defaults.md#describe-your-own-images';

  test.each<[string, object | undefined, string[]]>([
    [`${APP}:1`, undefined, [NOTHING, CURE]],
    [`${APP}:1`, { user: 'app', volumes: [] }, [NO_DATA, CURE, `${NO_SETTINGS} ${APP}:1`]],
    [`${APP}:1`, { dataDirectories: [] }, [`${NO_SETTINGS} ${APP}:1`]],
    [`${APP}:1`, { builtFrom: 'postgres:17' }, []],
    ['couchdb:3.4', undefined, [`${NO_SETTINGS} couchdb:3.4`]],
    ['postgres:17', undefined, []],
  ])('says which facts about %s are missing if %j is stated', (image, facts, expected) => {
    expect(notes(image, facts)).toEqual(expected);
    expect(notes(image, facts, true)).toEqual(expected);
  });
});
