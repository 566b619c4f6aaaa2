import { condaPackages } from '../../harness/build/conda-packages';
import { debianRoot } from '../../harness/build/debian-root';
import { USUAL_PATH } from '../../harness/images/image';
import { mariaDbRoot, oldMariaDbRoot } from '../../harness/images/mariadb/debian';
import { DEBIAN_MAJOR, postgresRoot, postgresRootWithSchedulers } from '../../harness/images/postgres/debian';
import type { RootImage } from '../../harness/pod/root-container';
import { MYSQL as MYSQL_BUILD } from '../databases/mysql-copies/flavor';
import { postgresImage } from '../postgres-copies/container';

/** The folder of a container that has the `files` of its engine. */
export const OWN_FILES = '/image';

/** A server class, and the programs that stand in for its image. */
export interface Engine {
  readonly title: string;
  readonly serverClass: 'Postgres' | 'MySql' | 'MariaDb' | 'Redis';
  readonly version: string;
  /** Installs the programs at its first call. */
  readonly image: () => RootImage;
  /** Further files of the image, by their names. */
  readonly files?: Readonly<Record<string, string>>;
  /** Further props of the class. */
  readonly props?: object;
  /** A command that runs the statements on its standard input as the administrator. */
  readonly client: (database: string) => string[];
}

export const POSTGRES: Engine = {
  title: 'Postgres',
  serverClass: 'Postgres',
  version: '17.11-trixie',
  image: () => postgresImage(postgresRoot()),
  client: (database) => [
    'env',
    `PGDATABASE=${database}`,
    'PGCLIENTENCODING=UTF8',
    'psql',
    '-XAtq',
    '-F\t',
    '-vON_ERROR_STOP=1',
  ],
};

export const POSTGRES_WITH_EXTENSIONS: Engine = {
  ...POSTGRES,
  image: () => postgresImage(postgresRootWithSchedulers()),
};

export const POSTGRES_18: Engine = {
  ...POSTGRES,
  version: '18.6-trixie',
  image: () => postgresImage(postgresRoot(), 18),
};

export const OTHER_POSTGRES_VERSIONS: readonly Engine[] = [
  { ...POSTGRES, version: '15.18-trixie', image: () => postgresImage(postgresRoot(), 15) },
  { ...POSTGRES, version: '16.14-trixie', image: () => postgresImage(postgresRoot(), 16) },
  POSTGRES_18,
];

export const POSTGRES_WITH_REPACK: Engine = {
  ...POSTGRES,
  image: () => {
    const commands = [`install_packages postgresql-${DEBIAN_MAJOR}-repack`];
    return postgresImage(debianRoot({ name: 'postgres-repack', commands }, postgresRoot()));
  },
};

const MYSQL_FOLDERS = ['/var/lib/mysql', '/var/run/mysqld'];
const MYSQL_CLIENT = ['-uroot', '-Nn', '--comments', '--default-character-set=utf8mb4'];

function mariaDbImage(root: string): RootImage {
  return { root, variables: { PATH: USUAL_PATH, LANG: 'C.UTF-8' }, writable: MYSQL_FOLDERS };
}

export const MARIADB: Engine = {
  title: 'MariaDB',
  serverClass: 'MariaDb',
  version: '11.8',
  image: () => mariaDbImage(mariaDbRoot()),
  client: (database) => ['mariadb', '--skip-ssl', ...MYSQL_CLIENT, database],
};

/** Stands in for 11.4, which neither Debian nor conda-forge has. Both end the periods of current rows in 2038. */
export const MARIADB_10: Engine = { ...MARIADB, version: '11.4', image: () => mariaDbImage(oldMariaDbRoot()) };

/** A build of conda-forge on Debian. The root of Postgres has the user 999, and no files of the other servers. */
function condaImage(installed: string, writable: readonly string[]): RootImage {
  const variables = { PATH: `${OWN_FILES}:/opt/bin:${USUAL_PATH}`, MYSQL_HOME: OWN_FILES };
  return { root: postgresRoot(), mounts: { '/opt': installed }, variables, writable };
}

const SOCKET = 'socket=/var/run/mysqld/mysqld.sock';

export const MYSQL: Engine = {
  title: 'MySQL',
  serverClass: 'MySql',
  version: '8.4.10',
  image: () => condaImage(`${MYSQL_BUILD.install()}/..`, MYSQL_FOLDERS),
  files: { 'my.cnf': ['[client]', SOCKET, '[mysqld]', SOCKET, ...MYSQL_BUILD.settings, ''].join('\n') },
  client: (database) => ['mysql', ...MYSQL_CLIENT, database],
};

export const REDIS: Engine = {
  title: 'Redis',
  serverClass: 'Redis',
  version: '8.8.0',
  image: () => condaImage(condaPackages('redis-server=8.8.0'), ['/data', '/run/redis']),
  files: { 'docker-entrypoint.sh': '#!/bin/sh\nexec "$@"\n' },
  client: () => ['redis-cli', '--csv'],
};

export const VALKEY: Engine = {
  ...REDIS,
  title: 'Valkey',
  version: '9.1.0',
  props: { engine: 'valkey' },
  image: () => condaImage(condaPackages('valkey-server=9.1.0'), ['/data', '/run/redis']),
  client: () => ['valkey-cli', '--csv'],
};
