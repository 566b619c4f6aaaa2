// The versions that this package advises, renders and has run. `init`, the examples and the manual are generated from
// this file or checked against it. Before you change it, read "A new version" in docs/contributing/servers.md.

/** The versions of a server that has a class. */
export interface ServerVersions {
  /** The release lines that the class supports, such as `17` or `7.4`, oldest first. */
  readonly lines: readonly string[];
  /** The newest patch release of the line for new apps. */
  readonly advised: string;
  /** The newest patch releases of the other lines, newest first, to suggest in messages. */
  readonly others?: readonly string[];
  /** The builds that have run with the class. They lag behind the advice where no package of the newest patch exists. */
  readonly tested: readonly string[];
  /** Later release lines that have not run. The class accepts them with a warning. */
  readonly untested?: readonly string[];
  /** How many version numbers the official image's tags have: `[3]` if only `1.2.3` exists. Absent means any. */
  readonly tagLengths?: readonly number[];
  /** The distribution that a version should name, such as `-trixie`, if the data depends on it. */
  readonly suffix?: string;
}

export const SERVER_VERSIONS = {
  etcd: { lines: ['3.6', '3.7'], advised: '3.6.18', others: ['3.7.5'], tested: ['3.6.16', '3.7.5'], tagLengths: [3] },
  kafka: { lines: ['4.3', '4.4'], advised: '4.3.2', others: ['4.4.0'], tested: ['4.3.1', '4.4.0'], tagLengths: [3] },
  mariadb: {
    lines: ['11.4', '11.8'],
    advised: '11.8.10',
    others: ['11.4.14'],
    tested: ['11.8.9'],
    untested: ['12.3', '13.1'],
  },
  memcached: { lines: ['1.6'], advised: '1.6.47', tested: ['1.6.18'] },
  // A fourth number counts the hotfixes of a release, as in 8.4.13.1.
  mysql: { lines: ['8.4'], advised: '8.4.13', tested: ['8.4.2'], untested: ['9.7', '26.10'], tagLengths: [1, 2, 3, 4] },
  nats: { lines: ['2.14', '2.15'], advised: '2.14.11', others: ['2.15.4'], tested: ['2.14.5', '2.15.4'] },
  postgres: {
    lines: ['15', '16', '17', '18'],
    advised: '18.7',
    others: ['17.12', '16.16', '15.20'],
    tested: ['15.18', '16.14', '17.12', '18.6'],
    untested: ['19'],
    // A bare tag can move to another release of Debian, whose C library sorts text differently.
    suffix: '-trixie',
  },
  prometheus: {
    lines: ['3.13', '3.14', '3.15', '3.16', '3.17'],
    advised: '3.13.7',
    others: ['3.17.1', '3.16.0', '3.15.1', '3.14.0'],
    tested: ['3.13.2', '3.17.1'],
    tagLengths: [1, 3],
  },
  redis: {
    lines: ['7.2', '7.4', '8.0', '8.2', '8.4', '8.6', '8.8'],
    advised: '8.8.6',
    others: ['8.6.10', '8.4.10', '8.2.13', '8.0.6', '7.4.12', '7.2.17'],
    tested: ['7.2.11', '7.4.7', '8.6.2', '8.8.0'],
    untested: ['8.10', '8.12'],
  },
  valkey: {
    lines: ['8.0', '8.1', '9.0', '9.1'],
    advised: '9.1.5',
    others: ['9.0.9', '8.1.13', '8.0.14'],
    tested: ['9.0.3', '9.1.0'],
    untested: ['9.2'],
  },
  zookeeper: { lines: ['3.9', '3.10'], advised: '3.9.7', others: ['3.10.0'], tested: ['3.9.5', '3.10.0'] },
} satisfies Readonly<Record<string, ServerVersions>>;

// The images of Jobs and of other helper pods. Changing one interrupts nothing, so they follow the newest release.

/** The image for steps of a server class that need tools which the server's image lacks. */
export const JOB_BUSYBOX = 'busybox:1.38.0';

// The images in the pods of members and clients. Changing one restarts those pods, so it takes a fix that users need.

/**
 * The image for containers that use a bucket. It is based on Alpine, so it also has BusyBox's shell and tools. Versions
 * before 1.75 can leak credentials when a store redirects them (CVE-2026-79780).
 */
export const RCLONE = 'rclone/rclone:1.76.1';
export const BUSYBOX = 'busybox:1.37.0';
/** This build is linked statically, so it also runs in the image of a server. */
export const STATIC_BUSYBOX = 'busybox:1.37.0-musl';
export const CURL = 'curlimages/curl:8.16.0';
/** Strimzi's image provides the exporter's Java agent. Kafka's image lacks it, and so do those of the exporter's project. */
export const KAFKA_EXPORTER = 'quay.io/strimzi/kafka:1.2.0-kafka-4.3.1';
export const MYSQL_EXPORTER = 'prom/mysqld-exporter:v0.17.2';
/** Version 0.22 is to drop `DATA_SOURCE_URI` and `DATA_SOURCE_PASS_FILE`, for options that only 0.21 and later have. */
export const POSTGRES_EXPORTER = 'quay.io/prometheuscommunity/postgres-exporter:v0.20.1';
export const REDIS_EXPORTER = 'oliver006/redis_exporter:v1.99.0';
