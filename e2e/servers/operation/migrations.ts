import { match, strictEqual } from 'assert';
import { existsSync } from 'fs';
import { Chart, Cron, Size } from 'cdk8s';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { LocalImage, Member } from './member';
import { MariaDb, MySql, Postgres } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { Outcome, succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const PROPS = { ...SINGLE, backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) } };

/** The dump reads the tables in the order of their names. `b_large` has 32 MB, which no buffer on the way can hold. */
const TABLES = [
  'CREATE TABLE a_first (n int); CREATE TABLE b_large (words text); CREATE TABLE c_last (n int)',
  "INSERT INTO a_first VALUES (1); INSERT INTO c_last VALUES (1); INSERT INTO b_large VALUES (repeat('x', 1000))",
  ...Array<string>(15).fill('INSERT INTO b_large SELECT * FROM b_large'),
].join('; ');

/** Stands in for gzip. It stops reading in the middle of the large table, until the file /notes/continue exists. */
const PAUSING_GZIP = `#!/bin/sh
[ "$(head -c 8000000 | wc -c)" = 8000000 ] || exit 0
touch /notes/paused
until [ -e /notes/continue ]; do sleep 0.2; done; cat > /dev/null
`;

async function startServer(run: Run, image: LocalImage, declare: (chart: Chart) => unknown): Promise<Member> {
  const pod = new Member(run, image, render(declare));
  pod.write('bin/gzip', PAUSING_GZIP);
  pod.start();
  await pod.untilReady();
  return pod;
}

/** Runs `migrate` while the backup is in the middle of the large table, and returns the outcome of the backup. */
async function duringBackup(pod: Member, migrate: () => Promise<void>): Promise<Outcome> {
  const backup = pod.runBackup();
  try {
    await waitFor('the backup to reach the large table', 120, () => existsSync(pod.file('notes/paused')));
    await migrate();
  } finally {
    pod.write('notes/continue', '');
  }
  return backup;
}

async function postgresLocksAllTables(run: Run): Promise<void> {
  const declare = (chart: Chart) => new Postgres(chart, 'db', { ...PROPS, version: '17.10-trixie' });
  const pod = await startServer(run, IMAGES.postgres, declare);
  const sql = (statements: string) => pod.exec(['psql', '-XAtq', '-c', statements]);
  const migrate = () => sql("SET lock_timeout = '5s'; ALTER TABLE a_first ADD note text");
  succeeded(await sql(TABLES));
  await waitFor('the accounts', 30, async () => succeeded(await sql("SELECT to_regrole('replication')")) !== '');
  const backup = await duringBackup(pod, async () => {
    match((await migrate()).output, /canceling statement due to lock timeout/);
    strictEqual(succeeded(await sql('SELECT n FROM a_first')), '1');
  });
  succeeded(backup);
  succeeded(await migrate());
}

async function mysqlLocksOneTable(pod: Member, client: string): Promise<void> {
  const sql = (statements: string) => pod.exec([client, '-uroot', '-e', statements]);
  const migrate = (table: string) => sql(`SET lock_wait_timeout = 5; ALTER TABLE shop.${table} ADD note text, FORCE`);
  succeeded(await sql(`CREATE DATABASE shop; USE shop; ${TABLES}`));
  const backup = await duringBackup(pod, async () => {
    succeeded(await migrate('a_first'));
    match((await migrate('b_large')).output, /Lock wait timeout exceeded/);
    succeeded(await migrate('c_last'));
  });
  match(succeeded(backup), /(Table definition has changed|Error in field count)[^]*Dumping again/);
}

const ONE_TABLE = 'a backup blocks a migration of the table that it reads, and dumps again if a later table is rebuilt';

export const MIGRATION_CASES: readonly Case[] = [
  {
    title:
      'Postgres: a backup blocks a migration of a table that it has already read, until lock_timeout ends the wait',
    image: IMAGES.postgres,
    test: postgresLocksAllTables,
  },
  {
    title: `MySQL: ${ONE_TABLE}`,
    image: IMAGES.mysql,
    test: async (run) => {
      const declare = (chart: Chart) => new MySql(chart, 'db', { ...PROPS, version: '8.4.10' });
      await mysqlLocksOneTable(await startServer(run, IMAGES.mysql, declare), 'mysql');
    },
  },
  {
    title: `MariaDB: ${ONE_TABLE}`,
    image: IMAGES.mariadb,
    test: async (run) => {
      const declare = (chart: Chart) => new MariaDb(chart, 'db', { ...PROPS, version: '11.8' });
      await mysqlLocksOneTable(await startServer(run, IMAGES.mariadb, declare), 'mariadb');
    },
  },
];
