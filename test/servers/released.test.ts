import { RELEASED, releasedSet, renderedToday } from './released';

// The classes read src/facts, where facts may be corrected. If this fails after a correction, keep the old value in the class.
test.each(RELEASED)('%s still renders the same StatefulSet spec as the released version', (name) => {
  expect(renderedToday(name).object('StatefulSet').spec).toEqual(releasedSet(name).spec);
});

test.each([
  ['etcd', 'gcr.io/etcd-development/etcd:v3.6.16'],
  ['kafka', 'apache/kafka:4.3.1'],
  ['memcached', 'memcached:1.6.45'],
  ['mysql', 'mysql:8.4.10'],
  ['nats', 'nats:2.14.5-alpine'],
  ['postgres', 'postgres:17.10'],
  ['prometheus', 'quay.io/prometheus/prometheus:v3.13.2'],
  ['redis', 'redis:8.8.0'],
  ['valkey', 'valkey/valkey:9.1.0'],
  ['zookeeper', 'zookeeper:3.9.5'],
])('the default image of %s stays %s', (name, image) => {
  expect(renderedToday(name, { image: undefined }).pod.containers[0].image).toBe(image);
});

test.each([
  ['etcd', 'Etcd', '3.6.16'],
  ['kafka', 'Kafka', '4.3.1'],
  ['memcached', 'Memcached', '1.6.45'],
  ['mysql', 'MySql', '8.4.10'],
  ['nats', 'Nats', '2.14.5'],
  ['postgres', 'Postgres', '17.10'],
  ['prometheus', 'Prometheus', '3.13.2'],
  ['redis', 'Redis', '8.8.0'],
  ['valkey', 'Redis', '9.1.0'],
  ['zookeeper', 'ZooKeeper', '3.9.5'],
])(
  'the server %s records its class %s and its version %s in annotations of the StatefulSet, and of no other object',
  (name, className, version) => {
    const { object, objects } = renderedToday(name);
    expect(object('StatefulSet').metadata.annotations).toEqual({
      ...releasedSet(name).metadata.annotations,
      'cdk8s-stateful.dev/class': className,
      'cdk8s-stateful.dev/version': version,
    });
    expect(objects.filter((each) => JSON.stringify(each).includes('cdk8s-stateful.dev/class'))).toHaveLength(1);
  },
);

test('Postgres still runs as user 999 in the Alpine variant, although that image has another user', () => {
  const { pod } = renderedToday('postgres', { image: undefined, version: '17.10-alpine' });
  expect(pod.securityContext.runAsUser).toBe(999);
});
