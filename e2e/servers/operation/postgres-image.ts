import { deepStrictEqual, doesNotMatch, match, rejects, strictEqual } from 'assert';
import { existsSync, readFileSync } from 'fs';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { Postgres } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { secret } from '../databases/local-server';

/** Makes the databases look as if an image with another Debian release had created them. */
const AGE_COLLATIONS = "UPDATE pg_database SET datcollversion = '1.0' WHERE datallowconn";
const TABLE = "CREATE TABLE names (name text PRIMARY KEY); INSERT INTO names VALUES ('Ada')";
const SERVER_WARNING = /has a collation version mismatch/g;

async function sql(pod: Member, database: string, statement: string): Promise<string> {
  const psql = `psql -XAtq -v ON_ERROR_STOP=1 -d "$0" -c "$1" 2> /notes/errors || { cat /notes/errors; exit 1; }`;
  return succeeded(await pod.exec(['sh', '-c', psql, database, statement]));
}

/** A server with the declared database `shop`, whose Job has not run yet. */
async function startServer(run: Run, settings = {}): Promise<Member> {
  const objects = render((chart) => {
    const db = new Postgres(chart, 'db', { ...SINGLE, version: '17.10-trixie', settings });
    db.addDatabase('shop', { ...secret('shop'), extensions: ['pg_trgm', 'citext'] });
  });
  const pod = new Member(run, IMAGES.postgres, objects);
  pod.start();
  await pod.untilReady();
  return pod;
}

/** Restarts the server, and returns a function that gives what it has logged since. */
async function restart(pod: Member): Promise<() => string> {
  await pod.kill();
  const { length } = pod.log;
  pod.start();
  await pod.untilReady();
  return () => pod.log.slice(length);
}

function databasesToRepair(log: string): string[] {
  return [...log.matchAll(/The database (\w+) was created with version 1\.0 of its collation/g)].map(
    ([, name]) => name,
  );
}

async function assertQuietProbes(pod: Member): Promise<void> {
  const warnings = () => pod.log.match(SERVER_WARNING)?.length;
  const probesAreQuiet = async () => {
    const before = warnings();
    for (let count = 0; count < 5; count++) succeeded(await pod.probe());
    return warnings() === before;
  };
  await waitFor('the probes to log no warning', 30, probesAreQuiet, 500);
}

async function unusedDatabasesAreRefreshed(run: Run): Promise<void> {
  const pod = await startServer(run);
  await sql(pod, 'postgres', 'CREATE DATABASE crm');
  for (const database of ['crm', 'template1']) await sql(pod, database, TABLE);
  await sql(pod, 'postgres', AGE_COLLATIONS);
  const log = await restart(pod);
  await waitFor('the advice', 30, () => databasesToRepair(log()).length > 0);
  await assertQuietProbes(pod);
  deepStrictEqual(databasesToRepair(log()), ['crm']);
  strictEqual(await sql(pod, 'postgres', "SELECT datname FROM pg_database WHERE datcollversion = '1.0'"), 'crm');
  succeeded(await pod.runJob());
  strictEqual(await sql(pod, 'shop', 'SELECT name FROM names'), 'Ada');
}

async function usedDatabaseIsAvoided(run: Run): Promise<void> {
  const pod = await startServer(run);
  await sql(pod, 'postgres', `${TABLE}; ${AGE_COLLATIONS}`);
  const log = await restart(pod);
  await assertQuietProbes(pod);
  deepStrictEqual(databasesToRepair(log()), ['postgres']);
  succeeded(await pod.runJob());

  const [, ...cure] = /run (REINDEX DATABASE \w+), and then (ALTER DATABASE [\w ]+)\./.exec(log())!;
  for (const statement of cure) await sql(pod, 'postgres', statement);
  await waitFor(
    'the scripts to notice the repair',
    60,
    () => !existsSync(pod.file('var/run/postgresql/avoid-postgres')),
  );
  await assertQuietProbes(pod);
  strictEqual(await sql(pod, 'postgres', 'SELECT name FROM names'), 'Ada');
}

async function jobRefreshesTemplate(run: Run): Promise<void> {
  const pod = await startServer(run);
  await waitFor(
    'the accounts',
    30,
    async () => (await sql(pod, 'postgres', "SELECT to_regrole('replication')")) !== '',
  );
  await sql(pod, 'postgres', AGE_COLLATIONS);
  match(succeeded(await pod.runJob()), /collation of the database template1, so its indexes were rebuilt/);
}

async function outdatedExtensionsAreLogged(run: Run): Promise<void> {
  const advice = /The database shop has version 1\.5 of the extension pg_trgm, and this image has 1\.6\. .* run: (.+)/;
  const pod = await startServer(run);
  doesNotMatch(succeeded(await pod.runJob()), /ALTER EXTENSION/);
  await sql(pod, 'shop', "DROP EXTENSION pg_trgm; CREATE EXTENSION pg_trgm VERSION '1.5'");
  await sql(pod, 'shop', `${TABLE}; CREATE INDEX ON names USING gin (name gin_trgm_ops)`);

  const output = succeeded(await pod.runJob());
  match(output, advice);
  strictEqual(output.match(/ALTER EXTENSION/g)!.length, 1);
  const log = await restart(pod);
  const [, statement] = await waitFor('the advice of the server', 30, () => advice.exec(log()) ?? false);

  await sql(pod, 'shop', statement);
  doesNotMatch(succeeded(await pod.runJob()), /ALTER EXTENSION/);
  strictEqual(await sql(pod, 'shop', "SELECT name FROM names WHERE name % 'Ada'"), 'Ada');
}

async function logicalSlotBlocksStart(run: Run): Promise<void> {
  const logical = await startServer(run, { wal_level: 'logical' });
  await sql(logical, 'postgres', "SELECT pg_create_logical_replication_slot('changes', 'pgoutput')");
  await logical.kill();
  await rejects(startServer(run), /logical replication slot "changes" exists, but "wal_level" < "logical"/);

  const reverted = await startServer(run, { wal_level: 'logical' });
  await sql(reverted, 'postgres', "SELECT pg_drop_replication_slot('changes')");
  await reverted.kill();
  await startServer(run);
}

async function indexesFollowProcessor(run: Run): Promise<void> {
  const pod = await startServer(run);
  const note = `${await sql(pod, 'postgres', 'SHOW data_directory')}/cdk8s-processor`;
  await sql(
    pod,
    'postgres',
    `${TABLE}; CREATE EXTENSION pg_trgm; CREATE EXTENSION ltree; CREATE TABLE paths (path ltree);
    CREATE INDEX trigrams ON names USING gin (name gin_trgm_ops); CREATE INDEX tree ON paths USING gist (path)`,
  );
  const rebuilt = () =>
    sql(
      pod,
      'postgres',
      "SELECT relname FROM pg_class WHERE relkind = 'i' AND oid >= 16384 AND relfilenode <> oid ORDER BY 1",
    );
  await waitFor('the note', 60, () => existsSync(note));

  pod.write('bin/uname', '#!/bin/sh\necho another\n');
  const log = await restart(pod);
  await waitFor('the rebuild', 60, () => readFileSync(note, 'utf8') === 'another\n');
  strictEqual(await rebuilt(), 'tree\ntrigrams');
  match(log(), /The index public.trigrams in postgres was rebuilt/);
}

export const IMAGE_CASES: readonly Case[] = Object.entries({
  'Postgres: after a change of the collation, the log names the databases to repair once, and addDatabase() works':
    unusedDatabasesAreRefreshed,
  'Postgres: if the database postgres has tables and an old collation, the probes log no warnings':
    usedDatabaseIsAvoided,
  'Postgres: the Job of addDatabase() refreshes the collation of template1 if the server has not done so':
    jobRefreshesTemplate,
  'Postgres: the Job and the server log an extension that has an update, with a statement that applies it':
    outdatedExtensionsAreLogged,
  'Postgres: with a lower wal_level, the server starts only after its logical slots are dropped':
    logicalSlotBlocksStart,
  'Postgres: on another kind of processor, the indexes that depend on it are rebuilt': indexesFollowProcessor,
}).map(([title, test]) => ({ title, image: IMAGES.postgres, test }));
