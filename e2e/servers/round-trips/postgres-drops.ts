/** pg_dump lists the objects of its snapshot, but reads many of their definitions from the current catalog. */
import { deepStrictEqual, ok, strictEqual } from 'assert';
import { Engine, POSTGRES, POSTGRES_18 } from './engines';
import { BEFORE_LOCKS, dumpAround } from './gates';
import { Case, Dump, Fixture, Server } from './server';
import { ROWS, namedTables, reasonsToRepeat } from './verdicts';
import { succeeded } from '../../harness/process/execute';
import { waitFor } from '../../harness/process/wait';

const triggerFunction = (name: string) =>
  `CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'`;
const UNIQUE_INDEX = 'CREATE UNIQUE INDEX by_id ON orders (id)';
const TRIGGER = 'TRIGGER touching BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION';

const SCHEMA = `CREATE TABLE first_gate (); CREATE TABLE orders (id int, item text); INSERT INTO orders ${ROWS};
  ${UNIQUE_INDEX}; CREATE INDEX spare ON orders (id); ${triggerFunction('touch')}; CREATE ${TRIGGER} touch();
  CREATE TRIGGER paused BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
  ALTER TABLE orders DISABLE TRIGGER paused;
  CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE rest PARTITION OF events DEFAULT; CREATE INDEX divided ON events (n);
  CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM orders; CREATE INDEX by_count ON totals (count);
  CREATE VIEW report AS TABLE orders; CREATE TRIGGER editing INSTEAD OF UPDATE ON report FOR EACH ROW EXECUTE FUNCTION touch();
  COMMENT ON COLUMN report.id IS 'The order'; CREATE ROLE reporter; GRANT EXECUTE ON FUNCTION touch TO reporter;
  CREATE STATISTICS pairs ON id, item FROM orders; CREATE SEQUENCE counter;
  CREATE FUNCTION rate() RETURNS int RETURN 1; CREATE DOMAIN cents AS int; CREATE DOMAIN price AS cents;
  CREATE TABLE items (id int CONSTRAINT item_key PRIMARY KEY CONSTRAINT positive CHECK (id > 0) DEFAULT 1,
    parent int CONSTRAINT known REFERENCES items);
  CREATE POLICY own ON items USING (id > 0); CREATE RULE kept AS ON DELETE TO items DO INSTEAD NOTHING;
  CREATE ROLE clerk; GRANT SELECT ON items TO clerk; CREATE ROLE visitor`;

/** These migrations run one after the other. Each has the reason that the log gives for the restart, unless it needs none. */
const DROPS = [
  [`DROP INDEX by_id; ${UNIQUE_INDEX}`, 'app.public.orders'],
  ['DROP INDEX by_id; ALTER INDEX spare RENAME TO by_id', 'app.public.orders'],
  ['DROP INDEX divided', 'app.public.events, app.public.rest'],
  ['DROP INDEX by_count', 'app.public.totals'],
  [`DROP TRIGGER touching ON orders; CREATE ${TRIGGER} touch()`, 'app.public.orders'],
  [`${triggerFunction('stamp')}; CREATE OR REPLACE ${TRIGGER} stamp()`, 'app.public.orders'],
  [
    `ALTER TABLE orders ADD note text;
    CREATE OR REPLACE TRIGGER touching BEFORE UPDATE OF note ON orders FOR EACH ROW EXECUTE FUNCTION stamp()`,
    'app.public.orders',
  ],
  [
    'CREATE TABLE rates (n int); CREATE OR REPLACE FUNCTION rate() RETURNS int RETURN (SELECT max(n) FROM rates)',
    'app.public.rate (function)',
  ],
  ['ALTER TABLE orders ENABLE TRIGGER paused'],
  [
    'CREATE OR REPLACE TRIGGER touching AFTER UPDATE OF note ON orders FOR EACH ROW EXECUTE FUNCTION stamp()',
    'app.public.orders',
  ],
  ['DROP OWNED BY reporter; DROP ROLE reporter', 'reporter (role)'],
  ['ALTER VIEW report RENAME COLUMN id TO number', 'app.public.report (view)'],
  ['DROP TRIGGER editing ON report', 'app.public.report'],
  ['DROP FUNCTION touch', 'app.public.touch (function)'],
  ['DROP STATISTICS pairs', 'app.public.pairs (statistics object)'],
  ['DROP DOMAIN price, cents', 'app.public.cents (type), app.public.price (type)'],
  ['DROP SEQUENCE counter', 'failure'],
  ['DROP VIEW report', 'failure'],
  [
    `ALTER TABLE items DROP CONSTRAINT positive, DROP CONSTRAINT known; DROP POLICY own ON items; DROP RULE kept ON items;
    CREATE INDEX ON items (parent); REVOKE ALL ON items FROM clerk; DROP ROLE visitor`,
  ],
  ['ALTER TABLE items DROP CONSTRAINT item_key', 'failure'],
];

/** Prints the number of rows, and every object that the user has created. The names of internal objects contain OIDs. */
const STATE = `SELECT count(item) FROM orders;
  SELECT DISTINCT type, identity FROM pg_depend, pg_identify_object(classid, objid, 0)
  WHERE objid >= 16384 AND identity !~ 'pg_toast|RI_ConstraintTrigger' ORDER BY 1, 2`;

async function dropObjects(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await new Server(fixture, engine).start();
  await source.ask(SCHEMA);
  const states = [await source.ask(STATE)];
  const dumps: Dump[] = [];
  for (const [migration] of DROPS) {
    dumps.push(await dumpAround(source, 'backup', BEFORE_LOCKS, () => source.ask(migration)));
    states.push(await source.ask(STATE));
  }
  await source.stop();

  for (const [index, dump] of dumps.entries()) {
    const restored = await new Server(fixture, engine).askAfterLoad(dump, STATE);
    const beforeAndAfter = states.slice(index, index + 2);
    ok(beforeAndAfter.includes(restored), `the backup beside "${DROPS[index][0]}" has these objects:\n${restored}`);
  }
  deepStrictEqual(
    dumps.map(reasonsToRepeat),
    DROPS.map(([, ...reasons]) => reasons),
  );
  deepStrictEqual(dumps.flatMap(namedTables), []);
}

/** REINDEX CONCURRENTLY replaces one index after the other, until it has to wait for the snapshot of the dump. */
async function reindex(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(Array.from({ length: 1000 }, (_, n) => `CREATE TABLE t${n} (id int PRIMARY KEY);`).join(''));
  const worker = await source.hold('SET synchronous_commit = off', 'app');
  worker.write('REINDEX SCHEMA CONCURRENTLY public;\n'.repeat(20));
  const isReindexing = async () => (await source.ask('SELECT count(*) FROM pg_stat_progress_create_index')) === '1';
  await waitFor('the first index to be replaced', 60, isReindexing, 50);
  const dump = await source.dump('backup');
  await waitFor('the replacement to go on after the dump', 60, isReindexing, 50);
  await worker.stop();
  await source.stop();
  succeeded(dump);
  deepStrictEqual(namedTables(dump), []);
  const indexes = "SELECT count(*) FROM pg_indexes WHERE schemaname = 'public'";
  strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, indexes), '1000');
}

const REINDEX_CASE: Case = {
  title: 'Postgres: a backup beside REINDEX CONCURRENTLY has every index, and names no table',
  engines: [POSTGRES],
  test: reindex,
};

const DROP_CASES = [POSTGRES, POSTGRES_18].map((engine): Case => ({
  title: `Postgres: a backup has every object if a migration drops or replaces one in ${engine.version}`,
  engines: [engine],
  test: (fixture) => dropObjects(fixture, engine),
}));

export const POSTGRES_DROP_CASES: readonly Case[] = [...DROP_CASES, REINDEX_CASE];
