import { mariadb } from '../../../../src/facts/mariadb';
import { postgres } from '../../../../src/facts/postgres';
import { redis } from '../../../../src/facts/redis';
import type { SoftwareFacts } from '../../../../src/facts/software';
import { valkey } from '../../../../src/facts/valkey';
import type { Image } from '../../../harness/images/image';
import { VERSION as MARIADB_VERSION, mariaDbImage } from '../../servers/mariadb/images';
import { MAJOR_VERSIONS, serverImage as postgresImage } from '../../servers/postgres/images';
import { VERSIONS, serverImage as redisImage } from '../../servers/redis/images';

/** A server in a hand-written Deployment, and the shell commands with which a client reaches it as `db`. */
export interface Subject {
  readonly software: SoftwareFacts;
  readonly image: () => Image;
  readonly container: { readonly image: string; readonly command: readonly string[]; readonly env?: readonly object[] };
  readonly mountPath: string;
  readonly port: number;
  readonly setUp: string;
  /** Stores the number `$n`, and fails unless the server acknowledges that. */
  readonly write: string;
  /** Prints the stored numbers. */
  readonly read: string;
  /** Matches the log of a server that finds its files locked. */
  readonly lockMessage?: RegExp;
}

function sqlCommands(client: string): Pick<Subject, 'setUp' | 'write' | 'read'> {
  return {
    setUp: `${client} 'CREATE TABLE IF NOT EXISTS numbers (n int PRIMARY KEY)'`,
    write: `${client} "INSERT INTO numbers VALUES ($n)"`,
    read: `${client} 'SELECT n FROM numbers'`,
  };
}

function keyValueStore(engine: 'redis' | 'valkey', software: SoftwareFacts): Subject {
  const client = 'timeout 5 redis-cli -e -h db';
  const options = ['--dir', '/data', '--appendonly', 'yes', '--appendfsync', 'always', '--protected-mode', 'no'];
  return {
    software,
    image: () => redisImage(engine),
    container: { image: `${software.images[0]}:${VERSIONS[engine]}`, command: [`${engine}-server`, ...options] },
    mountPath: '/data',
    port: 6379,
    setUp: `${client} ping`,
    write: `[ "$(${client} sadd numbers $n)" = 1 ]`,
    read: `${client} smembers numbers`,
  };
}

const START_MARIADB = `[ -d /var/lib/mysql/mysql ] || mariadb-install-db --datadir=/var/lib/mysql
exec mariadbd --datadir=/var/lib/mysql --skip-grant-tables`;

export const SUBJECTS: readonly Subject[] = [
  {
    software: postgres,
    image: () => postgresImage(MAJOR_VERSIONS[17]),
    container: {
      image: `postgres:${MAJOR_VERSIONS[17]}`,
      command: ['docker-entrypoint.sh', 'postgres'],
      env: [
        { name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' },
        { name: 'POSTGRES_PASSWORD', value: 'FAKE' },
      ],
    },
    mountPath: '/var/lib/postgresql/data',
    port: 5432,
    ...sqlCommands('PGPASSWORD=FAKE timeout 5 psql -h db -U postgres -Atc'),
  },
  keyValueStore('redis', redis),
  keyValueStore('valkey', valkey),
  {
    software: mariadb,
    image: mariaDbImage,
    container: { image: `mariadb:${MARIADB_VERSION}`, command: ['sh', '-ec', START_MARIADB] },
    mountPath: '/var/lib/mysql',
    port: 3306,
    ...sqlCommands('timeout 5 mariadb -h db --skip-ssl -D mysql -Ne'),
    lockMessage: /Can't lock aria control file|Unable to lock/,
  },
];
