import { deepStrictEqual, doesNotMatch, rejects, strictEqual, throws } from 'assert';
import { readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Engine, OTHER_POSTGRES_VERSIONS, POSTGRES } from './engines';
import {
  AFTER_LOCKS,
  BEFORE_LOCKS,
  EARLIER_DATABASE,
  GatePlace,
  closeGate,
  dumpAround,
  startWithGates,
  untilSomeoneWaits,
} from './gates';
import { Case, Dump, Fixture, Server, WAYS, Way, expectInLog } from './server';
import { ROWS, expectNamedEverywhere, namedTables, pausesOf, reasonsToRepeat, textOf } from './verdicts';
import { runTool } from '../../harness/build/cached-folder';
import { succeeded } from '../../harness/process/execute';
import { waitFor } from '../../harness/process/wait';
import { releasedLibrary } from '../../package/release/released-sources';

/** Each migration has its own table, which has three rows before and after it. */
const POSTGRES_MIGRATIONS: Readonly<Record<string, string>> = {
  'retyped': 'ALTER TABLE retyped ALTER id TYPE bigint',
  '"Odd; ""ü"".name"': 'ALTER TABLE "Odd; ""ü"".name" ADD token uuid DEFAULT gen_random_uuid()',
  'refilled': `TRUNCATE refilled; INSERT INTO refilled ${ROWS}`,
  'unlogged_now': 'ALTER TABLE unlogged_now SET UNLOGGED',
  'replaced': 'CREATE TABLE new AS TABLE replaced; DROP TABLE replaced; ALTER TABLE new RENAME TO replaced',
  'swapped': `INSERT INTO spare TABLE swapped; ALTER TABLE swapped RENAME TO old;
    ALTER TABLE spare RENAME TO swapped; ALTER TABLE old RENAME TO spare`,
  'part': 'ALTER TABLE whole ALTER item TYPE varchar(20)',
  'converted': `ALTER TABLE converted ADD new text; UPDATE converted SET new = item;
    ALTER TABLE converted DROP item; ALTER TABLE converted RENAME new TO item`,
  // These keep the rows visible to an older snapshot.
  'vacuumed': 'VACUUM FULL vacuumed',
  'widened': 'ALTER TABLE widened ADD note text',
  'indexed': 'CREATE INDEX ON indexed (id); CREATE TABLE added (n int); TRUNCATE added',
};
const POSTGRES_TABLES = Object.keys(POSTGRES_MIGRATIONS);
const POSTGRES_SCHEMA = `SET client_min_messages = warning; DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE first_gate ();
  ${POSTGRES_TABLES.map((table) => `CREATE TABLE ${table} (id int, item text); INSERT INTO ${table} ${ROWS};`).join('\n')}
  CREATE TABLE spare (LIKE swapped); CREATE TABLE whole (LIKE part) PARTITION BY LIST (id); ALTER TABLE whole ATTACH PARTITION part DEFAULT;
  CREATE TABLE last_gate ()`;

async function migratePostgres(fixture: Fixture, way: Way): Promise<void> {
  const source = await startWithGates(fixture, POSTGRES);
  const dumps: Dump[] = [];
  for (const place of [EARLIER_DATABASE, BEFORE_LOCKS, AFTER_LOCKS]) {
    await source.ask(POSTGRES_SCHEMA);
    if (way === 'backup') await source.ask('CREATE DATABASE abandoned');
    let migration!: Promise<string>;
    const migrate = async () => {
      // This database has been dumped by now. The check must go on without it.
      if (way === 'backup') await source.ask('DROP DATABASE abandoned');
      migration = source.ask(Object.values(POSTGRES_MIGRATIONS).join(';\n'));
      return place === AFTER_LOCKS ? untilSomeoneWaits(source, { database: 'app', table: 'retyped' }) : migration;
    };
    dumps.push(await dumpAround(source, way, place, migrate));
    await migration;
  }
  await source.stop();

  const counts = `SELECT concat_ws(' ', ${POSTGRES_TABLES.map((table) => `(SELECT count(item) FROM ${table})`).join()})`;
  for (const dump of dumps) {
    strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, counts), '3 3 3 3 3 3 3 3 3 3 3');
  }
  const [beforeSnapshot, beforeLocks, afterLocks] = dumps.map(reasonsToRepeat);
  deepStrictEqual(beforeSnapshot, []);
  deepStrictEqual(
    beforeLocks.map((tables) => tables.replaceAll('app.public.', '')),
    ['Odd; "ü".name, converted, part, refilled, replaced, retyped, spare, swapped, unlogged_now, vacuumed, whole'],
  );
  deepStrictEqual(afterLocks, []);
  deepStrictEqual(dumps.flatMap(namedTables), []);
}

const ORDERS = `CREATE TABLE first_gate (); CREATE TABLE orders (id int, item text); INSERT INTO orders ${ROWS};`;

/** The check relies on the moment at which pg_dump opens its file, so each version is tried. */
async function holdsTinyDump(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await new Server(fixture, engine).start();
  await source.ask(`${ORDERS} CREATE TABLE last_gate ()`);
  const early = await dumpAround(source, 'backup', BEFORE_LOCKS, () =>
    source.ask('ALTER TABLE orders ALTER id TYPE bigint'),
  );
  let truncation!: Promise<string>;
  const late = await dumpAround(source, 'backup', AFTER_LOCKS, () => {
    truncation = source.ask('TRUNCATE orders');
    return untilSomeoneWaits(source, { database: 'app', table: 'orders' });
  });
  await truncation;
  await source.stop();
  deepStrictEqual([reasonsToRepeat(early), succeeded(late)], [['app.public.orders'], '']);
  strictEqual(await new Server(fixture, engine).askAfterLoad(late, 'SELECT count(*) FROM orders'), '3');
}

async function refillAllDay(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`${ORDERS} CREATE TABLE staging (n int); CREATE TABLE large AS SELECT generate_series(1, 3000000)`);
  // With this timeout, all attempts must fit into 80 seconds.
  source.container.write('/scripts/dump-limits', '160\n');
  // Each transaction commits only when a dump waits for it.
  const worker = await source.hold('SET lock_timeout = 0', 'app');
  worker.write(`DO $$ BEGIN FOR attempt IN 1..5 LOOP TRUNCATE staging; INSERT INTO staging VALUES (1);
    WHILE NOT EXISTS (SELECT FROM pg_locks WHERE relation = 'staging'::regclass AND NOT granted) LOOP PERFORM pg_sleep(0.05); END LOOP;
    COMMIT; END LOOP; END $$;\n`);
  const dump = await source.dump('backup');
  const scans = await source.ask("SELECT seq_tup_read / 3000000 FROM pg_stat_user_tables WHERE relname = 'large'");
  await worker.stop();
  await source.stop();
  deepStrictEqual([reasonsToRepeat(dump), scans], [Array(4).fill('app.public.staging'), '1']);
  const [first, second, third, fourth] = pausesOf(dump);
  deepStrictEqual([first, second, third <= 30, fourth < third], [4, 16, true, true]);
  await expectNamedEverywhere(fixture, POSTGRES, dump, ['app.public.staging']);
}

async function keepsAttemptWithoutTime(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(ORDERS);
  source.container.write('/scripts/dump-limits', '20\n');
  const dump = await dumpAround(source, 'backup', BEFORE_LOCKS, () =>
    source.ask('TRUNCATE orders; SELECT pg_sleep(6)'),
  );
  await source.stop();
  deepStrictEqual([dump.ok, reasonsToRepeat(dump), namedTables(dump)], [true, [], ['app.public.orders']]);
}

async function dropsAndCreates(fixture: Fixture, way: Way): Promise<void> {
  const source = await startWithGates(fixture, POSTGRES);
  await source.ask(`${ORDERS} CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE old PARTITION OF events DEFAULT;
    CREATE ROLE visitor; GRANT CREATE ON DATABASE postgres TO visitor; CREATE DATABASE later`);
  const migrate = () =>
    source.ask(`DROP TABLE old; DROP DATABASE behind; DROP OWNED BY visitor; DROP ROLE visitor;
    CREATE ROLE "Ne'w"; GRANT SELECT ON orders TO "Ne'w"`);
  const dump = await dumpAround(source, way, BEFORE_LOCKS, migrate);
  const renamed = await dumpAround(source, way, BEFORE_LOCKS, () => source.ask('ALTER DATABASE later RENAME TO moved'));
  await source.stop();
  expectInLog(
    succeeded(dump),
    'The database behind is left out, because it has been dropped.',
    "the role Ne'w, which was created",
  );
  deepStrictEqual([reasonsToRepeat(dump), renamed.ok], [['failure'], false]);
  strictEqual(
    await new Server(fixture, POSTGRES).askAfterLoad(dump, `SET ROLE "Ne'w"; SELECT count(*) FROM orders`),
    '3',
  );
}

/** Each of these changes what the table `shop.moods` returns, without a lock on it. */
const RENAMES = [
  {
    migration: "ALTER TYPE mood RENAME VALUE 'fine' TO 'good'",
    tables: 'app.next.moods, app.shop.moods',
    value: '{good}',
  },
  {
    migration: 'BEGIN; ALTER SCHEMA shop RENAME TO old; ALTER SCHEMA next RENAME TO shop; COMMIT',
    tables: 'app.next.moods, app.old.moods, app.shop.moods',
    value: '{bad}',
  },
];

const LARGE_TABLE = 'CREATE TABLE large AS SELECT md5(n::text) FROM generate_series(1, 2000000) n;';

/** Makes a backup, and runs the migration while the dump reads the rows of `LARGE_TABLE`. */
async function migrateWhileReading(source: Server, migration: string): Promise<Dump> {
  const isReading = async () =>
    (await source.ask('SELECT tuples_processed > 300000 FROM pg_stat_progress_copy')) === 't';
  const running = source.dump('backup');
  await waitFor('the dump to read the large table', 120, isReading, 50);
  await source.ask(migration);
  return running;
}

async function renamesBehindLocks(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`${LARGE_TABLE}
    CREATE TYPE mood AS ENUM ('fine', 'bad'); CREATE SCHEMA shop; CREATE SCHEMA next;
    CREATE TABLE shop.moods AS SELECT '{fine}'::mood[]; CREATE TABLE next.moods AS SELECT '{bad}'::mood[]`);
  const dumps: Dump[] = [];
  for (const { migration } of RENAMES) dumps.push(await migrateWhileReading(source, migration));
  await source.stop();
  for (const [index, { tables, value }] of RENAMES.entries()) {
    deepStrictEqual([reasonsToRepeat(dumps[index]), namedTables(dumps[index])], [[tables], []]);
    strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dumps[index], 'TABLE shop.moods'), value);
  }
  expectInLog(dumps[1].output, 'empty or gone in the new one: app.next.moods. The earlier dump therefore stays');
}

/** The disk has room when the repeat begins, and another file then takes that room. */
async function fillsDisk(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`${ORDERS} ${LARGE_TABLE} CREATE TYPE mood AS ENUM ('fine'); CREATE TABLE moods (state mood)`);
  const disk = source.container.file('/backup');
  runTool('mount', '-t', 'tmpfs', '-o', 'size=200m', 'tmpfs', disk);
  try {
    source.container.addVolume('/backup');
    const running = migrateWhileReading(source, RENAMES[0].migration);
    await waitFor('the repeat to begin', 120, () => readdirSync(disk).some((name) => name.endsWith('.next')), 20);
    throws(() => writeFileSync(join(disk, 'filler'), Buffer.alloc(200 * 2 ** 20)), { code: 'ENOSPC' });
    const kept = await running;
    const next = await source.dump('backup');
    await source.stop();
    // The repeat ends either by a failed write, or because the script notices the full disk first.
    expectInLog(succeeded(kept), 'has run out of time or disk space, so the earlier one is kept');
    expectInLog(next.output, 'No space left on device');
    deepStrictEqual([namedTables(kept), next.ok], [['app.public.moods'], false]);
    strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(kept, 'SELECT count(item) FROM orders'), '3');
  } finally {
    runTool('umount', '--lazy', disk);
  }
}

/** These migrations run one after the other. Each has the reason that the log gives for the restart. */
const DEFINITION_CHANGES = [
  ['ALTER TYPE mood RENAME TO feeling', 'app.public.feeling (type)'],
  ['ALTER FUNCTION one RENAME TO unit', 'app.public.unit (function)'],
  ['ALTER SEQUENCE counter RENAME TO tally', 'failure'],
  [
    'CREATE TABLE moved AS TABLE orders; DROP TABLE orders; CREATE VIEW orders AS TABLE moved',
    'app.public.orders (view)',
  ],
  [
    `ALTER TYPE price ADD ATTRIBUTE new int; UPDATE offers SET cost.new = (cost).cents;
    ALTER TYPE price DROP ATTRIBUTE cents; ALTER TYPE price RENAME ATTRIBUTE new TO cents`,
    'app.public.offers',
  ],
  ['ALTER TYPE price ADD ATTRIBUTE currency text', 'app.public.offers'],
];

async function changesDefinitions(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`${ORDERS} CREATE TYPE mood AS ENUM ('fine'); CREATE TYPE price AS (cents int); CREATE SEQUENCE counter;
    CREATE FUNCTION one() RETURNS int LANGUAGE sql AS 'SELECT 1';
    CREATE TABLE offers (cost price, state mood, id int DEFAULT nextval('counter') + one()); INSERT INTO offers VALUES ('(70)', 'fine')`);
  const dumps: Dump[] = [];
  for (const [migration, reason] of DEFINITION_CHANGES) {
    const dump = await dumpAround(source, 'backup', BEFORE_LOCKS, () => source.ask(migration));
    deepStrictEqual([migration, reasonsToRepeat(dump), namedTables(dump)], [migration, [reason], []]);
    dumps.push(dump);
  }
  await source.stop();
  const values = "SELECT (cost).cents || ' ' || (SELECT count(item) FROM orders) FROM offers";
  for (const dump of dumps) strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, values), '70 3');
}

/** The dump names each of these objects twice. */
const OTHER_OBJECTS = `CREATE COLLATION sorting FROM "C"; CREATE TEXT SEARCH CONFIGURATION words (COPY = english);
  CREATE OPERATOR CLASS hashing FOR TYPE int USING hash AS OPERATOR 1 =, FUNCTION 1 hashint4(int);
  CREATE INDEX ON orders (item COLLATE sorting); CREATE INDEX ON orders (to_tsvector('words', item));
  CREATE INDEX ON orders USING hash (id hashing); CREATE STATISTICS pairs ON id, item FROM orders;
  CREATE INDEX clustered ON orders (id); CLUSTER orders USING clustered;
  CREATE INDEX commented ON orders (id); COMMENT ON INDEX commented IS 'For reports';
  CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE rest PARTITION OF events DEFAULT; CREATE INDEX divided ON events (n);
  CREATE TRIGGER paused BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
  ALTER TABLE orders DISABLE TRIGGER paused; CREATE ROLE clerk; GRANT SELECT ON orders TO clerk;`;

/** Each migration has the reason that the log gives for the restart, unless it needs none. */
const OTHER_RENAMES = [
  ['ALTER COLLATION sorting RENAME TO a', 'app.public.a (collation)'],
  ['ALTER TEXT SEARCH CONFIGURATION words RENAME TO b', 'app.public.b (text search configuration)'],
  ['ALTER OPERATOR CLASS hashing USING hash RENAME TO c', 'app.public.c USING hash (operator class)'],
  ['ALTER STATISTICS pairs RENAME TO d', 'app.public.d (statistics object)'],
  ['ALTER INDEX clustered RENAME TO e', 'app.public.e (index)'],
  ['ALTER INDEX commented RENAME TO f', 'app.public.f (index)'],
  ['ALTER INDEX divided RENAME TO g', 'app.public.g (index)'],
  ['ALTER TRIGGER paused ON orders RENAME TO h', 'app.h on public.orders (trigger)'],
  ['ALTER INDEX orders_item_idx RENAME TO i'],
];

async function renamesOtherObjects(fixture: Fixture): Promise<void> {
  const source = await startWithGates(fixture, POSTGRES);
  await source.ask(ORDERS + OTHER_OBJECTS);
  const around = (place: GatePlace, migration: string) =>
    dumpAround(source, 'backup', place, () => source.ask(migration));
  const dumps = [await around(EARLIER_DATABASE, 'ALTER ROLE clerk RENAME TO seller')];
  for (const [migration] of OTHER_RENAMES) dumps.push(await around(BEFORE_LOCKS, migration));
  await source.stop();
  const count = 'SET ROLE seller; SELECT count(item) FROM orders';
  for (const dump of dumps) strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, count), '3');
  expectInLog(dumps[0].output, 'the role seller, which was created or renamed meanwhile');
  deepStrictEqual(
    dumps.slice(1).map(reasonsToRepeat),
    OTHER_RENAMES.map(([, ...reasons]) => reasons),
  );
  deepStrictEqual(dumps.flatMap(namedTables), []);
}

async function refusesCutFile(fixture: Fixture, way: Way): Promise<void> {
  const source = await startWithGates(fixture, POSTGRES);
  const dump = await source.dump(way);
  await source.stop();
  const released = { ...fixture, library: releasedLibrary('0.11.0') };
  strictEqual(await new Server(released, POSTGRES).askAfterLoad(dump, 'SELECT 1'), '1');
  const text = textOf(dump.file);
  const heading = '--\n-- PostgreSQL database dump\n';
  for (const end of [text.indexOf(heading), text.lastIndexOf(heading)]) {
    writeFileSync(dump.file, text.slice(0, end));
    const server = new Server(released, POSTGRES);
    await rejects(server.start(dump), /The dump is cut off/);
    await server.stop();
  }
}

async function survivesWithoutCheck(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`SET ROLE app; ${ORDERS}`);
  const login = { SOURCE_USER: 'app', SOURCE_DATABASES: 'app' };
  doesNotMatch(succeeded(await source.dump('copy', login)), /could not be checked/);
  await source.ask('ALTER ROLE app CONNECTION LIMIT 1');
  const withOneConnection = await source.dump('copy', login);

  const gate = await closeGate(source, BEFORE_LOCKS);
  const withLostSession = source.dump('backup');
  await gate.untilDumpWaits();
  await source.ask("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'app' AND state = 'idle'");
  await gate.open();
  const dumps = [withOneConnection, await withLostSession];
  await source.stop();
  for (const dump of dumps) {
    expectInLog(succeeded(dump), 'Warning: the database app could not be checked');
    strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, 'SELECT count(*) FROM orders'), '3');
  }
}

export function ofPostgres(behaviour: string, test: Case['test']): Case {
  return { title: `Postgres: ${behaviour}`, engines: [POSTGRES], test };
}

export const POSTGRES_MIGRATION_CASES: readonly Case[] = [
  ...WAYS.flatMap((way) => [
    ofPostgres(
      `a ${way} has all rows if a migration runs before the snapshot, between the snapshot and the lock, or after the lock`,
      (fixture) => migratePostgres(fixture, way),
    ),
    ofPostgres(
      `a ${way} survives a dropped partition, database or role and a new role, but never skips a renamed database`,
      (fixture) => dropsAndCreates(fixture, way),
    ),
    ofPostgres(`0.11.0 loads a ${way}, unless it is cut off between two databases`, (fixture) =>
      refusesCutFile(fixture, way),
    ),
  ]),
  ...[POSTGRES, ...OTHER_POSTGRES_VERSIONS].map((engine): Case => ({
    title: `Postgres: a TRUNCATE that waits for the dump of a tiny database causes no restart in ${engine.version}`,
    engines: [engine],
    test: (fixture) => holdsTinyDump(fixture, engine),
  })),
  ofPostgres('a table that is refilled all day is named in every log, and no large table is read twice', refillAllDay),
  ofPostgres('an attempt is kept if there is no time for another one', keepsAttemptWithoutTime),
  ofPostgres('a dump is repeated if a schema or an enum value is renamed while it reads the rows', renamesBehindLocks),
  ofPostgres('the first dump stays if its repeat fills the disk, and a first dump that fills it fails', fillsDisk),
  ofPostgres('a dump restarts if functions, sequences, types and views change before its locks', changesDefinitions),
  ofPostgres('a dump loads although a role, a collation, an index or another object is renamed', renamesOtherObjects),
  ofPostgres('a dump only warns if its check has no connection', survivesWithoutCheck),
];
