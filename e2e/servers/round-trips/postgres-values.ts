import { deepStrictEqual, doesNotMatch, strictEqual } from 'assert';
import { POSTGRES, POSTGRES_WITH_EXTENSIONS } from './engines';
import { Case, Fixture, Server, WAYS } from './server';

const addToOutbox = (id: number) => `INSERT INTO outbox (id) VALUES (${id});`;

/** The second dump is made by the server that has loaded the first. */
async function keepsOrderOfTransactions(fixture: Fixture): Promise<void> {
  let server = await new Server(fixture, POSTGRES).start();
  await server.ask('CREATE TABLE outbox (id int, written xid8 DEFAULT pg_current_xact_id())');
  for (const [index, way] of WAYS.entries()) {
    await server.ask(
      `SET synchronous_commit = off; ${'SELECT pg_current_xact_id();'.repeat(500)} ${addToOutbox(index)}`,
    );
    const dump = await server.dump(way);
    await server.stop();
    doesNotMatch(dump.output, /transaction IDs|epoch/);
    server = await new Server(fixture, POSTGRES).start(dump);
  }
  strictEqual(await server.ask(`${addToOutbox(2)} SELECT array_agg(id ORDER BY written) FROM outbox`), '{0,1,2}');
  await server.stop();
}

const HYPERTABLE = `CREATE EXTENSION timescaledb;
  CREATE TABLE devices (id int PRIMARY KEY); INSERT INTO devices VALUES (1), (2);
  CREATE TABLE readings (taken timestamptz NOT NULL, device int REFERENCES devices, PRIMARY KEY (device, taken));
  SELECT FROM create_hypertable('readings', 'taken', chunk_time_interval => interval '7 days');
  INSERT INTO readings SELECT '2026-01-01 00:00+00'::timestamptz + n * interval '1 hour', 1 + n % 2 FROM generate_series(1, 1000) n`;
const USE_HYPERTABLE = `INSERT INTO readings VALUES ('2030-01-01', 1);
  SELECT count(*) FROM readings; SELECT count(*) FROM ONLY readings; SELECT count(*) FROM show_chunks('readings')`;

async function loadsHypertable(fixture: Fixture): Promise<void> {
  const engine = {
    ...POSTGRES_WITH_EXTENSIONS,
    props: { workload: { acknowledge: { 'server-image-limited': 'a test' } } },
  };
  const settings = { 'shared_preload_libraries': 'timescaledb', 'timescaledb.telemetry_level': 'off' };
  const source = await new Server(fixture, engine, settings).start();
  await source.ask(HYPERTABLE);
  const dumps = [await source.dump('backup'), await source.dump('copy')];
  await source.stop();
  for (const dump of dumps) {
    const answers = await new Server(fixture, engine, settings).askAfterLoad(dump, USE_HYPERTABLE);
    deepStrictEqual(answers.split('\n'), ['1001', '0', '7']);
  }
}

export const POSTGRES_VALUE_CASES: readonly Case[] = [
  {
    title: 'Postgres: new values of xid8 sort after the stored ones, after a backup and again after a copy',
    engines: [POSTGRES],
    test: keepsOrderOfTransactions,
  },
  {
    title: 'Postgres: a hypertable of TimescaleDB comes back from a backup and from a copy',
    engines: [POSTGRES_WITH_EXTENSIONS],
    test: loadsHypertable,
  },
];
