import { ServerName, renderedServer, warningsOf } from './every-class';
import { ManifestDiff } from '../../src';
import { sampledTest } from '../sample';

describe('a short version tag, such as 17 or 8.4', () => {
  sampledTest.each<[ServerName, object, string]>([
    ['Postgres', { version: '17-trixie' }, 'docker.io/library/postgres:17-trixie'],
    ['Postgres', { version: '16-alpine' }, 'docker.io/library/postgres:16-alpine'],
    ['Postgres', { version: '17-3.5', image: 'postgis/postgis' }, 'postgis/postgis:17-3.5'],
    ['Postgres', { version: '17', image: 'pgvector/pgvector:pg17' }, 'pgvector/pgvector:pg17'],
    ['Postgres', { version: '17', image: 'postgres:17.10-trixie' }, 'postgres:17.10-trixie'],
    ['Redis', { version: '8.8-alpine' }, 'docker.io/library/redis:8.8-alpine'],
    ['Redis', { version: '7', settings: { maxmemory: '1gb' } }, 'docker.io/library/redis:7'],
    ['Valkey', { version: '9.1' }, 'docker.io/valkey/valkey:9.1'],
    ['MySql', { version: '8.4.13.1' }, 'docker.io/library/mysql:8.4.13.1'],
    ['MySql', { version: '8.4' }, 'docker.io/library/mysql:8.4'],
    ['Nats', { version: '2.14' }, 'docker.io/library/nats:2.14-alpine'],
    ['Kafka', { version: '4.3', image: 'example.com/broker' }, 'example.com/broker:4.3'],
  ])('%s with the props %j runs the image %s without a warning', (name, props, image) => {
    expect(renderedServer(name, props).pod.containers[0].image).toBe(image);
    expect(warningsOf(name, props)).toEqual([]);
  });

  sampledTest.each<[ServerName, string, string]>([
    [
      'Kafka',
      '4.3',
      "4.3 is not a full Kafka version, and the official image has no such tag; write a version such as '4.3.2'",
    ],
    ['Etcd', '3.6', 'the official image has no such tag'],
    ['Prometheus', '3.13', 'the official image has no such tag'],
    ['Postgres', 'latest', '"latest" is not a Postgres version number'],
    ['Postgres', 'alpine', '"alpine" is not a Postgres version number'],
    ['Postgres', '14', 'this class cannot run Postgres 14'],
    ['Redis', '7.0', 'this class cannot run Redis 7.0'],
    ['MySql', '8.0', 'this class cannot run MySQL 8.0'],
  ])('%s refuses the version %s', (name, version, message) => {
    expect(() => renderedServer(name, { version })).toThrow(message);
  });

  test('the error for an old version suggests RestoreSource.fromServer() if the class supports it', () => {
    const advice = 'RestoreSource.fromServer() copies the data from a server that runs the old version';
    expect(() => renderedServer('Postgres', { version: '14' })).toThrow(advice);
    expect(() => renderedServer('MySql', { version: '8.0' })).toThrow(advice);
    expect(() => renderedServer('MariaDb', { version: '10.11' })).toThrow(advice);
    expect(() => renderedServer('Etcd', { version: '3.5.21' })).toThrow(/write a version such as '3.6.18'$/);
  });

  test('MySql with a MariaDB version number gets a warning that suggests the class MariaDb', () => {
    expect(warningsOf('MySql', { version: '11.8' })).toEqual([
      'server-version-untested: version: 11.8 looks like a version of MariaDB, but this class runs MySQL; use the class MariaDb',
    ]);
  });

  test('a tag that can later resolve to an untested minor version gets a warning', () => {
    expect(warningsOf('Prometheus', { version: '3' })).toEqual([
      'server-version-untested: version: the tag 3 follows the newest Prometheus 3.x, but this class supports only 3.13.x, 3.14.x, 3.15.x, 3.16.x, 3.17.x; ' +
        "write a version such as '3.13.7'",
    ]);
  });

  test('a PostGIS tag gets a warning unless the PostGIS image is set', () => {
    expect(warningsOf('Postgres', { version: '17-3.5' })).toEqual([
      "server-image-not-found: version: the official image has no tag 17-3.5, which looks like a tag of PostGIS; write image: 'docker.io/postgis/postgis'",
    ]);
  });
});

describe('a Postgres tag that names no Linux distribution', () => {
  sampledTest.each([
    [{ version: '17.10' }, 'version: the tag 17.10', '17-trixie'],
    [{ version: '16.14', registry: 'example.com/mirror' }, 'version: the tag 16.14', '16-trixie'],
    [{ version: '17.10', image: 'postgres:17.10' }, 'image: the tag 17.10', '17-trixie'],
  ])('gets a warning about text indexes with the props %j', (props, start, suggested) => {
    expect(warningsOf('Postgres', props)).toEqual([
      `server-image-distribution: ${start} names no distribution, so an update can bring a new Debian release, which may sort text differently and invalidate text indexes; ` +
        `for a new server, write a tag such as '${suggested}'; for a running one, add the release that SELECT version() shows: pgdg12 is -bookworm, and pgdg13 is -trixie`,
    ]);
  });
});

describe('a release line that is newer than the tested ones', () => {
  const STEPS: Array<[ServerName, string, string, string]> = [
    ['Prometheus', '3.17.1', '3.18.0', 'Prometheus 3.18'],
    ['Kafka', '4.4.0', '4.5.0', 'Kafka 4.5'],
    ['Redis', '8.8.0', '9.0.0', 'Redis 9.0'],
    ['Redis', '8.8.6', '8.12.2', 'Redis 8.12'],
    ['Valkey', '9.1.5', '9.2.2', 'Valkey 9.2'],
    ['Etcd', '3.7.5', '3.8.0', 'etcd 3.8'],
    ['Memcached', '1.6.45', '1.7.0', 'Memcached 1.7'],
  ];

  function hazardsOf(name: ServerName, from: string, to: string, props = {}): string[] {
    const [old, now] = [from, to].map((version) => renderedServer(name, { ...props, version }).yaml);
    const { changes } = new ManifestDiff().compareYaml(old, now);
    return changes.filter(({ effect }) => effect === 'hazard').map(({ message }) => message);
  }

  test('Postgres 19 is rendered like 18, with a warning that can be acknowledged', () => {
    const version = '19-trixie';
    expect(renderedServer('Postgres', { version }).pod.containers[0].volumeMounts[0].mountPath).toBe(
      '/var/lib/postgresql',
    );
    expect(warningsOf('Postgres', { version })).toEqual([
      'server-version-untested: version: this class supports Postgres 15.x, 16.x, 17.x, 18.x, and has not been tested with 19, ' +
        'so its scripts and settings may not work; try this version on a server without important data first, or update this library',
    ]);
    const workload = { acknowledge: { 'server-version-untested': 'it works in staging' } };
    expect(warningsOf('Postgres', { version, workload })).toEqual([]);
  });

  test('the warning for MariaDB 12.1 does not claim that 11.4 has been tested', () => {
    expect(warningsOf('MariaDb', { version: '12.1' })).toEqual([
      'server-version-untested: version: this class supports MariaDB 11.4.x, 11.8.x, and has not been tested with 12.1, ' +
        'so its scripts and settings may not work; try this version on a server without important data first, or update this library',
    ]);
  });

  sampledTest.each(STEPS)(
    'upgrading %s from %s to %s gets a warning in the synth and a hazard in diff',
    (name, from, to, line) => {
      expect(warningsOf(name, { version: to })).toEqual([expect.stringMatching(/^server-version-untested: /)]);
      for (const props of [{}, { image: 'example.com/server:stable' }]) {
        expect(hazardsOf(name, from, to, props)).toEqual([
          expect.stringContaining(`${line} is newer than the versions`),
        ]);
      }
    },
  );

  sampledTest.each<[ServerName, string, string]>([
    ['Etcd', '3.6.18', '3.7.5'],
    ['Kafka', '4.3.2', '4.4.0'],
    ['Nats', '2.14.11', '2.15.4'],
    ['ZooKeeper', '3.9.7', '3.10.0'],
  ])('upgrading %s from %s to the tested %s gets no warning and no hazard, unlike the way back', (name, from, to) => {
    expect(warningsOf(name, { version: to })).toEqual([]);
    expect(hazardsOf(name, from, to)).toEqual([]);
    expect(hazardsOf(name, to, from)).toEqual([expect.stringContaining(`would have to open data written by ${to}`)]);
  });

  test('upgrading Prometheus from 3.13.7 to the tested 3.17.1 gets no warning and no hazard', () => {
    expect(warningsOf('Prometheus', { version: '3.17.1' })).toEqual([]);
    expect(hazardsOf('Prometheus', '3.13.7', '3.17.1')).toEqual([]);
  });

  test('diff stops the upgrade of Etcd to 3.7 from an early patch release, or with a setting that 3.7 has removed', () => {
    expect(hazardsOf('Etcd', '3.6.10', '3.7.5')).toEqual([expect.stringMatching(/update to 3.6.11 or later first$/)]);
    expect(hazardsOf('Etcd', '3.6.11', '3.7.5')).toEqual([]);
    const settings = { 'experimental-compaction-batch-limit': '500' };
    expect(hazardsOf('Etcd', '3.6.18', '3.7.5', { settings })).toEqual([
      expect.stringMatching(/^etcd 3.7 no longer supports --experimental-compaction-batch-limit,/),
    ]);
  });

  test.each([
    ['2.14.6', 3, true],
    ['2.14.7', 3, false],
    ['2.14.6', 1, false],
  ])(
    'for Nats %s with %i members, it is %s that diff advises a later patch release before 2.15',
    (from, replicas, advises) => {
      const [old, now] = [from, '2.15.4'].map((version) => renderedServer('Nats', { version, replicas }).yaml);
      const { notJudged = [] } = new ManifestDiff().compareYaml(old, now);
      expect(notJudged.some((entry) => entry.includes('update to 2.14.7 or later first'))).toBe(advises);
    },
  );

  test('diff reports a hazard for a change to a short tag that can resolve to an untested version', () => {
    expect(hazardsOf('Prometheus', '3.13.2', '3')).toEqual([
      expect.stringMatching(/^the tag 3 follows the newest Prometheus 3.x, which can be newer than the versions/),
    ]);
    expect(hazardsOf('Redis', '8.8.0', '8')).toEqual([expect.stringMatching(/^the tag 8 follows the newest Redis/)]);
    expect(hazardsOf('Redis', '8.8.0', '8.8')).toEqual([]);
  });

  test('diff reports no hazard for a patch release within an untested release line', () => {
    expect(hazardsOf('Kafka', '4.5.0', '4.5.1')).toEqual([]);
  });

  sampledTest.each([
    ['17-trixie', '18-trixie', 'Postgres 18 cannot open data written by 17'],
    ['18-trixie', '19-trixie', 'Postgres 19 cannot open data written by 18'],
  ])('diff reports Postgres from %s to %s as a hazard, and links to the upgrade guide', (from, to, start) => {
    expect(hazardsOf('Postgres', from, to)).toContainEqual(
      expect.stringMatching(`^${start}.*major-version.md#postgres$`),
    );
  });

  test('diff reports no hazard when a short tag replaces a full tag of the same major version', () => {
    expect(hazardsOf('Postgres', '17.10-trixie', '17-trixie')).toEqual([]);
  });
});
