import { Chart, Cron, Size, Testing } from 'cdk8s';
import { withOpenPeerPort } from './support';
import { Credentials, Etcd, Kafka, Nats, Redis, RestoreSource, ZooKeeper } from '../../src';

const BASE = { storage: Size.gibibytes(5), credentials: Credentials.fromSecretName('login') };
const REDIS = { ...BASE, version: '8.8.0' };
const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(20) };
const restoreFrom = RestoreSource.fromClaim('old-backups');

test.each<[string, string, (chart: Chart) => unknown]>([
  ['etcd', 'flush.sh', (chart) => withOpenPeerPort(new Etcd(chart, 'db', { ...BASE, version: '3.6.16' }))],
  ['a server with backups', 'flush.sh', (chart) => new Redis(chart, 'db', { ...REDIS, backup })],
  ['a restored server', 'flush.sh', (chart) => new Redis(chart, 'db', { ...REDIS, restoreFrom })],
  ['Kafka', 'messages.sh', (chart) => new Kafka(chart, 'db', { ...BASE, version: '4.3.1' })],
  ['NATS', 'messages.sh', (chart) => new Nats(chart, 'db', { ...BASE, version: '2.14.5' })],
  ['ZooKeeper', 'messages.sh', (chart) => new ZooKeeper(chart, 'db', { ...BASE, version: '3.9.4' })],
])('the ConfigMap of %s contains %s and every other file that its scripts source', (_, file, declare) => {
  const chart = new Chart(Testing.app(), 'test', { namespace: 'prod' });
  declare(chart);
  const { data } = Testing.synth(chart).find(({ kind, data: files }) => kind === 'ConfigMap' && files?.['start.sh']);
  const text = Object.values<string>(data).join('\n');
  const sourced = [...text.matchAll(/^ *\. \/scripts\/(\S+)/gm)].map(([, name]) => name);
  expect(sourced).toContain(file);
  expect(sourced.filter((name) => !(name in data))).toEqual([]);
});
