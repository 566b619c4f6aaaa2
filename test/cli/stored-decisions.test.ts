import { readFileSync } from 'fs';
import { join } from 'path';
import { check, diff, useEmptyDirectory, write } from './repository';
import { manifest } from '../check/manifests';
import { db, mistakes, yaml } from '../support';

const RULE = 'revision-history-zero';
const SETTINGS = '.cdk8s-stateful.yaml';
const STRICTEST = { maxWarnings: '0', closedWorld: true };
const WITH_FINDING = manifest({ 'replicas: 3': 'replicas: 3\n  revisionHistoryLimit: 0' });
/** Release 0.7.0 recorded this for `WITH_FINDING`. */
const BASELINE = readFileSync(join(__dirname, '../fixtures/baseline-0.7.0.jsonl'), 'utf8');
const WITH_HAZARDS = manifest({
  'replicas: 3': 'replicas: 3\n  partition: 1',
  '      containers:': '      terminationGracePeriodSeconds: 0\n      containers:',
});
/** Release 0.7.0 printed these for `WITH_HAZARDS`, with `unknown-field` raised to an error. */
const HAZARD_IDS = ['diff-new-error-a9a738e4', 'diff-new-error-64f336d1'];
const ACCEPTED = `acceptedHazards: {${HAZARD_IDS.map((id) => `${id}: intended`)}}`;
const OTHERS_OFF = 'disable: [pdb-present, spread-present, readiness-probe-present]';

const annotated = (text: string, annotations: string): string =>
  text.replace('StatefulSet\nmetadata:', `StatefulSet\nmetadata:\n  annotations: {${annotations}}`);

describe('what users have stored about findings and hazards', () => {
  useEmptyDirectory();

  test.each(['error', 'warning', 'info'])(
    'a baseline of 0.7.0 hides a finding whose severity is now %s',
    async (severity) => {
      write({
        'db.yaml': WITH_FINDING,
        '.cdk8s-stateful-baseline.jsonl': BASELINE,
        [SETTINGS]: `severities: {${RULE}: ${severity}}`,
      });
      expect((await check({ baseline: false })).out).toContain(RULE);
      // Hiding values changes messages and fixes.
      for (const hideValues of [false, true]) {
        const { code, out } = await check({ ...STRICTEST, hideValues });
        expect([code, JSON.parse(out).findings]).toEqual([0, []]);
      }
    },
  );

  describe.each([
    ['is gone', manifest()],
    ['is an info', WITH_FINDING],
  ])('if the finding %s', (_, text) => {
    const settings = `${OTHERS_OFF}\nseverities: {${RULE}: info}`;

    test.each<[string, Record<string, string>]>([
      ['an entry of the baseline', { '.cdk8s-stateful-baseline.jsonl': BASELINE }],
      ['an annotation', { 'db.yaml': annotated(text, `cdk8s-stateful.dev/ignore: "${RULE}: intended"`) }],
      ['a suppression', { [SETTINGS]: `${settings}\nsuppressions: [{rule: ${RULE}, reason: intended, name: db}]` }],
      ['a disabled rule', { [SETTINGS]: settings.replace('disable: [', `disable: [${RULE}, `) }],
    ])('%s does not fail the strictest check', async (_what, files) => {
      write({ 'db.yaml': text, [SETTINGS]: settings, ...files });
      expect((await check(STRICTEST)).code).toBe(0);
    });
  });

  test('a construct may acknowledge a finding that it does not have, or that is an info', () => {
    const { workload, chart } = db({ acknowledge: { [RULE]: 'intended' } });
    workload.acknowledge('memory-request-present', 'intended');
    expect(mistakes(workload)).toEqual([]);
    expect(yaml(chart)).toContain(`${RULE}: intended`);
  });

  test('the hazard ids of 0.7.0 still accept their hazards', async () => {
    const severities = 'severities: {unknown-field: error}';
    write({ 'old/db.yaml': manifest(), 'new/db.yaml': WITH_HAZARDS, [SETTINGS]: severities });
    expect((await diff()).code).toBe(1);
    write({ [SETTINGS]: `${severities}\n${ACCEPTED}` });
    expect([(await diff()).code, (await diff({ hideValues: true })).code]).toEqual([0, 0]);
  });

  test('an acceptance whose hazard is gone does not fail diff, even with --fail-on-review', async () => {
    const next = annotated(manifest(), `accept.cdk8s-stateful.dev/${HAZARD_IDS[0]}: intended`);
    write({ 'old/db.yaml': manifest(), 'new/db.yaml': next, [SETTINGS]: ACCEPTED });
    expect(await diff({ failOnReview: true })).toEqual({
      code: 0,
      out: expect.stringContaining('do not occur in this change'),
    });
  });
});
