import { KAFKA_UPGRADE, KRAFT_REQUIRES, kafka, kafkaVersions } from './kafka';
import { EXITS } from './requirements';
import type { SoftwareFacts } from './software';
import type { Upgrades } from './upgrades/upgrades';

const [OFFSETS, ...OTHER_COUNTS] = kafka.startup!.memberCounts!;
const BY_IMAGE = {
  by: 'entry point',
  outcome: EXITS,
  source: 'confluentinc/kafka-images kafka/include/etc/confluent/docker/configure@f8e3015 and v7.9.0',
} as const;

export const cpKafka: SoftwareFacts = {
  id: 'cp-kafka',
  title: 'Kafka',
  images: ['confluentinc/cp-kafka', 'confluentinc/cp-server'],
  otherNames: ['confluentinc/cp-enterprise-kafka'],
  words: /cp-kafka|cp-server/i,
  ports: { broker: 9092, controller: 9093 },
  users: [
    {
      tag: /^8\.[0-2]\b/,
      start: 'appuser',
      runAs: 1000,
      source: 'confluentinc/kafka-images kafka/Dockerfile.ubi9 of v8.0.0 to v8.2.0',
    },
    {
      tag: /^8/,
      start: 1000,
      source:
        'confluentinc/kafka-images kafka/Dockerfile.ubi9@199f4e1; confluentinc/common-docker base-java-micro/Dockerfile.ubi9',
    },
  ],
  data: [
    {
      directory: '/var/lib/kafka/data',
      volume: '/var/lib/kafka/data',
      settings: ['KAFKA_LOG_DIRS', 'KAFKA_LOG_DIR'],
      refuses: { says: 'Kafka mistakes it for a partition and exits', below: 'logs' },
      source:
        'confluentinc/kafka-images kafka/Dockerfile.ubi9, kafka/include/etc/confluent/docker/configure@f8e3015; run of kafka 4.1.0 at the root of an ext4 volume',
    },
  ],
  decides: 'majority',
  together: kafka.together,
  voters: kafka.voters,
  recovery: kafka.recovery,
  own: kafka.own,
  misreads: [
    {
      variables: /^KAFKA_PORT$/,
      outcome: 'it logs "port is deprecated" and exits',
      source: 'confluentinc/kafka-images kafka/include/etc/confluent/docker/configure@f8e3015',
    },
  ],
  memoryIntensive: true,
  startup: {
    ...kafka.startup,
    memberCounts: [{ ...OFFSETS, imageDefault: 3, source: 'confluentinc/cp-docker-images issue 477' }, ...OTHER_COUNTS],
    writes: [
      {
        path: '/etc/kafka',
        content: 'its configuration',
        byEntryPoint: true,
        source: 'confluentinc/kafka-images issue 127',
      },
    ],
    requires: [
      ...KRAFT_REQUIRES,
      {
        ...BY_IMAGE,
        what: 'process.roles and no ZooKeeper',
        anyOf: [{ settings: ['KAFKA_PROCESS_ROLES', 'KAFKA_ZOOKEEPER_CONNECT'] }],
        fix: 'set the environment variable KAFKA_PROCESS_ROLES; before version 8, KAFKA_ZOOKEEPER_CONNECT also works',
      },
      {
        ...BY_IMAGE,
        what: 'cluster ID',
        tag: /^(?![3-6]\b|7\.[0-3]\b)/,
        given: [{ settings: ['KAFKA_PROCESS_ROLES'] }],
        anyOf: [{ settings: ['CLUSTER_ID'] }],
        fix: 'set the environment variable CLUSTER_ID to the output of kafka-storage random-uuid, and never change it',
      },
      {
        ...BY_IMAGE,
        what: 'advertised listeners',
        anyOf: [
          { settings: ['KAFKA_ADVERTISED_LISTENERS'] },
          { settings: ['KAFKA_PROCESS_ROLES'], value: /^controller$/ },
        ],
        fix: 'set the environment variable KAFKA_ADVERTISED_LISTENERS to the DNS name of each pod in the headless Service',
      },
    ],
  },
  upgrades,
};

function upgrades(): Upgrades {
  return {
    ...kafka.upgrades(),
    names: [],
    distribution: 'Confluent Platform',
    versions: kafkaVersions('8', '7.3'),
    opens: { kafka: { source: KAFKA_UPGRADE } },
  };
}
