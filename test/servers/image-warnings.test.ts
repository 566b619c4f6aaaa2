import { Cron, Size } from 'cdk8s';
import { SERVER_NAMES, ServerName, errorsOf, warningsOf } from './every-class';
import { Metrics, RestoreSource } from '../../src';
import { sampledTest } from '../sample';

describe('an image that does not match the server class or its version', () => {
  sampledTest.each<[ServerName, string, string]>([
    [
      'MySql',
      'mariadb:11.8',
      'is an image of MariaDB, but the pods are set up for MySQL; use an image that is built on mysql, or use the class MariaDb',
    ],
    [
      'Redis',
      'valkey/valkey:8.1.1',
      'is an image of Valkey, but the pods are set up for Redis; write engine: RedisEngine.VALKEY',
    ],
    ['Valkey', 'redis', 'is an image of Redis, but the pods are set up for Valkey; write engine: RedisEngine.REDIS'],
    ['MariaDb', 'lscr.io/linuxserver/mariadb:11.8.8', "is another vendor's build,"],
    ['Kafka', 'confluentinc/cp-kafka:8.1.0', 'is a different build of'],
    ['ZooKeeper', 'confluentinc/cp-zookeeper:7.9.0', 'is a different build of'],
    ['Memcached', 'redis:8.8.0', 'is an image of Redis, but the pods are set up for Memcached'],
    [
      'Postgres',
      'pgvector/pgvector:pg16',
      'contains Postgres 16, but the pods are set up for version 17.10-trixie; use an image of Postgres 17, or correct version',
    ],
    ['Postgres', 'pgvector/pgvector:0.8.1-pg18-trixie', 'contains Postgres 18,'],
    ['Postgres', 'postgis/postgis:16-3.5', 'contains Postgres 16,'],
    ['Postgres', 'example.com/postgres:18.1', 'contains Postgres 18.1,'],
    ['Postgres', 'example.com/postgresql:17.6.0-debian-12-r4', "is Bitnami's build"],
    ['MySql', 'example.com/mysql:8.0.40', 'contains MySQL 8.0.40,'],
    ['Redis', 'redis/redis-stack-server:7.4.0-v3', 'contains Redis 7.4.0,'],
    ['Valkey', 'example.com/valkey:8.1.1', 'contains Valkey 8.1.1,'],
    ['Etcd', 'quay.io/coreos/etcd:v3.5.21', 'contains etcd 3.5.21,'],
    ['Kafka', 'example.com/hub/apache/kafka:3.9.1', 'contains Kafka 3.9.1,'],
    ['ZooKeeper', 'example.com/library/zookeeper:3.8.4', 'contains ZooKeeper 3.8.4,'],
    ['Prometheus', 'prom/prometheus:v2.55.1', 'contains Prometheus 2.55.1,'],
    ['Nats', 'example.com/library/nats:2.14.5', 'is not the alpine variant'],
  ])('%s warns about the image %s', (name, image, message) => {
    expect(warningsOf(name, { image })).toEqual([
      expect.stringContaining(`server-image-mismatch: image: ${image} ${message}`),
    ]);
  });

  sampledTest.each<[ServerName, string]>([
    ['Postgres', 'pgvector/pgvector:pg17'],
    ['Postgres', 'postgis/postgis:17-3.5'],
    ['Postgres', 'timescale/timescaledb:2.22.0-pg17'],
    ['Postgres', 'example.com/pgvector:0.8.1'],
    ['Postgres', 'example.com/pgvector'],
    ['Postgres', 'example.com/postgres:17.4'],
    ['Postgres', 'example.com/postgres:24.04'],
    ['Postgres', `pgvector/pgvector@sha256:${'0'.repeat(64)}`],
    ['MySql', 'example.com/mysql:8'],
    ['Nats', 'example.com/library/nats'],
    ['Nats', 'example.com/library/nats:2.14.5-alpine'],
    ['Prometheus', 'prom/prometheus:v3.13.2'],
  ])('%s gives no warning for the matching image %s', (name, image) => {
    expect(warningsOf(name, { image })).toEqual([]);
  });

  sampledTest.each(SERVER_NAMES)(
    '%s gives no warning for a private image with its own naming or tagging scheme',
    (name) => {
      const own = `registry.example.com/${name.toLowerCase()}`;
      const images = ['registry.example.com/db:2026.2', `${own}:2026.2`, `${own}:1.0.3`, `${own}:stable`];
      expect(images.flatMap((image) => warningsOf(name, { image }))).toEqual([]);
    },
  );

  test('the warning can be acknowledged', () => {
    const workload = { acknowledge: { 'server-image-mismatch': 'our build of Valkey has kept its old name' } };
    expect(warningsOf('Valkey', { image: 'example.com/redis:2', workload })).toEqual([]);
  });
});

describe('the warning that an image may not exist', () => {
  test.each([
    ['pgvector/pgvector', 'pg17'],
    ['example.com/hub/postgis/postgis', '17-<version of PostGIS>'],
    ['timescale/timescaledb', '<version of TimescaleDB>-pg17'],
  ])(
    'Postgres warns if the image %s is given without a tag, because the default tag exists only for the official image',
    (image, tag) => {
      expect(warningsOf('Postgres', { image })).toEqual([
        `server-image-not-found: image: ${image} has no tag, so the tag 17.10-trixie is used, which its maintainers do not publish; write one of its own tags, such as ${image}:${tag}`,
      ]);
    },
  );

  test.each<[ServerName, string, string]>([
    ['Redis', '8.8.0.1', "have 3 parts; write '8.8.0'"],
    ['Postgres', '17.10.0-trixie', "have 2 parts; write '17.10-trixie'"],
    ['Kafka', '4.3.1.0', "have 3 parts; write '4.3.1'"],
  ])('%s warns that the version %s has too many parts to be an official tag', (name, version, ending) => {
    expect(warningsOf(name, { version })).toEqual([
      `server-image-not-found: version: the official image has no tag ${version}, because its version numbers ${ending}`,
    ]);
  });

  test('Postgres does not warn that the version 17.10.2 is not an official tag if the image is a custom one', () => {
    expect(warningsOf('Postgres', { version: '17.10.2', image: 'example.com/db' })).toEqual([]);
  });

  test.each(['docker.io', 'mirror.gcr.io', 'example.com/hub', 'example.com/dockerhub-proxy'])(
    'the registry prop %s gets a warning if the server needs an image from gcr.io, because it seems to mirror only Docker Hub',
    (registry) => {
      expect(warningsOf('Etcd', { registry })).toEqual([
        `server-image-not-found: registry: ${registry} appears to mirror only Docker Hub, but gcr.io/etcd-development/etcd:v3.6.16 would be pulled from it too, ` +
          'so the pods would not start; set image to a copy of that image (for an exporter, the image option of Metrics); or use a mirror that also serves gcr.io',
      ]);
    },
  );

  test('a mirror of Docker Hub gets no warning once the images from other registries are set explicitly', () => {
    const registry = 'example.com/hub';
    expect(warningsOf('Postgres', { registry, metrics: Metrics.annotations() })).toHaveLength(1);
    const metrics = Metrics.annotations({ image: 'example.com/quay/postgres-exporter:v0.20.1' });
    expect(warningsOf('Postgres', { registry, metrics })).toEqual([]);
    expect(warningsOf('Etcd', { registry, image: 'example.com/gcr/etcd-development/etcd' })).toEqual([]);
    expect(warningsOf('Etcd', { registry: 'example.com/mirror' })).toEqual([]);
  });
});

describe('a Postgres image with extensions', () => {
  const IMMICH = 'ghcr.io/immich-app/postgres:17-vectorchord0.4.3-pgvector0.8.0';
  const TIMESCALE = 'timescale/timescaledb:2.22.0-pg17';
  const backup = { schedule: Cron.daily(), storage: Size.gibibytes(1), verify: Cron.weekly() };

  test("Immich's image gets a warning unless shared_preload_libraries has the library that its entrypoint would load", () => {
    expect(warningsOf('Postgres', { image: IMMICH })).toEqual([
      `server-image-limited: image: ${IMMICH} loads VectorChord through its entrypoint, which this class replaces, ` +
        "so the extension vchord would not work; write settings: { shared_preload_libraries: 'vchord.so' }",
    ]);
    const preloading = (libraries: string) =>
      warningsOf('Postgres', { image: IMMICH, settings: { shared_preload_libraries: libraries } });
    expect(preloading('pg_stat_statements')).toEqual([expect.stringContaining("'pg_stat_statements,vchord.so'")]);
    expect(preloading('pg_stat_statements,vchord.so')).toEqual([]);
  });

  test("VectorChord's image gets a warning unless shared_preload_libraries has the library that its command would load", () => {
    const image = 'tensorchord/vchord-postgres:pg17-v0.4.3';
    expect(warningsOf('Postgres', { image })).toEqual([
      expect.stringMatching(/^server-image-limited: .* through its command, .*shared_preload_libraries: 'vchord.so'/),
    ]);
    expect(warningsOf('Postgres', { image, settings: { shared_preload_libraries: 'vchord' } })).toEqual([]);
  });

  test.each<[string, object]>([
    ['backup', { image: TIMESCALE, backup }],
    ['restoreFrom', { image: TIMESCALE, restoreFrom: RestoreSource.fromClaim('old') }],
    ['backup', { image: 'example.com/db:3', settings: { shared_preload_libraries: 'timescaledb' }, backup }],
  ])(
    'TimescaleDB gets an error with the prop %s, because not all of its data may be restored (case %#)',
    (field, props) => {
      expect(errorsOf('Postgres', props)).toEqual([
        expect.stringMatching(`^server-image-limited: ${field}: .* whose compressed chunks`),
      ]);
    },
  );

  test('the pgvector image gets no warning with backups', () => {
    expect(warningsOf('Postgres', { image: 'pgvector/pgvector:pg17', backup })).toEqual([]);
  });
});
