import * as library from '../src';

/** Other languages see classes, enums and interfaces only: an exported function or constant would vanish there. */
test('every run-time export of the library is a class or a string enum', () => {
  const others = Object.entries(library).filter(
    ([, value]) =>
      !(typeof value === 'function' && /^class\s/.test(Function.prototype.toString.call(value))) &&
      !(typeof value === 'object' && Object.values(value).every((member) => typeof member === 'string')),
  );
  expect(others.map(([name]) => name)).toEqual([]);
});

test('the library exports exactly the expected public names', () => {
  expect(Object.keys(library).sort()).toEqual([
    'Bucket',
    'BucketCredentials',
    'ClaimRetention',
    'ClaimTemplate',
    'ClusterContext',
    'ConnectionDetails',
    'CoreDnsPatch',
    'Credentials',
    'CurrentCorefile',
    'Disruption',
    'DnsPlatform',
    'DnsScope',
    'Endpoint',
    'Etcd',
    'ExactSize',
    'ExternalTrafficPolicy',
    'FastApp',
    'IdentitySnapshot',
    'ImageList',
    'IpFamily',
    'IpFamilyPolicy',
    'Kafka',
    'Keep',
    'ManifestAssertions',
    'ManifestChecker',
    'ManifestDiff',
    'ManifestValidation',
    'MariaDb',
    'Members',
    'Memcached',
    'Metrics',
    'MySql',
    'Nats',
    'PeerSelection',
    'PlatformDefaults',
    'PodDefaults',
    'PodDisruptionBudget',
    'PodIdentity',
    'Postgres',
    'ProjectedSource',
    'ProjectedVolume',
    'Prometheus',
    'Redis',
    'RedisCache',
    'RedisEngine',
    'RestoreSource',
    'ServiceMesh',
    'Spread',
    'StatefulIdentity',
    'StatefulServer',
    'StatefulWorkload',
    'TerminationMessagePolicy',
    'Tls',
    'UnhealthyPodEviction',
    'UpdatePolicy',
    'WhenEmpty',
    'WhenUnsatisfiable',
    'ZooKeeper',
  ]);
});
