import { Chart, Size } from 'cdk8s';
import { rendered, withOpenPort } from './support';
import {
  Credentials,
  Etcd,
  Kafka,
  Memcached,
  MySql,
  Nats,
  Postgres,
  Prometheus,
  Redis,
  RedisEngine,
  ZooKeeper,
} from '../../src';

/** Neither its name nor its tag says what it runs. */
export const OWN_IMAGE = 'registry.example.com/db:2026.2';

const STORAGE = { storage: Size.gibibytes(20) };
const DATA = { ...STORAGE, credentials: Credentials.fromSecretName('login') };

const DECLARATIONS: Record<string, [new (chart: Chart, id: string, props: any) => unknown, object]> = {
  'etcd': [Etcd, { ...DATA, version: '3.6.16', workload: { acknowledge: { 'server-peer-port-open': 'a test' } } }],
  'kafka': [Kafka, { ...DATA, version: '4.3.1' }],
  'memcached': [Memcached, { version: '1.6.45' }],
  'mysql': [MySql, { ...DATA, version: '8.4.10' }],
  'nats': [Nats, { ...DATA, version: '2.14.5' }],
  'postgres': [Postgres, { ...DATA, version: '17.10' }],
  'postgres-18': [Postgres, { ...DATA, version: '18.6' }],
  'prometheus': [Prometheus, { ...STORAGE, version: '3.13.2' }],
  'redis': [Redis, { ...DATA, version: '8.8.0' }],
  'valkey': [Redis, { ...DATA, version: '9.1.0', engine: RedisEngine.VALKEY }],
  'zookeeper': [ZooKeeper, { ...DATA, version: '3.9.5' }],
};

/** One name for each class, and for each variant that renders another pod. */
export const VARIANTS = Object.keys(DECLARATIONS);

/** Renders a server with an image of its own, and with some props changed. */
export function withOwnImage(name: string, changes: object = {}) {
  const [Server, props] = DECLARATIONS[name];
  return rendered((chart) => {
    const server = new Server(chart, 'db', { ...props, image: OWN_IMAGE, ...changes });
    return Server === Prometheus || Server === Memcached ? withOpenPort(server as Prometheus) : server;
  });
}
