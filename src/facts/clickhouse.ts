import { switchesUser } from './privileges';
import type { SoftwareFacts } from './software';
import { noDowngrade } from './upgrades/common';
import { FORCE_RECOVERY } from './upgrades/force-recovery';
import type { Upgrades } from './upgrades/upgrades';
import { olderMinor } from './upgrades/version';

const OF_IMAGE = '/etc/clickhouse-server/config.d/docker_related_config.xml';
const LISTEN_HOST = {
  settings: ['--listen_host'],
  keys: ['listen_host'],
  openedBy: OF_IMAGE,
  loopback: { withoutFile: OF_IMAGE, fix: 'add <listen_host>0.0.0.0</listen_host> to your configuration' },
  source: 'ClickHouse/ClickHouse docker/server/docker_related_config.xml@09470f6',
};

/** The directories of Keeper, which may also run inside the server. */
export const KEEPER_PARTS = ['log_storage_path', 'snapshot_storage_path'].map((key) => ({
  keys: [key],
  source: 'ClickHouse documentation, ClickHouse Keeper',
}));

export const clickhouse: SoftwareFacts = {
  id: 'clickhouse',
  title: 'ClickHouse',
  images: ['clickhouse', 'clickhouse/clickhouse-server'],
  otherNames: ['yandex/clickhouse-server'],
  otherBuilds: ['clickhouse-server'],
  bitnami: {
    data: [
      {
        directory: '/bitnami/clickhouse',
        parts: /^data$/,
        source: 'bitnami/charts bitnami/clickhouse: where the claim is mounted',
      },
    ],
  },
  words: /clickhouse|\b8123\b/i,
  // clickhouse.com/docs/guides/sre/network-ports
  ports: { http: 8123, native: 9000, mysql: 9004, postgresql: 9005, interserver: 9009 },
  users: [
    { tag: /distroless/, start: 101, source: 'ClickHouse/docker-library server/26.7.3.19/Dockerfile.distroless' },
    {
      start: 'root',
      runAs: 101,
      source: 'ClickHouse/docker-library server/26.7.3.19/Dockerfile.ubuntu, entrypoint.sh',
    },
  ],
  privileges: {
    // The entry point runs any program that the arguments name without switching the user.
    programs: [],
    asRoot: [
      switchesUser({
        tag: /^(?!.*distroless)/,
        unlessVariables: ['CLICKHOUSE_RUN_AS_ROOT', 'CLICKHOUSE_UID'],
        source: 'ClickHouse/docker-library server/26.7.3.19/entrypoint.sh@b347516',
      }),
    ],
  },
  data: [
    {
      directory: '/var/lib/clickhouse',
      volume: '/var/lib/clickhouse',
      source: 'ClickHouse/docker-library server/26.7.3.19/Dockerfile.ubuntu',
    },
  ],
  dataSettings: KEEPER_PARTS,
  directories: ['/var/lib/clickhouse'],
  decides: 'shards',
  own: [
    {
      keys: ['replica'],
      matches: /<macros>/,
      // Replicas of different shards may have the same name.
      unless: /<shard\s+from_env/,
      shared: 'a replicated table accepts each replica name only once',
      remedy: 'write <replica from_env="HOSTNAME"/>',
      isTolerable: true,
      source: 'ClickHouse/ClickHouse docs/en/engines/table-engines/mergetree-family/replication.md',
    },
  ],
  memoryIntensive: true,
  startup: {
    programs: ['clickhouse-server'],
    configPaths: [
      '/etc/clickhouse-server/config.xml',
      '/etc/clickhouse-server/config.d',
      '/etc/clickhouse-server/conf.d',
    ],
    listeners: [
      { ...LISTEN_HOST, port: 8123, portSetting: { keys: ['http_port'] } },
      { ...LISTEN_HOST, port: 9000, portSetting: { keys: ['tcp_port'] } },
      {
        portSetting: { keys: ['https_port'] },
        tls: 'always',
        source: 'ClickHouse/ClickHouse programs/server/config.xml',
      },
    ],
    writes: [
      {
        path: '/etc/clickhouse-server/users.d/default-user.xml',
        matches: /^CLICKHOUSE_(PASSWORD=|USER=(?!default$))/,
        unless: /CLICKHOUSE_SKIP_USER_SETUP/,
        content: 'its user',
        byEntryPoint: true,
        source: 'ClickHouse/ClickHouse docker/server/entrypoint.sh@00b7432',
      },
    ],
    bitnami: {
      reads: { configPaths: ['/bitnami/clickhouse/etc/config.xml', '/bitnami/clickhouse/etc/config.d'] },
      writes: ['/opt/bitnami/clickhouse/etc'],
      source: 'bitnami/charts bitnami/clickhouse/templates@5165628',
    },
  },
  upgrades,
};

const CLICKHOUSE_UPGRADE = 'ClickHouse/ClickHouse docs/en/operations/update.md';
const REPLICATION = 'ClickHouse/ClickHouse issue 20014: a table whose path is not in ZooKeeper is read-only';
/** Converts a ClickHouse version, which has the form `year.month`, to a number of months. */
const months = ([year, month = 12]: readonly number[]) => year * 12 + month;

function upgrades(): Upgrades {
  return {
    destructive: [FORCE_RECOVERY],
    versions: [
      noDowngrade(CLICKHOUSE_UPGRADE, (from, to) => months(from) - months(to) > 12),
      {
        step: olderMinor,
        outcome: 'a downgrade works only if nothing was written with features of the newer version',
        source: CLICKHOUSE_UPGRADE,
      },
      {
        step: (from, to) => months(to) - months(from) > 12,
        uncertain: true,
        outcome: 'members that are more than a year apart may not work together',
        source: CLICKHOUSE_UPGRADE,
      },
    ],
    layout: { keys: ['path'], exactKeys: ['.path'], bitnami: '/bitnami/clickhouse/data' },
    dropsRoot: true,
    stored: ['replica', 'shard'].map((macro) => ({
      what: `the macro {${macro}}`,
      keys: [macro],
      matches: /macros/,
      outcome: 'replicated tables are registered under the old value, so they become read-only',
      source: REPLICATION,
    })),
  };
}
