import { doesNotMatch, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { Engine, MARIADB, MYSQL, POSTGRES_WITH_EXTENSIONS as POSTGRES } from './engines';
import { Case, Dump, Fixture, Server, expectInLog } from './server';
import type { Variables } from '../../harness/pod/rendered';
import { waitFor } from '../../harness/process/wait';

const CRON = {
  'shared_preload_libraries': 'pg_cron',
  'cron.database_name': 'app',
  'cron.use_background_workers': 'on',
  'cron.log_run': 'off',
};

/** The tables load in the order of their names, and the constraint of `pause` holds the load up for several runs of the job. */
const ORPHANS = `CREATE EXTENSION pg_cron;
  CREATE TABLE attachments AS SELECT generate_series(1, 1000) AS user_id;
  CREATE TABLE pause (n int CHECK (pg_sleep(n)::text = '')); INSERT INTO pause VALUES (5);
  CREATE TABLE users AS SELECT generate_series(1, 1000) AS id;
  SELECT cron.schedule('1 seconds', 'DELETE FROM public.attachments WHERE user_id NOT IN (SELECT id FROM public.users)')`;

function untilAnswer(server: Server, query: string, expected: string): Promise<unknown> {
  return waitFor(`${query} to return ${expected}`, 120, async () => (await server.ask(query)) === expected, 500);
}

async function cronWaitsForTheLoad(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES, CRON).start();
  await source.ask(ORPHANS);
  const dumps = [await source.dump('backup'), await source.dump('copy')];
  await source.stop();
  for (const dump of dumps) {
    const server = await new Server(fixture, POSTGRES, CRON).start(dump);
    strictEqual(await server.ask('SELECT count(*) FROM attachments; DELETE FROM users WHERE id = 1'), '1000');
    await untilAnswer(server, 'SELECT count(*) FROM attachments', '999');
    await server.stop();
  }
  const trialLog = await new Server(fixture, POSTGRES, CRON).tryRestore(dumps[0]);
  expectInLog(trialLog, 'Tables in the database app: 5');
  doesNotMatch(trialLog, /cron job \d+ starting/);
}

interface Scheduler {
  readonly name: string;
  readonly engine: Engine;
  readonly settings: Variables;
  /** SQL that gives the scheduler work, and then several seconds in which to do it. */
  readonly work: string;
  /** A query that returns 1 once the scheduler has run, and 0 before. */
  readonly hasRun: string;
}

const SCHEDULERS: readonly Scheduler[] = [
  {
    name: 'pg_partman',
    engine: POSTGRES,
    settings: {
      'shared_preload_libraries': 'pg_partman_bgw',
      'pg_partman_bgw.dbname': 'app',
      'pg_partman_bgw.interval': '1',
      'pg_partman_bgw.role': 'postgres',
    },
    work: `CREATE EXTENSION pg_partman; CREATE TABLE events (id int NOT NULL) PARTITION BY RANGE (id);
      SELECT create_parent('public.events', 'id', '10'); INSERT INTO events VALUES (45); SELECT pg_sleep(5)`,
    hasRun: "SELECT count(*) FROM pg_class WHERE relname = 'events_p50'",
  },
  {
    name: 'TimescaleDB',
    engine: POSTGRES,
    settings: { 'shared_preload_libraries': 'timescaledb', 'timescaledb.telemetry_level': 'off' },
    // Debian's build has the scheduler, but cannot add jobs to it.
    work: 'CREATE EXTENSION timescaledb; SELECT pg_sleep(5)',
    hasRun:
      "SELECT count(*) FROM pg_stat_activity WHERE datname = 'app' AND backend_type LIKE 'TimescaleDB%Scheduler%'",
  },
  ...[MARIADB, MYSQL].map((engine) => ({
    name: 'the event scheduler',
    engine,
    settings: { 'event-scheduler': 'ON' },
    work: 'CREATE TABLE runs (n int PRIMARY KEY); CREATE EVENT often ON SCHEDULE EVERY 1 SECOND DO REPLACE runs VALUES (1); DO SLEEP(5)',
    hasRun: 'SELECT COUNT(*) FROM runs',
  })),
];

/** Loads a hand-written file, whose last statement records whether the scheduler has run. */
async function waitsForTheLoad(fixture: Fixture, { engine, settings, work, hasRun }: Scheduler): Promise<void> {
  const dump: Dump = { ok: true, output: '', file: fixture.run.folder.file('dump.sql') };
  writeFileSync(dump.file, `${work};\nCREATE TABLE during_load AS SELECT (${hasRun}) AS has_run;\n`);
  const server = await new Server(fixture, engine, settings).start(dump);
  strictEqual(await server.ask('SELECT has_run FROM during_load'), '0');
  await untilAnswer(server, hasRun, '1');
  await server.stop();
}

export const SCHEDULER_CASES: readonly Case[] = [
  {
    title: 'Postgres: pg_cron runs no job during a restore, a copy or a trial, and a real server runs them afterwards',
    engines: [POSTGRES],
    test: cronWaitsForTheLoad,
  },
  ...SCHEDULERS.map((scheduler): Case => ({
    title: `${scheduler.engine.title}: ${scheduler.name} runs no job during a load, and starts afterwards`,
    engines: [scheduler.engine],
    test: (fixture) => waitsForTheLoad(fixture, scheduler),
  })),
];
