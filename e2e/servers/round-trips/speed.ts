import { ok } from 'assert';
import { Engine, MARIADB, MYSQL, POSTGRES } from './engines';
import { Case, Fixture, Server } from './server';
import { succeeded } from '../../harness/process/execute';
import { releasedLibrary } from '../../package/release/released-sources';

const TABLES = 10_000;
const BATCH = 500;
const PAIRS = 5;
const HIGHEST_RATIO = 1.1;

/** These only shorten the creation of the tables, except for the locks that Postgres needs to dump so many. */
const POSTGRES_SETTINGS = { fsync: 'off', max_locks_per_transaction: '256' };
const MYSQL_SETTINGS = { 'innodb-flush-log-at-trx-commit': '0', 'innodb-file-per-table': 'OFF' };

async function secondsOfBackup(server: Server): Promise<number> {
  const started = performance.now();
  succeeded(await server.dump('backup'));
  return (performance.now() - started) / 1000;
}

/** The tables are nearly empty, which is the worst case for checks whose cost depends on their number. */
async function compareWithRelease(fixture: Fixture, engine: Engine): Promise<void> {
  const server = await new Server(fixture, engine, engine === POSTGRES ? POSTGRES_SETTINGS : MYSQL_SETTINGS).start();
  const released = new Server({ ...fixture, library: releasedLibrary('0.10.0') }, engine);
  const create = (n: number) =>
    `CREATE TABLE t${n} (id int PRIMARY KEY, item varchar(99), at timestamp); INSERT INTO t${n} VALUES (1, 'a', now());`;
  for (let first = 0; first < TABLES; first += BATCH) {
    await server.ask(Array.from({ length: BATCH }, (_, n) => create(first + n)).join('\n'));
  }
  await secondsOfBackup(released);

  const ratios: number[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const [before, now] = [await secondsOfBackup(released), await secondsOfBackup(server)];
    fixture.report(`0.10.0 took ${before.toFixed(1)} s, and this version ${now.toFixed(1)} s`);
    ratios.push(now / before);
  }
  await server.stop();
  const median = ratios.sort((a, b) => a - b)[Math.floor(PAIRS / 2)];
  fixture.report(`the median ratio is ${median.toFixed(2)}`);
  ok(median <= HIGHEST_RATIO, `the backup takes ${median.toFixed(2)} times as long`);
}

export const SPEED_CASES: readonly Case[] = [POSTGRES, MARIADB, MYSQL].map((engine) => ({
  title: `${engine.title}: 10,000 tables take at most 10% longer to back up than with 0.10.0`,
  engines: [engine],
  test: (fixture) => compareWithRelease(fixture, engine),
}));
