import { SizeRoundingBehavior } from 'cdk8s';
import {
  SOFTWARE_CACHE_SIZE,
  SOFTWARE_CRASH_LOSS,
  SOFTWARE_EMPTY_MEMBER,
  SOFTWARE_FILLS_UP,
  SOFTWARE_OPEN,
  SOFTWARE_SETUP,
  SOFTWARE_STALE_REPLICA,
} from '../../rules/rule';
import { manualPage } from '../../text/manual';
import type { ServerOptions, Software } from '../named-software';
import type { DeclarationProblem } from '../validation/problem';

/** A known defect of a recipe. It cannot be fixed, because a recipe's output must never change. */
interface RecipeFault extends Pick<DeclarationProblem, 'ruleId' | 'message' | 'fix'> {
  /** Whether the user's options avoid the defect. */
  readonly unless?: (server: ServerOptions, replicas: number) => boolean;
}

const hasArgument = ({ args = [] }: ServerOptions, pattern: RegExp) => pattern.test(args.join(' '));
const hasVariable = ({ envVariables = {} }: ServerOptions, pattern: RegExp) =>
  Object.values(envVariables).some(({ value }) => pattern.test(value ?? ''));
const moveTo = (name: string, heading: string) =>
  `migrate to the ${name} class by following ${manualPage(`reference/software-prop.md#${heading}`)}`;

const DEFAULT_CACHE_MIB = 64;
const DEFAULT_MEMORY_MIB = 128;

/** Whether the user raised both Memcached's cache and the container's memory, or neither. */
function cacheFitsMemory({ args = [], resources }: ServerOptions): boolean {
  const cache = /(?:^| )(?:-m|--memory-limit)[= ]?(\d+)/.exec(args.join(' '))?.[1];
  const memory = resources?.memory?.request ?? resources?.memory?.limit;
  const memoryMib = memory?.toMebibytes({ rounding: SizeRoundingBehavior.FLOOR });
  const isCacheRaised = cache !== undefined && Number(cache) > DEFAULT_CACHE_MIB;
  const isMemoryRaised = memoryMib !== undefined && memoryMib > DEFAULT_MEMORY_MIB;
  return isCacheRaised === isMemoryRaised;
}

const FAULTS: Partial<Record<Software, readonly RecipeFault[]>> = {
  etcd: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if two members of Software.ETCD lose their disks while the third is down, they form a second, empty cluster with the same id',
      fix: `${moveTo('Etcd', 'etcd')}, or add --initial-cluster-state=existing to server.args after the first start`,
      unless: (server, replicas) => replicas < 3 || hasArgument(server, /--initial-cluster-state[= ]existing/),
    },
    {
      ruleId: SOFTWARE_FILLS_UP,
      message:
        'Software.ETCD never compacts its history: unless a client compacts it, writes eventually fail with "database space exceeded" while all pods stay ready',
      fix: `${moveTo('Etcd', 'etcd')}, or add --auto-compaction-retention=1h to server.args`,
      unless: (server) =>
        hasArgument(server, /--auto-compaction-retention/) ||
        server.envVariables?.ETCD_AUTO_COMPACTION_RETENTION !== undefined,
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.ETCD has no password: unless a NetworkPolicy restricts access, every pod in the cluster can read and delete all keys',
      fix: `${moveTo('Etcd', 'etcd')}, or allow only your clients with addNetworkPolicy() and acknowledge this warning`,
      unless: (server) => hasArgument(server, /--client-cert-auth(?!=false)/),
    },
  ],
  kafka: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'a member of Software.KAFKA that has lost its disk votes immediately, and after all members crash it can become the leader of partitions, which erases their other replicas',
      fix: moveTo('Kafka', 'kafka'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a broker of Software.KAFKA is ready while its partition replicas are out of sync, so a drain or an update can stop the next broker and block writes',
      fix: moveTo('Kafka', 'kafka'),
      unless: ({ readiness, startup }, replicas) => replicas < 2 || readiness !== undefined || startup !== undefined,
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.KAFKA has no password: unless a NetworkPolicy restricts access, every pod in the cluster can read and delete all topics',
      fix: `${moveTo('Kafka', 'kafka')}, or allow only your clients with addNetworkPolicy() and acknowledge this warning`,
      unless: ({ envVariables = {} }) =>
        'KAFKA_SASL_ENABLED_MECHANISMS' in envVariables || 'KAFKA_SSL_CLIENT_AUTH' in envVariables,
    },
  ],
  memcached: [
    {
      ruleId: SOFTWARE_CACHE_SIZE,
      message:
        'only one of the cache size and the container memory of Software.MEMCACHED is increased: the cache stays at 64 MiB whatever the memory is, ' +
        'and the memory request stays at 128Mi whatever the cache size is',
      fix: `${moveTo('Memcached', 'memcached')}, or set both --memory-limit in server.args and server.resources.memory`,
      unless: cacheFitsMemory,
    },
  ],
  mysql: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if the first pod of Software.MYSQL loses its disk, it starts empty and accepts writes, while the replicas hold the only copies of the data',
      fix: moveTo('MySql', 'mysql'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a replica of Software.MYSQL that cannot replicate, such as one that is added after 30 days, stays ready and serves stale rows or none',
      fix: moveTo('MySql', 'mysql'),
      unless: ({ readiness }, replicas) => replicas < 2 || readiness !== undefined,
    },
    {
      ruleId: SOFTWARE_SETUP,
      message:
        'an interrupted first start of Software.MYSQL, or a password with a quote, a backslash, a newline or more than 32 characters, ' +
        'can leave a ready pod whose root user has no password, or an empty, writable replica',
      fix: moveTo('MySql', 'mysql'),
    },
  ],
  nats: [
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a member of Software.NATS is ready even if it has no peers or an empty disk, so neither an update nor a drain waits for its streams',
      fix: `${moveTo('Nats', 'nats')}, or add a probe of /healthz on port 8222 as server.startup`,
      unless: ({ startup, readiness }, replicas) => replicas < 2 || (startup ?? readiness) !== undefined,
    },
    {
      ruleId: SOFTWARE_CRASH_LOSS,
      message:
        'Software.NATS syncs its files only every two minutes, unless your configuration sets sync_interval: a power failure can lose acknowledged messages',
      fix: moveTo('Nats', 'nats'),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.NATS has no password: unless a NetworkPolicy restricts access, every pod in the cluster can read and delete all streams',
      fix: `${moveTo('Nats', 'nats')}, or allow only your clients with addNetworkPolicy() and acknowledge this warning`,
      unless: (server) => hasArgument(server, /(^| )--?(pass|auth|tlsverify|c|config)\b/),
    },
  ],
  postgres: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if the first pod of Software.POSTGRES loses its disk, it starts empty and accepts writes, while the standbys hold the only copies of the data',
      fix: moveTo('Postgres', 'postgres'),
      unless: (_, replicas) => replicas < 2,
    },
    {
      ruleId: SOFTWARE_STALE_REPLICA,
      message:
        'a standby of Software.POSTGRES that cannot replicate, for example after missing 1 GB of changes, stays ready and serves stale rows',
      fix: moveTo('Postgres', 'postgres'),
      unless: ({ readiness }, replicas) => replicas < 2 || readiness !== undefined,
    },
  ],
  prometheus: [
    {
      ruleId: SOFTWARE_FILLS_UP,
      message:
        'Software.PROMETHEUS has no size-based retention, unless your configuration sets it: it can fill its volume, and then stores no more samples',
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
        'Software.REDIS saves only once a minute: if the first pod crashes, all members lose the acknowledged writes since the last save',
      fix: `${moveTo('Redis', 'redis')} (adding only --appendonly yes erases the data of a running server)`,
      unless: (server) => hasArgument(server, /--appendonly yes/),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.REDIS has no password: unless a NetworkPolicy restricts access, every pod in the cluster can read and delete all keys',
      fix: 'allow only your clients with addNetworkPolicy() and acknowledge this warning; for a new server, use the Redis class with credentials',
      unless: (server) =>
        server.passwordSecret !== undefined || hasArgument(server, /--(requirepass|aclfile|user|include)\b/),
    },
  ],
  zookeeper: [
    {
      ruleId: SOFTWARE_EMPTY_MEMBER,
      message:
        'if two members of Software.ZOOKEEPER lose their disks while the third is down, they elect an empty leader, which can erase the data of the third',
      fix: `${moveTo('ZooKeeper', 'zookeeper')}, or add -Dzookeeper.db.autocreate=false to the environment variable JVMFLAGS after the first start`,
      unless: (server, replicas) => replicas < 2 || hasVariable(server, /db\.autocreate=false/),
    },
    {
      ruleId: SOFTWARE_OPEN,
      message:
        'Software.ZOOKEEPER has no password: unless a NetworkPolicy restricts access, every pod in the cluster can read and delete all znodes without an ACL',
      fix: `${moveTo('ZooKeeper', 'zookeeper')}, or allow only your clients with addNetworkPolicy() and acknowledge this warning`,
      unless: (server) => hasVariable(server, /(sessionRequireClientSASLAuth|enforce\.auth\.enabled)=true/),
    },
  ],
};

/** Warns about the known defects of a recipe. They do not apply if the user has replaced the command. */
export function recipeFaults(software: Software, server: ServerOptions, replicas: number): DeclarationProblem[] {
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
