import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'assert';
import { factsOf, unlistedChanges } from './facts';
import { LOGIN, NewServer, OldServer, PASSWORD, Fixture, fromServer } from './servers';
import { EVENT_TRIGGER } from './sources';
import { succeeded } from '../../harness/process/execute';
import { waitFor } from '../../harness/process/wait';

const SHOP = { database: { name: 'shop', ...LOGIN } };
const LOCALE = `SELECT datlocprovider, datcollate, pg_encoding_to_char(encoding) FROM pg_database WHERE datname = current_database()`;
const SORTED = "SELECT string_agg(word, '' ORDER BY word) FROM unnest(ARRAY['a', 'ä', 'B']) word";

/** Each client with the statement that lets it write. The last two can only read. */
const CLIENTS = {
  by_role: 'ALTER ROLE by_role NOINHERIT; GRANT editors TO by_role',
  by_view: 'GRANT INSERT ON seen TO by_view',
  by_function: 'GRANT EXECUTE ON FUNCTION add_order TO by_function',
  by_sequence: 'GRANT USAGE ON numbers TO by_sequence',
  reader: 'GRANT SELECT ON orders, seen TO reader',
  monitor: 'GRANT pg_monitor, pg_read_all_data TO monitor',
};

async function asShop(server: NewServer, statements: string): Promise<string> {
  return succeeded(await server.as('shop', 'shop', statements));
}

async function keepsBytes(fixture: Fixture, command: string): Promise<void> {
  const old = await OldServer.start(
    fixture,
    'postgres',
    `CREATE DATABASE bytes TEMPLATE template0 ENCODING SQL_ASCII LOCALE 'C';
     \\connect bytes
     CREATE TABLE raw AS SELECT convert_from('\\xfce4', 'SQL_ASCII') AS word`,
  );
  const server = await NewServer.start(fixture, SHOP, await old.dump(`${command} --username=postgres bytes`));
  const restored = await NewServer.start(fixture, SHOP, await server.backUp());
  strictEqual(await asShop(restored, "SELECT convert_to(word, 'SQL_ASCII') FROM raw"), '\\xfce4');
}

/**
 * The cases that judge.ts does not cover, such as dumps of one database, clients of the old server, and changes to the
 * declaration.
 */
export const CASES: Readonly<Record<string, (fixture: Fixture) => Promise<void>>> = {
  'an archive of a SQL_ASCII database keeps its bytes, also in a later backup': (fixture) =>
    keepsBytes(fixture, 'pg_dump --format=custom'),

  'the SQL of a SQL_ASCII database keeps its bytes, also in a later backup': (fixture) =>
    keepsBytes(fixture, 'pg_dump'),

  'an archive brings the settings and the locale of its database, under another name': async (fixture) => {
    const old = await OldServer.start(
      fixture,
      'postgres',
      `DROP DATABASE postgres; CREATE DATABASE postgres TEMPLATE template0 LOCALE 'de_DE.UTF-8';
       ALTER DATABASE postgres SET search_path = app; ALTER DATABASE postgres SET timezone = 'Europe/Berlin';
       \\connect postgres
       CREATE SCHEMA app; CREATE TABLE app.visits AS SELECT timestamptz '2020-01-01 12:00Z' AS at`,
    );
    const server = await NewServer.start(fixture, SHOP, await old.dump('pg_dump --format=custom --username=postgres'));
    strictEqual(await asShop(server, `TABLE visits; ${LOCALE}`), '2020-01-01 13:00:00+01\nc|de_DE.UTF-8|UTF8');
    strictEqual(await server.sql('postgres', 'SHOW search_path'), '"$user", public');
  },

  'the SQL of one database loads with the event trigger of a superuser that it does not create': async (fixture) => {
    const old = await OldServer.start(fixture, 'shop', `CREATE DATABASE shop;\n\\connect shop\n${EVENT_TRIGGER}`);
    const server = await NewServer.start(fixture, SHOP, await old.dump('pg_dump --username=shop'));
    strictEqual(await asShop(server, 'SELECT evtname, evtowner::regrole FROM pg_event_trigger'), 'watch|postgres');
    match(server.log, /This dump does not have the owner, the locale or the settings of its database/);
  },

  'a backup loads whose event trigger and materialized view have owners that have lost their rights': async (
    fixture,
  ) => {
    const server = await NewServer.start(fixture, SHOP);
    await server.sql(
      'shop',
      `${EVENT_TRIGGER} UPDATE pg_event_trigger SET evtowner = 'shop'::regrole;
       CREATE TABLE orders AS SELECT 1 AS n; CREATE MATERIALIZED VIEW totals AS TABLE orders;
       CREATE ROLE migrator; ALTER TABLE orders OWNER TO shop; ALTER MATERIALIZED VIEW totals OWNER TO migrator`,
    );
    const restored = await NewServer.start(fixture, SHOP, await server.backUp());
    strictEqual(await asShop(restored, 'TABLE orders'), '1');
    match(
      restored.log,
      /In shop, the materialized view public.totals is empty until you refresh it: permission denied/,
    );
  },

  'the restore of a backup keeps rights that the administrator has given by hand': async (fixture) => {
    const server = await NewServer.start(fixture, SHOP);
    await server.sql(
      'shop',
      `ALTER ROLE shop SUPERUSER; CREATE ROLE dba SUPERUSER; CREATE ROLE loader IN ROLE pg_read_server_files;
       CREATE TABLE of_administrator (); ALTER DATABASE postgres OWNER TO dba; ALTER DATABASE postgres SET work_mem = '8MB';
       CREATE ROLE lead CREATEROLE; SET ROLE lead; CREATE ROLE team; GRANT team TO lead`,
    );
    const restored = await NewServer.start(fixture, SHOP, await server.backUp());
    deepStrictEqual(unlistedChanges(await factsOf(server), await factsOf(restored), ''), []);
  },

  'every client that could write blocks the copy, and those that only read do not': async (fixture) => {
    const old = await OldServer.start(
      fixture,
      'postgres',
      `CREATE DATABASE shop;
       \\connect shop
       CREATE TABLE orders (n int); CREATE VIEW seen AS TABLE orders; CREATE SEQUENCE numbers; CREATE ROLE editors; GRANT INSERT ON orders TO editors;
       CREATE FUNCTION add_order() RETURNS void LANGUAGE sql SECURITY DEFINER AS 'INSERT INTO orders VALUES (1)';
       REVOKE ALL ON FUNCTION add_order FROM PUBLIC;
       ${Object.entries(CLIENTS)
         .map(([user, rights]) => `CREATE ROLE ${user} LOGIN PASSWORD '${PASSWORD}'; ${rights};`)
         .join('\n')}`,
    );
    for (const user of Object.keys(CLIENTS)) old.connectIdle(user, 'shop');
    const connected = () => old.sql('postgres', "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
    await waitFor('the clients to connect', 60, async () => (await connected()) === '6', 500);
    const server = await NewServer.declare(fixture, { restoreFrom: fromServer(old) });
    const place = 'in the database shop, from 127.0.0.1, application psql';
    deepStrictEqual((await server.askSource('writers')).split('\n'), [
      `user by_function ${place}, which can call the SECURITY DEFINER function public.add_order()`,
      `user by_role ${place}`,
      `user by_sequence ${place}`,
      `user by_view ${place}`,
    ]);
  },

  'a new server has the declared names, locales and rights, and removing an option revokes only that right': async (
    fixture,
  ) => {
    const database = { name: 'My-Shop', user: 'Shop-App', locale: 'C', ...LOGIN };
    const rights = { superuser: true, createDb: true, memberOf: ['pg_monitor'] };
    // conda-forge's build of Postgres 15 has no ICU.
    const [locale, order] = fixture.newMajor === 15 ? ['C.UTF-8', 'Baä'] : ['sv-SE', 'aBä'];
    const added = { user: 'Crm-App', locale, ...LOGIN };
    const server = await NewServer.start(fixture, {
      database: { ...database, ...rights },
      add: (db) => db.addDatabase('My-Crm', { ...added, ...rights }).addReadOnlyUser('Crm-Reports', LOGIN),
    });
    await server.runJob();
    strictEqual(succeeded(await server.as('Shop-App', 'My-Shop', SORTED)), 'Baä');
    strictEqual(succeeded(await server.as('Crm-Reports', 'My-Crm', SORTED)), order);
    const held = `SELECT rolsuper, rolcreatedb, ARRAY(SELECT roleid::regrole FROM pg_auth_members WHERE member = own.oid ORDER BY 1)
      FROM pg_roles own WHERE rolname LIKE '%-App'`;
    strictEqual(await server.sql('postgres', held), 't|t|{pg_monitor}\nt|t|{pg_monitor}');

    await server.sql('postgres', 'CREATE ROLE by_hand ROLE "Shop-App", "Crm-App"');
    await server.restart({ database, add: (db) => db.addDatabase('My-Crm', added) });
    await server.whenLogged('The role Shop-App is no longer a member of pg_monitor');
    await server.runJob();
    strictEqual(await server.sql('postgres', held), 'f|f|{by_hand}\nf|f|{by_hand}');
  },

  'a start logs a changed collation version, and the repair that it names ends that': async (fixture) => {
    const server = await NewServer.start(fixture, SHOP);
    await asShop(server, "CREATE TABLE words (word text PRIMARY KEY); INSERT INTO words VALUES ('a')");
    doesNotMatch(server.log, /of its collation/);
    await server.sql('postgres', "UPDATE pg_database SET datcollversion = '2.28' WHERE datname = 'shop'");
    await server.restart(SHOP);
    await server.whenLogged('The database shop was created with version 2.28 of its collation');
    const [, reindex, refresh] = /run (REINDEX .*), and then (ALTER .* VERSION)\./.exec(server.log)!;
    await server.sql('shop', `${reindex}; ${refresh}`);
    strictEqual(await asShop(server, 'TABLE words'), 'a');
  },
};
