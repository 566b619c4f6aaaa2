import { join } from 'path';
import { Chart } from 'cdk8s';
import { mariaDbPrograms } from './mariadb-programs';
import { MariaDb, MySql, SqlServerProps } from '../../../../src';
import { condaPackages } from '../../../harness/build/conda-packages';

/** The part of a server class that the comparison in judge.ts uses. */
export type SqlClass = Pick<MySql, 'addDatabase'>;

/** The programs of a server that speaks MySQL's protocol. */
export interface Build {
  readonly title: string;
  /** Installs the programs, and returns the folder that has them. */
  readonly install: () => string;
  readonly programs: Readonly<Record<'server' | 'client' | 'dump', string>>;
  /** Creates a data folder in which root has no password. The option `--datadir` is added. */
  readonly initialize: readonly string[];
  /** Lines for the section `[mysqld]` of every server. They save time, or restore a default that the build has changed. */
  readonly settings: readonly string[];
}

/** A build of a server, together with the construct class that runs it. */
export interface Flavor extends Build {
  readonly declare: (chart: Chart, props: Omit<SqlServerProps, 'version'>) => SqlClass;
}

export const MYSQL: Flavor = {
  title: 'MySQL',
  install: () => join(condaPackages('mysql-server=8.4.2', 'mysql-client=8.4.2'), 'bin'),
  programs: { server: 'mysqld', client: 'mysql', dump: 'mysqldump' },
  initialize: ['mysqld', '--initialize-insecure'],
  settings: [
    'loose-mysqlx=OFF',
    'innodb-redo-log-capacity=8M',
    'innodb-doublewrite=OFF',
    'sync-binlog=0',
    'character-set-server=utf8mb4',
    'collation-server=utf8mb4_0900_ai_ci',
  ],
  declare: (chart, props) => new MySql(chart, 'db', { version: '8.4.10', ...props }),
};

/** MySQL 5.7 is only used as the server to copy from. */
export const MYSQL_5: Build = {
  title: 'MySQL 5.7',
  install: () => join(condaPackages('mysql=5.7.20'), 'bin'),
  programs: MYSQL.programs,
  initialize: MYSQL.initialize,
  settings: ['innodb-log-file-size=8M'],
};

export const MARIADB: Flavor = {
  title: 'MariaDB',
  install: mariaDbPrograms,
  programs: { server: 'mariadbd', client: 'mariadb', dump: 'mariadb-dump' },
  initialize: ['mariadb-install-db', '--cross-bootstrap', '--skip-test-db', '--auth-root-socket-user=root'],
  settings: ['innodb-log-file-size=8M', 'innodb-doublewrite=OFF'],
  declare: (chart, props) => new MariaDb(chart, 'db', { version: '11.8', ...props }),
};
