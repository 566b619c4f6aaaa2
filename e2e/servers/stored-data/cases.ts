// In each case, a release writes something with its own scripts, and the scripts of this checkout get nothing but those files.
import { deepStrictEqual, match, ok } from 'assert';
import { Cron, Duration, Size } from 'cdk8s';
import type { Installation } from './installation';
import * as servers from './servers';
import * as thisCheckout from '../../../src';
import type { BackupOptions, BackupProps } from '../../../src';
import type { Library } from '../../package/release/released-sources';
import { NAME, PSQL } from '../../scenarios/topics/backups/subjects';
import type { Store } from '../buckets/store';

export interface Stage {
  readonly released: Library;
  readonly server: Installation;
  readonly store: Store;
  /** The same server in another cluster, which has its own PVCs. Only one of the two may run at a time. */
  readonly inOtherCluster: Installation;
}

export interface Case {
  readonly server: servers.Server;
  readonly release: string;
  /** What the release has stored, and what this checkout does with it. */
  readonly what: string;
  readonly test: (stage: Stage) => Promise<void>;
}

const CLAIM = `${NAME}-backup`;
const ON_CLAIM: BackupOptions = { schedule: Cron.annually(), keep: 1, storage: Size.gibibytes(1) };

function bucketOf(library: Library, { endpoint }: Store): thisCheckout.Bucket {
  const credentials = library.BucketCredentials.fromSecretName('keys');
  // Over TLS, rclone sends unsigned payloads by default, but this store uses plain HTTP.
  return library.Bucket.s3({ name: 'backups', endpoint, credentials, settings: { use_unsigned_payload: 'true' } });
}

/** The props of a server that restores itself. */
function withBucket(library: Library, store: Store, options: Partial<BackupOptions> = {}): BackupProps {
  const whenEmpty = library.WhenEmpty.restoreNewest();
  return { backup: { schedule: Cron.annually(), keep: 7, bucket: bucketOf(library, store), whenEmpty, ...options } };
}

function filesIn({ objects }: Store): string[] {
  return [...objects.keys()].map((key) => key.split('/').at(-1)!).sort();
}

function backupsIn(files: readonly string[]): string[] {
  return files.filter((name) => /\.(gz|rdb|db)$/.test(name));
}

/** Leaves a server with the words `saved` and `later`, and a backup with only the first. */
async function writeAroundBackup(server: Installation): Promise<void> {
  await server.write('saved');
  await server.backUp();
  await server.write('later');
}

async function continuesOnVolumes(server: Installation, props: BackupProps, ...words: string[]): Promise<void> {
  await server.start(thisCheckout, props);
  await server.assertWords(...words);
  await server.write('new');
  await server.assertWords(...words, 'new');
}

async function opensVolumes({ released, server }: Stage): Promise<void> {
  await server.start(released);
  await server.write('saved');
  await continuesOnVolumes(server, {}, 'saved');
}

async function opensVolumesAndBackup({ released, server }: Stage): Promise<void> {
  await server.start(released, { backup: ON_CLAIM });
  await writeAroundBackup(server);
  await continuesOnVolumes(server, { backup: ON_CLAIM }, 'saved', 'later');
  await server.loseDisks();
  await server.start(thisCheckout, { restoreFrom: thisCheckout.RestoreSource.fromClaim(CLAIM) });
  await server.assertWords('saved');
}

async function restoresFromBucket({ released, server, store }: Stage): Promise<void> {
  await server.start(released, { backup: { schedule: Cron.annually(), bucket: bucketOf(released, store) } });
  await writeAroundBackup(server);
  await server.loseDisks();
  await server.start(thisCheckout, {
    restoreFrom: thisCheckout.RestoreSource.fromBucket(bucketOf(thisCheckout, store)),
  });
  await server.assertWords('saved');
}

async function respectsReceipt({ released, server }: Stage): Promise<void> {
  await server.start(released, { backup: ON_CLAIM });
  await writeAroundBackup(server);
  await server.loseDisks();
  await server.start(released, { restoreFrom: released.RestoreSource.fromClaim(CLAIM) });
  await server.loseDisks();
  await server.startWithoutWaiting(thisCheckout, { restoreFrom: thisCheckout.RestoreSource.fromClaim(CLAIM) });
  await server.assertWaits(/the server already had data at 20\d\d-/);
}

async function followsMarkers({ released, server, store }: Stage): Promise<void> {
  await server.start(released, withBucket(released, store));
  await writeAroundBackup(server);
  await server.backUp();
  const [file] = backupsIn(filesIn(store));
  await server.loseDisks();
  await server.start(released, withBucket(released, store, { whenEmpty: released.WhenEmpty.restoreBackup({ file }) }));
  const hasMarker = (kind: string) => filesIn(store).some((name) => name.includes(kind));
  await server.until('the markers', () => hasMarker('.loaded-') && hasMarker('.used'));

  // The marker of the load leads to the first backup, although the second is newer.
  await server.loseDisks();
  await server.start(thisCheckout, withBucket(thisCheckout, store));
  await server.assertWords('saved');

  // The marker of the used choice keeps the first backup from replacing a newer one.
  await server.write('new');
  await server.backUp();
  await server.loseDisks();
  await server.start(
    thisCheckout,
    withBucket(thisCheckout, store, { whenEmpty: thisCheckout.WhenEmpty.restoreBackup({ file }) }),
  );
  await server.assertWords('saved', 'new');
}

async function keepsRollback({ released, server, store }: Stage): Promise<void> {
  await server.start(released, withBucket(released, store));
  await writeAroundBackup(server);
  const rollBackTo = { file: backupsIn(filesIn(store))[0] };
  await server.start(released, withBucket(released, store, { rollBackTo }));
  await server.write('after');
  await server.stop();

  // Without its markers in the bucket, only the volume says that the rollback is done.
  for (const key of store.objects.keys()) if (!key.endsWith(rollBackTo.file)) store.objects.delete(key);
  await server.start(thisCheckout, withBucket(thisCheckout, store, { rollBackTo }));
  await server.assertWords('saved', 'after');

  const file = server.filesOn(`data-${NAME}-0`).find((name) => name.startsWith('before-rollback-'))!;
  await server.start(thisCheckout, withBucket(thisCheckout, store, { rollBackTo: { file } }));
  await server.assertWords('saved', 'later');
}

/** Without the marker of its restore, the last backup of the second cluster would seem to continue that of the first. */
async function noticesSecondCluster({ released, server, store, inOtherCluster: second }: Stage): Promise<void> {
  const props = withBucket(released, store);
  await server.start(released, props);
  await writeAroundBackup(server);
  await server.stop();
  await second.start(released, props);
  await second.until('the marker', () => filesIn(store).some((name) => name.includes('.restored-')));
  await second.stop();
  for (const each of [server, second]) {
    await each.start(released, props);
    await each.backUp();
    await each.stop();
  }
  await second.loseDisks();
  await second.startWithoutWaiting(thisCheckout, withBucket(thisCheckout, store));
  await second.assertWaits(/several databases or clusters/);
}

async function doubtsOtherOrigin({ released, server }: Stage): Promise<void> {
  await server.start(released, { backup: ON_CLAIM });
  await writeAroundBackup(server);
  const [good] = backupsIn(server.filesOn(CLAIM));
  await server.loseDisks();
  await server.start(released, { backup: ON_CLAIM });
  await server.backUp();
  await server.loseDisks();
  await server.startWithoutWaiting(thisCheckout, { restoreFrom: thisCheckout.RestoreSource.fromClaim(CLAIM) });
  await server.assertWaits(new RegExp(`the server waits[^]*pass '${good}'`));
}

/** Makes a backup while an import refills the table again and again. */
async function backUpBesideImport(server: Installation): Promise<void> {
  const refill = "BEGIN; TRUNCATE words; INSERT INTO words VALUES ('saved'); SELECT pg_sleep(2); COMMIT;";
  const importing = server.shell(`yes "${refill}" | ${PSQL}`);
  const { output } = await server.tryBackup();
  await server.stop();
  await importing;
  match(output, /^Warning: these tables/m);
}

async function keepsLastCleanBackup({ released, server }: Stage): Promise<void> {
  // A short timeout shortens the pauses between the dumps.
  const props = { backup: { ...ON_CLAIM, timeout: Duration.seconds(60) } };
  await server.start(released, props);
  await writeAroundBackup(server);
  await backUpBesideImport(server);
  const [clean, marked] = backupsIn(server.filesOn(CLAIM));
  ok(server.filesOn(CLAIM).includes(`${marked}.empty-tables`), 'the release has not marked its backup');

  // The marked dump ends with a warning, which must not keep it from loading.
  await server.loseDisks();
  await server.start(thisCheckout, { ...props, restoreFrom: thisCheckout.RestoreSource.fromClaim(CLAIM, marked) });
  await backUpBesideImport(server);
  const ofRelease = server.filesOn(CLAIM).filter((name) => name === clean || name.startsWith(marked));
  deepStrictEqual(ofRelease, [clean]);
}

/** The last table takes a while to dump. */
const TABLES = `CREATE SCHEMA before; CREATE TABLE before.other AS SELECT 1 AS n;
CREATE TABLE zeros AS SELECT md5(n::text) FROM generate_series(1, 500000) n`;
/** A schema that is renamed during the dump makes the Job dump again, and the next dump lacks the words. */
const MIGRATION = `DO 'BEGIN WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE starts_with(query, ''COPY public.zeros''))
LOOP PERFORM pg_sleep(0.02), pg_stat_clear_snapshot(); END LOOP; END';
ALTER SCHEMA before RENAME TO after; DELETE FROM words`;

async function restoresEarlierDump({ released, server }: Stage): Promise<void> {
  await server.start(released, { backup: ON_CLAIM });
  await server.write('saved');
  await server.shell(`${PSQL} -c "${TABLES}"`);
  await Promise.all([server.shell(`${PSQL} -c "${MIGRATION}"`), server.backUp()]);
  const dump = server.filesOn(CLAIM).find((name) => name.endsWith('.dump-1'));
  ok(dump, 'the release has kept no earlier dump');
  await server.loseDisks();
  await server.start(thisCheckout, { restoreFrom: thisCheckout.RestoreSource.fromClaim(CLAIM, dump) });
  await server.assertWords('saved');
}

function cases(what: string, test: Case['test'], ...rows: Array<[servers.Server, ...releases: string[]]>): Case[] {
  return rows.flatMap(([server, ...releases]) => releases.map((release) => ({ server, release, what, test })));
}

/** Each release here has introduced a stored format. One that stores nothing new leaves the same files as the one before it. */
export const CASES: readonly Case[] = [
  // 0.4.0 added the history of the SQL servers and of Redis, and the time at which Kafka last used its disk.
  ...cases(
    'its volumes keep their data, and its backup on a PVC is restored',
    opensVolumesAndBackup,
    [servers.REDIS_WITH_REPLICA, '0.3.0', '0.4.0'],
    [servers.REDIS_WITH_SENTINEL, '0.3.0', '0.4.0'],
    [servers.VALKEY, '0.3.0'],
    [servers.POSTGRES_WITH_STANDBY, '0.3.0', '0.4.0'],
    [servers.MYSQL_WITH_REPLICA, '0.3.0', '0.4.0'],
    [servers.MARIADB, '0.5.0'],
    [servers.ETCD, '0.3.0'],
  ),
  ...cases(
    'its volumes keep their data',
    opensVolumes,
    [servers.KAFKA, '0.3.0', '0.4.0'],
    [servers.ZOOKEEPER, '0.3.0'],
  ),
  // These are the three extensions that a backup can have.
  ...cases(
    'its backup in a bucket is restored',
    restoresFromBucket,
    [servers.REDIS, '0.4.0'],
    [servers.POSTGRES, '0.4.0'],
    [servers.ETCD, '0.4.0'],
  ),
  ...cases(
    'its receipt keeps a backup from being loaded again',
    respectsReceipt,
    [servers.REDIS, '0.4.0'],
    [servers.ETCD, '0.15.0'],
  ),
  ...cases('its markers .loaded and .used choose the backup', followsMarkers, [servers.REDIS, '0.5.0']),
  ...cases(
    'its rollback is not repeated, and can be undone',
    keepsRollback,
    [servers.REDIS, '0.5.0'],
    [servers.POSTGRES, '0.5.0'],
    [servers.MYSQL, '0.5.0'],
    [servers.MARIADB, '0.5.0'],
  ),
  ...cases('its marker .restored reveals a second cluster', noticesSecondCluster, [servers.REDIS, '0.6.0']),
  ...cases('its file .empty-tables keeps the last clean backup from being deleted', keepsLastCleanBackup, [
    servers.POSTGRES,
    '0.11.0',
  ]),
  ...cases('its file .dump-1 is restored', restoresEarlierDump, [servers.POSTGRES, '0.12.0']),
  ...cases('its files .origin keep an empty backup from being restored', doubtsOtherOrigin, [servers.REDIS, '0.15.0']),
];
