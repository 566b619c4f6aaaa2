import { doesNotMatch, match, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { Chart } from 'cdk8s';
import { ADMIN_PASSWORD, LocalServer, secret } from './local-server';
import { Postgres, SqlServerProps } from '../../../src';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { Outcome, execute, succeeded } from '../../harness/process/execute';
import { freePort } from '../../harness/process/ports';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { NOT_ROOT, linkFirstPlace } from '../../linter/settings/postgres';
import { AWKWARD_PASSWORD } from '../../scenarios/support/secrets';

const SECRETS = { shop: AWKWARD_PASSWORD, crm: 'crm', bi: 'bi', old: 'new', order: 'order' };

export class LocalPostgres extends LocalServer<Postgres> {
  public static async start(run: Run, version: string): Promise<LocalPostgres> {
    const installed = condaPackages(`postgresql=${version}`);
    linkFirstPlace(installed);
    const variables = { PATH: `${installed}/bin:${process.env.PATH}`, PGPORT: `${await freePort()}`, LC_ALL: 'C' };
    const server = new LocalPostgres(run, `postgres-${version}`, variables);
    await server.create(join(installed, 'bin'));
    return server;
  }

  public process!: RunningProcess;

  public get port(): string {
    return this.variables.PGPORT!;
  }

  public as(user: string, password: string, database: string, statements: string): Promise<Outcome> {
    const psql = ['psql', '-XAtqw', '-v', 'ON_ERROR_STOP=1', '-h', '127.0.0.1', '-U', user, '-d', database];
    return execute(psql, { ...this.variables, PGPASSWORD: password }, statements);
  }

  public async asAdministrator(database: string, statements: string): Promise<string> {
    return succeeded(await this.as('postgres', ADMIN_PASSWORD, database, statements));
  }

  protected declare(chart: Chart, props: Omit<SqlServerProps, 'version'>): Postgres {
    return new Postgres(chart, 'db', { version: '17.10', ...props });
  }

  private async create(bin: string): Promise<void> {
    const [data, password] = [join(this.folder, 'data'), join(this.folder, 'password')];
    writeFileSync(password, ADMIN_PASSWORD);
    const options = ['--no-sync', '--no-locale', '-EUTF8', '-Upostgres', '-Ascram-sha-256', `--pwfile=${password}`];
    runTool('env', ...NOT_ROOT, join(bin, 'initdb'), ...options, data);
    const settings = [`--port=${this.port}`, '--listen_addresses=127.0.0.1', '--unix_socket_directories='];
    const command = [...NOT_ROOT, join(bin, 'postgres'), '-D', data, ...settings, '--fsync=off', '--log_statement=all'];
    this.process = this.run.processes.start(`postgres-${this.port}`, 'env', command, { graceSeconds: 0 });
    await waitFor('Postgres to start', 120, () => this.asAdministrator('postgres', 'SELECT 1'), 500);
  }
}

function usual(db: Postgres): void {
  db.addDatabase('shop', { ...secret('shop'), extensions: ['citext', 'earthdistance'] }).addReadOnlyUser(
    'bi',
    secret('bi'),
  );
  db.addDatabase('crm', secret('crm'));
}

/** Objects of every kind that a migration may alter or drop. */
const OLD_SCHEMA = `
  CREATE EXTENSION citext; CREATE SCHEMA billing; CREATE SEQUENCE loose;
  CREATE TYPE mood AS ENUM ('a'); CREATE TYPE pair AS (a int); CREATE TYPE span AS RANGE (subtype = int); CREATE DOMAIN positive AS int;
  CREATE TABLE "Old Orders" (id serial PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY, name citext);
  CREATE TABLE billing.parts (n int) PARTITION BY RANGE (n); CREATE TABLE billing.low PARTITION OF billing.parts DEFAULT;
  CREATE VIEW seen AS SELECT 1 AS a; CREATE MATERIALIZED VIEW kept AS SELECT 1 AS a; CREATE STATISTICS both_ ON id, n FROM "Old Orders";
  CREATE FUNCTION plus(int, int) RETURNS int LANGUAGE sql RETURN $1 + $2; CREATE PROCEDURE nothing() LANGUAGE sql AS '';
  CREATE AGGREGATE total(int) (sfunc = plus, stype = int); CREATE AGGREGATE rows_(*) (sfunc = int8inc, stype = int8, initcond = 0);
  CREATE OPERATOR #+# (leftarg = int, rightarg = int, function = plus); CREATE COLLATION plain FROM "C";
  CREATE TEXT SEARCH CONFIGURATION words (copy = simple); SELECT lo_create(77);
  INSERT INTO "Old Orders" (name) VALUES ('first');`;
const MIGRATION = `
  INSERT INTO "Old Orders" (name) VALUES ('second'); ALTER TABLE "Old Orders" ADD note text; CREATE TABLE billing.more (); CREATE TABLE more ();
  ALTER TYPE mood ADD VALUE 'b'; REFRESH MATERIALIZED VIEW kept; SELECT FROM lo_unlink(77);
  DROP TABLE billing.low, billing.parts; INSERT INTO of_admin DEFAULT VALUES; DROP SEQUENCE loose; DROP TYPE pair, span; DROP DOMAIN positive; DROP VIEW seen; DROP STATISTICS both_;
  DROP OPERATOR #+# (int, int); DROP AGGREGATE total(int), rows_(*); DROP ROUTINE plus, nothing; DROP COLLATION plain; DROP TEXT SEARCH CONFIGURATION words;
  SELECT string_agg(name, ' ' ORDER BY id) FROM "Old Orders";`;

/** The cases run in this order on one server. */
export const POSTGRES_CASES: Readonly<Record<string, (server: LocalPostgres) => Promise<void>>> = {
  'an owner can create tables with its extensions, and no log has its password': async (server) => {
    doesNotMatch(succeeded(await server.runJob(usual, SECRETS)), /POD_NAME/);
    const statements =
      "CREATE TABLE orders (id serial, name citext); INSERT INTO orders (name) VALUES ('A'); SELECT name = 'a' FROM orders";
    strictEqual(succeeded(await server.as('shop', SECRETS.shop, 'shop', statements)), 't');
    doesNotMatch(server.process.log, /POD_NAME/);
  },

  'a reader sees later tables and schemas, and changes nothing': async (server) => {
    succeeded(await server.as('shop', SECRETS.shop, 'shop', 'CREATE SCHEMA later; CREATE TABLE later.t AS SELECT 7'));
    strictEqual(succeeded(await server.as('bi', 'bi', 'shop', 'SELECT * FROM orders, later.t')), '1|A|7');
    for (const write of [
      'DELETE FROM orders',
      "SELECT nextval('orders_id_seq')",
      'CREATE TABLE t ()',
      'CREATE SCHEMA s',
    ]) {
      match((await server.as('bi', 'bi', 'shop', write)).output, /permission denied/);
    }
  },

  'users cannot enter other added databases': async (server) => {
    match((await server.as('crm', 'crm', 'shop', 'SELECT 1')).output, /permission denied for database "shop"/);
    match((await server.as('bi', 'bi', 'crm', 'SELECT 1')).output, /permission denied for database "crm"/);
  },

  'another run changes nothing, and respects what owner and administrator have done since': async (server) => {
    await server.asAdministrator('shop', 'CREATE TABLE audit (); REVOKE SELECT ON later.t FROM bi');
    const nextTransaction = () => server.asAdministrator('postgres', 'SELECT pg_snapshot_xmax(pg_current_snapshot())');
    const before = await nextTransaction();
    succeeded(await server.runJob(usual, SECRETS));
    strictEqual(await nextTransaction(), before);
    match((await server.as('shop', SECRETS.shop, 'shop', 'TABLE audit')).output, /permission denied/);
    match((await server.as('bi', 'bi', 'shop', 'TABLE later.t')).output, /permission denied/);
  },

  'a changed password replaces the old one': async (server) => {
    succeeded(await server.runJob(usual, { ...SECRETS, crm: 'changed' }));
    succeeded(await server.as('crm', 'changed', 'crm', 'SELECT 1'));
    match((await server.as('crm', 'crm', 'crm', 'SELECT 1')).output, /password authentication failed/);
  },

  'a missing extension or an empty password fails the Job, and the other databases are set up': async (server) => {
    const add = (db: Postgres) => {
      db.addDatabase('first', { ...secret('crm'), extensions: ['absent'] });
      db.addDatabase('second', secret('empty'));
      // The name is an SQL keyword, so it must be quoted.
      db.addDatabase('order', secret('order'));
    };
    const { ok: hasSucceeded, output } = await server.runJob(add, { ...SECRETS, empty: '' });
    strictEqual(hasSucceeded, false);
    match(output, /extension "absent" is not available[^]*second is empty[^]*first in first; second in second;/);
    strictEqual((await server.as('first', 'crm', 'first', 'SELECT 1')).ok, false);
    succeeded(await server.as('order', 'order', 'order', 'CREATE TABLE t ()'));
  },

  'a database whose creation was interrupted is closed to others by the next run': async (server) => {
    await server.asAdministrator(
      'postgres',
      'CREATE ROLE half; CREATE DATABASE half OWNER half ALLOW_CONNECTIONS false CONNECTION LIMIT 0',
    );
    succeeded(await server.runJob((db) => db.addDatabase('half', secret('crm')), SECRETS));
    match((await server.as('bi', 'bi', 'half', 'SELECT 1')).output, /permission denied for database "half"/);
  },

  'a restored database of the administrator can be migrated by its user, who is no longer a superuser': async (
    server,
  ) => {
    await server.asAdministrator(
      'postgres',
      `CREATE ROLE old SUPERUSER CREATEROLE PASSWORD 'old' VALID UNTIL '2020-01-01'; CREATE ROLE admin; CREATE ROLE auth;
       GRANT postgres, pg_read_all_data, shop TO old; CREATE DATABASE old; CREATE ROLE writer LOGIN REPLICATION;
       CREATE ROLE editors ROLE writer`,
    );
    await server.asAdministrator(
      'old',
      `${OLD_SCHEMA} CREATE TABLE of_admin (); ALTER TABLE of_admin OWNER TO admin; GRANT ALL ON "Old Orders" TO writer, editors;
       CREATE PUBLICATION some_tables; CREATE PUBLICATION all_tables FOR ALL TABLES;
       CREATE SCHEMA AUTHORIZATION auth CREATE TABLE users ()`,
    );
    const add = (db: Postgres) => db.addDatabase('old', secret('old')).addReadOnlyUser('writer', secret('bi'));
    const log = succeeded(await server.runJob(add, SECRETS));
    match(log, /In old, the table auth.users stays with auth, and old gets all privileges\./);
    match(log, /In old, the table public."Old Orders" moves from postgres to old\./);
    strictEqual(succeeded(await server.as('old', 'new', 'old', MIGRATION)), 'first second');
    const powers =
      "SELECT rolsuper, rolcreaterole, ARRAY(SELECT roleid::regrole FROM pg_auth_members WHERE member = r.oid ORDER BY 1) FROM pg_roles r WHERE rolname = 'old'";
    strictEqual(await server.asAdministrator('postgres', powers), 'f|f|{pg_read_all_data,shop}');
    match((await server.as('old', 'new', 'crm', 'SELECT 1')).output, /permission denied for database "crm"/);
    strictEqual(succeeded(await server.as('writer', 'bi', 'old', 'SELECT count(*) FROM "Old Orders"')), '2');
    match((await server.as('writer', 'bi', 'old', 'DELETE FROM "Old Orders"')).output, /permission denied/);
    // The role already had this privilege, and must keep it.
    strictEqual(
      await server.asAdministrator('old', "SELECT rolreplication FROM pg_roles WHERE rolname = 'writer'"),
      't',
    );
    succeeded(await server.as('old', 'new', 'old', 'ALTER PUBLICATION some_tables ADD TABLE "Old Orders"'));
  },

  'a user with rights of its own gets no tables, and row-level security still applies to it': async (server) => {
    await server.asAdministrator(
      'postgres',
      'CREATE ROLE migrator; CREATE ROLE tenants; CREATE DATABASE tenants OWNER migrator',
    );
    await server.asAdministrator(
      'tenants',
      `SET ROLE migrator; CREATE TABLE orders AS SELECT generate_series(1, 3) AS tenant; GRANT SELECT ON orders TO tenants;
       ALTER TABLE orders ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON orders USING (tenant = 1)`,
    );
    const add = (db: Postgres) => db.addDatabase('tenants', { ...secret('crm'), extensions: ['pg_trgm'] });
    match(
      succeeded(await server.runJob(add, SECRETS)),
      /belongs to migrator, and tenants keeps the rights that it has/,
    );
    strictEqual(succeeded(await server.as('tenants', 'crm', 'tenants', 'SELECT count(*) FROM orders')), '1');

    const take = (db: Postgres) => db.addDatabase('tenants', { ...secret('crm'), takeOwnership: true });
    match(succeeded(await server.runJob(take, SECRETS)), /the table public.orders moves from migrator to tenants/);
    strictEqual(succeeded(await server.as('tenants', 'crm', 'tenants', 'SELECT count(*) FROM orders')), '3');
  },

  'declared rights are granted once, and revoked when the program no longer has them': async (server) => {
    const rights = { superuser: true, createDb: true, memberOf: ['pg_monitor', 'later'] };
    const add = (options: object) => (db: Postgres) => db.addDatabase('Work-Flows', { ...secret('crm'), ...options });
    const held = async () =>
      succeeded(
        await server.as(
          'Work-Flows',
          'crm',
          'Work-Flows',
          `SELECT rolsuper, rolcreatedb, ARRAY(SELECT roleid::regrole FROM pg_auth_members WHERE member = own.oid ORDER BY 1)
           FROM pg_roles own WHERE rolname = current_user`,
        ),
      );
    match(succeeded(await server.runJob(add(rights), SECRETS)), /The role later of memberOf does not exist/);
    await server.asAdministrator('postgres', 'CREATE ROLE later');
    succeeded(await server.runJob(add(rights), SECRETS));
    strictEqual(await held(), 't|t|{pg_monitor,later}');
    strictEqual(succeeded(await server.runJob(add(rights), SECRETS)), 'Work-Flows is set up as owner of Work-Flows.');
    succeeded(await server.runJob(add({ memberOf: ['later'] }), SECRETS));
    strictEqual(await held(), 'f|f|{later}');
  },

  'a database that was there keeps its default rights, which show no table to other users': async (server) => {
    match((await server.as('bi', 'bi', 'old', 'TABLE "Old Orders"')).output, /permission denied for table/);
  },

  "the owner's settings and functions do not take effect in the session of the Job": async (server) => {
    const own = `ALTER DATABASE "order" SET search_path = public, pg_catalog; ALTER DATABASE "order" SET role = "order";
      ALTER DATABASE "order" SET default_transaction_read_only = on;
      CREATE FUNCTION format(text, text) RETURNS text LANGUAGE sql RETURN 'SELECT 1 / 0'`;
    succeeded(await server.as('order', 'order', 'order', own));
    const add = (db: Postgres) => db.addDatabase('order', { ...secret('order'), extensions: ['earthdistance'] });
    succeeded(await server.runJob(add, SECRETS));
    strictEqual(
      await server.asAdministrator(
        'order',
        "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'cube'",
      ),
      'public',
    );
  },

  'another user takes over a database with its tables, and its reader sees those of the new owner': async (server) => {
    const add = (db: Postgres) =>
      db.addDatabase('shop', { ...secret('crm'), user: 'heir' }).addReadOnlyUser('bi', secret('bi'));
    succeeded(await server.runJob(add, SECRETS));
    succeeded(await server.as('heir', 'crm', 'shop', 'ALTER TABLE later.t ADD n int; CREATE TABLE newer AS SELECT 8'));
    strictEqual(succeeded(await server.as('bi', 'bi', 'shop', 'TABLE newer')), '8');
  },
};
