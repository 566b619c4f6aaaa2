import { deepStrictEqual, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { POSTGRES } from './engines';
import { BEFORE_LOCKS, dumpAround, untilSomeoneWaits } from './gates';
import { ofPostgres } from './postgres-migrations';
import { Case, Fixture, Server, WAYS, Way, expectInLog } from './server';
import { namedTables, pausesOf } from './verdicts';
import { succeeded } from '../../harness/process/execute';
import { waitFor } from '../../harness/process/wait';

const TABLES = Array.from({ length: 8 }, (_, index) => `import_${index}`);

/** One step of an import for a table. No reader ever sees the table without its rows, and each step doubles its values. */
const STEPS: Readonly<Record<string, (table: string) => string>> = {
  'reloads a table': (table) => `TRUNCATE ${table}; INSERT INTO ${table} SELECT 2 * generate_series(1, 1000)`,
  'converts a column': (table) => `ALTER TABLE ${table} ADD new int; UPDATE ${table} SET new = 2 * n;
    ALTER TABLE ${table} DROP n, ALTER new SET NOT NULL; ALTER TABLE ${table} RENAME new TO n`,
  // The dropped table makes pg_dump fail before it has its locks.
  'drops its staging table': (table) => `LOCK ${table}; UPDATE ${table} SET n = 2 * n; DROP TABLE ${table}_staging`,
};

/** The dump starts during the first of eight transactions, each of which takes two seconds. */
async function waitsForImport(fixture: Fixture, way: Way, step: (table: string) => string): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  const create = (table: string) =>
    `CREATE TABLE ${table} AS SELECT generate_series(1, 1000) n; CREATE TABLE ${table}_staging ();`;
  await source.ask(TABLES.map(create).join('\n'));
  const [first, ...later] = TABLES;
  const importer = await source.hold(`BEGIN; ${step(first)}`, 'app');
  const running = source.dump(way, {}, 600);
  await untilSomeoneWaits(source, { database: 'app', table: first });
  importer.write(`COMMIT; ${later.map((table) => `BEGIN; ${step(table)}; SELECT pg_sleep(2); COMMIT;`).join(' ')}\n`);
  const dump = await running;
  await importer.stop();
  await source.stop();

  const sums = `SELECT concat_ws(' ', ${TABLES.map((table) => `(SELECT sum(n) FROM ${table})`).join()})`;
  strictEqual(await new Server(fixture, POSTGRES).askAfterLoad(dump, sums), Array(8).fill('1001000').join(' '));
  deepStrictEqual([pausesOf(dump), namedTables(dump)], [[4, 16], []]);
}

/** DROP DATABASE fails if the database has any session, so it shows that there is no snapshot or lock either. */
async function holdsNothingMeanwhile(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask('CREATE TABLE first_gate (); CREATE TABLE orders (n int)');
  const sessions = () => source.ask("SELECT count(*) FROM pg_stat_activity WHERE datname = 'app'", 'postgres');
  const dropWhenUnused = async (): Promise<void> => {
    await waitFor('the dump to disconnect', 60, async () => (await sessions()) === '0', 100);
    await source.ask('DROP DATABASE app', 'postgres');
  };
  let dropping!: Promise<void>;
  const dump = await dumpAround(source, 'backup', BEFORE_LOCKS, async () => {
    await source.ask('TRUNCATE orders');
    dropping = dropWhenUnused();
  });
  await dropping;
  await source.stop();
  expectInLog(succeeded(dump), 'Waiting 4 seconds first', 'The database app is left out, because it has been dropped.');
}

/** The only change to the script is a total of seven seconds in place of six minutes. */
async function sharesPauses(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  const script = readFileSync(source.container.file('/scripts/dump-databases.sh'), 'utf8');
  source.container.write(
    '/scripts/dump-databases.sh',
    script.replace('MOST_PAUSED_SECONDS=360', 'MOST_PAUSED_SECONDS=7'),
  );
  const importers = [];
  for (const database of ['first', 'second', 'third']) {
    await source.ask(`CREATE DATABASE ${database}`);
    importers.push({
      database,
      session: await source.hold('CREATE TABLE orders (); BEGIN; TRUNCATE orders', database),
    });
  }
  const running = source.dump('backup');
  for (const { database, session } of importers) {
    await untilSomeoneWaits(source, { database, table: 'orders' });
    session.write('COMMIT;\n');
  }
  const dump = await running;
  for (const { session } of importers) await session.stop();
  await source.stop();
  deepStrictEqual([dump.ok, pausesOf(dump), namedTables(dump)], [true, [4, 3], []]);
}

async function failsAtOnce(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask('CREATE TABLE of_the_administrator (n int)');
  const dump = await source.dump('copy', { SOURCE_USER: 'app', SOURCE_DATABASES: 'app' });
  await source.stop();
  expectInLog(dump.output, 'permission denied for table of_the_administrator');
  deepStrictEqual([dump.ok, pausesOf(dump)], [false, []]);
}

export const POSTGRES_IMPORT_CASES: readonly Case[] = [
  ...WAYS.flatMap((way) =>
    Object.entries(STEPS).map(([what, step]) =>
      ofPostgres(`a ${way} waits for an import in which each of eight steps ${what}`, (fixture) =>
        waitsForImport(fixture, way, step),
      ),
    ),
  ),
  ofPostgres('a backup has no session while it waits for an import', holdsNothingMeanwhile),
  ofPostgres('all databases share the time in which a backup waits for an import', sharesPauses),
  ofPostgres('a dump that lacks a permission fails without waiting for an import', failsAtOnce),
];
