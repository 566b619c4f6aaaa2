import { Chart } from 'cdk8s';
import * as thisCheckout from '../../../../src';
import type { BackupProps, DataServerProps, StatefulServer } from '../../../../src';
import { Image } from '../../../harness/images/image';
import { staticBusybox } from '../../../harness/images/library';
import type { Library } from '../../../package/release/released-sources';
import * as etcd from '../../servers/etcd/images';
import { VERSION as MARIADB_VERSION, mariaDbImage } from '../../servers/mariadb/images';
import { VERSION as MYSQL_VERSION, mySqlImage } from '../../servers/mysql/mysql';
import { POSTGRES_PACKAGES, serverImage as postgresImage } from '../../servers/postgres/images';
import { VERSIONS, serverImage as redisImage } from '../../servers/redis/images';

/** The name of the server in docs/guides/backups.md. */
export const NAME = 'orders';
const POSTGRES_VERSION = '17.10';

export type SubjectProps = Omit<DataServerProps, 'version'> & BackupProps;

/** A server class whose backups are tested. The shell commands `write` and `read` run in the server's first pod. */
export interface Subject {
  readonly title: string;
  readonly images: () => readonly Image[];
  readonly packages?: ReadonlyMap<string, string>;
  readonly declare: (chart: Chart, props: SubjectProps, library?: Library) => StatefulServer;
  /** The mount path of the server's PVC. */
  readonly volume?: string;
  /** Fails unless the server answers through the Service that its backups use. */
  readonly ping: string;
  readonly write: (word: string) => string;
  /** Prints the words that were written. */
  readonly read: string;
  /** What a trial restore logs after one word was written. Undefined for a class without trial restores. */
  readonly trialSays?: RegExp;
}

export const PSQL = 'psql -XAtq -v ON_ERROR_STOP=1 -d shop';
export const POSTGRES: Subject = {
  title: 'Postgres',
  images: () => [postgresImage(POSTGRES_VERSION)],
  packages: POSTGRES_PACKAGES,
  declare: (chart, props, library = thisCheckout) =>
    new library.Postgres(chart, NAME, {
      ...props,
      version: POSTGRES_VERSION,
      database: { name: 'shop', credentials: props.credentials },
      initScripts: { 'words.sql': 'CREATE TABLE words (word text)' },
    }),
  volume: '/var/lib/postgresql/data',
  ping: `pg_isready -h ${NAME}-primary`,
  write: (word) => `${PSQL} -c "INSERT INTO words VALUES ('${word}')"`,
  read: `${PSQL} -c 'SELECT word FROM words'`,
  trialSays: /^Tables in the database shop: 1$/m,
};

export const MYSQL: Subject = {
  title: 'MySQL',
  images: () => [mySqlImage(), staticBusybox()],
  declare: (chart, props, library = thisCheckout) =>
    new library.MySql(chart, NAME, {
      ...props,
      version: MYSQL_VERSION,
      database: { name: 'shop', credentials: props.credentials },
      initScripts: { 'words.sql': 'CREATE TABLE words (word VARCHAR(20) PRIMARY KEY)' },
      // Small buffers make MySQL start faster, and starts take most of a scenario's time.
      settings: { innodb_buffer_pool_size: '32M', innodb_redo_log_capacity: '16M', innodb_log_writer_threads: 'OFF' },
    }),
  volume: '/var/lib/mysql',
  ping: `mysqladmin -uroot -h ${NAME}-primary --connect-timeout=10 ping`,
  write: (word) => `mysql -uroot shop -e "INSERT INTO words VALUES ('${word}')"`,
  read: "mysql -uroot -N shop -e 'SELECT word FROM words'",
  trialSays: /^Tables in the database shop: 1$/m,
};

export const MARIADB: Subject = {
  title: 'MariaDB',
  images: () => [mariaDbImage()],
  declare: (chart, props, library = thisCheckout) =>
    new library.MariaDb(chart, NAME, {
      ...props,
      version: MARIADB_VERSION,
      database: { name: 'shop', credentials: props.credentials },
      initScripts: { 'words.sql': 'CREATE TABLE words (word VARCHAR(20) PRIMARY KEY)' },
      settings: { innodb_buffer_pool_size: '32M', innodb_log_file_size: '16M' },
    }),
  volume: '/var/lib/mysql',
  ping: `mariadb -uroot -h ${NAME}-primary --connect-timeout=10 -e 'DO 0'`,
  write: (word) => `mariadb -uroot shop -e "INSERT INTO words VALUES ('${word}')"`,
  read: "mariadb -uroot -N shop -e 'SELECT word FROM words'",
  trialSays: /^Tables in the database shop: 1$/m,
};

/** Redis runs with Sentinel if it has several members. */
export const REDIS: Subject = {
  title: 'Redis',
  images: () => [redisImage('redis')],
  declare: (chart, props, library = thisCheckout) =>
    new library.Redis(chart, NAME, {
      ...props,
      version: VERSIONS.redis,
      sentinel: props.replicas === 1 ? undefined : {},
    }),
  volume: '/data',
  ping: `timeout 10 redis-cli -e --tls --cacert /etc/tls/ca.crt -h ${NAME}-read ping`,
  write: (word) => `redis-cli -e -s /run/redis/redis.sock sadd words ${word}`,
  read: 'redis-cli -e -s /run/redis/redis.sock smembers words',
  trialSays: /^Keys: 1$/m,
};

export const ETCD: Subject = {
  title: 'etcd',
  images: () => [etcd.serverImage(), staticBusybox()],
  declare: (chart, props, library = thisCheckout) => new library.Etcd(chart, NAME, { ...props, version: etcd.VERSION }),
  ping: `ETCDCTL_ENDPOINTS=https://${NAME}-client:2379 etcdctl endpoint health`,
  write: (word) => `etcdctl put words/${word} ${word}`,
  read: 'etcdctl get --prefix --print-value-only words/',
};
