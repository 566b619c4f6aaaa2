import { Cron } from 'cdk8s';
import { ServerName, renderedServer, warningsOf } from './every-class';
import { variablesOf } from './support';
import {
  BackupOptions,
  Bucket,
  BucketCredentials,
  Corrections,
  ManifestChecker,
  Metrics,
  RestoreSource,
  WhenEmpty,
} from '../../src';

const bucketWith = (credentials: BucketCredentials) => Bucket.s3({ name: 'backups', prefix: 'eu', credentials });
const bucket = bucketWith(BucketCredentials.fromSecretName('s3-keys'));
const FILE = 'db-20260101T000000Z-1a2b3c4d-5e6f7a8b.sql.gz';

const propsWith = (backup: Partial<BackupOptions> = {}, others: object = {}) => ({
  corrections: Corrections.V2,
  replicas: 1,
  backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket, ...backup },
  ...others,
});
const redis = (...props: Parameters<typeof propsWith>) => renderedServer('Redis', propsWith(...props));
const idsOf = (...props: Parameters<typeof propsWith>) =>
  warningsOf('Redis', propsWith(...props)).map((warning) => warning.split(':')[0]);
const namesOf = (items: any[] = []) => items.map(({ name }) => name);

describe.each<ServerName>(['Postgres', 'MySql', 'MariaDb', 'Redis'])('%s with a bucket and Corrections.V2', (name) => {
  const { pod, objects } = renderedServer(name, propsWith());
  const [server, fetch] = pod.containers;

  test('only the second container gets the keys, and the pod starts without their Secret', () => {
    expect(fetch.name).toBe('fetch-backup');
    expect(namesOf(fetch.volumeMounts)).toEqual(expect.arrayContaining(['bucket-id', 'bucket-secret']));
    expect(JSON.stringify(server)).not.toMatch(/bucket|s3-keys/);
    expect(JSON.stringify(fetch.env)).not.toContain('s3-keys');
    const secrets = pod.volumes.flatMap(({ secret }: any) => secret ?? []);
    expect(secrets.map(({ secretName, optional }: any) => [secretName, optional])).toEqual([
      ['s3-keys', true],
      ['s3-keys', true],
    ]);
  });

  test('no other pod runs permanently, and the rules find nothing', () => {
    expect(objects.filter(({ kind }) => kind === 'Deployment')).toEqual([]);
    expect(new ManifestChecker().checkObjects(objects)).toEqual([]);
  });
});

describe('the choice for an empty server', () => {
  test('by default the server waits', () => {
    expect(redis().object('ConfigMap', 'db-recovery').data).toEqual({
      BUCKET: 'backups/eu',
      SERVER: 'db',
      RCLONE_S3_PROVIDER: 'AWS',
      RCLONE_S3_NO_CHECK_BUCKET: 'true',
      WHEN_EMPTY: 'wait',
    });
  });

  test('neither a choice nor restoreFrom changes the pods', () => {
    const whenEmpty = WhenEmpty.restoreBackup({ file: FILE });
    expect(redis({ whenEmpty }, { restoreFrom: RestoreSource.fromClaim('old') }).pod).toEqual(redis().pod);
  });

  test('the hashes that buckets store are fixed, and differ by prop and attempt', () => {
    const choice = (attempt?: number) =>
      redis({ whenEmpty: WhenEmpty.restoreBackup({ file: FILE, attempt }) }).object('ConfigMap', 'db-recovery').data
        .CHOICE;
    const { ROLLBACK } = variablesOf(redis({ rollBackTo: { file: FILE } }).pod.containers[0]);
    expect([choice(), choice(2), ROLLBACK]).toEqual(['c9d5d69e53906769', 'c0acd5ec438edb60', 'r9d5d69e53906769']);
  });
});

test('with alerts, a restore and a failed rollback each have one', () => {
  const { object } = redis({}, { metrics: Metrics.podMonitor({ alerts: true }) });
  const alerts = object('PrometheusRule').spec.groups[0].rules.map(({ alert }: any) => alert);
  expect(alerts).toEqual(expect.arrayContaining(['ServerRestored', 'ServerRollbackFailed']));
});

test('the two keys of a bucket can be in two Secrets', () => {
  const credentials = BucketCredentials.fromSecretName('id', { secretAccessKeySecretName: 'secret' });
  const { pod, object } = redis({ bucket: bucketWith(credentials) });
  expect(pod.volumes.flatMap(({ secret }: any) => secret?.secretName ?? [])).toEqual(['id', 'secret']);
  expect(variablesOf(object('CronJob', 'db-backup').spec.jobTemplate.spec.template.spec.containers[0])).toMatchObject({
    RCLONE_S3_ACCESS_KEY_ID: 'id/AWS_ACCESS_KEY_ID',
    RCLONE_S3_SECRET_ACCESS_KEY: 'secret/AWS_SECRET_ACCESS_KEY',
  });
});

describe('a bucket with a cloud identity', () => {
  const withIdentity = { bucket: bucketWith(BucketCredentials.fromServiceAccountName('backups')) };

  test('the members do not get it unasked, and a warning says that they may start empty', () => {
    const { pod } = redis(withIdentity);
    expect([namesOf(pod.containers), pod.serviceAccountName]).toEqual([['redis'], undefined]);
    expect(idsOf(withIdentity)).toEqual(['server-starts-empty']);
    expect(idsOf({ ...withIdentity, whenEmpty: WhenEmpty.startEmpty() })).toEqual(['server-starts-empty']);
  });

  test('the members get it with a warning if they are to restore backups', () => {
    const backup = { ...withIdentity, whenEmpty: WhenEmpty.restoreNewest() };
    expect(redis(backup).pod.serviceAccountName).toBe('backups');
    expect(idsOf(backup)).toEqual(['server-bucket-identity-shared']);
  });
});

describe('warnings', () => {
  test('backups without a trial restore get one only with Corrections.V2', () => {
    expect(idsOf({ verify: undefined })).toEqual(['server-backup-untested']);
    expect(idsOf({ verify: undefined }, { corrections: Corrections.V1 })).toEqual([]);
  });

  test('a server that is told to start empty although it has a bucket gets a warning', () => {
    expect(idsOf({ whenEmpty: WhenEmpty.startEmpty() })).toEqual(['server-starts-empty']);
    expect(idsOf({ whenEmpty: WhenEmpty.waitForChoice() })).toEqual([]);
  });

  test('an isolated server gets a warning that it cannot reach the store', () => {
    expect(idsOf({}, { workload: { isolate: true } })).toEqual(['server-egress-blocked']);
  });

  test('a user of V1 learns what V2 corrects, also after acknowledging corrections-missing', () => {
    const workload = { acknowledge: { 'corrections-missing': 'from before V1' } };
    expect(redis({}, { corrections: Corrections.V1, workload }).server.workload.findings).toEqual([
      expect.objectContaining({
        ruleId: 'corrections-after-v1',
        severity: 'warning',
        message:
          'corrections is Corrections.V1, so the pods have these known problems: a server that loses its volumes starts with an empty database, although its bucket has backups',
      }),
    ]);
  });
});

test.each<[string, ServerName, Partial<BackupOptions>, object]>([
  ['only a server with one member can be rolled back', 'Redis', { rollBackTo: { file: FILE } }, { replicas: 3 }],
  ['"../other" is not a valid backup file name', 'Redis', { rollBackTo: { file: '../other' } }, {}],
  ['0 is not a valid attempt number', 'Redis', { whenEmpty: WhenEmpty.restoreBackup({ file: FILE, attempt: 0 }) }, {}],
  ['expected a WhenEmpty', 'Redis', { whenEmpty: 'restore' as any }, {}],
  [
    'cannot read the bucket without Corrections.V2',
    'Redis',
    { rollBackTo: { file: FILE } },
    { corrections: Corrections.V1 },
  ],
  [
    'does not restore backups by itself',
    'Etcd',
    { whenEmpty: WhenEmpty.restoreNewest(), verify: undefined },
    { replicas: 3 },
  ],
])('the synth fails and says: %s', (message, name, backup, others) => {
  expect(() => renderedServer(name, propsWith(backup, others))).toThrow(message);
});
