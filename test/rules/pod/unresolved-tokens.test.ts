import { type Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketCredentials, Credentials, ManifestChecker, Postgres } from '../../../src';
import { type WorkloadUnderTest, chart, db } from '../../support';

const TOKEN = '${Token[TOKEN.12]}';

/** The errors of `check` for what the synth has accepted. */
function errorsOf(scope: Chart): string[] {
  const errors = new ManifestChecker()
    .checkObjects(Testing.synth(scope))
    .filter(({ severity }) => severity === 'error');
  return errors.map(({ ruleId, kind }) => `${ruleId} ${kind}`);
}

describe.each([TOKEN, 'https://${TfToken[TOKEN.0]}/a', 'Failed fetching value for output Stack/Url'])(
  'the unresolved value %s',
  (value) => {
    test.each<[string, string, (made: WorkloadUnderTest) => unknown]>([
      [
        'a variable',
        'StatefulSet',
        ({ container }) => container.env.addVariable('URL', kplus.EnvValue.fromValue(value)),
      ],
      ['an annotation of the pods', 'StatefulSet', ({ workload }) => workload.podMetadata.addAnnotation('url', value)],
      ['the command of a Job', 'Job', ({ workload }) => workload.addJob('setup', { command: ['setup', value] })],
      [
        'a ConfigMap',
        'ConfigMap',
        (made) =>
          made.container.env.copyFrom(
            kplus.Env.fromConfigMap(new kplus.ConfigMap(made.chart, 'a', { data: { value } })),
          ),
      ],
      [
        'a Secret',
        'Secret',
        (made) =>
          made.container.env.copyFrom(
            kplus.Env.fromSecret(new kplus.Secret(made.chart, 'a', { stringData: { value } })),
          ),
      ],
    ])('passes the synth in %s, and fails check', (_, kind, add) => {
      const made = db();
      add(made);
      expect(made.workload.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
      expect(errorsOf(made.chart)).toEqual([`missing-value ${kind}`]);
    });
  },
);

test('check fails for the backups of a server whose bucket is an unresolved token', () => {
  const scope = chart();
  const bucket = Bucket.s3({ name: TOKEN, region: 'eu-west-1', credentials: BucketCredentials.fromSecretName('keys') });
  new Postgres(scope, 'db', {
    version: '17.11-trixie',
    replicas: 1,
    storage: Size.gibibytes(20),
    credentials: Credentials.fromSecretName('password'),
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket },
  });
  expect(errorsOf(scope)).toContain('missing-value CronJob');
});
