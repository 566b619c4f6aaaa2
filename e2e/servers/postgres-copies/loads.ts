import { doesNotMatch, match, strictEqual } from 'assert';
import { mkdirSync } from 'fs';
import { Fixture, NewServer, PASSWORD } from './servers';
import { succeeded } from '../../harness/process/execute';

type Cases = Readonly<Record<string, (fixture: Fixture) => Promise<void>>>;

const FILLED_VIEWS = "SELECT string_agg(matviewname, ' ' ORDER BY matviewname) FROM pg_matviews WHERE ispopulated";

/** pgvector needs about 100 MB to build this index. The rows repeat, so that the build is quick. */
const LARGE_INDEX = `CREATE EXTENSION vector;
  CREATE TABLE items AS SELECT id, ARRAY[id % 3, 1]::vector(2) AS embedding FROM generate_series(1, 12000) id;
  SET maintenance_work_mem = '256MB';
  CREATE INDEX nearest ON items USING ivfflat (embedding vector_l2_ops) WITH (lists = 1800);
  COMMENT ON INDEX nearest IS 'for searches'`;

/** Materialized views that read the database `remote` of this server over the network, and one that runs a program. */
function foreignViews({ port }: NewServer): string {
  return `CREATE DATABASE remote;
    \\connect remote
    CREATE TABLE prices AS SELECT 7 AS price;
    \\connect postgres
    CREATE EXTENSION postgres_fdw; CREATE EXTENSION dblink; CREATE EXTENSION file_fdw;
    CREATE SERVER live FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '127.0.0.1', port '${port}', dbname 'remote');
    CREATE USER MAPPING FOR postgres SERVER live OPTIONS (user 'postgres', password '${PASSWORD}');
    CREATE FOREIGN TABLE prices (price int) SERVER live;
    CREATE MATERIALIZED VIEW by_table AS TABLE prices;
    CREATE MATERIALIZED VIEW by_dblink AS
      SELECT * FROM dblink('host=127.0.0.1 port=${port} dbname=remote user=postgres password=${PASSWORD}', 'TABLE prices') AS (price int);
    CREATE SERVER programs FOREIGN DATA WRAPPER file_fdw;
    CREATE FOREIGN TABLE printed (price int) SERVER programs OPTIONS (program 'echo 7');
    CREATE MATERIALIZED VIEW by_program AS TABLE printed;`;
}

/** Backups that are hard to load, and what a load says about them. */
export const LOAD_CASES: Cases = {
  'a backup loads although materialized views cannot be refreshed, and the log names each': async (fixture) => {
    const server = await NewServer.start(fixture, {});
    await server.sql(
      'postgres',
      `CREATE TABLE stock AS SELECT 1 AS n;
       CREATE MATERIALIZED VIEW healthy AS TABLE stock;
       CREATE MATERIALIZED VIEW "Ratio's" AS SELECT 1 / n AS ratio FROM stock;
       CREATE MATERIALIZED VIEW dependent AS TABLE "Ratio's";
       CREATE MATERIALIZED VIEW distinct_stock AS TABLE stock; CREATE UNIQUE INDEX ON distinct_stock (n);
       CREATE FUNCTION checked(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN ASSERT n > 0; RETURN n; END';
       CREATE MATERIALIZED VIEW asserted AS SELECT checked(n) FROM stock;
       INSERT INTO stock VALUES (0), (0)`,
    );
    const restored = await NewServer.start(fixture, {}, await server.backUp());
    strictEqual(await restored.sql('postgres', `SELECT count(*) FROM stock; ${FILLED_VIEWS}`), '3\nhealthy');
    for (const view of [`"Ratio's"`, 'dependent', 'distinct_stock', 'asserted']) {
      match(
        restored.log,
        new RegExp(`In postgres, the materialized view public.${view} is empty until you refresh it`),
      );
    }
  },

  'a backup loads although a view selects from itself, and the other views stay as they are': async (fixture) => {
    const server = await NewServer.start(fixture, {});
    await server.sql(
      'postgres',
      `CREATE VIEW healthy AS SELECT E'first;\\nsecond' AS lines;
       CREATE VIEW loop AS SELECT 1 AS n; CREATE VIEW dependent AS TABLE loop; GRANT SELECT ON loop TO PUBLIC;
       CREATE OR REPLACE VIEW loop AS SELECT n FROM loop WHERE n > 0`,
    );
    const restored = await NewServer.start(fixture, {}, await server.backUp());
    strictEqual(await restored.sql('postgres', 'TABLE healthy'), 'first;\nsecond');
    match(restored.log, /the view public.loop is empty and has no columns[^]*the view public.dependent is empty/);
  },

  'a trial reaches no foreign server, and a real restore works with and without that server': async (fixture) => {
    const live = await NewServer.start(fixture, { settings: { log_connections: 'on' } });
    await live.sql('postgres', foreignViews(live));
    const backup = await live.backUp();
    const logins = () => live.log.match(/connection authorized: .* database=remote/g)!.length;
    const loginsBefore = logins();

    const trialLog = await (await NewServer.declare(fixture, {})).tryRestore(backup);
    strictEqual(logins(), loginsBefore);
    match(trialLog, /A server has started from/);
    for (const view of ['by_table', 'by_dblink', 'by_program']) {
      match(trialLog, new RegExp(`the materialized view public.${view} is empty`));
    }

    const besideLive = await NewServer.start(fixture, {}, backup);
    strictEqual(await besideLive.sql('postgres', FILLED_VIEWS), 'by_dblink by_program by_table');
    await live.stop();
    const alone = await NewServer.start(fixture, {}, backup);
    strictEqual(await alone.sql('postgres', FILLED_VIEWS), 'by_program');
    strictEqual(await alone.sql('remote', 'TABLE prices'), '7');
  },

  'a rollback keeps the settings of ALTER SYSTEM, which the backup names as left out': async (fixture) => {
    const server = await NewServer.start(fixture, {});
    await server.sql('postgres', "ALTER SYSTEM SET timezone = 'Asia/Tokyo'; CREATE TABLE kept ()");
    const backup = await server.backUp();
    match(server.backupLog, /leaves out these settings of ALTER SYSTEM: timezone\./i);
    await server.sql('postgres', 'CREATE TABLE abandoned ()');
    await server.stop();
    const log = await server.rollBack(backup);
    doesNotMatch(log, /No member has data/);
    await server.start();
    strictEqual(
      await server.sql('postgres', 'SHOW timezone; SELECT relname FROM pg_stat_user_tables'),
      'Asia/Tokyo\nkept',
    );
  },

  'a rollback leaves out the settings of ALTER SYSTEM if the server could not start with them': async (fixture) => {
    const server = await NewServer.start(fixture, {});
    const backup = await server.backUp();
    succeeded(
      await server.container.exec(['sh', '-c', `echo 'removed_setting = 1' >> ${server.data}/postgresql.auto.conf`]),
    );
    await server.stop();
    match(await server.rollBack(backup), /The settings of ALTER SYSTEM are not kept/);
    await server.start();
  },
};

/** These need pgvector, which only the Debian image has. */
export const VECTOR_CASES: Cases = {
  'a backup loads whose ivfflat index needs more memory than the server is configured with': async (fixture) => {
    const server = await NewServer.start(fixture, {});
    await server.sql('postgres', LARGE_INDEX);
    const restored = await NewServer.declare(fixture, {});
    mkdirSync(restored.container.file('/sys/fs/cgroup'), { recursive: true });
    restored.container.write('/sys/fs/cgroup/memory.max', `${384 * 1024 * 1024}\n`);
    restored.receive(await server.backUp());
    await restored.start();
    const index = "SELECT indisvalid, obj_description(indexrelid) FROM pg_index WHERE indexrelid = 'nearest'::regclass";
    strictEqual(await restored.sql('postgres', index), 't|for searches');
    match(restored.log, /In postgres, the index nearest needs more memory/);
  },
};
