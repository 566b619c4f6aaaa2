import type { Chart } from 'cdk8s';
import { IMAGES, SINGLE } from './images';
import type { LocalImage } from './member';
import { MariaDb, MySql, Postgres, SqlServerProps } from '../../../src';

/** The values of settings that guard against runaway queries, by their names. Each is low enough to affect the data below. */
export type Guards = Readonly<Record<string, string>>;

export interface GuardedServer {
  readonly name: string;
  readonly image: LocalImage;
  readonly declare: (chart: Chart, props: Partial<SqlServerProps>) => unknown;
  /** The command of a client that reads SQL from its standard input, as the administrator. */
  readonly client: readonly string[];
  /** Where a member with an empty volume finds the backup to load. */
  readonly restoreFile: string;
  /** Creates the database `shop`, with the table `items`, which has `ROWS` rows, and a view. */
  readonly data: string;
  /** The guards that the prop `settings` can set. */
  readonly guards: Guards;
  /** The guards that only a statement can set. */
  readonly dynamicGuards: Guards;
  /** The guards that the dump program cannot lift. Each may stop a dump with this error, but must not make it incomplete. */
  readonly mayStopDumps?: Readonly<Record<string, RegExp>>;
  /** The statement that sets a guard for all new sessions. */
  readonly set: (name: string, value: string) => string;
  readonly reset: (name: string) => string;
  /** Shows that a guard still applies to clients, and then counts the rows of the view. */
  readonly inspection: readonly [statements: string, result: string];
}

/** The rows fill the buffers of a pipe and a socket, so that the server has to wait for a slow dump. */
export const ROWS = 100_000;

const POSTGRES: GuardedServer = {
  name: 'Postgres',
  image: IMAGES.postgres,
  declare: (chart, { settings, ...props }) =>
    new Postgres(chart, 'db', {
      ...SINGLE,
      version: '17.10-trixie',
      ...props,
      // With so little memory, even the queries of pg_dump on the catalogs need temporary files.
      settings: { work_mem: '64kB', ...settings },
    }),
  client: ['psql', '-XAtq', '--set=ON_ERROR_STOP=1'],
  restoreFile: 'var/lib/postgresql/data/restore.sql.gz',
  data: `CREATE DATABASE shop;
    \\connect shop
    CREATE TABLE items AS SELECT id, 'item-' || repeat(md5(id::text), 4) AS word FROM generate_series(1, ${ROWS}) id;
    CREATE INDEX ON items (word);
    CREATE MATERIALIZED VIEW sorted AS SELECT reverse(word) FROM items ORDER BY 1;`,
  guards: {
    temp_file_limit: '16kB',
    statement_timeout: '2s',
    transaction_timeout: '2s',
    lock_timeout: '2s',
    idle_in_transaction_session_timeout: '2s',
    idle_session_timeout: '2s',
  },
  dynamicGuards: {},
  set: (name, value) => `ALTER DATABASE shop SET ${name} = '${value}'; ALTER ROLE postgres SET ${name} = '${value}';`,
  reset: (name) => `ALTER DATABASE shop RESET ${name}; ALTER ROLE postgres RESET ${name};`,
  inspection: [
    `\\connect shop
     SHOW temp_file_limit; SET statement_timeout = 0; SET transaction_timeout = 0; SELECT count(*) FROM sorted;`,
    `16kB\n${ROWS}`,
  ],
};

const DIGITS = [...Array(10).keys()].map((digit) => `SELECT ${digit} AS n`).join(' UNION ');

const OF_MYSQL_AND_MARIADB = {
  restoreFile: 'var/lib/mysql/restore.sql',
  data: `CREATE DATABASE shop; USE shop;
    CREATE TABLE digits AS ${DIGITS};
    CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, word TEXT);
    INSERT INTO items (word) SELECT CONCAT('item-', REPEAT('x', 128)) FROM digits a, digits b, digits c, digits d, digits e;
    DROP TABLE digits;
    CREATE VIEW numbered AS SELECT id FROM items;`,
  dynamicGuards: { sql_select_limit: '5', sql_safe_updates: 'ON' },
  set: (name: string, value: string) => `SET GLOBAL ${name} = ${value};`,
  reset: (name: string) => `SET GLOBAL ${name} = DEFAULT;`,
  inspection: [
    'SELECT @@max_join_size; SET sql_big_selects = ON; SELECT COUNT(*) FROM shop.numbered;',
    `1000\n${ROWS}`,
  ],
} as const;

const SHARED_GUARDS = {
  max_join_size: '1000',
  max_allowed_packet: '524288',
  wait_timeout: '2',
  net_read_timeout: '2',
  net_write_timeout: '2',
};

const MYSQL: GuardedServer = {
  ...OF_MYSQL_AND_MARIADB,
  name: 'MySQL',
  image: IMAGES.mysql,
  declare: (chart, props) => new MySql(chart, 'db', { ...SINGLE, version: '8.4.10', ...props }),
  client: ['mysql', '-uroot', '-Ns'],
  guards: { ...SHARED_GUARDS, max_execution_time: '2000', connection_memory_limit: '2097152' },
};

/** The client's error depends on whether the server closes the connection during a statement or between two. */
const DISCONNECTED = /Lost connection to server|Server has gone away/;

const MARIADB: GuardedServer = {
  ...OF_MYSQL_AND_MARIADB,
  name: 'MariaDB',
  image: IMAGES.mariadb,
  declare: (chart, props) => new MariaDb(chart, 'db', { ...SINGLE, version: '11.8', ...props }),
  client: ['mariadb', '-uroot', '-Ns'],
  guards: {
    ...SHARED_GUARDS,
    max_statement_time: '2',
    idle_transaction_timeout: '2',
    idle_readonly_transaction_timeout: '2',
    idle_write_transaction_timeout: '2',
    max_session_mem_used: '2097152',
    max_tmp_session_space_usage: '65536',
    max_tmp_total_space_usage: '65536',
    tmp_disk_table_size: '65536',
  },
  mayStopDumps: {
    sql_select_limit: /The server has sql_select_limit=5, so a dump could lack rows/,
    max_join_size: /would examine more than MAX_JOIN_SIZE rows/,
    max_session_mem_used: /running with the --max-session-mem-used/,
    max_tmp_total_space_usage: /Global temporary space limit reached/,
    wait_timeout: DISCONNECTED,
    net_write_timeout: DISCONNECTED,
    idle_transaction_timeout: DISCONNECTED,
    idle_readonly_transaction_timeout: DISCONNECTED,
  },
};

export const GUARDED_SERVERS: readonly GuardedServer[] = [POSTGRES, MYSQL, MARIADB];
