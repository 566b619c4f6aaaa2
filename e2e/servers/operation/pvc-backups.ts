import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { existsSync, readFileSync, readdirSync, readlinkSync } from 'fs';
import { setTimeout } from 'timers/promises';
import { gunzipSync } from 'zlib';
import { Chart, Cron, Duration, Size } from 'cdk8s';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { type LocalImage, Member } from './member';
import { sql, stop } from './postgres-members';
import { ask, startAll } from './redis-members';
import { MariaDb, MySql, Postgres, Redis, type StatefulServer } from '../../../src';
import { commandOf, containersIn, render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const BACKUP = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1), keep: 1 };
const PROPS = { ...SINGLE, backup: BACKUP };
const WORD = 'irreplaceable';

interface Server {
  readonly name: string;
  readonly image: LocalImage;
  readonly declare: (chart: Chart) => StatefulServer;
  readonly volume: string;
  /** Stores WORD, which adds little to the size of a backup. */
  readonly store: (pod: Member) => Promise<unknown>;
  /** After this, the server cannot store an origin. */
  readonly refuseWrites: (pod: Member) => Promise<unknown>;
}

function mysqlServer(client: string): Pick<Server, 'volume' | 'store' | 'refuseWrites'> {
  const run = async (pod: Member, statements: string) =>
    succeeded(await pod.exec([client, '-uroot', '-e', statements]));
  const readOnly = client === 'mysql' ? 'super_read_only' : 'tx_read_only';
  return {
    volume: '/var/lib/mysql',
    store: (pod) => run(pod, `CREATE DATABASE ${WORD}`),
    refuseWrites: (pod) => run(pod, `SET GLOBAL ${readOnly} = ON`),
  };
}

async function untilSleeping(pod: Member): Promise<void> {
  const sleepers = () => sql(pod, "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
  await waitFor('a session to hold its lock', 30, async () => (await sleepers()) === '1', 200);
}

const POSTGRES: Server = {
  name: 'Postgres',
  image: IMAGES.postgres,
  declare: (chart) => new Postgres(chart, 'db', { ...PROPS, version: '17.10-trixie' }),
  volume: '/var/lib/postgresql/data',
  store: (pod) => sql(pod, `CREATE TABLE words AS SELECT '${WORD}' AS word`),
  refuseWrites: async (pod) => {
    await sql(pod, "ALTER ROLE postgres SET lock_timeout = '1s'");
    pod.spawn('lock', ['psql', '-Xc', 'BEGIN; LOCK pg_shdescription IN SHARE MODE; SELECT pg_sleep(600)']);
    await untilSleeping(pod);
  },
};

const SERVERS: readonly Server[] = [
  POSTGRES,
  {
    name: 'MySQL',
    image: IMAGES.mysql,
    declare: (chart) => new MySql(chart, 'db', { ...PROPS, version: '8.4.10' }),
    ...mysqlServer('mysql'),
  },
  {
    name: 'MariaDB',
    image: IMAGES.mariadb,
    declare: (chart) => new MariaDb(chart, 'db', { ...PROPS, version: '11.8' }),
    ...mysqlServer('mariadb'),
  },
  {
    name: 'Redis',
    image: IMAGES.redis,
    declare: (chart) => new Redis(chart, 'db', { ...PROPS, version: '8.8.0' }),
    volume: '/data',
    store: (pod) => ask(pod, 'set', 'word', WORD),
    refuseWrites: (pod) => ask(pod, 'config', 'set', 'maxmemory', '1'),
  },
];

/** A member, and the pods of its CronJob `db-backup`. */
class BackedUpMember extends Member {
  /** Runs the containers of a backup in their order, until one fails. */
  public async backUp(): Promise<{ step: string; exitCode: number; log: string }> {
    // The name of a backup has whole seconds.
    await setTimeout(1000);
    this.loseDisk('/notes');
    const cronJob = this.objects.find(({ kind, metadata }) => kind === 'CronJob' && metadata.name === 'db-backup');
    const result = { step: '', exitCode: 0, log: '' };
    for (const container of containersIn([cronJob])) {
      const withExitCode = ['sh', '-c', '"$@" 2>&1; code=$?; echo; echo $code', 'sh', ...commandOf(container)];
      const lines = succeeded(await this.exec(withExitCode, { container })).split('\n');
      Object.assign(result, { step: container.name, exitCode: Number(lines.pop()) });
      result.log += lines.join('\n');
      if (result.exitCode !== 0) break;
    }
    return result;
  }

  /** Returns the log. */
  public async backUpSuccessfully(): Promise<string> {
    const { exitCode, log } = await this.backUp();
    strictEqual(exitCode, 0, log);
    return log;
  }

  /** Whether each backup has WORD, the oldest first. */
  public get backupsWithWord(): boolean[] {
    const names = readdirSync(this.file('backup')).filter((name) => /^db-.*\.(gz|rdb)$/.test(name));
    return names.sort().map((name) => {
      const bytes = readFileSync(this.file(`backup/${name}`));
      return (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).includes(WORD);
    });
  }
}

async function start(run: Run, { image, declare }: Pick<Server, 'image' | 'declare'>): Promise<BackedUpMember> {
  const pod = new BackedUpMember(run, image, render(declare));
  await startAll([pod]);
  return pod;
}

async function keepsLastGoodBackup(run: Run, server: Server): Promise<void> {
  const pod = await start(run, server);
  await server.store(pod);
  for (let count = 0; count < 2; count++) await pod.backUpSuccessfully();
  deepStrictEqual(pod.backupsWithWord, [true]);

  await (server === POSTGRES ? stop(pod) : pod.kill());
  pod.loseDisk(server.volume);
  await startAll([pod]);
  await pod.backUpSuccessfully();
  match(await pod.backUpSuccessfully(), /stays, since the next backup is of another database/);
  deepStrictEqual(pod.backupsWithWord, [true, false]);
}

async function backsUpWithoutOrigin(run: Run, server: Server): Promise<void> {
  const pod = await start(run, server);
  await server.store(pod);
  await server.refuseWrites(pod);
  match(await pod.backUpSuccessfully(), /Warning: the server does not store the origin of its backups/);
  deepStrictEqual(pod.backupsWithWord, [true]);
}

async function failsBesideImport(run: Run): Promise<void> {
  // A short timeout shortens the pauses between the dumps.
  const backup = { ...BACKUP, timeout: Duration.seconds(60) };
  const declare = (chart: Chart) => new Postgres(chart, 'db', { ...SINGLE, version: '17.10-trixie', backup });
  const pod = await start(run, { image: IMAGES.postgres, declare });
  await POSTGRES.store(pod);
  await pod.backUpSuccessfully();

  const refill = `BEGIN; TRUNCATE words; INSERT INTO words VALUES ('${WORD}'); SELECT pg_sleep(2); COMMIT;`;
  pod.spawn('import', ['sh', '-c', 'yes "$0" | psql -Xq > /dev/null', refill]);
  await untilSleeping(pod);
  const { step, exitCode, log } = await pod.backUp();
  deepStrictEqual({ step, exitCode }, { step: 'prune', exitCode: 65 }, log);
  match(log, /The backup is stored, but these tables may lack rows.*\npostgres\.public\.words\n/);
  ok(existsSync(pod.file(`backup/${readlinkSync(pod.file('backup/latest'))}.empty-tables`)));
  deepStrictEqual(pod.backupsWithWord, [true, false]);

  pod.apply(render((chart) => declare(chart).workload.acknowledge('server-backup-empty-tables', 'only a cache')));
  match(await pod.backUpSuccessfully(), /these tables may lack rows/);
}

export const PVC_BACKUP_CASES: readonly Case[] = [
  ...SERVERS.flatMap((server) => [
    {
      title: `${server.name}: the backup PVC keeps the last good backup after a lost disk`,
      image: server.image,
      test: (run: Run) => keepsLastGoodBackup(run, server),
    },
    {
      title: `${server.name}: the backup PVC gets a backup even if the server cannot store its origin`,
      image: server.image,
      test: (run: Run) => backsUpWithoutOrigin(run, server),
    },
  ]),
  {
    title: 'Postgres: the backup PVC gets a dump with a wrongly empty table, and then the last step fails',
    image: IMAGES.postgres,
    test: failsBesideImport,
  },
];
