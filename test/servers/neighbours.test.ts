import { Cron } from 'cdk8s';
import { SERVER_NAMES, ServerName, declaredServer } from './every-class';
import { rendered } from './support';
import { Bucket, BucketCredentials, ManifestChecker, Tls } from '../../src';

/** Names of servers that are also words in the scripts or settings of a class. */
const NAMES: Record<string, ServerName> = {
  postgres: 'Postgres',
  pg: 'Postgres',
  login: 'MariaDb',
  redis: 'Redis',
  mysql: 'MySql',
  tls: 'Etcd',
  true: 'Etcd',
  members: 'ZooKeeper',
  nats: 'Nats',
  localhost: 'Kafka',
};
const bucket = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3') });
const backup = { schedule: Cron.daily(), bucket };
const tls = Tls.fromSecretName('certificate');
const PROPS: Partial<Record<ServerName, object>> = {
  Postgres: { backup, tls },
  MySql: { backup, tls },
  MariaDb: { backup, tls },
  Redis: { backup, tls, sentinel: {} },
  Etcd: { backup, tls },
  Kafka: { tls },
  ZooKeeper: { tls },
  Nats: { tls },
};

function findingsAboutPeers(yaml: string): string[] {
  const findings = new ManifestChecker().checkYaml(yaml);
  return findings.filter(({ ruleId }) => ruleId === 'network-policy-admits-peers').map(({ message }) => message);
}

describe('network-policy-admits-peers with several servers in one chart', () => {
  test('takes no word of any class for the name of another server', () => {
    const { yaml } = rendered((chart) => {
      for (const [name, className] of Object.entries(NAMES)) {
        declaredServer(chart, className, {}, name).workload.addNetworkPolicy();
      }
      for (const other of SERVER_NAMES) {
        declaredServer(chart, other, PROPS[other] ?? {}, `other-${other.toLowerCase()}`);
      }
    });
    expect(findingsAboutPeers(yaml)).toEqual([]);
  });

  test.each([
    ['sync --from postgres:5432', 1],
    ['PRIMARY_HOST=postgres.prod.svc sync', 1],
    ['psql -h "$PRIMARY_HOST" postgres', 0],
  ])('reads the command %s in the same way with and without a class', (command, count) => {
    const { yaml } = rendered((chart) => {
      declaredServer(chart, 'Postgres', {}, 'postgres').workload.addNetworkPolicy();
      const sidecar = { name: 'sync', image: 'example.com/sync:1.0', command: ['sh', '-c', command] };
      declaredServer(chart, 'Memcached', {}).workload.addContainer(sidecar);
    });
    const withoutClass = yaml.replace('cdk8s-stateful.dev/class: Memcached', 'example.com/team: shop');
    expect([yaml, withoutClass].map((text) => findingsAboutPeers(text).length)).toEqual([count, count]);
  });
});
