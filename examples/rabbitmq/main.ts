import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

const IMAGE = 'rabbitmq:4.2.5-management';

const PLUGINS = '[rabbitmq_management,rabbitmq_prometheus].\n';
// An empty node waits for its peers, and joins their cluster. With the backend k8s, an empty pod 0 would found a second one.
// The reconciliation adds copies to the quorum queues that have fewer than three.
const SETTINGS = `cluster_name = rabbitmq
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.discovery_retry_limit = unlimited
quorum_queue.continuous_membership_reconciliation.enabled = true
quorum_queue.continuous_membership_reconciliation.target_group_size = 3
default_queue_type = quorum
queue_leader_locator = balanced
total_memory_available_override_value = 1600MB
disk_free_limit.absolute = 2GB
`;

/** Three RabbitMQ nodes, whose quorum queues keep a copy of each message on every node. */
export class RabbitMqChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'rabbitmq', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'rabbitmq', {
      replicas: 3,
      runAs: 999,
      // After a stop of all pods, a node becomes ready only when a majority is back.
      members: Members.quorum({ bootstrapTogether: true }),
      spread: Spread.perHost(),
      terminationGracePeriod: Duration.minutes(3),
    }));

    const secret = kplus.Secret.fromSecretName(this, 'Secret', 'rabbitmq');
    // A node waits up to a minute until every queue can spare it, and then hands its leaders to the other nodes.
    const handOver = 'rabbitmq-upgrade await_online_quorum_plus_one -t 60; rabbitmq-upgrade drain -t 30';
    const server = workload.addContainer({
      name: 'rabbitmq',
      image: IMAGE,
      envVariables: {
        RABBITMQ_USE_LONGNAME: kplus.EnvValue.fromValue('true'),
        RABBITMQ_NODENAME: kplus.EnvValue.fromValue(workload.self('rabbit@{fqdn}')),
        RABBITMQ_DEFAULT_USER: kplus.EnvValue.fromSecretValue({ secret, key: 'username' }),
        RABBITMQ_DEFAULT_PASS: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }),
      },
      ports: [
        { name: 'amqp', number: 5672 },
        { name: 'management', number: 15672 },
        { name: 'metrics', number: 15692 },
        { name: 'epmd', number: 4369 },
        { name: 'cluster', number: 25672 },
      ],
      readiness: kplus.Probe.fromTcpSocket({ port: 5672 }),
      lifecycle: { preStop: kplus.Handler.fromCommand(['sh', '-c', handOver]) },
      resources: {
        cpu: { request: kplus.Cpu.millis(500) },
        memory: { request: Size.gibibytes(2), limit: Size.gibibytes(2) },
      },
    });

    const nodes = workload.peers('cluster_formation.classic_config.nodes.{ordinal+1} = rabbit@{fqdn}', {
      separator: '\n',
    });
    const config = new kplus.ConfigMap(this, 'Config', {
      metadata: { name: 'rabbitmq-config' },
      data: { 'enabled_plugins': PLUGINS, '20-cluster.conf': `${SETTINGS}${nodes}\n` },
    });
    const files = kplus.Volume.fromConfigMap(this, 'ConfigVolume', config, { name: 'config' });
    server.mount('/etc/rabbitmq/enabled_plugins', files, { subPath: 'enabled_plugins' });
    server.mount('/etc/rabbitmq/conf.d/20-cluster.conf', files, { subPath: '20-cluster.conf' });
    workload.restartOnChange(config);

    const home = kplus.Volume.fromEmptyDir(this, 'Home', 'home');
    server.mount('/var/lib/rabbitmq', home);
    workload.claim('data', { storage: Size.gibibytes(20) }).mount(server, '/var/lib/rabbitmq/mnesia');

    // Erlang refuses a cookie that its group can read, and fsGroup lets the group read every mounted Secret.
    const cookie = workload.addInitContainer({
      name: 'copy-cookie',
      image: IMAGE,
      command: ['install', '-m', '600', '/secret/cookie', '/var/lib/rabbitmq/.erlang.cookie'],
      resources: { memory: { request: Size.mebibytes(32) } },
    });
    cookie.mount('/secret', kplus.Volume.fromSecret(this, 'SecretVolume', secret, { name: 'secret' }));
    cookie.mount('/var/lib/rabbitmq', home);

    workload.addClientService({ ports: ['amqp', 'management'] });
  }
}

if (require.main === module) {
  const app = new App();
  new RabbitMqChart(app, 'rabbitmq');
  app.synth();
}
