import { Cron } from 'cdk8s';
import { ServerName, renderedServer, warningsOf, constructedServer } from './every-class';
import { rendered, variablesOf } from './support';
import {
  BackupOptions,
  Bucket,
  BucketCredentials,
  ManifestChecker,
  Metrics,
  RestoreSource,
  WhenEmpty,
} from '../../src';

const bucketWith = (credentials: BucketCredentials) => Bucket.s3({ name: 'backups', prefix: 'eu', credentials });
const bucket = bucketWith(BucketCredentials.fromSecretName('s3-keys'));
const FILE = 'db-20260101T000000Z-1a2b3c4d-5e6f7a8b.sql.gz';

const propsWith = (backup: Partial<BackupOptions> = {}, others: object = {}) => ({
  replicas: 1,
  backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket, ...backup },
  ...others,
});
const redis = (...props: Parameters<typeof propsWith>) => renderedServer('Redis', propsWith(...props));
const idsOf = (...props: Parameters<typeof propsWith>) =>
  warningsOf('Redis', propsWith(...props)).map((warning) => warning.split(':')[0]);
const namesOf = (items: any[] = []) => items.map(({ name }) => name);

describe.each<ServerName>(['Postgres', 'MySql', 'MariaDb', 'Redis'])('%s with a bucket', (name) => {
  const { pod, objects } = renderedServer(name, propsWith());
  const [server, fetch] = pod.containers;

  test('gives the bucket keys only to the fetch-backup container, as optional Secret volumes', () => {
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

  test('renders no Deployment for restores, and check reports nothing', () => {
    expect(objects.filter(({ kind }) => kind === 'Deployment')).toEqual([]);
    expect(new ManifestChecker().checkObjects(objects)).toEqual([]);
  });
});

describe('the whenEmpty option, which says what a server without data does', () => {
  test("defaults to waiting for the user's choice", () => {
    expect(redis().object('ConfigMap', 'db-recovery').data).toEqual({
      BUCKET: 'backups/eu',
      SERVER: 'db',
      RCLONE_S3_PROVIDER: 'AWS',
      RCLONE_S3_NO_CHECK_BUCKET: 'true',
      WHEN_EMPTY: 'wait',
    });
  });

  test('does not change the pod template, and neither does restoreFrom', () => {
    const whenEmpty = WhenEmpty.restoreBackup({ file: FILE });
    expect(redis({ whenEmpty }, { restoreFrom: RestoreSource.fromClaim('old') }).pod).toEqual(redis().pod);
  });

  test('identifies a chosen backup by a stable hash, which changes with the attempt number and differs from the hash for rollBackTo', () => {
    const choice = (attempt?: number) =>
      redis({ whenEmpty: WhenEmpty.restoreBackup({ file: FILE, attempt }) }).object('ConfigMap', 'db-recovery').data
        .CHOICE;
    const { ROLLBACK } = variablesOf(redis({ rollBackTo: { file: FILE } }).pod.containers[0]);
    expect([choice(), choice(2), ROLLBACK]).toEqual(['c9d5d69e53906769', 'c0acd5ec438edb60', 'r9d5d69e53906769']);
  });
});

test('the alerts of a server with a bucket include one for a restore and one for a failed rollback', () => {
  const { object } = redis({}, { metrics: Metrics.podMonitor({ alerts: true }) });
  const alerts = object('PrometheusRule').spec.groups[0].rules.map(({ alert }: any) => alert);
  expect(alerts).toEqual(expect.arrayContaining(['ServerRestored', 'ServerRollbackFailed']));
});

test('the access key id and the secret access key of a bucket can come from two different Secrets', () => {
  const credentials = BucketCredentials.fromSecretName('id', { secretAccessKeySecretName: 'secret' });
  const { pod, object } = redis({ bucket: bucketWith(credentials) });
  expect(pod.volumes.flatMap(({ secret }: any) => secret?.secretName ?? [])).toEqual(['id', 'secret']);
  expect(variablesOf(object('CronJob', 'db-backup').spec.jobTemplate.spec.template.spec.containers[0])).toMatchObject({
    RCLONE_S3_ACCESS_KEY_ID: 'id/AWS_ACCESS_KEY_ID',
    RCLONE_S3_SECRET_ACCESS_KEY: 'secret/AWS_SECRET_ACCESS_KEY',
  });
});

describe('a bucket that is accessed through a ServiceAccount', () => {
  const withIdentity = { bucket: bucketWith(BucketCredentials.fromServiceAccountName('backups')) };

  test('with WhenEmpty.startEmpty(), the server pods do not get the ServiceAccount, and a warning says that they may start empty', () => {
    const backup = { ...withIdentity, whenEmpty: WhenEmpty.startEmpty() };
    const { pod } = redis(backup);
    expect([namesOf(pod.containers), pod.serviceAccountName]).toEqual([['redis'], undefined]);
    expect(idsOf(backup)).toEqual(['server-starts-empty']);
  });

  test('with WhenEmpty.restoreNewest(), the server pods get the ServiceAccount, and a warning says so', () => {
    const backup = { ...withIdentity, whenEmpty: WhenEmpty.restoreNewest() };
    expect(redis(backup).pod.serviceAccountName).toBe('backups');
    expect(idsOf(backup)).toEqual(['server-bucket-identity-shared']);
  });
});

test.each<ServerName>(['Postgres', 'MySql', 'MariaDb', 'Redis'])(
  'backups of %s without a trial restore fail the synth',
  (name) => {
    const synth = () => rendered((chart) => constructedServer(chart, name, propsWith({ verify: undefined })));
    expect(synth).toThrow(/server-backup-untested: .*the backups are never tested.*add verify: /);
  },
);

describe('warnings about backups in a bucket', () => {
  test('a server that is told to start empty although it has a bucket gets a warning', () => {
    expect(idsOf({ whenEmpty: WhenEmpty.startEmpty() })).toEqual(['server-starts-empty']);
    expect(idsOf({ whenEmpty: WhenEmpty.waitForChoice() })).toEqual([]);
  });

  test('a server with isolate: true gets a warning that it cannot reach the bucket', () => {
    expect(idsOf({}, { workload: { isolate: true } })).toEqual(['server-egress-blocked']);
  });
});

test.each<[string, ServerName, Partial<BackupOptions>, object]>([
  ['only a server with one member can be rolled back', 'Redis', { rollBackTo: { file: FILE } }, { replicas: 3 }],
  ['"../other" is not a valid backup file name', 'Redis', { rollBackTo: { file: '../other' } }, {}],
  ['0 is not a valid attempt number', 'Redis', { whenEmpty: WhenEmpty.restoreBackup({ file: FILE, attempt: 0 }) }, {}],
  ['expected a WhenEmpty', 'Redis', { whenEmpty: 'restore' as any }, {}],
  [
    'does not restore backups by itself',
    'Etcd',
    { whenEmpty: WhenEmpty.restoreNewest(), verify: undefined },
    { replicas: 3 },
  ],
])(
  'an invalid rollBackTo or whenEmpty fails the synth with a message that contains: %s',
  (message, name, backup, others) => {
    expect(() => renderedServer(name, propsWith(backup, others))).toThrow(message);
  },
);
