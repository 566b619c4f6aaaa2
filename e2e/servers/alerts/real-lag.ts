// A primary, a replica and the exporter of the primary as plain processes on loopback. Their scrapes become the series for promtool.
import { join } from 'path';
import { AlertCase, HEALTHY, postgres, redis, warning } from './cases';
import { Series } from './promtool';
import { LIMIT, heldFor20Minutes, scrape } from './scrapes';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { REDIS_EXPORTER } from '../../harness/build/programs';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { linkFirstPlace, NOT_ROOT } from '../../linter/settings/postgres';

type LagCase = Omit<AlertCase, 'description'>;

export const POSTGRES_EXPORTER = 'prometheus-postgres-exporter';

interface Replication {
  readonly exporterPort: number;
  readonly write: () => void;
  readonly isInSync: () => boolean;
  /** From now on, the replica stays connected and applies nothing. */
  readonly stall: () => Promise<unknown> | void;
}

export async function realPostgres(run: Run): Promise<LagCase> {
  const installed = condaPackages('postgresql=17.10');
  linkFirstPlace(installed);
  const command = (program: string) => [...NOT_ROOT, join(installed, 'bin', program)];
  const [primary, standby] = [run.folder.file('primary'), run.folder.file('standby')];
  const [primaryPort, standbyPort, exporterPort] = [await freePort(), await freePort(), await freePort()];
  const login = (port: number) => `host=127.0.0.1 port=${port} user=postgres dbname=postgres sslmode=disable`;
  const sql = (port: number, text: string) => runTool('env', ...command('psql'), '-XAtc', text, login(port)).trim();
  const start = async (name: string, data: string, port: number) => {
    const args = ['-D', data, '-h', '127.0.0.1', '-p', `${port}`, '-k', '', '-F', `--cluster_name=${name}`];
    run.processes.start(name, 'env', [...command('postgres'), ...args]);
    await waitFor(`Postgres ${name}`, LIMIT, () => sql(port, 'SELECT 1'), 500);
  };

  runTool('env', ...command('initdb'), '--no-sync', '--no-locale', '--username=postgres', primary);
  await start('db-0', primary, primaryPort);
  runTool('env', ...command('pg_basebackup'), '-NR', '--checkpoint=fast', '-D', standby, '-d', login(primaryPort));
  await start('db-1', standby, standbyPort);
  run.processes.start('postgres-exporter', POSTGRES_EXPORTER, [`--web.listen-address=127.0.0.1:${exporterPort}`], {
    env: { PATH: process.env.PATH!, DATA_SOURCE_NAME: login(primaryPort) },
  });
  let tables = 0;
  const series = await fallingBehind({
    exporterPort,
    write: () => sql(primaryPort, `CREATE TABLE numbers_${tables++} AS SELECT generate_series(1, 100)`),
    isInSync: () => sql(primaryPort, 'SELECT replay_lsn = pg_current_wal_lsn() FROM pg_stat_replication') === 't',
    stall: () => {
      sql(standbyPort, 'SELECT pg_wal_replay_pause()');
      return waitFor('the pause', LIMIT, () => sql(standbyPort, 'SELECT pg_get_wal_replay_pause_state()') === 'paused');
    },
  });
  return lagCase(postgres, series, { application_name: 'db-1' });
}

export async function realRedis(run: Run): Promise<LagCase> {
  const bin = join(condaPackages('redis-server=8.8.0'), 'bin');
  const [primaryPort, replicaPort, exporterPort] = [await freePort(), await freePort(), await freePort()];
  const ask = (...args: string[]) => runTool(join(bin, 'redis-cli'), '-p', `${primaryPort}`, ...args);
  const start = (name: string, port: number, ...args: string[]) => {
    const own = ['--bind', '127.0.0.1', '--port', `${port}`, '--dir', run.folder.path, '--save', ''];
    return run.processes.start(name, join(bin, 'redis-server'), [...own, ...args]);
  };

  // A ping to the replica would move the offset between a check and its scrape.
  start('primary', primaryPort, '--repl-diskless-sync-delay', '0', '--repl-ping-replica-period', '3600');
  const following = ['--replicaof', '127.0.0.1', `${primaryPort}`, '--replica-announce-ip', 'db-1'];
  const replica = start('replica', replicaPort, ...following);
  run.processes.start('redis-exporter', goBinary(REDIS_EXPORTER), [
    `--redis.addr=127.0.0.1:${primaryPort}`,
    `--web.listen-address=127.0.0.1:${exporterPort}`,
  ]);
  const series = await fallingBehind({
    exporterPort,
    write: () => ask('incr', 'number'),
    isInSync: () => /state=online,offset=(\d+),[^]*master_repl_offset:\1\r/.test(ask('info', 'replication')),
    stall: () => replica.signal('SIGSTOP'),
  }).finally(() => replica.signal('SIGCONT'));
  return lagCase(redis, series, { pod: 'db-0', slave_ip: 'db-1' });
}

/** Three scrapes, each held for 20 minutes: in sync, in sync after a write, and behind. */
async function fallingBehind({ exporterPort, write, isInSync, stall }: Replication): Promise<Series> {
  const inSync = async () => {
    await waitFor('the replica to be in sync', LIMIT, isInSync, 250);
    return scrape(exporterPort);
  };
  const scrapes = [await inSync()];
  write();
  scrapes.push(await inSync());
  await stall();
  write();
  scrapes.push(await scrape(exporterPort));
  return heldFor20Minutes(scrapes);
}

function lagCase(declare: AlertCase['declare'], scraped: Series, labels: object): LagCase {
  return {
    declare,
    series: { ...HEALTHY, ...scraped },
    firing: { '19m': [], '39m': [], '50m': [], '52m': [warning('ServerReplicaLagging', labels)] },
  };
}
