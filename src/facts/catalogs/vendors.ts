// Other vendors' images of the servers that we know. Only their user and their data directory are known.
import { BITNAMI_USER, SOFTWARE, type Server } from '..';
import { memoized } from '../../text/memoized';
import { parseImage } from '../image';
import { INITDB_REFUSES } from '../postgres';
import type { DataDirectory, Tagged } from '../software';

export interface VendorImage extends Tagged {
  /** The id of the server. */
  readonly server: string;
  /** Matches the repository, without the registry. */
  readonly repository: RegExp;
  /** The user that the image starts as, if that is not root. */
  readonly user?: number | string;
  /** The ID of that user, if the image gives its name. */
  readonly runAs?: number;
  readonly data?: Omit<DataDirectory, 'source'>;
}

/** An sclorg image, such as `rhel9/postgresql-15`, `sclorg/postgresql-15-c9s` or `fedora/postgresql-15`. */
function ofRedHat(server: string, name: string, user: number, directory: string, commit: string): VendorImage {
  // The images' scripts set the data directory regardless of variables. Most SQL server builds declare no VOLUME.
  const volume = ['postgres', 'mysql', 'mariadb'].includes(server) ? undefined : directory;
  return {
    server,
    repository: new RegExp(`(^|/)(rhel\\d+|rhscl|sclorg|centos\\d*|fedora)/${name}-\\d+(-\\w+)?$`),
    user,
    data: { directory, volume, parts: server === 'postgres' ? /^userdata$/ : undefined, keys: [] },
    source: `sclorg/${name}-container@${commit} Dockerfiles, common.sh`,
  };
}

function ofChainguard(
  server: string,
  name: string,
  user: VendorImage['user'],
  data?: VendorImage['data'],
): VendorImage {
  const source = `chainguard-images/images@cd7edd2 images/${name}/locked_config.json`;
  return { server, repository: new RegExp(`(^|/)chainguard/${name}$`), user, data, source };
}

/** A Bitnami image whose data directory is not listed in the server's `SoftwareFacts`. */
function ofBitnami(server: string, name: string, settings: readonly string[], unless?: RegExp): VendorImage {
  return {
    server,
    repository: new RegExp(`(^|/)bitnami(legacy|secure)?/${name}$`),
    user: BITNAMI_USER.start,
    data: { directory: `/bitnami/${server === 'mongo' ? 'mongodb' : server}`, parts: /^data$/, settings, unless },
    source: `bitnami/charts@5165628 bitnami/${name}: where the claim is mounted`,
  };
}

const PERCONA = 'percona/percona-docker@5c65408';
const PERCONA_POSTGRES = {
  server: 'postgres',
  repository: /(^|\/)percona\/percona-distribution-postgresql$/,
  data: { directory: '/data/db', volume: '/data/db', settings: ['PGDATA'], refuses: INITDB_REFUSES },
};
const MYSQL_DATA = { directory: '/var/lib/mysql', settings: ['--datadir'], keys: ['datadir'] };
const MONGO_DATA = { directory: '/data/db', settings: ['--dbpath'], keys: ['dbPath', 'dbpath'] };
const REDIS_DATA = { directory: '/data', settings: ['--dir'], keys: ['dir'] };

export const VENDOR_IMAGES: readonly VendorImage[] = [
  ofRedHat('postgres', 'postgresql', 26, '/var/lib/pgsql/data', '134bb39'),
  ofRedHat('mysql', 'mysql', 27, '/var/lib/mysql/data', '2e0dbfc'),
  ofRedHat('mariadb', 'mariadb', 27, '/var/lib/mysql/data', '66d14fa'),
  ofRedHat('redis', 'redis', 1001, '/var/lib/redis/data', 'ab5b826'),
  ofRedHat('valkey', 'valkey', 1001, '/var/lib/valkey/data', 'bf91acf'),
  ofRedHat('mongo', 'mongodb', 184, '/var/lib/mongodb/data', '67593bc'),
  {
    ...PERCONA_POSTGRES,
    // The user changed after 13.20, 14.17, 15.12, 16.8 and 17.4.
    tag: /^(1[12]|13\.(1?\d|20)|14\.(\d|1[0-7])|15\.(\d|1[0-2])|16\.[0-8]|17\.[0-4])\b/,
    user: 1001,
    source: 'percona/percona-docker@d4922a1 percona-distribution-postgresql-*/Dockerfile',
  },
  {
    ...PERCONA_POSTGRES,
    user: 26,
    source: `${PERCONA} percona-distribution-postgresql-17/Dockerfile, @215ff7f entrypoint.sh`,
  },
  {
    server: 'mysql',
    repository: /(^|\/)percona\/percona-server$/,
    user: 'mysql',
    runAs: 1001,
    data: { ...MYSQL_DATA, volume: '/var/lib/mysql' },
    source: `${PERCONA} percona-server-8.0/Dockerfile`,
  },
  {
    server: 'mysql',
    repository: /(^|\/)percona\/percona-xtradb-cluster$/,
    user: 1001,
    data: { ...MYSQL_DATA, volume: '/var/lib/mysql' },
    source: `${PERCONA} percona-xtradb-cluster-8.0/Dockerfile`,
  },
  {
    server: 'mongo',
    repository: /(^|\/)percona\/percona-server-mongodb$/,
    user: 1001,
    data: { ...MONGO_DATA, volume: '/data/db' },
    source: `${PERCONA} percona-server-mongodb-7.0/Dockerfile`,
  },
  {
    server: 'postgres',
    repository: /(^|\/)crunchydata\/crunchy-postgres(-gis)?$/,
    user: 26,
    data: { directory: '/pgdata', volume: '/pgdata', parts: /./, keys: [] },
    source: 'CrunchyData/crunchy-containers@c7398a9 build/postgres/Dockerfile, bin/postgres_common/postgres/setenv.sh',
  },
  {
    server: 'postgres',
    repository: /(^|\/)timescale\/timescaledb-ha$/,
    user: 'postgres',
    runAs: 1000,
    data: {
      directory: '/home/postgres/pgdata/data',
      settings: ['PGDATA', 'PATRONI_POSTGRESQL_DATA_DIR'],
      refuses: INITDB_REFUSES,
    },
    source: 'timescale/timescaledb-docker-ha@ae77e28 Dockerfile, @0581239 docker-entrypoint.sh',
  },
  {
    server: 'postgres',
    repository: /(^|\/)(zalando|acid)\/spilo-\d+$/,
    data: { directory: '/home/postgres/pgdata/pgroot', parts: /^data$/, settings: ['PGDATA', 'PGROOT'] },
    source: 'zalando/spilo@7cb50bd postgres-appliance/Dockerfile',
  },
  {
    server: 'mariadb',
    repository: /(^|\/)linuxserver\/mariadb$/,
    data: { directory: '/config/databases', volume: '/config', settings: ['DATADIR'], keys: ['datadir'] },
    source: 'linuxserver/docker-mariadb@0c2735e Dockerfile',
  },
  {
    server: 'redis',
    repository: /(^|\/)redis\/redis-stack(-server)?$/,
    // The entry point passes --dir, which overrides the configuration file.
    data: { directory: '/data', settings: ['REDIS_DATA_DIR', '--dir'], keys: [] },
    source: 'redis-stack/redis-stack@021ec70 etc/scripts/entrypoint.sh',
  },
  {
    server: 'mysql',
    repository: /(^|\/)mysql\/mysql-server$/,
    data: MYSQL_DATA,
    source: 'mysql/mysql-docker@405ba27 mysql-server/8.0/Dockerfile',
  },
  {
    server: 'mysql',
    repository: /(^|\/)ubuntu\/mysql$/,
    data: MYSQL_DATA,
    source: "Canonical's description of the image ubuntu/mysql (Parameters)",
  },
  // It has the entry point of the official image (wolfi-dev/os@060e801 postgresql-17.yaml).
  ofChainguard('postgres', 'postgres', undefined, {
    directory: '/var/lib/postgresql/data',
    settings: ['PGDATA'],
    refuses: INITDB_REFUSES,
  }),
  ofChainguard('mariadb', 'mariadb', 65532, MYSQL_DATA),
  ofChainguard('mongo', 'mongodb', 65532, MONGO_DATA),
  ofChainguard('redis', 'redis', 'redis', REDIS_DATA),
  ofChainguard('valkey', 'valkey', 65532, REDIS_DATA),
  ofChainguard('minio', 'minio', 65532),
  ofBitnami('mongo', 'mongodb-sharded', ['MONGODB_DATA_DIR']),
  ofBitnami('consul', 'consul', ['CONSUL_DATA_DIR']),
  // InfluxDB 3 can keep its data in memory or in a bucket.
  ofBitnami('influxdb', 'influxdb', ['INFLUXDB_DATA_DIR', 'INFLUXDB_VOLUME_DIR'], /object.store\W+(?!file)\w/i),
];

export const vendorImageOf = memoized((image: string): VendorImage | undefined => {
  const { repository, tag } = parseImage(image);
  return VENDOR_IMAGES.find((each) => each.repository.test(repository) && (each.tag?.test(tag) ?? true));
});

/** The server in a vendor's image, with the data directory of that image; undefined if that is not known. */
export const vendorServerOf = memoized((image: string): Server | undefined => {
  const found = vendorImageOf(image);
  if (found?.data === undefined) return undefined;
  const software = SOFTWARE.find(({ id }) => id === found.server)!;
  const data = [{ ...found.data, source: found.source }];
  return { software: { ...software, data, changes: undefined }, fact: (facts) => facts?.[0] };
});
