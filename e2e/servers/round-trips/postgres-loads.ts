import { match, rejects, strictEqual } from 'assert';
import { copyFileSync } from 'fs';
import { POSTGRES, POSTGRES_18, POSTGRES_WITH_REPACK } from './engines';
import { Case, Dump, Fixture, Server, expectInLog } from './server';
import { execute, succeeded } from '../../harness/process/execute';
import { waitFor } from '../../harness/process/wait';
import { releasedLibrary } from '../../package/release/released-sources';
import { filledIn, pageBlock } from '../../scenarios/servers/faults/page-commands';

const PAGE = '../reference/backups-and-restores.md';
const SPACE = '/var/lib/postgresql/space';

async function loadsTablespaces(fixture: Fixture): Promise<void> {
  // Existing backups must load too, so the last release makes this one.
  const source = await new Server({ ...fixture, library: releasedLibrary('0.10.0') }, POSTGRES).start();
  succeeded(await source.container.exec(['mkdir', SPACE]));
  await source.ask(`CREATE TABLESPACE "Fast; disk" LOCATION '${SPACE}' WITH (seq_page_cost = 2);
    GRANT CREATE ON TABLESPACE "Fast; disk" TO app; COMMENT ON TABLESPACE "Fast; disk" IS E'two\\nlines';
    CREATE DATABASE other TABLESPACE "Fast; disk"; ALTER DATABASE app SET default_tablespace = "Fast; disk";
    CREATE TABLE notes TABLESPACE "Fast; disk" AS SELECT 'SET default_tablespace = fast;' AS note; CREATE INDEX ON notes (note) TABLESPACE "Fast; disk"`);
  const dump = await source.dump('backup');
  await source.stop();
  const query = "SELECT note, coalesce(tablespace, 'default') FROM notes, pg_tables WHERE tablename = 'notes'";

  const without = new Server(fixture, POSTGRES);
  match(await without.askAfterLoad(dump, query), /^SET default_tablespace = fast;\tdefault$/m);
  expectInLog(without.log, 'The tablespace "Fast; disk" is not created');
  const withDirectory = new Server(fixture, POSTGRES);
  succeeded(await withDirectory.container.exec(['mkdir', SPACE]));
  strictEqual(await withDirectory.askAfterLoad(dump, query), 'SET default_tablespace = fast;\tFast; disk');
}

async function loadsDefaultRole(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask('CREATE EXTENSION dblink; CREATE TABLE of_postgres AS SELECT 7; ALTER DATABASE app SET role = app');
  const dumps = [await source.dump('backup'), await source.dump('copy')];
  await source.stop();
  for (const dump of dumps) {
    const answer = await new Server(fixture, POSTGRES).askAfterLoad(
      dump,
      'SELECT current_user; SET role = none; TABLE of_postgres',
    );
    strictEqual(answer, 'app\n7');
  }
  expectInLog(await new Server(fixture, POSTGRES).tryRestore(dumps[0]), 'Tables in the database app: 1');
}

async function copiesColumnVersions(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(`CREATE TABLE a_first (n int); COMMENT ON TABLE a_first IS E'Fill it with\\nCOPY a_first FROM stdin;\\n';
    CREATE TABLE notes AS SELECT 1 AS id, 2 AS "Odd name";
    ALTER TABLE notes ALTER id SET (n_distinct = -0.5), ALTER "Odd name" SET (n_distinct = 5, n_distinct_inherited = 6);
    ALTER TABLE notes ALTER id TYPE int; CREATE VIEW shown AS TABLE notes; CREATE TYPE pair AS (a int, b int);
    CREATE FOREIGN DATA WRAPPER nothing; CREATE SERVER far FOREIGN DATA WRAPPER nothing; CREATE FOREIGN TABLE remote (n int) SERVER far;
    CREATE TABLE statements AS SELECT 'ALTER TABLE ONLY t ALTER COLUMN c SET (pg_attver=1);' AS text; CREATE MATERIALIZED VIEW kept AS TABLE notes`);
  const options =
    "SELECT attoptions FROM pg_attribute WHERE attrelid = 'notes'::regclass AND attnum > 0 ORDER BY attnum";
  match(await source.ask(options), /pg_attver=/);
  const target = new Server(fixture, POSTGRES_18);
  const dump = await target.dump('copy');
  await source.stop();
  strictEqual(
    await target.askAfterLoad(dump, `${options}; TABLE kept; TABLE statements`),
    '{n_distinct=-0.5}\n{n_distinct=5,n_distinct_inherited=6}\n1\t2\nALTER TABLE ONLY t ALTER COLUMN c SET (pg_attver=1);',
  );
}

/** Each table has one row that the named constraint refuses during a load. */
const VIOLATIONS: Readonly<Record<string, string>> = {
  posts_author_fkey: 'CREATE TABLE posts (author int REFERENCES users); INSERT INTO posts VALUES (9)',
  Likes_fkey: `CREATE TABLE likes (author int CONSTRAINT "Likes_fkey" REFERENCES users) PARTITION BY LIST (author);
    CREATE TABLE all_likes PARTITION OF likes DEFAULT; INSERT INTO likes VALUES (9)`,
  tokens_expires_check:
    'CREATE TABLE tokens (expires timestamptz CHECK (CASE WHEN expires >= now() THEN true ELSE false END)); INSERT INTO tokens VALUES (now())',
  blocks_height_check: `CREATE TABLE blocks (height int); CREATE FUNCTION fits(int) RETURNS bool LANGUAGE sql AS 'SELECT count(*) < $1 FROM blocks';
    ALTER TABLE blocks ADD CHECK (fits(height)); INSERT INTO blocks VALUES (1)`,
};

async function loadsAfterRepair(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES).start();
  await source.ask(
    `SET session_replication_role = replica; CREATE TABLE users (id int PRIMARY KEY CHECK (id > 0)); ${Object.values(VIOLATIONS).join(';')}`,
  );
  const dump = await source.dump('backup');
  await source.stop();
  const refusing = new Server(fixture, POSTGRES);
  await rejects(refusing.start(dump), /The backup cannot be restored/);
  await refusing.stop();

  const { folder } = fixture.run;
  copyFileSync(dump.file, folder.file('broken.sql.gz'));
  const steps = filledIn(pageBlock(PAGE, 'relax-constraints'), 'prod', { NAMES: Object.keys(VIOLATIONS).join('|') });
  succeeded(await execute(['env', '-C', folder.path, 'sh', '-ec', steps], process.env));
  const mended: Dump = { ...dump, file: folder.file('mended.sql.gz') };
  const server = await new Server(fixture, POSTGRES).start(mended);
  strictEqual(await server.ask('SELECT count(*) FROM posts, likes, tokens, blocks'), '1');
  await rejects(server.ask('INSERT INTO users VALUES (0)'), /users_id_check/);
  await rejects(server.ask('INSERT INTO posts VALUES (8)'), /posts_author_fkey/);
  await server.ask('DELETE FROM posts; ALTER TABLE posts VALIDATE CONSTRAINT posts_author_fkey');
  await server.stop();
}

/** The check for migrations covers the same databases as this list of omissions. */
async function checksBuiltInDatabases(fixture: Fixture): Promise<void> {
  const server = await new Server(fixture, POSTGRES).start();
  const logOfBackup = async () => succeeded(await server.dump('backup'));
  await server.ask('DROP DATABASE app; GRANT CREATE ON DATABASE postgres TO app', 'postgres');
  strictEqual(await logOfBackup(), '');

  await server.ask('CREATE TABLE events (id xid8)', 'template1');
  await server.ask('SET ROLE app; CREATE EXTENSION citext', 'postgres');
  expectInLog(await logOfBackup(), 'public.events.id in template1', 'the extension citext in postgres');

  succeeded(await server.container.exec(['mkdir', SPACE]));
  await server.ask(`DROP EXTENSION citext; CREATE TABLESPACE fast LOCATION '${SPACE}'`, 'postgres');
  await server.ask('CREATE TABLE events (id xid8) TABLESPACE fast', 'postgres');
  expectInLog(await logOfBackup(), 'public.events.id in postgres');
  await server.stop();
}

async function loadsDuringRepack(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, POSTGRES_WITH_REPACK).start();
  await source.ask(`CREATE EXTENSION pg_repack; CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1);
    CREATE TRIGGER own BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()`);
  // pg_repack waits for older transactions after it has created its trigger.
  const older = await source.hold('BEGIN', 'app');
  const repack = source.container.exec(['pg_repack', '--dbname=app', '--table=orders']);
  await waitFor('the trigger', 60, async () => (await source.ask('SELECT count(*) FROM pg_trigger')) === '2');
  const dumps = [await source.dump('backup'), await source.dump('copy')];
  await older.stop();
  succeeded(await repack);
  await source.stop();
  for (const dump of dumps) {
    const target = new Server(fixture, POSTGRES_WITH_REPACK);
    const statements = 'INSERT INTO orders VALUES (2); TABLE orders; SELECT tgname FROM pg_trigger';
    strictEqual(await target.askAfterLoad(dump, statements), '1\n2\nown');
    expectInLog(target.log, 'In app, the trigger repack_trigger on public.orders is dropped');
  }
}

export const POSTGRES_LOAD_CASES: readonly Case[] = [
  {
    title: 'Postgres: a table that was dumped during pg_repack accepts writes after a restore',
    engines: [POSTGRES_WITH_REPACK],
    test: loadsDuringRepack,
  },
  {
    title: 'Postgres: a backup also checks the databases postgres and template1 once they are in use',
    engines: [POSTGRES],
    test: checksBuiltInDatabases,
  },
  {
    title: 'Postgres: a backup with a tablespace loads, and keeps it if its directory exists',
    engines: [POSTGRES],
    test: loadsTablespaces,
  },
  {
    title: 'Postgres: a database with SET role is dumped and loaded, and keeps that setting',
    engines: [POSTGRES],
    test: loadsDefaultRole,
  },
  {
    title: 'Postgres: a copy from 17.12 loads into 18.6, and keeps the options of its columns',
    engines: [POSTGRES, POSTGRES_18],
    test: copiesColumnVersions,
  },
  {
    title: 'Postgres: the steps of the manual load all rows of a backup in which some violate their constraints',
    engines: [POSTGRES],
    test: loadsAfterRepair,
  },
];
