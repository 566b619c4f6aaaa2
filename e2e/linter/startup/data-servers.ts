// Stand-ins that keep their data where the published images do, and treat its owner as their entry points do.
import { Sketch } from './cases';
import { IMAGES, Image, POSTGRES } from './images';
import { SERVER_USER } from './pod-script';
import { nats } from '../../../src/facts/nats';
import { condaPackages } from '../../harness/build/conda-packages';

export interface DataServer {
  /** A container without volumes. */
  readonly sketch: Sketch;
  readonly image: Image;
  /** The path at which users usually mount the PVC. */
  readonly usualMount: string;
  /** The variable or option that names the data directory. */
  readonly setting: string;
  /** Variables and options that each name the place of a part of the data. */
  readonly parts?: readonly string[];
  /** Stores something durably. */
  readonly write: string;
  /** Fails unless that is still there. */
  readonly read: string;
}

/** As root, this prepares the files, and sets `$as` to the command that switches the user and drops all other groups. */
function asRoot(prepare: string): string {
  return `if [ "$(id -u)" = 0 ]; then ${prepare}; as="setpriv --reuid ${SERVER_USER} --regid ${SERVER_USER} --clear-groups"; fi`;
}

const chown = (paths: string): string => `find ${paths} -not -uid ${SERVER_USER} | xargs -r chown ${SERVER_USER}`;

/** Both layouts run Postgres 15. */
function postgres(tag: string, directory: string, volume: string): DataServer {
  const sql = `${POSTGRES}/psql -h 127.0.0.1 -U postgres -c`;
  const entryPoint = `export PGDATA=\${PGDATA:-${directory}}; wal=$POSTGRES_INITDB_WALDIR
    mkdir -p $PGDATA $wal; chmod 00700 $PGDATA || true
    ${asRoot(chown('$PGDATA $wal'))}
    [ -s $PGDATA/PG_VERSION ] || $as ${POSTGRES}/initdb --no-sync -U postgres \${wal:+--waldir=$wal}
    exec $as ${POSTGRES}/postgres -h '*' "$@"`;
  return {
    sketch: { image: `postgres:${tag}`, port: 5432, emptyDirs: ['/var/run/postgresql'] },
    image: { ...IMAGES.postgres, root: true, entryPoint, volume, directories: ['/var/lib/postgresql'] },
    usualMount: volume,
    setting: 'PGDATA',
    parts: ['POSTGRES_INITDB_WALDIR'],
    write: `${sql} 'CREATE TABLE precious ()'`,
    read: `${sql} 'TABLE precious'`,
  };
}

function redis(tag: string, install: Image['install'], prepare: string): DataServer {
  const entryPoint = `${asRoot(prepare)}; umask 077; exec $as redis-server "$@"`;
  return {
    sketch: { image: `redis:${tag}`, port: 6379, args: ['--save', '3600', '1'] },
    image: { install, root: true, entryPoint, started: /Ready to accept connections/ },
    usualMount: '/data',
    setting: '--dir',
    write: 'redis-cli -e set word precious; redis-cli -e save',
    read: 'redis-cli get word | grep precious',
  };
}

function mysql(tag: string, install: Image['install']): DataServer {
  const volume = '/var/lib/mysql';
  const mysqld = `$as mysqld --no-defaults --basedir=/opt/server --lc-messages-dir=/opt/server/share/mysql --datadir=${volume} --socket=/run/mysqld/socket --loose-mysqlx=0 --performance-schema=off "$@"`;
  const entryPoint = `data=${volume}; for word; do [ "$last" != --datadir ] || data=$word; last=$word; done
    mkdir -p $data; ${asRoot(chown('$data'))}
    [ -d $data/mysql ] || ${mysqld} --initialize-insecure
    exec ${mysqld}`;
  const sql = 'mysql --no-defaults -S /run/mysqld/socket -u root -e';
  return {
    sketch: { image: `mysql:${tag}`, port: 3306, emptyDirs: ['/var/run/mysqld', '/tmp'] },
    image: { ...IMAGES.mysql, install, root: true, entryPoint, volume },
    usualMount: volume,
    setting: '--datadir',
    parts: ['--innodb-log-group-home-dir'],
    write: `${sql} 'CREATE DATABASE precious'`,
    read: `${sql} 'USE precious'`,
  };
}

/** For a server without a client here: leaves a mark beside a file that the running server has open. */
function besideOpenFile(name: string): Pick<DataServer, 'write' | 'read'> {
  const find = `file=$(readlink /proc/[0-9]*/fd/* | grep -m 1 '/${name}$'); mark=$(dirname "$file")/precious`;
  return { write: `${find}; touch "$mark"`, read: `${find}; ls "$mark"` };
}

const RABBIT_HOME = '/var/lib/rabbitmq';
const RABBIT = `env HOME=${RABBIT_HOME} RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_LOGS=- /usr/lib/rabbitmq/bin/rabbitmq`;

function askEtcd(method: string): string {
  return `curl -sf http://127.0.0.1:2379/v3/kv/${method} -d '{"key": "d29yZA=="}'`;
}

function askNats(request: string, body: string): string {
  const lines = ['CONNECT {}', 'SUB answer 1', `PUB $JS.API.STREAM.${request}.precious answer ${body.length}`, body];
  return `exec 3<>/dev/tcp/127.0.0.1/4222; printf '${lines.join('\\r\\n')}\\r\\n' >&3; grep -m 1 io.nats <&3 | grep created`;
}

export const POSTGRES_15 = postgres('15', '/var/lib/postgresql/data', '/var/lib/postgresql/data');
export const REDIS_8 = redis(
  '8.8.0',
  () => condaPackages('redis-server=8.8.0'),
  `ls -A | grep -v -e '[.]rdb$' -e '^appendonlydir$' || ${chown('.')}`,
);
export const RABBITMQ: DataServer = {
  sketch: { image: 'rabbitmq:3.10', port: 5672, emptyDirs: ['/tmp', '/var/log/rabbitmq'] },
  image: {
    ...IMAGES.rabbitmq,
    root: true,
    volume: RABBIT_HOME,
    started: /Server startup complete/,
    entryPoint: `${asRoot(chown(RABBIT_HOME))}; exec $as ${RABBIT}-server`,
  },
  usualMount: RABBIT_HOME,
  setting: 'RABBITMQ_MNESIA_BASE',
  parts: ['RABBITMQ_QUORUM_DIR'],
  write: `${RABBIT}ctl eval 'ok = rabbit_vhost:add(<<"precious">>, <<"test">>), mnesia:sync_log().'`,
  read: `${RABBIT}ctl list_vhosts | grep precious`,
};

export const DATA_SERVERS: readonly DataServer[] = [
  POSTGRES_15,
  postgres('18', '/var/lib/postgresql/18/docker', '/var/lib/postgresql'),
  redis('7.0', IMAGES.redis.install, chown('.')),
  REDIS_8,
  mysql('5.7', () => condaPackages('mysql=5.7.20')),
  mysql('8.4', IMAGES.mysql.install),
  RABBITMQ,
  {
    sketch: { image: 'mongo:8.0', port: 27017, emptyDirs: ['/tmp'] },
    image: {
      ...IMAGES.mongo,
      root: true,
      volume: '/data/db',
      started: /mongod startup complete/,
      entryPoint: `${asRoot(chown('/data/db'))}; exec $as mongod --bind_ip_all "$@"`,
    },
    usualMount: '/data/db',
    setting: '--dbpath',
    ...besideOpenFile('WiredTiger.wt'),
  },
  {
    sketch: {
      image: 'quay.io/coreos/etcd:v3.6.5',
      port: 2379,
      args: ['etcd', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://127.0.0.1:2379'],
    },
    image: { ...IMAGES.etcd, root: true, directories: ['/var/lib/etcd'], entryPoint: 'cd /var/lib/etcd; exec "$@"' },
    usualMount: '/var/lib/etcd',
    setting: '--data-dir',
    parts: ['--wal-dir'],
    write: askEtcd('put'),
    read: `${askEtcd('range')} | grep kvs`,
  },
  {
    sketch: { image: 'nats:2.9', port: 4222, args: ['--jetstream'] },
    image: { ...IMAGES.nats, root: true, started: /Server is ready/ },
    usualMount: nats.data![0].directory!,
    setting: '--store_dir',
    write: askNats('CREATE', '{"name": "precious"}'),
    read: askNats('INFO', ''),
  },
  {
    sketch: { image: 'prom/prometheus:v2.42.0', port: 9090 },
    image: {
      ...IMAGES.prometheus,
      volume: '/prometheus',
      started: /Server is ready/,
      entryPoint: '[ $# != 0 ] || set -- --storage.tsdb.path /prometheus; exec prometheus --config.file=/dev/null "$@"',
    },
    usualMount: '/prometheus',
    setting: '--storage.tsdb.path',
    ...besideOpenFile('wal/[0-9]*'),
  },
];
