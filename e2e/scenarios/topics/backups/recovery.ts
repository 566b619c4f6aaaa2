import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'assert';
import { BackupFixture, scenario } from './fixture';
import { MYSQL, NAME, POSTGRES, REDIS, Subject } from './subjects';
import { RestoreSource, WhenEmpty } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { passCronJob } from '../../support/jobs';
import { S3Server, S3_KEYS } from '../../support/s3';

const PAGE = '../guides/recovery.md';
const SUBJECTS = { postgres: POSTGRES, mysql: MYSQL, redis: REDIS };
const NEWEST = { backup: { whenEmpty: WhenEmpty.restoreNewest() } };
const SPARE_BYTES = 8 * 1024 * 1024;
const NO_SECRET = /The Secret with the keys of the bucket does not exist/;

async function expectWait(fixture: BackupFixture, reason: RegExp): Promise<void> {
  await fixture.whenServerSays(reason);
  strictEqual(await fixture.isReady(), false);
}

/** @returns the name of the first backup */
async function startEmptyAndBackUp(fixture: BackupFixture, replicas: number): Promise<string> {
  await fixture.start({ replicas });
  await fixture.whenServerSays(/there is no backup in \S+ The server starts empty/);
  await fixture.write('first');
  return fixture.backUp();
}

async function waitByDefault(fixture: BackupFixture, backup: string): Promise<void> {
  await fixture.loseVolumes();
  await expectWait(fixture, new RegExp(`would continue from ${backup}.*\nTo restore that backup, set whenEmpty`));
  await fixture.start(NEWEST);
  await fixture.assertWords('first');
  await fixture.whenServerSays(new RegExp(`Restored ${backup}, which was made on 20\\d\\d-\\d\\d-\\d\\d at `));
  await fixture.whenAlertSees(80);
}

async function withoutTheBucket(fixture: BackupFixture, s3: S3Server, replicas: number): Promise<void> {
  const { context } = fixture;
  await context.client.delete(context.path('secrets/s3-keys'));
  // A member with data, or one that can copy it from another, does not need the Secret.
  await fixture.replacePods([]);
  await fixture.start();
  if (replicas > 1) await fixture.loseFirstVolume();
  await fixture.assertWords('first');

  await fixture.loseVolumes();
  await expectWait(fixture, NO_SECRET);
  await s3.giveKeys(context, { ...S3_KEYS, secretKey: 'wrong' });
  await expectWait(fixture, /It cannot tell whether it has backups[^]*SignatureDoesNotMatch/);
  await s3.giveKeys(context);
  await fixture.start();
  await fixture.assertWords('first');
}

async function withoutTheStore(fixture: BackupFixture, s3: S3Server): Promise<void> {
  await s3.whileDown(async () => {
    await fixture.replacePods([]);
    await fixture.start();
    await fixture.loseVolumes();
    await expectWait(fixture, /It cannot tell whether it has backups[^]*(connection refused|i\/o timeout)/);
  });
  await fixture.start();
  await fixture.assertWords('first');

  await fixture.apply({ backup: { ...NEWEST.backup, bucket: s3.bucket({ name: 'missing' }) } });
  await fixture.loseVolumes();
  await expectWait(
    fixture,
    /It cannot tell whether it has backups in missing\/[^]*(NoSuchBucket|AccessDenied|not found)/,
  );
  await fixture.start(NEWEST);
  await fixture.assertWords('first');
}

/** Tests the case in which another cluster has backed up the same database between two backups of this cluster. */
async function withClustersInTurns(fixture: BackupFixture, s3: S3Server, backup: string): Promise<void> {
  const folder = `:s3:backups/${fixture.folder}`;
  const ofOtherCluster = backup.replace(/\d{8}T\d{6}Z(-\w+)-\w+/, '20200102T000000Z$1-0000ffff');
  const ourEarlier = backup.replace(/\d{8}T\d{6}Z/, '20200101T000000Z');
  for (const name of [ofOtherCluster, ourEarlier]) {
    await s3.shell(`rclone copyto ${folder}/${backup} ${folder}/${name}`);
  }
  await fixture.loseVolumes();
  await expectWait(fixture, new RegExp(`are of several databases or clusters[^]*${ofOtherCluster}`));
  await s3.shell(`rclone deletefile ${folder}/${ofOtherCluster}`);
  await fixture.start();
  await fixture.assertWords('first');
}

async function withTwoOrigins(fixture: BackupFixture, backup: string): Promise<void> {
  await fixture.apply({ backup: { whenEmpty: WhenEmpty.startEmpty() } });
  await fixture.loseVolumes();
  await fixture.start();
  await fixture.assertWords();
  await fixture.backUp();

  await fixture.apply(NEWEST);
  await fixture.loseVolumes();
  await expectWait(fixture, /are of several databases or clusters/);
  await fixture.start({ backup: { whenEmpty: WhenEmpty.restoreBackup({ file: backup }) } });
  await fixture.assertWords('first');
  await fixture.write('second');
  await fixture.backUp();

  // The prop still names the first backup.
  await fixture.loseVolumes();
  await fixture.start();
  await fixture.assertWords('first', 'second');
}

function recovers(id: string, subject: Subject, replicas: number): Scenario {
  const size = replicas === 1 ? 'one member' : 'three members';
  const description = `${subject.title} with ${size} starts empty only without backups, waits by default and while it cannot read the bucket or choose a backup, and otherwise restores by itself`;
  return scenario(`recover-${id}-${replicas}`, subject, description, async (fixture, s3) => {
    const backup = await startEmptyAndBackUp(fixture, replicas);
    await waitByDefault(fixture, backup);
    await withoutTheBucket(fixture, s3, replicas);
    await withoutTheStore(fixture, s3);
    await withClustersInTurns(fixture, s3, backup);
    await withTwoOrigins(fixture, backup);
  });
}

/** Merges a rollback, and returns the log of the pod that has tried it. */
async function rollBack(fixture: BackupFixture, file: string, result: RegExp, attempt?: number): Promise<string> {
  const before = await fixture.podId();
  await fixture.apply({ backup: { ...NEWEST.backup, keep: 7, rollBackTo: { file, attempt } } });
  await fixture.whenReplaced(before);
  await fixture.start();
  return fixture.whenServerSays(result);
}

function rollsBack(id: string, subject: Subject): Scenario {
  const description = `${subject.title} is rolled back by one merge, keeps its data if the backup does not load, never repeats a rollback, and can return to the data that it set aside`;
  return scenario(`roll-back-${id}`, subject, description, async (fixture, s3) => {
    await fixture.start({ backup: { ...NEWEST.backup, keep: 7 } });
    await fixture.write('first');
    const good = await fixture.backUp();
    await fixture.write('second');
    await fixture.backUp();

    const log = await rollBack(fixture, good, /Rolled back to /);
    const setAside = await fixture.context.forManifests(
      'before-rollback-20270101T000000Z',
      () => /before-rollback-\w+/.exec(log)![0],
    );
    await fixture.assertWords('first');
    await fixture.whenAlertSees(80);
    await fixture.write('third');

    await s3.shell(
      `rclone cat --head 300 :s3:backups/${fixture.folder}/${good} | rclone rcat :s3:backups/${fixture.folder}/cut`,
    );
    await rollBack(fixture, 'cut', /The rollback to cut has failed, so the server keeps its data/);
    await fixture.assertWords('first', 'third');
    await fixture.whenAlertSees(81);

    // The commit is reverted.
    doesNotMatch(await rollBack(fixture, good, /has set data aside/), /Rolling back/);
    await fixture.assertWords('first', 'third');

    const [undone] = /(?<=previous data is in \S+\/)before-rollback-\w+/.exec(
      await rollBack(fixture, setAside, /Rolled back to /),
    )!;
    await fixture.assertWords('first', 'second');
    await fixture.runPage('free-space', PAGE, { FOLDER: `${subject.volume}/${undone}` });
    doesNotMatch(await fixture.shell(`ls ${subject.volume}`), /before-rollback/);
    await fixture.write('fourth');
    await fixture.backUp();

    // Once the volumes are lost, only the bucket has a record of the first rollback.
    await fixture.loseVolumes();
    await fixture.start();
    await fixture.whenServerSays(/counts as done/);
    await rollBack(fixture, good, /This rollback has been used before/);
    await fixture.assertWords('first', 'second', 'fourth');
  });
}

function keepsDataWithoutRoom(id: string, subject: Subject): Scenario {
  const description = `${subject.title} keeps serving its data if its volume has no room for a rollback, and rolls back once the volume has grown`;
  return scenario(`no-room-${id}`, subject, description, async (fixture, s3) => {
    await fixture.start({ backup: { ...NEWEST.backup, keep: 7 } });
    await fixture.write('first');
    const good = await fixture.backUp();
    await fixture.write('second');
    const disk = await fixture.moveToSmallDisk();
    disk.fill(SPARE_BYTES);

    await s3.shell(`head -c 200000000 /dev/zero | rclone rcat :s3:backups/${fixture.folder}/large`);
    await rollBack(fixture, 'large', /too big for remaining disk space[^]*The rollback to large has failed/);
    await fixture.assertWords('first', 'second');
    await fixture.whenAlertSees(81);

    // Redis needs space only for the backup file. The other servers create a new data folder, which does not fit.
    if (subject !== REDIS) {
      await rollBack(fixture, good, /The backup did not load[^]*has failed, so the server keeps its data/);
    }
    await fixture.write('third');
    await fixture.assertWords('first', 'second', 'third');

    disk.grow();
    await rollBack(fixture, good, /Rolled back to /, 2);
    await fixture.assertWords('first');
  });
}

async function whenChoiceIsUsed(fixture: BackupFixture): Promise<void> {
  const hasMarker = async () => (await fixture.files()).some((name) => name.endsWith('.used'));
  await fixture.context.until('the marker', 180, hasMarker, 2000);
}

const choices = scenario(
  'recover-choices',
  POSTGRES,
  'a server waits for a choice if its newest backup does not load, or if restoreFrom is older than its own backups',
  async (fixture, s3) => {
    await fixture.start({ backup: { ...NEWEST.backup, keep: 7 } });
    await fixture.write('first');
    const first = await fixture.backUp();
    await passCronJob(fixture.context, `${NAME}-verify`);
    await fixture.write('second');
    await fixture.backUp();

    await fixture.loseNamespace();
    await fixture.start({ restoreFrom: RestoreSource.fromBucket(s3.bucket(), { file: first }) });
    await fixture.assertWords('first');
    await fixture.whenAlertSees(80);
    await whenChoiceIsUsed(fixture);
    // The second backup holds data that the user has replaced, so the server would not try to load it.
    await fixture.write('third');
    const newest = await fixture.backUp();

    // The user forgets to remove the prop before the namespace is rebuilt again.
    await fixture.loseNamespace();
    await fixture.apply();
    await expectWait(fixture, /the server has backups of its own that may be newer[^]*set restoreAttempt: 2/);
    const folder = `:s3:backups/${fixture.folder}`;
    await s3.shell(`rclone cat --head 300 ${folder}/${newest} > /tmp/cut; rclone copyto /tmp/cut ${folder}/${newest}`);
    await fixture.apply({ restoreFrom: undefined });
    const log = await fixture.whenServerSays(new RegExp(`${newest} did not load`));
    match(log, new RegExp(`has passed a trial restore is ${first}`));
    await fixture.start({ backup: { whenEmpty: WhenEmpty.restoreBackup({ file: first }) } });
    await fixture.assertWords('first');
  },
);

const afterFailover = scenario(
  'recover-after-failover',
  REDIS,
  'a backup that whenEmpty names while Redis has data makes it wait after a later loss, even if the Sentinels have promoted the primary',
  async (fixture) => {
    await fixture.start({ replicas: 3, backup: { ...NEWEST.backup, keep: 7 } });
    await fixture.write('first');
    const file = await fixture.backUp();
    await fixture.write('second');
    await fixture.backUp();
    await fixture.loseFirstVolume();
    match(await fixture.shell('redis-cli -s /run/redis/redis.sock role'), /^slave/);

    await fixture.apply({ backup: { whenEmpty: WhenEmpty.restoreBackup({ file }) } });
    await whenChoiceIsUsed(fixture);
    await fixture.loseVolumes();
    await expectWait(fixture, /that choice may be out of date/);
    await fixture.start(NEWEST);
    await fixture.assertWords('first', 'second');
  },
);

const namedBackup = scenario(
  'recover-named-backup',
  POSTGRES,
  'the steps in the guide restore an older backup into Postgres with three members, and keep the last backup of the replaced data',
  async (fixture) => {
    await fixture.start({ replicas: 3, backup: { ...NEWEST.backup, keep: 1 } });
    await fixture.write('first');
    const file = await fixture.backUp();
    await fixture.write('second');

    await fixture.apply({ backup: { whenEmpty: WhenEmpty.waitForChoice(), suspend: true, keep: 2 } });
    const ofReplacedData = await fixture.backUp();
    await fixture.runPage('empty-all', PAGE);
    await expectWait(fixture, /No member has data, and the server waits/);
    await fixture.start({ backup: { whenEmpty: WhenEmpty.restoreBackup({ file }), suspend: true, keep: 2 } });
    await fixture.assertWords('first');
    await whenChoiceIsUsed(fixture);

    await fixture.start(NEWEST);
    const newest = await fixture.backUp();
    const backups = (await fixture.files()).filter((name) => name.endsWith('.sql.gz'));
    deepStrictEqual(backups, [ofReplacedData, newest]);
  },
);

/** Servers that get their data back from a bucket by themselves. */
export const RECOVERY: readonly Scenario[] = [
  ...Object.entries(SUBJECTS).flatMap(([id, subject]) => [
    recovers(id, subject, 1),
    recovers(id, subject, 3),
    rollsBack(id, subject),
    keepsDataWithoutRoom(id, subject),
  ]),
  choices,
  afterFailover,
  namedBackup,
];
