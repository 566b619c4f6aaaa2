import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { existsSync, readFileSync, readdirSync, readlinkSync } from 'fs';
import { setTimeout } from 'timers/promises';
import { gunzipSync } from 'zlib';
import { Chart, Cron, Duration, Size } from 'cdk8s';
import type { Case } from './case';
import { DATA_SERVERS, type DataServer, POSTGRES, untilSleeping } from './data-servers';
import { Member } from './member';
import { startAll } from './redis-members';
import type { BackupOptions } from '../../../src';
import { commandOf, containersIn, render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';

const BACKUP = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1), keep: 1 };
const WORD = 'irreplaceable';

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

async function start(run: Run, server: DataServer, backup: BackupOptions = BACKUP): Promise<BackedUpMember> {
  const pod = new BackedUpMember(run, server.image, render((chart) => server.declare(chart, { backup })));
  await startAll([pod]);
  return pod;
}

async function keepsLastGoodBackup(run: Run, server: DataServer): Promise<void> {
  const pod = await start(run, server);
  await server.store(pod, WORD);
  for (let count = 0; count < 2; count++) await pod.backUpSuccessfully();
  deepStrictEqual(pod.backupsWithWord, [true]);

  await server.stop(pod);
  pod.loseDisk(server.volume);
  await startAll([pod]);
  await pod.backUpSuccessfully();
  match(await pod.backUpSuccessfully(), /stays, since the next backup is of another database/);
  deepStrictEqual(pod.backupsWithWord, [true, false]);
}

async function backsUpWithoutOrigin(run: Run, server: DataServer): Promise<void> {
  const pod = await start(run, server);
  await server.store(pod, WORD);
  await server.refuseWrites(pod);
  match(await pod.backUpSuccessfully(), /Warning: the server does not store the origin of its backups/);
  deepStrictEqual(pod.backupsWithWord, [true]);
}

async function failsBesideImport(run: Run): Promise<void> {
  // A short timeout shortens the pauses between the dumps.
  const backup = { ...BACKUP, timeout: Duration.seconds(60) };
  const declare = (chart: Chart) => POSTGRES.declare(chart, { backup });
  const pod = await start(run, POSTGRES, backup);
  await POSTGRES.store(pod, WORD);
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
  ...DATA_SERVERS.flatMap((server) => [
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
    image: POSTGRES.image,
    test: failsBesideImport,
  },
];
