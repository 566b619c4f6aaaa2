import { deepStrictEqual, doesNotMatch, match, notStrictEqual, strictEqual } from 'assert';
import { Cron, Size } from 'cdk8s';
import { COPY_AND_ROLL_BACK } from './copy-and-roll-back';
import { BackupFixture, scenario } from './fixture';
import { flatMemory } from './memory';
import { RECOVERY } from './recovery';
import { SECOND_ATTEMPTS } from './second-attempt';
import { snapshotRestores } from './snapshot-restores';
import { ETCD, MYSQL, NAME, POSTGRES, PSQL, REDIS, Subject } from './subjects';
import { Credentials, Postgres, RestoreSource, WhenEmpty } from '../../../../src';
import { isGone } from '../../../harness/control-plane/api-error';
import { Scenario } from '../../runner/scenario';
import { filledIn, pageBlock } from '../../servers/faults/page-commands';
import { PATIENCE } from '../../servers/faults/test-bed';
import { MAJOR_VERSIONS } from '../../servers/postgres/images';
import { EXAMPLE_BACKUP, passCronJob } from '../../support/jobs';
import { LiveSet } from '../../support/live-set';
import { otherNamespace } from '../../support/namespaces';
import { S3_KEYS } from '../../support/s3';

/** A dump runs with an empty `search_path`, so `outer_word` does not find `inner_word` while the rows are loaded. */
const BREAK_RESTORES = `${PSQL} <<'END'
CREATE FUNCTION inner_word(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT upper($1)';
CREATE FUNCTION outer_word(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT inner_word($1)';
ALTER TABLE words ADD loud text GENERATED ALWAYS AS (outer_word(word)) STORED;
END`;

const originOf = (backup: string) => backup.split('-')[2];

function roundTrip(id: string, subject: Subject, replicas = 1): Scenario {
  const trial = subject.trialSays ? ', passes a trial restore' : '';
  const description = `${subject.title} is backed up to a bucket${trial}, comes back from it after its namespace was deleted, and continues the same series of backups`;
  return scenario(`bucket-${id}`, subject, description, async (fixture, s3) => {
    await fixture.start({ replicas });
    await fixture.write('first');
    const first = await fixture.backUp();
    deepStrictEqual(await fixture.files(), [first]);
    if (subject.trialSays) match(await passCronJob(fixture.context, `${NAME}-verify`), subject.trialSays);

    await fixture.loseNamespace();
    await fixture.start({ restoreFrom: RestoreSource.fromBucket(s3.bucket()) });
    await fixture.assertWords('first');
    await fixture.write('second');
    const second = await fixture.backUp();
    strictEqual(originOf(second), originOf(first));
    // etcd has no trial restore that would keep the first backup, and writes no markers.
    const withMarkers = [first, `${first}.restored`, `${first}.verified`, second, 'HASH.used'];
    deepStrictEqual(await fixture.files(), subject === ETCD ? [second] : withMarkers);
  });
}

const unrestorable = scenario(
  'bucket-unrestorable',
  POSTGRES,
  'a dump that succeeds and cannot be restored fails the trial restore, the last backup that has passed stays, and the steps in the guide repair the dump',
  async (fixture, s3) => {
    await fixture.start();
    await fixture.write('first');
    const printed = await fixture.runPage('backup');
    const good = await fixture.context.forManifests(EXAMPLE_BACKUP, () => /^orders-\S+$/m.exec(printed)![0]);
    match(await fixture.runPage('verify'), POSTGRES.trialSays!);

    await fixture.shell(BREAK_RESTORES);
    await fixture.write('second');
    await fixture.backUp();
    const broken = await fixture.backUp();
    const { failedStep, log } = await fixture.run('verify');
    strictEqual(failedStep, 'restore');
    match(log, /function inner_word\(text\) does not exist[^]*The trial restore of orders-\S+ has failed/);
    deepStrictEqual(await fixture.files(), [good, `${good}.verified`, broken]);

    const values = { FOLDER: `:s3:backups/${fixture.folder}`, FILE: broken };
    const mend = pageBlock('../reference/backups-and-restores.md', 'mend');
    await s3.shell(`cd /tmp\n${filledIn(mend, fixture.context.namespace, values)}`);
    await fixture.loseNamespace();
    await fixture.start({ backup: { whenEmpty: WhenEmpty.restoreBackup({ file: 'mended.sql.gz' }) } });
    await fixture.assertWords('first', 'second');
  },
);

/** Follows the guide's steps for a server that has started empty. */
async function restoreBeside({ context }: BackupFixture, restoreFrom: RestoreSource): Promise<void> {
  const credentials = Credentials.fromSecretName('password');
  const props = { replicas: 1, storage: Size.gibibytes(1), credentials, restoreFrom };
  const second = await LiveSet.apply(
    context,
    context.synth((chart) => new Postgres(chart, 'second', { version: MAJOR_VERSIONS[17], ...props }).workload),
  );
  await second.whenComplete(2 * PATIENCE);
  strictEqual(await context.exec('second-0', ['psql', '-XAt', '-d', 'shop', '-c', 'TABLE words']), 'first\n');
}

const recreatedEmpty = scenario(
  'bucket-recreated-empty',
  POSTGRES,
  'a server that was recreated empty deletes no backup of the lost data, and a restore does not take its empty backup but asks for a file',
  async (fixture, s3) => {
    await fixture.start();
    await fixture.write('first');
    const good = await fixture.backUp();

    await fixture.loseNamespace();
    await fixture.start({ backup: { whenEmpty: WhenEmpty.startEmpty() } });
    await fixture.backUp();
    const empty = await fixture.backUp();
    notStrictEqual(originOf(empty), originOf(good));
    deepStrictEqual(await fixture.files(), [good, empty]);
    await restoreBeside(fixture, RestoreSource.fromBucket(s3.bucket(), { server: NAME, file: good }));

    await fixture.loseNamespace();
    await fixture.apply({ backup: { whenEmpty: undefined }, restoreFrom: RestoreSource.fromBucket(s3.bucket()) });
    await fixture.whenDownloadSays(/The newest of each are:\n.*\n.*\n/);
    match(
      await fixture.runPage('restore-log', '../guides/recovery.md'),
      new RegExp(`${good} \\(\\d+ bytes\\)\n${empty} `),
    );
    strictEqual(await fixture.isReady(), false);
    await fixture.start({ restoreFrom: RestoreSource.fromBucket(s3.bucket(), { file: good }) });
    await fixture.assertWords('first');
  },
);

const suspended = scenario(
  'bucket-suspended',
  POSTGRES,
  'while backups are suspended, no scheduled backup replaces the last good one and the server keeps running; backups resume when the prop is removed',
  async (fixture) => {
    const { context } = fixture;
    const read = (path: string) => context.client.get(context.path(path));
    const lastSchedule = async () => (await read(`batch/v1/cronjobs/${NAME}-backup`)).status?.lastScheduleTime;
    const schedule = Cron.everyMinute();
    await fixture.start();
    await fixture.write('first');
    const good = await fixture.backUp();
    const { uid } = (await read(`pods/${NAME}-0`)).metadata;

    await fixture.apply({ backup: { schedule, suspend: true } });
    // Nothing announces a skipped run, so the test lets a whole period of the schedule pass.
    const end = Date.now() + 70_000;
    await context.until('a scheduled minute to pass', 90, async () => Date.now() > end, 1000);
    deepStrictEqual([await lastSchedule(), await fixture.files()], [undefined, [good]]);

    await fixture.apply({ backup: { schedule } });
    await context.until(
      'a scheduled backup',
      PATIENCE,
      async () => (await fixture.files()).some((file) => file !== good),
      1000,
    );
    strictEqual((await read(`pods/${NAME}-0`)).metadata.uid, uid);
    await fixture.assertWords('first');
  },
);

const twoEnvironments = scenario(
  'bucket-shared',
  REDIS,
  'two environments with the same server in one bucket do not touch the backups of each other, even if one was restored from the other',
  async (prod, s3) => {
    await prod.start();
    await prod.write('prod');
    const ofProd = await prod.backUp();

    const dev = new BackupFixture(await otherNamespace(prod.context, 'dev'), REDIS, s3);
    await dev.start({ restoreFrom: RestoreSource.fromBucket(s3.bucket(), { namespace: prod.context.namespace }) });
    await dev.assertWords('prod');
    await dev.backUp();
    const ofDev = await dev.backUp();
    const filesOfDev = [ofDev, 'HASH.loaded', 'HASH.used'];
    deepStrictEqual([await prod.files(), await dev.files()], [[ofProd], filesOfDev]);

    // Fake the backup that the same namespace in another cluster would write, because this test has only one cluster.
    const ofOtherCluster = ofProd.replace(/-[0-9a-f]{8}\.rdb$/, '-0123abcd.rdb');
    const folder = `:s3:backups/${prod.folder}`;
    await s3.shell(
      `rclone copyto ${folder}/${ofProd} ${folder}/${ofOtherCluster}; echo mine | rclone rcat ${folder}/readme.txt`,
    );
    const newer = await prod.backUp();
    deepStrictEqual([await prod.files(), await dev.files()], [[ofOtherCluster, newer, 'readme.txt'], filesOfDev]);
  },
);

const outage = scenario(
  'bucket-outage',
  REDIS,
  'while the store is down or refuses the keys, a backup fails and deletes nothing in the bucket, and a restore waits instead of starting empty',
  async (fixture, s3) => {
    const { context } = fixture;
    await fixture.start({ backup: { storage: Size.gibibytes(1) } });
    await fixture.write('first');
    const good = await fixture.backUp();

    await s3.giveKeys(context, { ...S3_KEYS, secretKey: 'not-the-key' });
    const refused = await fixture.run('backup');
    strictEqual(refused.failedStep, 'upload-to-bucket');
    match(refused.log, /StatusCode: 403/);
    doesNotMatch(refused.log, /not-the-key/);
    strictEqual((await fixture.run('verify')).failedStep, 'fetch');
    // The key ends with a line break, as it does in a Secret that was created from a file.
    await s3.giveKeys(context, { ...S3_KEYS, secretKey: `${S3_KEYS.secretKey}\n` });
    await passCronJob(context, `${NAME}-verify`);

    await s3.whileDown(async () => {
      const start = Date.now();
      strictEqual((await fixture.run('backup')).failedStep, 'upload-to-bucket');
      context.measure('a backup fails while the store is down', (Date.now() - start) / 1000);
      await fixture.loseNamespace();
      await fixture.apply({ restoreFrom: RestoreSource.fromBucket(s3.bucket()) });
      await fixture.whenDownloadSays(/cannot be listed/);
      strictEqual(await fixture.isReady(), false);
    });
    await fixture.start();
    await fixture.assertWords('first');
    await context.eventually('the markers of the restore', async () =>
      deepStrictEqual(await fixture.files(), [good, `${good}.restored`, `${good}.verified`, 'HASH.used']),
    );
  },
);

const trialOnPvc: Scenario = scenario(
  'trial-on-pvc',
  POSTGRES,
  'with a PVC, the trial restore fails without a backup and with one that does not load, and the last backup that has passed is not pruned',
  async (fixture) => {
    const { context } = fixture;
    const backUp = () => passCronJob(context, `${NAME}-backup`);
    await fixture.start({
      backup: { bucket: undefined, storage: Size.gibibytes(1), scratchStorage: Size.gibibytes(1) },
    });
    match((await fixture.run('verify')).log, /There is no backup on the PVC yet/);
    await fixture.write('first');
    await backUp();
    match(await passCronJob(context, `${NAME}-verify`), POSTGRES.trialSays!);

    await fixture.shell(BREAK_RESTORES);
    await fixture.write('second');
    strictEqual((await backUp()).match(/^orders-\d+T/gm)?.length, 1);
    strictEqual((await fixture.run('verify')).failedStep, 'restore');

    await context.client.delete(context.path(`apps/v1/statefulsets/${NAME}`));
    const claim = context.path(`persistentvolumeclaims/data-${NAME}-0`);
    await context.client.delete(claim);
    await context.until('the PVC to be gone', 180, () => context.client.get(claim).then(() => false, isGone));
    await fixture.start({ restoreFrom: RestoreSource.fromClaim(`${NAME}-backup`, 'verified') });
    await fixture.assertWords('first');
  },
);

/** Backups in a bucket, and trial restores. */
export const BACKUPS: readonly Scenario[] = [
  roundTrip('postgres', POSTGRES),
  unrestorable,
  recreatedEmpty,
  suspended,
  trialOnPvc,
  scenario(
    'bucket-memory',
    POSTGRES,
    'no step that dumps, uploads or downloads a backup needs much more memory for a backup that is ten times as large',
    flatMemory,
  ),
  roundTrip('redis', REDIS, 3),
  twoEnvironments,
  outage,
  roundTrip('mysql', MYSQL),
  roundTrip('etcd', ETCD),
  ...RECOVERY,
  ...COPY_AND_ROLL_BACK,
  ...SECOND_ATTEMPTS,
  snapshotRestores,
];
