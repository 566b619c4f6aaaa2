// Images of a known server whose tags begin with the version of another product.
import { parseImage } from '../image';
import type { Sourced } from '../software';

export interface OwnVersions extends Sourced {
  /** Matches the repository, without the registry. */
  readonly repository: RegExp;
  /** The name of the extension that the tag numbers, if the data records which version of it is installed. */
  readonly extension?: string;
}

const OWN_VERSIONS: readonly OwnVersions[] = [
  {
    repository: /(^|\/)timescaledb(-ha)?$/,
    extension: 'TimescaleDB',
    source:
      'timescale/timescaledb-docker Makefile@029842d: the tags are <version of TimescaleDB>-pg<version of Postgres>',
  },
  {
    repository: /(^|\/)pgvector$/,
    extension: 'pgvector',
    source: 'pgvector/pgvector Makefile@00e43e4 (docker-release): the tag is the version of the extension',
  },
  { repository: /(^|\/)pgvecto-rs$/, source: 'its tags name Postgres only after pg, as in pg14-v0.2.0' },
  { repository: /(^|\/)strimzi\/kafka$/, source: 'its tags name Kafka only after -kafka-, as in 1.2.0-kafka-4.3.0' },
  {
    repository: /(^|\/)debezium\/(kafka|zookeeper)$/,
    source: 'debezium/container-images kafka/2.7/Dockerfile@1778cc7, which installs Kafka 3.7.0',
  },
  {
    repository: /(^|\/)pravega\/zookeeper$/,
    source: 'pravega/zookeeper-operator docker/Dockerfile@071cbf7: ZooKeeper 3, while the tags begin with 0.2',
  },
  {
    repository: /(^|\/)google[-_]samples\/cassandra$/,
    source: 'the image of the Cassandra tutorial on kubernetes.io, whose tags v12 and v13 count its builds',
  },
  {
    repository: /(^|\/)sourcegraph\/[^/]+$/,
    source: 'sourcegraph/deploy-sourcegraph@7cc55bb: Grafana, Prometheus and Postgres all have the same tag',
  },
];

/** Undefined if the image's tags begin with the version of the server, as most do. */
export function ownVersionsOf(image: string): OwnVersions | undefined {
  const { repository } = parseImage(image);
  return OWN_VERSIONS.find((each) => each.repository.test(repository));
}
