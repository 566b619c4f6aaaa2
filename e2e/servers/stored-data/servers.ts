import type { Chart } from 'cdk8s';
import type { StatefulServer } from '../../../src';
import { JAVA_PACKAGES } from '../../harness/build/java-libraries';
import type { Library } from '../../package/release/released-sources';
import { KAFKA_SETTINGS } from '../../scenarios/servers/faults/drivers/kafka';
import * as kafka from '../../scenarios/servers/kafka/kafka';
import { VERSIONS, serverImage } from '../../scenarios/servers/redis/images';
import * as zooKeeper from '../../scenarios/servers/zookeeper/images';
import * as subjects from '../../scenarios/topics/backups/subjects';

/** A server class with a number of members. The shell commands `write` and `read` run in a member. */
export interface Server extends Pick<subjects.Subject, 'title' | 'images' | 'packages' | 'write' | 'read'> {
  readonly replicas: number;
  readonly declare: (chart: Chart, props: subjects.SubjectProps, library: Library) => StatefulServer;
}

export const POSTGRES: Server = { ...subjects.POSTGRES, replicas: 1 };
export const POSTGRES_WITH_STANDBY: Server = { ...POSTGRES, title: 'Postgres with a standby', replicas: 2 };
export const MYSQL_WITH_REPLICA: Server = { ...subjects.MYSQL, title: 'MySQL with a replica', replicas: 2 };
export const MYSQL: Server = { ...subjects.MYSQL, replicas: 1 };
export const MARIADB: Server = { ...subjects.MARIADB, replicas: 1 };
export const REDIS: Server = { ...subjects.REDIS, replicas: 1 };
export const REDIS_WITH_SENTINEL: Server = { ...REDIS, title: 'Redis with Sentinel', replicas: 3 };

export const REDIS_WITH_REPLICA: Server = {
  ...REDIS,
  title: 'Redis with a replica',
  replicas: 2,
  declare: (chart, props, library) => new library.Redis(chart, subjects.NAME, { ...props, version: VERSIONS.redis }),
};

export const VALKEY: Server = {
  ...REDIS_WITH_REPLICA,
  title: 'Valkey with a replica',
  images: () => [serverImage('valkey')],
  declare: (chart, props, library) =>
    new library.Redis(chart, subjects.NAME, { ...props, engine: library.RedisEngine.VALKEY, version: VERSIONS.valkey }),
};

export const ETCD: Server = {
  ...subjects.ETCD,
  replicas: 3,
  declare: (...args) => {
    const server = subjects.ETCD.declare(...args);
    // Without TLS, the class demands a NetworkPolicy for the port of the peers.
    server.workload.addNetworkPolicy();
    return server;
  },
};

const TOOL = '/scripts/tool.sh';

/** The words are read from the files of each broker, so that each must have its own replica. */
export const KAFKA: Server = {
  title: 'Kafka',
  replicas: 3,
  images: () => [kafka.kafkaImage()],
  packages: JAVA_PACKAGES,
  declare: (chart, props, library) =>
    new library.Kafka(chart, subjects.NAME, { ...props, version: kafka.VERSION, settings: KAFKA_SETTINGS }),
  write: (word) => `${TOOL} topics --create --if-not-exists --topic words --partitions 1 --replication-factor 3
    echo '<<${word}>>' | ${TOOL} console-producer --sync --topic words`,
  read: "cat /var/lib/kafka/data/logs/words-0/*.log | tr -c 'a-z<>' ' ' | grep -o '<<[a-z]*>>' | tr -d '<>'",
};

const CLI = '/scripts/member.sh cli';

export const ZOOKEEPER: Server = {
  title: 'ZooKeeper',
  replicas: 3,
  images: () => [zooKeeper.zooKeeperImage()],
  packages: JAVA_PACKAGES,
  declare: (chart, props, library) =>
    new library.ZooKeeper(chart, subjects.NAME, { ...props, version: zooKeeper.VERSION }),
  write: (word) => `${CLI} create /word-${word}`,
  read: `${CLI} ls / 2>&1 | grep -o 'word-[a-z]*' | cut -d - -f 2`,
};
