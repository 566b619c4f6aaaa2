// The same app as main.py. It has 100 charts, each with a StatefulSet that gets a warning.
import { App, Chart, Duration, Size } from 'cdk8s';
import { ConfigMap, Pods, Volume } from 'cdk8s-plus-28';
import { StatefulWorkload } from 'cdk8s-stateful';

const app = new App();
for (let i = 0; i < 100; i++) {
  const chart = new Chart(app, `team-${i}`, { namespace: `team-${i}` });
  const redis = new StatefulWorkload(chart, 'redis', { replicas: 3, runAs: 999 });
  const server = redis.addContainer({
    image: 'redis:8.10.2',
    command: redis.byOrdinal({
      first: ['redis-server'],
      others: ['redis-server', '--replicaof', redis.fqdn(0), '6379'],
    }),
    args: ['--dir', '/data', '--protected-mode', 'no'],
    ports: [{ name: 'redis', number: 6379 }],
  });
  redis.claim('data', { storage: Size.gibibytes(5) }).mount(server, '/data');
  redis.addPodFile('/etc/role', 'replica {name}', {
    overrides: [{ ordinal: 0, template: 'primary {fqdn}' }],
    containers: [server],
    literals: [],
  });
  redis.addClientService({ podLabels: { role: 'primary' } });
  redis.addNetworkPolicy({ clientGroups: [{ clients: [Pods.all(chart, 'All')], ports: ['redis'] }] });
  const names = new ConfigMap(chart, 'Names', { data: { names: redis.certificateNames().join(' ') } });
  redis.addJob('setup', {
    initContainers: [{ command: ['redis-cli', '-h', redis.fqdn(0), 'ping'] }],
    command: ['cat', '/setup/names'],
    volumeMounts: [{ path: '/setup', volume: Volume.fromConfigMap(chart, 'Volume', names) }],
    deadline: Duration.minutes(5),
  });
}
app.synth();
