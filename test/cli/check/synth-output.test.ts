import { ValidationContext } from 'cdk8s-cli/plugins';
import { ManifestValidation } from '../../../src';
import { manifest } from '../../check/manifests';
import { useEmptyDirectory, write } from '../repository';
import { ran } from '../terminal';

const NOT_HEADLESS = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' });
const CONFLICTING_DNS = JSON.stringify({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'coredns-custom', namespace: 'kube-system' },
  data: { 'a.server': '.:53 {\n  whoami\n}\n' },
});

describe('check --synth', () => {
  useEmptyDirectory();
  afterEach(() => {
    delete process.env.CDK8S_OUTDIR;
  });

  test.each([
    ['warnings', manifest(), 0],
    ['an error', NOT_HEADLESS, 1],
    ['a mistake in cluster DNS', `${manifest()}\n---\n${CONFLICTING_DNS}\n`, 1],
    ['an empty chart', '', 0],
    [
      'an escaped Helm template',
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: "{{`{{ .b }}`}}"}\n',
      0,
    ],
  ])('has the findings and the verdict of the validation plugin for %s', async (_, text, expected) => {
    write({ 'dist/a.k8s.yaml': text });
    const context = new ValidationContext(['dist/a.k8s.yaml'], 'cdk8s-stateful', '1.2.3');
    await new ManifestValidation().validate(context);
    const { status, out, err } = await ran('check --synth --format json');
    const found = JSON.parse(err).findings.map(({ ruleId, severity }: any) => `${ruleId} (${severity})`);
    expect(found).toEqual(context.report.toJson().violations.map(({ ruleName }) => ruleName));
    expect([status, context.report.success, out]).toEqual([expected, expected === 0, '']);
  });

  test('reads only the YAML files below the output directory that cdk8s has chosen', async () => {
    write({ 'dist/a.yaml': NOT_HEADLESS, 'out/chart/a.yaml': manifest(), 'out/construct-metadata.json': '{"kind"' });
    process.env.CDK8S_OUTDIR = 'out';
    expect(await ran('check --synth')).toMatchObject({ status: 0, err: expect.stringContaining('1 StatefulSet') });
  });

  test('leaves it to a plain check to say that the rules do not know the settings of an image', async () => {
    write({ 'dist/a.yaml': manifest({ 'example.org/db:1.2.3': 'quay.io/prometheus/alertmanager:v0.33.1' }) });
    const note = 'no facts about the settings of 1 image';
    expect((await ran('check dist')).out).toContain(note);
    expect((await ran('check --synth')).err).not.toContain(note);
  });

  test('fits the report to the terminal of stderr, because cdk8s makes stdout a pipe', async () => {
    write({ 'dist/a.yaml': NOT_HEADLESS });
    const terminal = { isTTY: true, columns: 60, hasColors: () => false, write: () => true };
    const stderr = jest.spyOn(process, 'stderr', 'get').mockReturnValue(terminal as any);
    const env = jest.replaceProperty(process, 'env', {});
    const { err } = await ran('check --synth');
    stderr.mockRestore();
    env.restore();
    expect(err).toContain('\n  fix: ');
    expect(err).not.toMatch(/^ {2}.{59}/m);
  });

  test('passes an app without charts', async () => {
    write({ 'dist/.keep': '' });
    expect((await ran('check --synth')).status).toBe(0);
  });

  test('uses the settings file', async () => {
    write({ 'dist/a.yaml': manifest(), '.cdk8s-stateful.yaml': 'severities: { pdb-present: error }' });
    expect((await ran('check --synth')).status).toBe(1);
  });

  test('reads the manifests of an app that has chosen the extension .yml', async () => {
    write({ 'dist/a.yml': NOT_HEADLESS });
    expect((await ran('check --synth')).status).toBe(1);
  });

  test('fails if the app has not run', async () => {
    expect(await ran('check --synth')).toMatchObject({ status: 2, err: expect.stringContaining('cannot read dist') });
  });
});
