import { peerDependency } from '../../../src/rules/objects/needs-members';
import { ObjectSet } from '../../../src/rules/objects/object-set';
import { sound } from '../harness';

/** The server and the probe that waits for the others. */
const known = (container: any, change: (s: ReturnType<typeof sound>) => void = () => undefined) => {
  const s = sound();
  Object.assign(s.container, container);
  change(s);
  const found = peerDependency(new ObjectSet(s.objects).sets[0]);
  return found && [found.software.id, found.probe];
};
const http = (path: string) => ({ readinessProbe: { httpGet: { path, port: 80 } } });
const command = (...words: string[]) => ({ readinessProbe: { exec: { command: words } } });
const etcd = { image: 'quay.io/coreos/etcd:v3.6.5', args: ['--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380'] };
const kafka = { image: 'apache/kafka:4.1.0', ports: [{ name: 'broker', containerPort: 9092 }], env: [{ name: 'KAFKA_CONTROLLER_QUORUM_VOTERS', value: '0@web-0.web:9093,1@web-1.web:9093' }] };
const nats = { image: 'nats:2.12', args: ['--routes=nats://web-0.web:6222,nats://web-1.web:6222'] };

test.each([
  ['etcd whether it serves', { ...etcd, ...http('/readyz') }, ['etcd', 'readinessProbe']],
  ['etcd by its client', { ...etcd, ...command('etcdctl', 'endpoint', 'health') }, ['etcd', 'readinessProbe']],
  ['etcd for what it has on disk', { ...etcd, ...http('/health?serializable=true') }, ['etcd', undefined]],
  ['Kafka for the port of clients', { ...kafka, readinessProbe: { tcpSocket: { port: 'broker' } } }, ['kafka', 'readinessProbe']],
  ['Kafka for the port of controllers', { ...kafka, readinessProbe: { tcpSocket: { port: 9093 } } }, ['kafka', undefined]],
  ['ZooKeeper for its mode', { image: 'zookeeper:3.9', env: [{ name: 'ZOO_SERVERS', value: 'server.1=web-0.web:2888:3888 server.2=web-1.web:2888:3888' }], ...command('sh', '-c', 'echo srvr | nc localhost 2181 | grep Mode') }, ['zookeeper', 'readinessProbe']],
  ['NATS with streams', { ...nats, args: [...nats.args, '--jetstream'], ...http('/healthz') }, ['nats', 'readinessProbe']],
  ['NATS without streams', { ...nats, ...http('/healthz') }, undefined],
  ['Consul for a leader', { image: 'hashicorp/consul:1.21', args: ['agent', '-bootstrap-expect=3'], ...command('curl', 'http://127.0.0.1:8500/v1/status/leader') }, ['consul', 'readinessProbe']],
  ['Consul that is alone', { image: 'hashicorp/consul:1.21', args: ['agent', '-bootstrap-expect=1'] }, undefined],
])('a probe that asks %s is told from others', (_, container, expected) => {
  expect(known(container)).toEqual(expected);
});

test('a server that names no others needs none, and neither does a single one or an unknown one', () => {
  expect([known({ ...etcd, args: [] }), known(etcd, ({ set }) => { set.spec.replicas = 1; }), known({ ...etcd, image: 'example/etcd-like' })]).toEqual([undefined, undefined, undefined]);
});
