import { deepStrictEqual, doesNotMatch, strictEqual } from 'assert';
import { Catalog, mySqlCatalog, postgresCatalog, redisCatalog, sqlFile } from './catalogs';
import { Engine, MARIADB, MYSQL, POSTGRES_WITH_EXTENSIONS, REDIS } from './engines';
import { Case, Fixture, Server, WAYS, Way, expectInLog } from './server';
import type { Variables } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';

interface RoundTrip {
  readonly engine: Engine;
  readonly settings: Variables;
  /** Statements that fill an ordinary server, about which a backup has nothing to say. */
  readonly ordinary: string;
  readonly objects: string;
  readonly catalog: (server: Server) => Promise<Catalog>;
  /** Every subject that differs after the round trip, with the text by which the log names it. */
  readonly differences: (way: Way) => Readonly<Record<string, string>>;
  /** Texts about what changes its meaning, although it looks the same. */
  readonly alsoLogged?: readonly string[];
}

const POSTGRES_TRIP: RoundTrip = {
  engine: POSTGRES_WITH_EXTENSIONS,
  settings: { wal_level: 'logical', max_prepared_transactions: '1', array_nulls: 'off', xmloption: 'document' },
  ordinary: `CREATE EXTENSION pg_trgm; CREATE TABLE users (name text, parts text[] GENERATED ALWAYS AS (show_trgm(name)) STORED);
    SELECT pg_create_physical_replication_slot('member_1')`,
  objects: sqlFile('postgres-objects'),
  catalog: postgresCatalog,
  differences: (way) => ({
    'altered setting random_page_cost':
      way === 'backup' ? 'ALTER SYSTEM: random_page_cost.' : 'what ALTER SYSTEM has set',
    'database template1': 'leaves out the privileges on the database template1.',
    'extension citext in app': 'leaves out the owner app of the extension citext in app',
    'prepared transaction undecided': 'leaves out the prepared transaction undecided.',
    'settings of - in -': 'leaves out the setting lock_timeout of ALTER ROLE ALL.',
    'settings of - in template1': 'leaves out the setting work_mem of the database template1.',
    'slot changes': 'leaves out the replication slot changes.',
    'subscription prices': 'the subscription prices',
    'table public.bills in app': 'the generated column public.bills.total in app',
    ...(way === 'copy' && {
      'table public.inherited in template1': 'leaves out the objects in the database template1.',
    }),
  }),
  alsoLogged: ['the column public.outbox.written in app', 'the column public.outbox.earlier in app'],
};

const CHANGED = 'this dump changes values of these columns: ';
const GENERATED_VALUES = ['app.imports.day', 'app.sales.day'];
/** The sequence and the system-versioned table of MariaDB leave all rows to the dump program. */
const VALUES_OF_MARIADB = ['app.forecasts.sky', 'app.places.longitude', ...GENERATED_VALUES];
const ACCEPTING = { workload: { acknowledge: { 'server-backup-changed-values': 'the test looks for them' } } };

const changedValues = (columns: readonly string[]) =>
  Object.fromEntries(columns.map((column) => [`values of ${column}`, column]));

const MYSQL_TRIP: RoundTrip = {
  engine: { ...MYSQL, props: ACCEPTING },
  settings: { 'default-time-zone': 'Europe/Berlin' },
  ordinary:
    "CREATE TABLE users (name varchar(9) CHARACTER SET ascii, kind enum('a', 'b'), at timestamp NULL, size int AS (LENGTH(name)) STORED)",
  objects: sqlFile('mysql-objects'),
  catalog: mySqlCatalog,
  differences: () => ({
    ...changedValues(GENERATED_VALUES),
    'setting max_heap_table_size': 'SET PERSIST: max_heap_table_size.',
  }),
  alsoLogged: [CHANGED],
};

const MARIADB_TRIP: RoundTrip = {
  ...MYSQL_TRIP,
  engine: { ...MARIADB, props: ACCEPTING },
  objects: sqlFile('mysql-objects') + sqlFile('mariadb-objects'),
  differences: () => ({ ...changedValues(VALUES_OF_MARIADB), 'default of app.queue.icon': 'app.queue.icon' }),
};

const REDIS_TRIP: RoundTrip = {
  engine: REDIS,
  settings: { 'enable-debug-command': 'yes' },
  ordinary: 'set greeting hello',
  objects: String.raw`set session "\x00\r\n\xfe" pxat 4000000000000
    hset cart tea 1 milk 2
    hpexpireat cart 4000000000000 fields 1 milk
    lpush queue one two
    sadd tags 7 red
    zadd ranks -inf last 0.3 first
    xadd jobs 5-0 dish soup
    xadd jobs 6-0 dish pie
    xgroup create jobs cooks 0
    xreadgroup group cooks ann count 1 streams jobs >
    function load "#!lua name=quiz\nredis.register_function('answer', function() return 42 end)"
    acl setuser reporter on >word ~* +@read
    acl setuser db-1-0a1b2c3d on >word +psync
    select 15
    set far away`,
  catalog: redisCatalog,
  differences: (way) => ({ 'acl users': `The ${way} leaves out these ACL users: reporter.` }),
};

function changedSubjects(before: Catalog, after: Catalog): string[] {
  const subjects = new Set([...before.keys(), ...after.keys()]);
  return [...subjects].filter((subject) => before.get(subject) !== after.get(subject)).sort();
}

async function makeRoundTrips(fixture: Fixture, trip: RoundTrip): Promise<void> {
  const { engine, settings, catalog, differences, alsoLogged = [] } = trip;
  const source = await new Server(fixture, engine, settings).start();
  await source.ask(trip.ordinary);
  const ordinaryLog = succeeded(await source.dump('backup'));
  // The programs of Redis always report their progress.
  if (engine === REDIS) doesNotMatch(ordinaryLog, /leaves out/);
  else strictEqual(ordinaryLog, '');

  doesNotMatch(await source.ask(trip.objects), /^ERROR/m);
  const before = await catalog(source);
  const dumps = { backup: await source.dump('backup'), copy: await source.dump('copy') };
  await source.stop();
  for (const way of WAYS) {
    const server = await new Server(fixture, engine, settings).start(dumps[way]);
    const after = await catalog(server);
    await server.stop();
    const changed = changedSubjects(before, after);
    const unexpected = changed.filter((subject) => !(subject in differences(way)));
    deepStrictEqual(
      unexpected.map((subject) => [way, before.get(subject), after.get(subject)]),
      [],
    );
    deepStrictEqual(changed, Object.keys(differences(way)).sort());
    expectInLog(dumps[way].output, ...Object.values(differences(way)), ...alsoLogged);
    fixture.report(
      `${changed.length} of ${before.size} subjects differ after the ${way}, which has logged:\n${dumps[way].output}`,
    );
  }
}

export const OBJECT_CASES: readonly Case[] = [POSTGRES_TRIP, MARIADB_TRIP, MYSQL_TRIP, REDIS_TRIP].map((trip) => ({
  title: `${trip.engine.title}: every kind of object comes back from a backup and from a copy, or the log names it`,
  engines: [trip.engine],
  test: (fixture) => makeRoundTrips(fixture, trip),
}));
