import * as kplus from 'cdk8s-plus-28';
import { ClaimOptions } from './claim-template';

/**
 * Well-known servers that a `StatefulWorkload` can set up for you.
 *
 * The manifests for each value stay the same in later releases, because a changed pod template would restart your
 * database. If a setting turns out to be wrong, a finding tells you what to change.
 *
 * @deprecated Use the server's class, such as `Redis` or `Kafka`. To migrate without losing data, see
 * docs/reference/software-prop.md.
 */
export enum Software {
  /**
   * ZooKeeper 3.9, as a quorum.
   *
   * @deprecated Use the `ZooKeeper` class. With this value, members with empty disks can vote, and can elect a leader
   * that erases the last copy of the data. To migrate, see docs/reference/software-prop.md#zookeeper.
   */
  ZOOKEEPER = 'zookeeper',
  /**
   * Kafka 4.3 without ZooKeeper (KRaft). The first members are controllers and brokers, and members that you add later are only brokers.
   *
   * @deprecated Use the `Kafka` class. With this value, a member with an empty disk can erase partition replicas, and
   * brokers that are out of sync count as ready. To migrate, see docs/reference/software-prop.md#kafka.
   */
  KAFKA = 'kafka',
  /**
   * MySQL 8.4, with a primary and read-only replicas. Needs `passwordSecret`.
   *
   * @deprecated Use the `MySql` class. With this value, a primary with an empty disk accepts writes, and replicas that
   * cannot replicate stay ready. To migrate, see docs/reference/software-prop.md#mysql.
   */
  MYSQL = 'mysql',
  /**
   * Redis 8, with a primary and read-only replicas.
   *
   * @deprecated Use the `Redis` class. With this value, a crash loses writes, and a primary with an empty disk erases
   * the data of its replicas. To migrate, see docs/reference/software-prop.md#redis.
   */
  REDIS = 'redis',
  /**
   * etcd 3.6, as a quorum.
   *
   * @deprecated Use the `Etcd` class. With this value, the history is never compacted, and members with empty disks can
   * form a second cluster. To migrate, see docs/reference/software-prop.md#etcd.
   */
  ETCD = 'etcd',
  /**
   * Postgres 17, with a primary and read-only standbys. Needs `passwordSecret`.
   *
   * @deprecated Use the `Postgres` class. With this value, a primary with an empty disk accepts writes, and standbys
   * that cannot replicate stay ready. To migrate, see docs/reference/software-prop.md#postgres.
   */
  POSTGRES = 'postgres',
  /**
   * NATS 2.14 with JetStream, as a quorum.
   *
   * @deprecated Use the `Nats` class. With this value, a member is ready before it has its streams, and a power failure
   * can lose acknowledged messages. To migrate, see docs/reference/software-prop.md#nats.
   */
  NATS = 'nats',
  /**
   * Prometheus 3. Each replica scrapes all targets.
   *
   * @deprecated Use the `Prometheus` class. With this value, the samples can fill the volume. To migrate, see
   * docs/reference/software-prop.md#prometheus.
   */
  PROMETHEUS = 'prometheus',
  /**
   * Memcached 1.6. The pods store nothing on disk and do not know each other.
   *
   * @deprecated Use the `Memcached` class. With this value, the cache size and the container's memory are not kept in
   * step. To migrate, see docs/reference/software-prop.md#memcached.
   */
  MEMCACHED = 'memcached',
}

/**
 * Changes to the server that you chose with `software`. Each value replaces the default.
 *
 * Environment variables and ports are merged by name, and requests and limits by resource. Your `args` are added after
 * the default arguments, so they take precedence. If you set a `command`, the default `args` are omitted.
 *
 * @deprecated Use the props of the server's class, such as `RedisProps`. See docs/reference/software-prop.md.
 */
export interface ServerOptions extends kplus.ContainerOpts {
  /**
   * Image of the server. Use a fixed tag.
   *
   * @default - the version listed in docs/reference/software-prop.md, which stays the same in later releases
   */
  readonly image?: string;

  /**
   * Size and other options of the volume that each pod gets.
   *
   * @default - the size listed in docs/reference/software-prop.md, with the default StorageClass
   */
  readonly claim?: ClaimOptions;

  /**
   * Name of a Secret that has the server's password in the key `password`. It must be in the namespace of the
   * StatefulSet.
   *
   * @default - none; MySQL and Postgres do not start without one
   */
  readonly passwordSecret?: string;
}
