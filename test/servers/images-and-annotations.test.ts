import { withOwnImage } from './own-image';

test.each([
  ['etcd', 'gcr.io/etcd-development/etcd:v3.6.16'],
  ['kafka', 'docker.io/apache/kafka:4.3.1'],
  ['memcached', 'docker.io/library/memcached:1.6.45'],
  ['mysql', 'docker.io/library/mysql:8.4.10'],
  ['nats', 'docker.io/library/nats:2.14.5-alpine'],
  ['postgres', 'docker.io/library/postgres:17.10'],
  ['prometheus', 'quay.io/prometheus/prometheus:v3.13.2'],
  ['redis', 'docker.io/library/redis:8.8.0'],
  ['valkey', 'docker.io/valkey/valkey:9.1.0'],
  ['zookeeper', 'docker.io/library/zookeeper:3.9.5'],
])('the default image of %s stays %s', (name, image) => {
  expect(withOwnImage(name, { image: undefined }).pod.containers[0].image).toBe(image);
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
    const { object, objects } = withOwnImage(name);
    expect(object('StatefulSet').metadata.annotations).toMatchObject({
      'cdk8s-stateful.dev/class': className,
      'cdk8s-stateful.dev/version': version,
    });
    expect(objects.filter((each) => JSON.stringify(each).includes('cdk8s-stateful.dev/class'))).toHaveLength(1);
  },
);

test('Postgres still runs as user 999 in the Alpine variant, although that image has another user', () => {
  const { pod } = withOwnImage('postgres', { image: undefined, version: '17.10-alpine' });
  expect(pod.securityContext.runAsUser).toBe(999);
});
