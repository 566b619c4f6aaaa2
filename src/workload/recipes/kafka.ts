import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const DATA = '/var/lib/kafka/data';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const kafka: Recipe = {
  set: {
    untracked: true,
    members: Members.quorum({ bootstrapTogether: true }),
    runAs: 1000,
    terminationGracePeriod: Duration.minutes(2),
  },
  data: { directory: DATA, storage: Size.gibibytes(20) },
  container: (set) => {
    const { bootstrapOrdinals } = set.identity;
    const copies = Math.min(bootstrapOrdinals.length, 3);
    const values = {
      // Derived from the first pod's name, so that the ID is the same on all members and never changes.
      CLUSTER_ID: set.identity.pod(bootstrapOrdinals[0]).id,
      KAFKA_NODE_ID: set.self('{ordinal}'),
      KAFKA_PROCESS_ROLES: 'broker,controller',
      KAFKA_LISTENERS: 'PLAINTEXT://:9092,CONTROLLER://:9093',
      KAFKA_ADVERTISED_LISTENERS: set.self('PLAINTEXT://{fqdn}:9092'),
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
      KAFKA_CONTROLLER_QUORUM_VOTERS: set.peers('{ordinal}@{fqdn}:9093'),
      // A subdirectory, because Kafka would mistake the volume's lost+found for a partition, and exit.
      KAFKA_LOG_DIRS: `${DATA}/logs`,
      KAFKA_DEFAULT_REPLICATION_FACTOR: `${copies}`,
      KAFKA_MIN_INSYNC_REPLICAS: copies === 3 ? '2' : '1',
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: `${copies}`,
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: `${copies}`,
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: copies === 3 ? '2' : '1',
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: `${copies}`,
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: copies === 3 ? '2' : '1',
    };
    return {
      name: 'kafka',
      image: 'apache/kafka:4.3.1',
      // Only the initial members are controllers. Members that are added later are only brokers.
      command: [
        '/bin/sh',
        '-c',
        [
          `if [ ${set.selfShell('{ordinal}')} -gt ${bootstrapOrdinals[bootstrapOrdinals.length - 1]} ]; then`,
          '  export KAFKA_PROCESS_ROLES=broker KAFKA_LISTENERS=PLAINTEXT://:9092',
          'fi',
          'exec /etc/kafka/docker/run "$@"',
        ].join('\n'),
        'kafka',
      ],
      envVariables: Object.fromEntries(
        Object.entries(values).map(([name, value]) => [name, kplus.EnvValue.fromValue(value)]),
      ),
      ports: [
        { name: 'broker', number: 9092 },
        { name: 'controller', number: 9093 },
      ],
      // The broker opens this port only after it has caught up with a majority of the controllers.
      readiness: kplus.Probe.fromTcpSocket({
        port: 9092,
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(3),
      }),
      // 1 GB for the heap, and as much for the page cache.
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(2) } },
    };
  },
};
