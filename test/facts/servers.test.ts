import { softwareOf } from '../../src/facts';
import { NO_SERVER, NO_SERVER_PROGRAM, OTHER_DATABASES, TOOL, TOOL_PROGRAM } from '../../src/facts/helpers';
import { parseImage } from '../../src/facts/image';

describe('the image cp-zookeeper', () => {
  test("is recognized as Confluent's ZooKeeper, and its user id is unknown", () => {
    expect(softwareOf('confluentinc/cp-zookeeper:7.6.1')).toEqual({
      id: 'cp-zookeeper',
      user: undefined,
      original: true,
    });
  });
});

describe('exporters, proxies and backup tools', () => {
  test('are distinguished from servers by their image or their program', () => {
    expect(['postgres-exporter', 'pgbouncer', 'postgres'].map((name) => NO_SERVER.test(name))).toEqual([
      true,
      true,
      false,
    ]);
    expect(
      ['exec mongos --configdb', '/usr/bin/haproxy', 'mongod'].map((word) => NO_SERVER_PROGRAM.test(word)),
    ).toEqual([true, true, false]);
    expect(['mysql-backup', 'etcd-operator', 'mysql'].map((name) => TOOL.test(name))).toEqual([true, true, false]);
    expect(['pg_dump -h db', 'postgres -c x=y'].map((word) => TOOL_PROGRAM.test(word))).toEqual([true, false]);
  });
});

describe('parsing an image reference', () => {
  test.each([
    ['redis', { registry: '', repository: 'redis', tag: '', digest: '' }],
    ['redis:8.2', { registry: '', repository: 'redis', tag: '8.2', digest: '' }],
    ['bitnami/redis:8.2', { registry: '', repository: 'bitnami/redis', tag: '8.2', digest: '' }],
    [
      'registry.example:5000/a/b:1@sha256:0a',
      { registry: 'registry.example:5000', repository: 'a/b', tag: '1', digest: 'sha256:0a' },
    ],
    ['localhost/x', { registry: 'localhost', repository: 'x', tag: '', digest: '' }],
    ['', { registry: '', repository: '', tag: '', digest: '' }],
  ])('splits %s into the expected parts', (image, parts) => {
    expect(parseImage(image)).toEqual(parts);
  });
});

describe('the pattern for databases that the library knows only by name', () => {
  test('matches images such as ScyllaDB and Solr, but not nginx', () => {
    expect(
      ['scylladb/scylla', 'bitnami/solr', 'victoriametrics/victoria-metrics', 'nginx', 'example/api'].map((name) =>
        OTHER_DATABASES.test(name),
      ),
    ).toEqual([true, true, true, false, false]);
  });
});

describe('the Qdrant image', () => {
  test('has a known user only in its unprivileged variant', () => {
    expect(softwareOf('qdrant/qdrant:v1.19.0-unprivileged')?.user).toEqual({ start: 1000 });
    expect(softwareOf('qdrant/qdrant:v1.15')).toEqual({ id: 'qdrant', user: undefined, original: true });
  });
});

describe('servers with several builds', () => {
  test.each([
    ['clickhouse/clickhouse-server:25.8', 'clickhouse', { start: 'root', runAs: 101 }],
    ['clickhouse/clickhouse-server:26.7-distroless', 'clickhouse', { start: 101 }],
    ['quay.io/coreos/etcd:v3.6.5', 'etcd', { start: 'root', runAs: 1000 }],
    ['registry.k8s.io/etcd:3.6.4-0', 'etcd', { start: 'root', runAs: 1000 }],
    ['influxdb:2.7-alpine', 'influxdb', { start: 'root', runAs: 1000 }],
    ['influxdb:3-core', 'influxdb', { start: 'influxdb3', runAs: 1500 }],
    ['mariadb:11.8', 'mariadb', { start: 'root', runAs: 999 }],
    ['mariadb:11.8-ubi', 'mariadb', { start: 'mysql', runAs: 999 }],
    ['neo4j:5.26', 'neo4j', { start: 'root', runAs: 7474 }],
    ['neo4j:2026.06-ubi10', 'neo4j', { start: 'root', runAs: 7474 }],
    ['postgres:17', 'postgres', { start: 'root', runAs: 999 }],
    ['postgres:17.2-bookworm', 'postgres', { start: 'root', runAs: 999 }],
    ['postgres:17-alpine', 'postgres', { start: 'root', runAs: 70 }],
    ['postgres:16.3-alpine3.20', 'postgres', { start: 'root', runAs: 70 }],
    ['prom/prometheus:v3.5.0', 'prometheus', { start: 'nobody', runAs: 65534 }],
    ['quay.io/prometheus/prometheus:v3.5.0', 'prometheus', { start: 'nobody', runAs: 65534 }],
    ['rabbitmq:4-management', 'rabbitmq', { start: 'root', runAs: 999 }],
    ['rabbitmq:4-management-alpine', 'rabbitmq', { start: 'root', runAs: 100 }],
    ['redis', 'redis', { start: 'root', runAs: 999 }],
    ['docker.io/library/redis:7-alpine', 'redis', { start: 'root', runAs: 999 }],
  ])('the image %s is recognized as %s, with the user %j', (image, id, user) => {
    expect(softwareOf(image)).toMatchObject({ id, user });
  });
});
