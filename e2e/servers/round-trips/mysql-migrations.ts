import { deepStrictEqual, strictEqual } from 'assert';
import { existsSync, statSync } from 'fs';
import { Engine, MARIADB, MYSQL } from './engines';
import {
  EARLIER_DATABASE,
  GatePlace,
  LATER_DATABASE,
  closeGate,
  dumpAround,
  migrateDuringEachDump,
  startWithGates,
} from './gates';
import { Case, Dump, Fixture, Server, WAYS, Way, expectInLog } from './server';
import { ROWS, expectNamedEverywhere, namedTables, reasonsToRepeat, textOf } from './verdicts';
import { runTool } from '../../harness/build/cached-folder';
import { succeeded } from '../../harness/process/execute';

/** The table `от-зывы` has a similar name, and is never changed. */
const ORDERS = '`за-казы`';
const FILL_SPARE = `INSERT IGNORE INTO spare SELECT * FROM ${ORDERS}`;
const REPLACE = `${FILL_SPARE}; RENAME TABLE ${ORDERS} TO old, spare TO ${ORDERS}; DROP TABLE old`;
const SWAP = `${FILL_SPARE}; RENAME TABLE ${ORDERS} TO old, spare TO ${ORDERS}, old TO spare`;
const CONVERT = `ALTER TABLE ${ORDERS} ADD new text; UPDATE ${ORDERS} SET new = item;
  ALTER TABLE ${ORDERS} DROP item; ALTER TABLE ${ORDERS} RENAME COLUMN new TO item`;
const PARTITION = `ALTER TABLE ${ORDERS} PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (9), PARTITION high VALUES LESS THAN (99))`;
const SCHEMA = `DROP TABLE IF EXISTS ${ORDERS}, spare, purchases; CREATE TABLE IF NOT EXISTS \`от-зывы\` (n int);
  CREATE TABLE ${ORDERS} (id int PRIMARY KEY, item text); INSERT INTO ${ORDERS} ${ROWS}; CREATE TABLE spare LIKE ${ORDERS};`;

const ONE = ['app.за-казы'];
const BOTH = ['app.spare, app.за-казы'];

/** `reasons` is what the log says if the migration runs after the table was read. Without any, it must fail a dump that gets there later. */
const MIGRATIONS: ReadonlyArray<{ before?: string; migration: string; reasons: string[] }> = [
  { migration: `ALTER TABLE ${ORDERS} MODIFY id bigint`, reasons: [] },
  { migration: `OPTIMIZE TABLE ${ORDERS}`, reasons: [] },
  { migration: `TRUNCATE ${ORDERS}; INSERT INTO ${ORDERS} ${ROWS}`, reasons: [] },
  {
    before: PARTITION,
    migration: `ALTER TABLE ${ORDERS} ADD PARTITION (PARTITION top VALUES LESS THAN (999))`,
    reasons: [],
  },
  {
    before: PARTITION,
    migration: `UPDATE ${ORDERS} SET id = id + 10; ALTER TABLE ${ORDERS} TRUNCATE PARTITION low`,
    reasons: [],
  },
  { migration: CONVERT, reasons: ONE },
  { migration: `DROP TABLE spare; CREATE TABLE spare LIKE ${ORDERS}; ${REPLACE}`, reasons: BOTH },
  { migration: `RENAME TABLE ${ORDERS} TO purchases`, reasons: ['app.purchases, app.за-казы'] },
  {
    migration: `${FILL_SPARE}; RENAME TABLE spare TO purchases; DROP TABLE ${ORDERS}`,
    reasons: ['app.purchases, app.spare, app.за-казы'],
  },
  { before: `${FILL_SPARE} LIMIT 1`, migration: REPLACE, reasons: BOTH },
  {
    before: PARTITION,
    migration: `UPDATE ${ORDERS} SET id = id + 10; ALTER TABLE ${ORDERS} DROP PARTITION low`,
    reasons: ONE,
  },
  {
    before: PARTITION,
    migration: `${FILL_SPARE}; ALTER TABLE ${ORDERS} EXCHANGE PARTITION low WITH TABLE spare`,
    reasons: BOTH,
  },
  { before: 'ALTER TABLE spare PARTITION BY HASH (id) PARTITIONS 2', migration: SWAP, reasons: BOTH },
  { migration: SWAP, reasons: BOTH },
];

/** The values of the table spare do not count, because the application would not find them there. */
function valuesIn(dump: Dump): number {
  succeeded(dump);
  return (
    textOf(dump.file)
      .replace(/^INSERT INTO `spare`[^;]*/gm, '')
      .split('an-order').length - 1
  );
}

async function migrate(fixture: Fixture, engine: Engine, way: Way): Promise<void> {
  const source = await startWithGates(fixture, engine);
  let early!: Dump;
  for (const { before = '', migration, reasons } of MIGRATIONS) {
    const around = async (place: GatePlace) => {
      await source.ask(SCHEMA + before);
      return dumpAround(source, way, place, () => source.ask(migration));
    };
    const late = await around(LATER_DATABASE);
    early = await around(EARLIER_DATABASE);
    deepStrictEqual(
      [migration, valuesIn(early), valuesIn(late), reasonsToRepeat(late), [early, late].flatMap(namedTables)],
      [migration, 3, 3, reasons, []],
    );
    if (reasons.length === 0) {
      expectInLog(early.output, '1412', 'Dumping again, because a migration has made the dump fail.');
    }
  }
  if (way === 'copy') await copyWithoutGlobalPrivileges(source);
  await source.stop();
  strictEqual(await new Server(fixture, engine).askAfterLoad(early, `SELECT COUNT(item) FROM ${ORDERS}`), '3');
}

/** Such a user sees only the creation times of the tables, which must differ by a second. */
async function copyWithoutGlobalPrivileges(source: Server): Promise<void> {
  await source.ask(
    `${SCHEMA} GRANT ALL ON ahead.* TO app; DROP TABLE spare; DO SLEEP(1); CREATE TABLE spare LIKE ${ORDERS}`,
  );
  const dump = await dumpAround(source, 'copy', EARLIER_DATABASE, () => source.ask(SWAP), { SOURCE_USER: 'app' });
  deepStrictEqual([valuesIn(dump), reasonsToRepeat(dump)], [3, BOTH]);
}

async function erasesTraces(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await startWithGates(fixture, engine);
  for (const [first, second] of [
    [SWAP, SWAP],
    [SWAP, `OPTIMIZE TABLE ${ORDERS}, spare`],
    [CONVERT, `ALTER TABLE ${ORDERS} FORCE`],
  ]) {
    await source.ask(SCHEMA);
    const end = await closeGate(source, LATER_DATABASE);
    const dump = dumpAround(source, 'backup', EARLIER_DATABASE, () => source.ask(first));
    await end.untilDumpWaits();
    await source.ask(second);
    await end.open();
    deepStrictEqual([first, second, valuesIn(await dump)], [first, second, 3]);
  }
  await source.stop();
}

const OTHER_TABLE = `CREATE TABLE orders (id int, item text); INSERT INTO orders ${ROWS};`;

async function swapAllDay(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await startWithGates(fixture, engine);
  await source.ask(SCHEMA + OTHER_TABLE);
  const dump = await migrateDuringEachDump(source, [SWAP, SWAP, SWAP]);
  await source.stop();
  deepStrictEqual(reasonsToRepeat(dump), [...BOTH, ...BOTH]);
  await expectNamedEverywhere(fixture, engine, dump, ['app.spare', 'app.за-казы']);
}

async function importBegins(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await startWithGates(fixture, engine);
  await source.ask(SCHEMA + OTHER_TABLE);
  const alone = await dumpAround(source, 'backup', LATER_DATABASE, () => source.ask('TRUNCATE spare; TRUNCATE orders'));
  await source.ask(`INSERT INTO orders ${ROWS}`);
  const repeated = await dumpAround(source, 'backup', LATER_DATABASE, () => source.ask(`${CONVERT}; TRUNCATE orders`));
  await source.stop();
  deepStrictEqual(reasonsToRepeat(alone), []);
  expectInLog(repeated.output, 'empty or gone in the new one: app.orders. The earlier dump therefore stays');
  for (const dump of [alone, { ...repeated, file: `${repeated.file}.dump-1` }]) {
    strictEqual(await new Server(fixture, engine).askAfterLoad(dump, 'SELECT COUNT(*) FROM orders'), '3');
  }
}

async function movesRows(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await startWithGates(fixture, engine);
  const around = async (way: Way, place: GatePlace, migration: string) => {
    await source.ask(`DROP TABLE IF EXISTS orders, ahead.moved; ${SCHEMA} ${OTHER_TABLE}`);
    return dumpAround(source, way, place, () => source.ask(migration));
  };
  const indexed = await around('backup', LATER_DATABASE, 'CREATE INDEX by_id ON orders (id)');
  const copy = await around('copy', LATER_DATABASE, `${CONVERT}; TRUNCATE orders`);
  const moved = await around(
    'backup',
    EARLIER_DATABASE,
    'CREATE TABLE ahead.moved AS SELECT * FROM orders; DROP TABLE orders',
  );
  const emptied = await around('backup', LATER_DATABASE, `${CONVERT}; TRUNCATE orders`);
  await source.stop();
  deepStrictEqual([valuesIn(indexed), reasonsToRepeat(indexed)], [6, []]);
  deepStrictEqual([valuesIn(copy), namedTables(copy)], [6, ONE]);
  // In MySQL, this migration makes the first dump fail.
  const reason = engine === MYSQL ? 'failure' : 'app.orders';
  deepStrictEqual([valuesIn(moved), reasonsToRepeat(moved), namedTables(moved)], [6, [reason], []]);
  const restored = new Server(fixture, engine);
  strictEqual(await restored.askAfterLoad(emptied, 'SELECT COUNT(*) FROM orders'), '0');
  expectInLog(restored.log, 'app.orders. The earlier dump therefore stays beside the backup, with .dump-1 added');
}

/** The second dump fails on a broken view, or on a disk that has room for three dumps of the first one's size. */
async function repeatFails(fixture: Fixture): Promise<void> {
  const source = await startWithGates(fixture, MARIADB);
  const backUpAround = async (statements: string, named: string[]) => {
    await source.ask(SCHEMA);
    const dump = await dumpAround(source, 'backup', LATER_DATABASE, () => source.ask(`${CONVERT}; ${statements}`));
    expectInLog(dump.output, 'so the earlier one is kept');
    deepStrictEqual([valuesIn(dump), namedTables(dump), existsSync(`${dump.file}.next`)], [3, named, false]);
    return dump;
  };
  const { file } = await backUpAround('CREATE VIEW broken AS SELECT id FROM spare; DROP TABLE spare', [
    'app.spare',
    ...ONE,
  ]);
  const disk = source.container.file('/backup');
  runTool('mount', '-t', 'tmpfs', '-o', `size=${3 * statSync(file).size + 20_000}`, 'tmpfs', disk);
  try {
    source.container.addVolume('/backup');
    await backUpAround('CREATE TABLE noise AS SELECT RANDOM_BYTES(1000) AS bytes FROM seq_1_to_5000', ONE);
  } finally {
    runTool('umount', '--lazy', disk);
  }
  await source.stop();
}

function casesOf(engine: Engine): Case[] {
  const of = (behaviour: string, test: Case['test']): Case => ({
    title: `${engine.title}: ${behaviour}`,
    engines: [engine],
    test,
  });
  return [
    ...WAYS.map((way) =>
      of(`a ${way} has all values if a migration runs before or after it reads the table`, (fixture) =>
        migrate(fixture, engine, way),
      ),
    ),
    of('a backup is right although a second migration erases the traces of the first', (fixture) =>
      erasesTraces(fixture, engine),
    ),
    of('moved rows and truncated rows are kept, and a new index causes no repeat', (fixture) =>
      movesRows(fixture, engine),
    ),
    of('tables that are swapped all day are named in every log', (fixture) => swapAllDay(fixture, engine)),
    of('an import that begins during a backup does not cost the rows that were dumped', (fixture) =>
      importBegins(fixture, engine),
    ),
  ];
}

export const MYSQL_MIGRATION_CASES: readonly Case[] = [
  ...[MARIADB, MYSQL].flatMap(casesOf),
  {
    title: 'MariaDB: the first dump stays if its repeat fails or fills the disk',
    engines: [MARIADB],
    test: repeatFails,
  },
];
