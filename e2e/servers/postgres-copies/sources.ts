import type { Source } from './judge';
import { PASSWORD } from './servers';

const CAN_LOG_IN = `LOGIN PASSWORD '${PASSWORD}'`;

/** This event trigger follows the manual of PostgREST. */
export const EVENT_TRIGGER = `
  CREATE FUNCTION public.watch() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN NOTIFY pgrst, 'reload schema'; END $$;
  CREATE EVENT TRIGGER watch ON ddl_command_end EXECUTE FUNCTION public.watch();`;

/** A role that runs the migrations owns the tables. One of them has a row of tenant 1, and two of tenant 2. */
export const TENANTS = `
  CREATE ROLE migrator ${CAN_LOG_IN}; CREATE DATABASE shop OWNER migrator;
  \\connect shop
  SET ROLE migrator;
  CREATE TABLE orders (tenant int); INSERT INTO orders VALUES (1), (2), (2);
  ALTER TABLE orders ENABLE ROW LEVEL SECURITY;
  CREATE FUNCTION tenant() RETURNS int LANGUAGE sql RETURN current_setting('app.tenant', true)::int;
  CREATE POLICY own ON orders USING (tenant = tenant());
  CREATE VIEW all_orders AS TABLE orders;
  CREATE TABLE prices (id serial, cents int); INSERT INTO prices (cents) VALUES (100);
  CREATE SCHEMA reporting; CREATE MATERIALIZED VIEW reporting.totals AS SELECT sum(cents) FROM prices;
  RESET ROLE;`;

const WINDMILL = `
  CREATE ROLE windmill_user; CREATE ROLE windmill_admin BYPASSRLS IN ROLE windmill_user; CREATE DATABASE windmill;
  \\connect windmill
  CREATE TABLE jobs (id int); INSERT INTO jobs VALUES (1); ALTER TABLE jobs ENABLE ROW LEVEL SECURITY;
  GRANT ALL ON jobs TO windmill_user;`;

export const SOURCES: Readonly<Record<string, Source>> = {
  'the official image, whose application is the superuser and has an event trigger': {
    superuser: 'shop',
    statements: `
      CREATE ROLE staff; CREATE ROLE auth; CREATE ROLE dba SUPERUSER; GRANT staff, pg_read_server_files TO shop; CREATE DATABASE shop;
      \\connect shop
      CREATE TABLE orders (id serial, note text); INSERT INTO orders (note) VALUES ('first'); SELECT lo_from_bytea(77, 'picture');
      CREATE SCHEMA AUTHORIZATION auth CREATE TABLE users (name text); INSERT INTO auth.users VALUES ('ann');
      SET ROLE dba; CREATE TABLE of_dba (); RESET ROLE;
      ${EVENT_TRIGGER}`,
    database: { name: 'shop' },
    application: {
      'ALTER TABLE orders ADD paid bool; DROP TABLE of_dba; SELECT note FROM orders': 'first',
      "INSERT INTO auth.users VALUES ('bob'); SELECT count(*) FROM auth.users": '2',
      'SET ROLE staff; SELECT current_user': 'staff',
      "SELECT current_setting('is_superuser'), pg_has_role('pg_read_server_files', 'MEMBER')": 'off|f',
    },
    moved: ['event trigger watch', 'table public.of_dba'],
    logged: [
      'The role shop is no longer a superuser.',
      'The role shop is no longer a member of pg_read_server_files',
      'In shop, the table auth.users stays with auth, and shop gets all privileges.',
    ],
  },

  'separate roles for the owner and the application, with row-level security': {
    superuser: 'postgres',
    statements: `${TENANTS}
      CREATE ROLE shop ${CAN_LOG_IN}; GRANT SELECT, INSERT ON orders, prices TO shop;
      CREATE FUNCTION count_logins() RETURNS bigint LANGUAGE sql SECURITY DEFINER RETURN (SELECT count(*) FROM pg_shadow WHERE usename = 'shop');`,
    database: { name: 'shop' },
    application: {
      'SET app.tenant = 1; SELECT count(*) FROM orders': '1',
      'SELECT count_logins()': '1',
      'DELETE FROM prices': 'ERROR:  permission denied for table prices',
    },
    moved: [],
    logged: [],
  },

  'views of a second superuser on the tables of another role': {
    superuser: 'postgres',
    statements: `${TENANTS}
      CREATE ROLE shop ${CAN_LOG_IN}; CREATE ROLE dba SUPERUSER; SET ROLE dba;
      CREATE VIEW cheap AS SELECT cents FROM prices; CREATE MATERIALIZED VIEW dear AS SELECT max(cents) FROM prices; GRANT SELECT ON cheap TO shop;`,
    database: { name: 'shop' },
    application: { 'TABLE cheap': '100' },
    moved: [],
    logged: ['In shop, dba gets SELECT on the table public.prices, which its view public.dear uses.'],
  },

  'a user that is new to a database with row-level security': {
    superuser: 'postgres',
    statements: TENANTS,
    database: { name: 'shop' },
    application: {
      'ALTER TABLE prices ADD note text; REFRESH MATERIALIZED VIEW reporting.totals; TABLE reporting.totals': '100',
      'TABLE orders': 'ERROR:  permission denied for table orders',
      'TABLE all_orders': 'ERROR:  permission denied for view all_orders',
    },
    moved: ['database shop', 'materialized view reporting.totals', 'schema reporting', 'table public.prices'],
    logged: [
      'In shop, the table public.orders stays with migrator, because of row-level security.',
      'In shop, the function public.tenant() stays with migrator, because of row-level security.',
    ],
  },

  'a program that asks for the ownership': {
    superuser: 'postgres',
    statements: `${TENANTS} CREATE ROLE shop ${CAN_LOG_IN}; GRANT SELECT ON orders TO shop;`,
    database: { name: 'shop', takeOwnership: true },
    application: { 'ALTER TABLE orders ADD note text; SELECT count(*) FROM orders': '3' },
    moved: [
      'database shop',
      'function public.tenant()',
      'materialized view reporting.totals',
      'schema reporting',
      'table public.orders',
      'table public.prices',
      'view public.all_orders',
    ],
    logged: [
      'In shop, the table public.orders moves from migrator to shop, and the former owner keeps its privileges.',
    ],
  },

  'an application that switches roles and creates databases': {
    superuser: 'windmill',
    statements: WINDMILL,
    database: { name: 'windmill', createDb: true, memberOf: ['windmill_admin'] },
    application: {
      'SET LOCAL ROLE windmill_admin; SELECT count(*) FROM jobs': '1',
      'SET LOCAL ROLE windmill_user; SELECT count(*) FROM jobs': '0',
      'SELECT rolcreatedb, rolsuper FROM pg_roles WHERE rolname = current_user': 't|f',
    },
    moved: [],
    logged: ['The role windmill is now a member of windmill_admin, as the program declares.'],
  },

  'pgvector and PostGIS, with a declared superuser and with dashes and capitals in names': {
    onlyOnDebian: true,
    superuser: 'Photo-App',
    statements: `CREATE DATABASE "My-Photos";
      \\connect My-Photos
      CREATE EXTENSION vector; CREATE EXTENSION postgis;
      INSERT INTO spatial_ref_sys (srid, proj4text) VALUES (990000, '+proj=longlat +datum=WGS84');
      CREATE TABLE photos (id int, face vector(2), place geometry(Point, 4326));
      INSERT INTO photos SELECT n, ARRAY[n, 1], ST_Point(n, 50, 4326) FROM generate_series(1, 50) n;
      CREATE INDEX ON photos USING hnsw (face vector_l2_ops); CREATE INDEX ON photos USING gist (place);`,
    database: { name: 'My-Photos', user: 'Photo-App', superuser: true },
    application: {
      "SET enable_seqscan = off; SELECT id FROM photos ORDER BY face <-> '[7.1,1]' LIMIT 1": '7',
      'SELECT round(ST_X(ST_Transform(place, 3857))) FROM photos WHERE id = 1': '111319',
      'CREATE EXTENSION earthdistance CASCADE; SHOW is_superuser': 'on',
    },
    moved: [],
    logged: ['The copy leaves out the owner Photo-App of the extension vector in My-Photos'],
  },

  'other locales and encodings, a template, a closed database, and functions and settings in the database postgres': {
    onlyOnDebian: true,
    superuser: 'postgres',
    statements: `
      CREATE ROLE shop ${CAN_LOG_IN}; ALTER ROLE shop SET work_mem = '8MB';
      DROP DATABASE postgres; CREATE DATABASE postgres TEMPLATE template0 LOCALE 'C';
      ALTER DATABASE postgres SET timezone = 'Europe/Berlin'; REVOKE CONNECT ON DATABASE postgres FROM PUBLIC;
      CREATE DATABASE shop OWNER shop TEMPLATE template0 ENCODING LATIN1 LOCALE 'de_DE';
      ALTER DATABASE shop SET search_path = app, public; ALTER ROLE shop IN DATABASE shop SET timezone = 'Asia/Tokyo';
      CREATE DATABASE swedish TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'sv-SE';
      ALTER DATABASE swedish SET default_transaction_read_only = on;
      CREATE DATABASE bytes TEMPLATE template0 ENCODING SQL_ASCII LOCALE 'C';
      CREATE DATABASE tenant IS_TEMPLATE true; CREATE DATABASE archive ALLOW_CONNECTIONS false;
      \\connect postgres
      CREATE FUNCTION answer() RETURNS int LANGUAGE sql RETURN 42;
      \\connect tenant
      CREATE TABLE defaults AS SELECT 1 AS n;
      \\connect bytes
      CREATE TABLE raw AS SELECT convert_from('\\xfce4', 'SQL_ASCII') AS word;
      \\connect shop
      CREATE SCHEMA app AUTHORIZATION shop; SET ROLE shop; CREATE TABLE app.words AS SELECT unnest(ARRAY['z', 'ä', 'B']) AS word;`,
    database: { name: 'shop' },
    application: {
      "SELECT string_agg(word, '' ORDER BY word), current_setting('timezone') FROM words": 'äBz|Asia/Tokyo',
    },
    moved: [],
    logged: [
      'The copy leaves out the database archive, which allows no connections.',
      'The database swedish is read-only, as its source was.',
    ],
  },

  'a managed service without a superuser and without the database postgres': {
    onlyOnDebian: true,
    superuser: 'postgres',
    copyUser: 'admin',
    statements: `
      DROP DATABASE postgres; CREATE ROLE admin ${CAN_LOG_IN} CREATEROLE CREATEDB; CREATE DATABASE defaultdb OWNER admin;
      INSERT INTO pg_shseclabel VALUES ('admin'::regrole, 'pg_authid'::regclass, 'pgaadauth', 'aadauth,type=user');
      \\connect defaultdb
      SET ROLE admin; CREATE ROLE owner; GRANT owner TO admin; CREATE TABLE orders AS SELECT 1 AS n; RESET ROLE;
      ${EVENT_TRIGGER} UPDATE pg_event_trigger SET evtowner = 'admin'::regrole;`,
    database: { name: 'defaultdb', user: 'admin' },
    application: { 'SET ROLE owner; SELECT current_user': 'owner', 'TABLE orders': '1' },
    moved: ['event trigger watch'],
    logged: ['A label of a role is left out: security label provider "pgaadauth" is not loaded'],
  },
};
