import { writeFileSync } from 'fs';
import { userInfo } from 'os';
import { join } from 'path';
import { Chart, Size } from 'cdk8s';
import { BackupOptions, MariaDb, MySql, Postgres, Redis } from '../../../../src';
import { condaPackages } from '../../../harness/build/conda-packages';
import { NOT_ROOT, linkFirstPlace } from '../../../linter/settings/postgres';
import { ADMIN_PASSWORD, secret } from '../local-server';
import { Build, MARIADB, MYSQL } from '../mysql-copies/flavor';

export const HOST = '127.0.0.1';
/** A value that the server stores, and that each backup must contain. */
export const MARKER = 'the-only-copy';

/** The commands for a server with few connections, whose administrator has ADMIN_PASSWORD. */
export interface Commands {
  /** The environment that locates the programs and points the clients to this server. */
  readonly variables: Record<string, string>;
  readonly initialize?: readonly string[];
  readonly server: readonly string[];
  /** A client that logs in as the administrator, and runs the lines of its standard input at once. */
  readonly client: readonly string[];
  readonly passwordVariable: string;
}

export interface Engine {
  readonly title: string;
  /** Declares the server `db`, with an added database if its class has them. */
  readonly declare: (chart: Chart, backup: BackupOptions) => unknown;
  readonly prepare: (folder: string, port: number) => Commands;
  readonly storeMarker: string;
  /** A request whose answer is `4711`. */
  readonly echo: string;
  /** How many connections a backup has open at once. */
  readonly connectionsOfBackup: number;
}

const PROPS = { replicas: 1, storage: Size.gibibytes(1), ...secret('admin') };
const searchPath = (...folders: string[]) => [...folders, process.env.PATH].join(':');

const POSTGRES: Engine = {
  title: 'Postgres',
  declare: (chart, backup) =>
    new Postgres(chart, 'db', { ...PROPS, version: '17.10-trixie', backup }).addDatabase('shop', secret('shop')),
  prepare: (folder, port) => {
    const installed = condaPackages('postgresql=17.10');
    linkFirstPlace(installed);
    const [data, password] = [join(folder, 'data'), join(folder, 'password')];
    writeFileSync(password, ADMIN_PASSWORD);
    const options = ['--no-sync', '--no-locale', '-EUTF8', '-Upostgres', '-Ascram-sha-256', `--pwfile=${password}`];
    const settings = [`--listen_addresses=${HOST}`, '--unix_socket_directories=', '--max_connections=6'];
    return {
      variables: { PATH: searchPath(join(installed, 'bin')), PGPORT: `${port}`, LC_ALL: 'C' },
      initialize: [...NOT_ROOT, 'initdb', ...options, data],
      server: [...NOT_ROOT, 'postgres', '-D', data, ...settings],
      client: ['psql', '-XAtqw', '-v', 'ON_ERROR_STOP=1', '-h', HOST, '-U', 'postgres'],
      passwordVariable: 'PGPASSWORD',
    };
  },
  storeMarker: `CREATE ROLE replication; CREATE TABLE notes AS SELECT '${MARKER}' AS note;`,
  echo: 'SELECT 4711;',
  connectionsOfBackup: 2,
};

function mySqlEngine(build: Build, declare: Engine['declare']): Engine {
  return {
    title: build.title,
    declare,
    prepare: (folder, port) => {
      const accounts = join(folder, 'accounts.sql');
      const root = `CREATE USER IF NOT EXISTS root IDENTIFIED BY ${JSON.stringify(ADMIN_PASSWORD)}`;
      writeFileSync(accounts, `${root};\nGRANT ALL ON *.* TO root WITH GRANT OPTION;\n`);
      const own = [`user=${userInfo().username}`, `bind-address=${HOST}`, `port=${port}`, `socket=${folder}/socket`];
      writeFileSync(join(folder, 'my.cnf'), ['[mysqld]', ...own, ...build.settings, ''].join('\n'));
      const data = `--datadir=${folder}/data`;
      return {
        variables: { PATH: searchPath(build.install()), MYSQL_HOME: folder, MYSQL_TCP_PORT: `${port}`, TMPDIR: folder },
        initialize: [...build.initialize, data],
        server: [build.programs.server, data, '--skip-name-resolve', '--max-connections=10', `--init-file=${accounts}`],
        client: [build.programs.client, '-N', '--unbuffered', `--host=${HOST}`, '--user=root'],
        passwordVariable: 'MYSQL_PWD',
      };
    },
    storeMarker: `CREATE DATABASE app; CREATE TABLE app.notes AS SELECT '${MARKER}' AS note;`,
    echo: 'SELECT 4711;',
    connectionsOfBackup: 1,
  };
}

const REDIS: Engine = {
  title: 'Redis',
  declare: (chart, backup) => new Redis(chart, 'db', { ...PROPS, version: '8.8.0', backup }),
  prepare: (folder, port) => {
    const bin = join(condaPackages('redis-server=8.8.0'), 'bin');
    // The scripts use the default port, and the client has no variable for another one.
    writeFileSync(join(folder, 'redis-cli'), `#!/bin/sh\nexec ${bin}/redis-cli -p ${port} "$@"\n`, { mode: 0o755 });
    const network = ['--bind', HOST, '--port', `${port}`, '--maxclients', '4', '--requirepass', ADMIN_PASSWORD];
    const storage = ['--dir', folder, '--appendonly', 'yes', '--repl-diskless-sync-delay', '0'];
    return {
      variables: { PATH: searchPath(folder, bin) },
      server: ['redis-server', ...network, ...storage],
      client: ['redis-cli', '-h', HOST],
      passwordVariable: 'REDISCLI_AUTH',
    };
  },
  storeMarker: `set note ${MARKER}`,
  echo: 'echo 4711',
  connectionsOfBackup: 1,
};

export const ENGINES: Readonly<Record<string, Engine>> = {
  postgres: POSTGRES,
  mysql: mySqlEngine(MYSQL, (chart, backup) =>
    new MySql(chart, 'db', { ...PROPS, version: '8.4.10', backup }).addDatabase('shop', secret('shop')),
  ),
  mariadb: mySqlEngine(MARIADB, (chart, backup) =>
    new MariaDb(chart, 'db', { ...PROPS, version: '11.8', backup }).addDatabase('shop', secret('shop')),
  ),
  redis: REDIS,
};
