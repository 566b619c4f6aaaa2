import { deepStrictEqual, match, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { gunzipSync } from 'zlib';
import { Engine, MARIADB, MYSQL, POSTGRES } from './engines';
import {
  EARLIER_DATABASE,
  GatePlace,
  LATER_DATABASE,
  closeGate,
  createGateDatabases,
  untilSomeoneWaits,
} from './gates';
import { Case, Dump, Fixture, Server, WAYS, Way, expectInLog } from './server';
import type { Variables } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import { releasedLibrary } from '../../package/release/released-sources';

const ROWS = "VALUES (1, 'an-order'), (2, 'an-order'), (3, 'an-order')";

/** pg_dump takes its snapshot, and then locks the tables in the order of their creation. */
const BEFORE_LOCKS: GatePlace = { database: 'app', table: 'first_gate' };
const AFTER_LOCKS: GatePlace = { database: 'app', table: 'last_gate' };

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
  // These two keep the rows visible to an older snapshot.
  'vacuumed': 'VACUUM FULL vacuumed',
  'widened': 'ALTER TABLE widened ADD note text',
};
const POSTGRES_TABLES = Object.keys(POSTGRES_MIGRATIONS);
const POSTGRES_SCHEMA = `SET client_min_messages = warning; DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE first_gate ();
  ${POSTGRES_TABLES.map((table) => `CREATE TABLE ${table} (id int, item text); INSERT INTO ${table} ${ROWS};`).join('\n')}
  CREATE TABLE spare (LIKE swapped); CREATE TABLE whole (LIKE part) PARTITION BY LIST (id); ALTER TABLE whole ATTACH PARTITION part DEFAULT;
  CREATE TABLE last_gate ()`;

/** For each further dump, the tables that the log gives as its reason. */
function reasonsToRepeat({ output }: Dump): string[] {
  return [...output.matchAll(/^Dumping again, .*?: (.*)\.$/gm)].map(([, tables]) => tables);
}

async function startWithGates(fixture: Fixture, engine: Engine): Promise<Server> {
  const server = await new Server(fixture, engine).start();
  await createGateDatabases(server);
  return server;
}

async function dumpAround(
  server: Server,
  way: Way,
  place: GatePlace,
  migrate: () => Promise<unknown>,
  login?: Variables,
): Promise<Dump> {
  const gate = await closeGate(server, place);
  const dump = server.dump(way, login);
  await gate.untilDumpWaits();
  await migrate();
  await gate.open();
  return dump;
}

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

  const counts = `SELECT concat_ws(' ', ${POSTGRES_TABLES.map((table) => `(SELECT count(*) FROM ${table})`).join()})`;
  for (const dump of dumps) {
    strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, counts), '3 3 3 3 3 3 3 3 3');
  }
  const [beforeSnapshot, beforeLocks, afterLocks] = dumps.map(reasonsToRepeat);
  deepStrictEqual(beforeSnapshot, []);
  deepStrictEqual(beforeLocks, [
    'app.public.Odd; "ü".name, app.public.part, app.public.refilled, app.public.replaced, app.public.retyped, app.public.swapped, app.public.unlogged_now',
  ]);
  // The table spare really was empty. The check cannot know that if the swap has ended before it runs.
  match(afterLocks.join(), /^(app\.public\.spare)?$/);
}

const ORDERS = '`Or-dérs ü`';
const FILL_SPARE = `INSERT INTO spare SELECT * FROM ${ORDERS}`;
const REPLACE = `${FILL_SPARE}; RENAME TABLE ${ORDERS} TO old, spare TO ${ORDERS}; DROP TABLE old`;
const SWAP = `${FILL_SPARE}; RENAME TABLE ${ORDERS} TO old, spare TO ${ORDERS}, old TO spare`;
const MYSQL_SCHEMA = `DROP TABLE IF EXISTS ${ORDERS}, spare, purchases;
  CREATE TABLE ${ORDERS} (id int PRIMARY KEY, item text); INSERT INTO ${ORDERS} ${ROWS}; CREATE TABLE spare LIKE ${ORDERS};`;

/** Each migration, with its result if it runs between the snapshot and the lock. The Job repeats a dump that fails. */
function migrationsOf(engine: Engine): ReadonlyArray<{ before?: string; migration: string; result: string }> {
  // MySQL also reads the list of tables from the snapshot, and so notices a name that is gone.
  const ifNameIsGone = engine === MYSQL ? 'error 1146' : '3 rows';
  return [
    { migration: `ALTER TABLE ${ORDERS} MODIFY id bigint`, result: 'error 1412' },
    { migration: `TRUNCATE ${ORDERS}; INSERT INTO ${ORDERS} ${ROWS}`, result: 'error 1412' },
    { migration: `DROP TABLE spare; CREATE TABLE spare LIKE ${ORDERS}; ${REPLACE}`, result: 'error 1412' },
    { migration: `RENAME TABLE ${ORDERS} TO purchases`, result: ifNameIsGone },
    { migration: `${FILL_SPARE}; RENAME TABLE spare TO purchases; DROP TABLE ${ORDERS}`, result: ifNameIsGone },
    { migration: REPLACE, result: ifNameIsGone },
    { before: 'ALTER TABLE spare PARTITION BY HASH (id) PARTITIONS 2', migration: SWAP, result: '3 rows' },
    { migration: SWAP, result: '3 rows' },
  ];
}

/** The rows of the table spare do not count, because the application would not find them there. */
function resultOf({ ok, output, file }: Dump): string {
  if (!ok) return `error ${/\b(1412|1146)\b/.exec(output)?.[0] ?? output}`;
  const statements = gunzipSync(readFileSync(file))
    .toString()
    .replace(/^INSERT INTO `spare`[^;]*/gm, '');
  return `${statements.split('an-order').length - 1} rows`;
}

async function migrateMySql(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await startWithGates(fixture, engine);
  let last!: Dump;
  for (const way of WAYS) {
    for (const { before = '', migration, result } of migrationsOf(engine)) {
      const around = async (place: GatePlace) => {
        await source.ask(MYSQL_SCHEMA + before);
        return dumpAround(source, way, place, () => source.ask(migration));
      };
      const afterLock = await around(LATER_DATABASE);
      const beforeSnapshot = await source.dump(way);
      last = await around(EARLIER_DATABASE);
      deepStrictEqual(
        [way, migration, ...[beforeSnapshot, last, afterLock].map(resultOf)],
        [way, migration, '3 rows', result, '3 rows'],
      );
    }
    deepStrictEqual(reasonsToRepeat(last), ['app.Or-dérs ü']);
  }
  await copyWithoutGlobalPrivileges(source);
  await source.stop();
  strictEqual(await new Server(fixture, engine).askAfterLoad(last, `SELECT COUNT(*) FROM ${ORDERS}`), '3');
}

/** Such a user sees only the creation times of the tables, which must differ by a second. */
async function copyWithoutGlobalPrivileges(source: Server): Promise<void> {
  await source.ask(
    `${MYSQL_SCHEMA} GRANT ALL ON ahead.* TO app; DROP TABLE spare; DO SLEEP(1); CREATE TABLE spare LIKE ${ORDERS}`,
  );
  const dump = await dumpAround(source, 'copy', EARLIER_DATABASE, () => source.ask(SWAP), { SOURCE_USER: 'app' });
  deepStrictEqual([resultOf(dump), reasonsToRepeat(dump)], ['3 rows', ['app.Or-dérs ü']]);
}

/** A table that is refilled between the snapshot and the lock of every dump. */
interface Staging {
  readonly place: GatePlace;
  readonly refill: string;
  readonly name: string;
}

const TRUNCATED: Staging = {
  place: BEFORE_LOCKS,
  refill: 'TRUNCATE staging; INSERT INTO staging VALUES (1)',
  name: 'app.public.staging',
};
const SWAPPED: Staging = {
  place: EARLIER_DATABASE,
  refill:
    'INSERT INTO spare VALUES (1); RENAME TABLE staging TO old, spare TO staging, old TO spare; DELETE FROM spare',
  name: 'app.staging',
};

async function refillAllDay(fixture: Fixture, engine: Engine, { place, refill, name }: Staging): Promise<void> {
  const source = await startWithGates(fixture, engine);
  await source.ask(`CREATE TABLE first_gate (n int); CREATE TABLE staging AS SELECT 1 AS n; CREATE TABLE spare (n int);
    CREATE TABLE orders (id int, item text); INSERT INTO orders ${ROWS}`);
  let gate = await closeGate(source, place);
  const running = source.dump('backup');
  // The later gate holds the first dump while the earlier one is closed again.
  const end = await closeGate(source, LATER_DATABASE);
  await gate.untilDumpWaits();
  await source.ask(refill);
  await gate.open();
  await end.untilDumpWaits();
  gate = await closeGate(source, place);
  await end.open();
  await gate.untilDumpWaits();
  await source.ask(refill);
  await gate.open();
  const dump = await running;
  await source.stop();

  const warning = `rewritten, truncated or replaced while it was made: ${name}. See `;
  expectInLog(succeeded(dump), warning);
  deepStrictEqual(reasonsToRepeat(dump), [name]);
  strictEqual(readFileSync(`${dump.file}.empty-tables`, 'utf8'), `${name}\n`);
  const restored = new Server(fixture, engine);
  const released = new Server({ ...fixture, library: releasedLibrary('0.10.0') }, engine);
  for (const server of [restored, released]) {
    strictEqual(await server.askAfterLoad(dump, 'SELECT COUNT(*) FROM orders'), '3');
  }
  expectInLog(restored.log, warning);
  const trialLog = await new Server(fixture, engine).tryRestore(dump);
  expectInLog(trialLog.slice(trialLog.indexOf('Tables in the database app: 4')), warning);
}

async function dropRoleDuringFirstDump(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(POSTGRES_SCHEMA);
  await source.ask('CREATE ROLE visitor; GRANT CREATE ON DATABASE postgres TO visitor');
  const migrate = () => source.ask(`${POSTGRES_MIGRATIONS.retyped}; DROP OWNED BY visitor; DROP ROLE visitor`);
  const dump = await dumpAround(source, 'backup', BEFORE_LOCKS, migrate);
  await source.stop();
  strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, 'SELECT count(*) FROM retyped'), '3');
}

const AT_ANY_POINT = 'a migration runs before the snapshot, between the snapshot and the lock, or after the lock';

export const MIGRATION_CASES: readonly Case[] = [
  ...WAYS.map((way): Case => ({
    title: `Postgres: a ${way} has all rows if ${AT_ANY_POINT}`,
    engines: [POSTGRES],
    test: (fixture) => migratePostgres(fixture, way),
  })),
  {
    title: 'Postgres: a repeated dump loads although a role was dropped during the first one',
    engines: [POSTGRES],
    test: dropRoleDuringFirstDump,
  },
  ...[MARIADB, MYSQL].map((engine): Case => ({
    title: `${engine.title}: a backup or a copy that succeeds has all rows if ${AT_ANY_POINT}`,
    engines: [engine],
    test: (fixture) => migrateMySql(fixture, engine),
  })),
  ...[POSTGRES, MARIADB, MYSQL].map((engine): Case => ({
    title: `${engine.title}: a table that is refilled all day is named in every log, and its backup also loads with 0.10.0`,
    engines: [engine],
    test: (fixture) => refillAllDay(fixture, engine, engine === POSTGRES ? TRUNCATED : SWAPPED),
  })),
];
