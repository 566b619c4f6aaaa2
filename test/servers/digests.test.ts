import { SERVER_NAMES, ServerName, renderedServer } from './every-class';
import { ManifestChecker, ManifestDiff } from '../../src';
import { sampledTest } from '../sample';

const [A, B] = ['a', 'b'].map((digit) => `sha256:${digit.repeat(64)}`);
const PINNED: Record<ServerName, [version: string, image: string]> = {
  Redis: ['7.4.7', 'docker.io/library/redis:7.4.7'],
  Valkey: ['9.1.0', 'docker.io/valkey/valkey:9.1.0'],
  Postgres: ['18.6-trixie', 'docker.io/library/postgres:18.6-trixie'],
  MySql: ['8.4.10', 'docker.io/library/mysql:8.4.10'],
  MariaDb: ['11.8.8', 'docker.io/library/mariadb:11.8.8'],
  Etcd: ['3.6.16', 'gcr.io/etcd-development/etcd:v3.6.16'],
  Kafka: ['4.3.1', 'docker.io/apache/kafka:4.3.1'],
  ZooKeeper: ['3.9.5', 'docker.io/library/zookeeper:3.9.5'],
  Nats: ['2.14.5-alpine', 'docker.io/library/nats:2.14.5-alpine'],
  Prometheus: ['3.13.2', 'quay.io/prometheus/prometheus:v3.13.2'],
  Memcached: ['1.6.45', 'docker.io/library/memcached:1.6.45'],
};

sampledTest.each(SERVER_NAMES)('a digest in the version of %s changes nothing but the name of its image', (name) => {
  const [version, image] = PINNED[name];
  const { server, yaml, pod } = renderedServer(name, { version: `${version}@${A}` });
  expect(pod.containers[0].image).toBe(`${image}@${A}`);
  expect(yaml.split(`@${A}`).join('')).toBe(renderedServer(name, { version }).yaml);
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([
  [{ registry: 'example.com/hub' }, 'example.com/hub/library/postgres:17.10'],
  [{ image: 'example.com/postgres' }, 'example.com/postgres:17.10'],
])("a digest in the version prop ends up in the server's image name, given the props %j", (props, image) => {
  const { pod } = renderedServer('Postgres', { version: `17.10@${A}`, ...props });
  expect(pod.containers[0].image).toBe(`${image}@${A}`);
});

test.each<[ServerName, object, string]>([
  ['Postgres', { version: '17.10@sha256:abc' }, '"sha256:abc" is not a valid image digest'],
  ['Postgres', { version: '17.10@' }, '"" is not a valid image digest'],
  ['Postgres', { version: `latest@${A}` }, '"latest" is not a Postgres version number'],
  ['Postgres', { version: `17.10@${A}`, image: 'pgvector/pgvector:pg17' }, 'the digest would have no effect'],
  ['Nats', { version: `2.14.5@${A}` }, "write '2.14.5-alpine@' followed by the digest of that tag"],
])(
  '%s refuses a version with a digest if either part is invalid or does not fit the image: %j',
  (name, props, message) => {
    expect(() => renderedServer(name, props)).toThrow(message);
  },
);

sampledTest.each<[ServerName, string, string, string[]]>([
  ['Postgres', '17.10', `17.10@${A}`, []],
  ['Postgres', `17.10@${A}`, `17.10@${B}`, []],
  ['Postgres', `17.9@${A}`, `17.10@${B}`, []],
  ['Postgres', `17.10@${A}`, `18.6@${B}`, ['Postgres 18.6 cannot open data written by 17.10']],
  ['Redis', `7.2.11@${A}`, `7.4.7@${B}`, []],
  ['Redis', `7.4.7@${A}`, `7.2.11@${B}`, ['Redis 7.2.11 would have to open data written by 7.4.7']],
])(
  'diff compares the versions of %s and ignores their digests in a change from %s to %s',
  (name, from, to, expected) => {
    for (const image of [undefined, `example.com/${name.toLowerCase()}`]) {
      const [before, after] = [from, to].map((version) => renderedServer(name, { version, image }).yaml);
      const hazards = new ManifestDiff().compareYaml(before, after).changes.filter(({ effect }) => effect === 'hazard');
      expect(
        JSON.stringify(hazards)
          .match(/\w+ [\d.]+ (?:cannot|would have to) open data written by [\d.]+\d/)
          ?.slice(0, 1) ?? hazards,
      ).toEqual(expected);
    }
  },
);
