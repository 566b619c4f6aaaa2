import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

const [DATA, TLS] = ['/var/lib/kafka/data', '/etc/tls'];
const LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="$PASSWORD" user_admin="$PASSWORD";';
/** For the command line tools in a pod. The server has these settings too. */
const CLIENT = {
  'security.protocol': 'SASL_SSL', 'sasl.mechanism': 'PLAIN', 'sasl.jaas.config': LOGIN, 'ssl.truststore.type': 'PEM', 'ssl.truststore.location': `${TLS}/ca.crt`,
};
const METRICS = `echo 'includeObjectNames: ["kafka.server:type=ReplicaManager,*", "kafka.controller:*"]' > /tmp/metrics.yaml
export KAFKA_OPTS=-javaagent:/opt/jmx/jmx_prometheus_javaagent-1.0.1.jar=9404:/tmp/metrics.yaml
`;
const lines = (properties: object) => Object.entries(properties).map(([name, value]) => `${name}=${value}`).join('\n');

export interface KafkaSecureChartProps extends ChartProps {
  /** Members now, three at the first start. Each one more gets a vote by `add-controller` afterwards. */
  readonly members?: number;
  /** Your image of Kafka with the JMX exporter in it, see the README. Metrics are then served on port 9404. */
  readonly imageWithExporter?: string;
}

/** Three Kafka servers, each a broker and a controller (KRaft), with TLS and a password. All ids follow from names. */
export class KafkaSecureChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: KafkaSecureChartProps = {}) {
    super(scope, id, { namespace: 'kafka', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'kafka', {
      replicas: props.members ?? 3,
      untracked: true,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 1000,
      // A broker hands its partitions over before it ends.
      terminationGracePeriod: Duration.minutes(2),
    });

    const properties = {
      'process.roles': 'broker,controller',
      'node.id': workload.selfShell('{ordinal}'),
      'controller.quorum.bootstrap.servers': workload.peers('{fqdn}:9093'),
      'listeners': 'BROKER://:9092,CONTROLLER://:9093',
      'advertised.listeners': workload.selfShell('BROKER://{fqdn}:9092,CONTROLLER://{fqdn}:9093'),
      'listener.security.protocol.map': 'BROKER:SASL_SSL,CONTROLLER:SASL_SSL',
      'controller.listener.names': 'CONTROLLER',
      'inter.broker.listener.name': 'BROKER',
      'sasl.enabled.mechanisms': 'PLAIN',
      'sasl.mechanism.inter.broker.protocol': 'PLAIN',
      'sasl.mechanism.controller.protocol': 'PLAIN',
      'listener.name.broker.plain.sasl.jaas.config': LOGIN,
      'listener.name.controller.plain.sasl.jaas.config': LOGIN,
      'ssl.keystore.type': 'PEM',
      'ssl.keystore.location': '/tmp/keystore.pem',
      // A sub-directory: Kafka takes lost+found of the file system for a partition.
      'log.dirs': `${DATA}/logs`,
      'default.replication.factor': 3,
      'min.insync.replicas': 2,
      'offsets.topic.replication.factor': 3,
      'transaction.state.log.replication.factor': 3,
      'transaction.state.log.min.isr': 2,
      'share.coordinator.state.topic.replication.factor': 3,
      'share.coordinator.state.topic.min.isr': 2,
    };
    const founders = workload.peers('{ordinal}@{fqdn}:9093:{id}');
    const secret = kplus.Secret.fromSecretName(this, 'Password', 'kafka-password');
    const tls = kplus.Volume.fromSecret(this, 'TlsFiles', kplus.Secret.fromSecretName(this, 'Tls', 'kafka-tls'), { name: 'tls' });
    workload.addContainer({
      name: 'kafka',
      image: props.imageWithExporter ?? 'apache/kafka:4.3.1',
      // Who is there at the first start founds the quorum; who comes later begins without a vote.
      command: ['sh', '-ec', `cat ${TLS}/tls.key ${TLS}/tls.crt > /tmp/keystore.pem
cat > /tmp/client.properties <<END
${lines(CLIENT)}
END
cat /tmp/client.properties - > /tmp/server.properties <<END
${lines(properties)}
END
if [ "$POD_ORDINAL" -lt 3 ]; then set -- --initial-controllers=${founders}; else set -- --no-initial-controllers; fi
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted --cluster-id=${workload.identity.clusterId} --config=/tmp/server.properties "$@"
${props.imageWithExporter ? METRICS : ''}exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties`],
      envVariables: { PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }) },
      volumeMounts: [{ path: TLS, volume: tls, readOnly: true }],
      ports: [{ name: 'broker', number: 9092 }, { name: 'controller', number: 9093 }, ...props.imageWithExporter ? [{ name: 'metrics', number: 9404 }] : []],
      // A broker that answers may be behind: it has started when no leader misses its copies, and a drain or an update goes on then.
      startup: kplus.Probe.fromCommand(['sh', '-c', `nc 127.0.0.1 9092 < /dev/null || exit 1
behind=$(/opt/kafka/bin/kafka-topics.sh --bootstrap-server=${workload.selfShell('{fqdn}:9092')} --command-config=/tmp/client.properties \\
  --describe --under-replicated-partitions) || exit 1
echo "$behind" | sed -n 's/.*Replicas: \\([0-9,]*\\).*Isr: \\([0-9,]*\\).*/,\\1, ,\\2,/p' | awk -v me=",$POD_ORDINAL," 'index($1, me) && !index($2, me) { exit 1 }'`], {
        periodSeconds: Duration.seconds(15), timeoutSeconds: Duration.minutes(1), failureThreshold: 240,
      }),
      readiness: kplus.Probe.fromTcpSocket({ port: 9092, periodSeconds: Duration.seconds(5) }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(2) } },
    }).mount(DATA, workload.claim('data', { storage: Size.gibibytes(20) }));
    workload.addClientService({ ports: ['broker'] });
  }
}

if (require.main === module) {
  const app = new App();
  new KafkaSecureChart(app, 'kafka-secure');
  app.synth();
}
