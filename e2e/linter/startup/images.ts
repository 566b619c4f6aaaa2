import { existsSync } from 'fs';
import { dirname } from 'path';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { ETCD } from '../../harness/build/programs';
import { installPackages } from '../../harness/cluster/debian-packages';

/** A stand-in for an image. It has the real server, and as much of the image's entrypoint as the cases need. */
export interface Image {
  /** A script that gets the arguments of the container. */
  readonly entryPoint: string;
  /** Whether the entry point stays root. */
  readonly root?: boolean;
  /** Directories in the image that belong to the user of the server. */
  readonly directories?: readonly string[];
  /** A VOLUME of the image. It gets a new directory in each container, unless the pod mounts something at it. */
  readonly volume?: string;
  /** The line that the server logs when it is ready, for a server that opens its port earlier. */
  readonly started?: RegExp;
  /** The line that the server logs before it keeps retrying for minutes. */
  readonly stuck?: RegExp;
  /** Installs the server, and returns its folder if it is not on the path. */
  readonly install: () => string | void;
}

function debian(name: string, file: string): () => void {
  return () => {
    if (!existsSync(file)) installPackages([name]);
  };
}

export const POSTGRES = '/usr/lib/postgresql/15/bin';
const MYSQLD = 'mysqld --basedir=/opt/server --datadir=/data/mysql --socket=/var/run/mysqld/mysqld.sock --mysqlx=0';

/** The images, by the last part of their names. */
export const IMAGES: Readonly<Record<string, Image>> = {
  'eclipse-temurin': {
    install: debian('openjdk-17-jdk-headless', '/usr/bin/javac'),
    entryPoint:
      'echo "class S { public static void main(String[] a) throws Exception { var s = new java.net.ServerSocket(8080); for (;;) s.accept(); } }" > S.java; ' +
      'JAVA_TOOL_OPTIONS= javac S.java; exec java S',
  },
  'etcd': { install: () => dirname(goBinary(ETCD)), entryPoint: 'exec "$@"' },
  'memcached': { install: debian('memcached', '/usr/bin/memcached'), entryPoint: 'exec memcached "$@"' },
  'mongo': {
    install: () => condaPackages('mongodb=8.0.23'),
    entryPoint: '[ "$1" = --config ] || set -- "$@" --bind_ip_all; exec mongod "$@"',
  },
  'mysql': {
    started: /ready for connections/,
    install: () => condaPackages('mysql-server=8.4.2', 'mysql-client=8.4.2'),
    entryPoint: `${MYSQLD} --initialize-insecure "$@"; exec ${MYSQLD} "$@"`,
  },
  'nats': { install: debian('nats-server', '/usr/sbin/nats-server'), entryPoint: 'exec nats-server "$@"' },
  'nginx': { install: debian('nginx-light', '/usr/sbin/nginx'), entryPoint: 'exec nginx -g "daemon off;"', root: true },
  'postgres': {
    started: /ready to accept connections/,
    install: debian('postgresql-15', `${POSTGRES}/postgres`),
    entryPoint: `${POSTGRES}/initdb --no-sync -D pg; echo "listen_addresses = '*'" >> pg/postgresql.conf; exec ${POSTGRES}/postgres -D pg "$@"`,
  },
  'prometheus': {
    install: debian('prometheus', '/usr/bin/prometheus'),
    entryPoint: 'exec prometheus --storage.tsdb.path=/data "$@"',
  },
  'rabbitmq': {
    stuck: /Failed to lock with peer discovery/,
    install: debian('rabbitmq-server', '/usr/lib/rabbitmq/bin/rabbitmq-server'),
    entryPoint:
      'HOME=/var/lib/rabbitmq RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_MNESIA_BASE=/data RABBITMQ_LOGS=- exec /usr/lib/rabbitmq/bin/rabbitmq-server',
  },
  'redis': { install: debian('redis-server', '/usr/bin/redis-server'), entryPoint: 'exec redis-server "$@"' },
};

export function imageOf(reference: string): Image {
  return IMAGES[reference.replace(/.*\/|:.*/g, '')];
}
