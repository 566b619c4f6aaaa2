import { SizeRoundingBehavior } from 'cdk8s';
import type { ServerOptions, Software } from '../named-software';
import type { Problem } from '../private/validation/problem';
import {
  SOFTWARE_CACHE_SIZE,
  SOFTWARE_CRASH_LOSS,
  SOFTWARE_EMPTY_MEMBER,
  SOFTWARE_FILLS_UP,
  SOFTWARE_OPEN,
  SOFTWARE_SETUP,
  SOFTWARE_STALE_REPLICA,
} from '../rules/rule';
import { manualPage } from '../text/manual';

/** Something that a recipe gets wrong, and has to go on rendering. */
interface Fault extends Pick<Problem, 'ruleId' | 'message' | 'fix'> {
  /** Whether the user's options avoid it. */
  readonly unless?: (server: ServerOptions, replicas: number) => boolean;
}

const hasArgument = ({ args = [] }: ServerOptions, pattern: RegExp) => pattern.test(args.join(' '));
const hasVariable = ({ envVariables = {} }: ServerOptions, pattern: RegExp) =>
  Object.values(envVariables).some(({ value }) => pattern.test(value ?? ''));
const moveTo = (name: string, page: string) =>
  `move to the class ${name} by the steps in ${manualPage(`software/${page}.md`)}`;

/** Whether Memcached has been given more than its 64 MiB, and its container more than its 128, or neither. */
function cacheFitsMemory({ args = [], resources }: ServerOptions): boolean {
  const cache = Number(/(?:^| )(?:-m|--memory-limit)[= ]?(\d+)/.exec(args.join(' '))?.[1] ?? 64);
  const memory =
    (resources?.memory?.request ?? resources?.memory?.limit)?.toMebibytes({ rounding: SizeRoundingBehavior.FLOOR }) ??
    128;
  return cache > 64 === memory > 128;
}

const FAULTS: Partial<Record<Software, readonly Fault[]>> = {
  etcd: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if two members of Software.ETCD lose their disks while the third is away, they found a second, empty cluster with the same id',
      fix: `${moveTo('Etcd', 'etcd')}, or add --initial-cluster-state=existing to server.args after the first start`,
      unless: (server, replicas) => replicas < 3 || hasArgument(server, /--initial-cluster-state[= ]existing/),
    },
    {
      ruleId: SOFTWARE_FILLS_UP,
      message:
        'Software.ETCD never compacts its history: unless a client does, writes end in "database space exceeded" while all pods stay ready',
      fix: `${moveTo('Etcd', 'etcd')}, or add --auto-compaction-retention=1h to server.args`,
      unless: (server) =>
        hasArgument(server, /--auto-compaction-retention/) ||
        server.envVariables?.ETCD_AUTO_COMPACTION_RETENTION !== undefined,
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.ETCD has no password: unless a network policy closes it, every pod of the cluster can read and delete all keys',
      fix: `${moveTo('Etcd', 'etcd')}, or admit only your clients with addNetworkPolicy() and acknowledge this`,
      unless: (server) => hasArgument(server, /--client-cert-auth(?!=false)/),
    },
  ],
  kafka: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'a member of Software.KAFKA that has lost its disk votes at once, and after a crash of all it can come to lead partitions, which erases their other copies',
      fix: moveTo('Kafka', 'kafka'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a broker of Software.KAFKA is ready while its copies are behind, so a drain or an update can take the next one and stop writes',
      fix: moveTo('Kafka', 'kafka'),
      unless: ({ readiness, startup }, replicas) => replicas < 2 || readiness !== undefined || startup !== undefined,
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.KAFKA has no password: unless a network policy closes it, every pod of the cluster can read and delete all topics',
      fix: `${moveTo('Kafka', 'kafka')}, or admit only your clients with addNetworkPolicy() and acknowledge this`,
      unless: ({ envVariables = {} }) =>
        'KAFKA_SASL_ENABLED_MECHANISMS' in envVariables || 'KAFKA_SSL_CLIENT_AUTH' in envVariables,
    },
  ],
  memcached: [
    {
      ruleId: SOFTWARE_CACHE_SIZE,
      message:
        'only one of the cache and the memory of Software.MEMCACHED is raised: it keeps 64 MiB whatever memory it has, ' +
        'and requests 128Mi whatever it keeps',
      fix: `${moveTo('Memcached', 'memcached')}, or set both --memory-limit in server.args and server.resources.memory`,
      unless: cacheFitsMemory,
    },
  ],
  mysql: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if the first pod of Software.MYSQL loses its disk, it starts empty and takes writes, while the replicas hold the only copies',
      fix: moveTo('MySql', 'mysql'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a replica of Software.MYSQL that cannot follow, as a new one after 30 days, stays ready and serves old rows or none',
      fix: moveTo('MySql', 'mysql'),
      unless: ({ readiness }, replicas) => replicas < 2 || readiness !== undefined,
    },
    {
      ruleId: SOFTWARE_SETUP,
      message:
        'an interrupted first start of Software.MYSQL, or a password with a quote, a backslash, a newline or more than 32 characters, ' +
        'can leave a ready pod with a root without a password, or with an empty, writable replica',
      fix: moveTo('MySql', 'mysql'),
    },
  ],
  nats: [
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a member of Software.NATS is ready while it is alone or has an empty disk, so neither an update nor a drain waits for its streams',
      fix: `${moveTo('Nats', 'nats')}, or add a probe of /healthz on port 8222 as server.startup`,
      unless: ({ startup, readiness }, replicas) => replicas < 2 || (startup ?? readiness) !== undefined,
    },
    {
      ruleId: SOFTWARE_CRASH_LOSS,
      message:
        'Software.NATS syncs its files every two minutes, unless a configuration of yours sets sync_interval: a power cut can lose acknowledged messages',
      fix: moveTo('Nats', 'nats'),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.NATS has no password: unless a network policy closes it, every pod of the cluster can read and delete all streams',
      fix: `${moveTo('Nats', 'nats')}, or admit only your clients with addNetworkPolicy() and acknowledge this`,
      unless: (server) => hasArgument(server, /(^| )--?(pass|auth|tlsverify|c|config)\b/),
    },
  ],
  postgres: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if the first pod of Software.POSTGRES loses its disk, it starts empty and takes writes, while the standbys hold the only copies',
      fix: moveTo('Postgres', 'postgres'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a standby of Software.POSTGRES that cannot follow, as after it has missed 1 GB of changes, stays ready and serves old rows',
      fix: moveTo('Postgres', 'postgres'),
      unless: ({ readiness }, replicas) => replicas < 2 || readiness !== undefined,
    },
  ],
  prometheus: [
    {
      ruleId: SOFTWARE_FILLS_UP,
      message:
        'Software.PROMETHEUS has no retention by size, unless your configuration sets one: it can fill its volume, and then stores no more samples',
      fix: `${moveTo('Prometheus', 'prometheus')}, or add --storage.tsdb.retention.size with 80 % of the volume to server.args`,
      unless: (server) => hasArgument(server, /--storage\.tsdb\.retention\.size/),
    },
  ],
  redis: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if the first pod of Software.REDIS loses its disk, it starts empty: all replicas then delete their data too, and stay ready',
      fix: moveTo('Redis', 'redis'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_CRASH_LOSS,
      message:
        'Software.REDIS saves once a minute: a crash of the first pod loses the confirmed writes since then, on all members',
      fix: `${moveTo('Redis', 'redis')} (adding only --appendonly yes erases a running set)`,
      unless: (server) => hasArgument(server, /--appendonly yes/),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.REDIS has no password: unless a network policy closes it, every pod of the cluster can read and delete all keys',
      fix: 'admit only your clients with addNetworkPolicy() and acknowledge this; for a new set, use the class Redis with credentials',
      unless: (server) =>
        server.passwordSecret !== undefined || hasArgument(server, /--(requirepass|aclfile|user|include)\b/),
    },
  ],
  zookeeper: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if two members of Software.ZOOKEEPER lose their disks while the third is away, they elect an empty leader, which can erase the third',
      fix: `${moveTo('ZooKeeper', 'zookeeper')}, or add -Dzookeeper.db.autocreate=false to the variable JVMFLAGS after the first start`,
      unless: (server, replicas) => replicas < 2 || hasVariable(server, /db\.autocreate=false/),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.ZOOKEEPER has no password: unless a network policy closes it, every pod of the cluster can read and delete all znodes without an ACL',
      fix: `${moveTo('ZooKeeper', 'zookeeper')}, or admit only your clients with addNetworkPolicy() and acknowledge this`,
      unless: (server) => hasVariable(server, /(sessionRequireClientSASLAuth|enforce\.auth\.enabled)=true/),
    },
  ],
};

/** Warnings about what is known to be wrong with a recipe. With a command of their own, users do not run ours. */
export function recipeFaults(software: Software, server: ServerOptions, replicas: number): Problem[] {
  if (server.command) return [];
  return (FAULTS[software] ?? [])
    .filter(({ unless }) => !unless?.(server, replicas))
    .map(({ ruleId, message, fix }) => ({
      ruleId,
      message,
      fix,
      field: 'software',
      severity: 'warning',
      acknowledgeable: true,
    }));
}
