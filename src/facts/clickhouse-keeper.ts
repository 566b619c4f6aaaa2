import { KEEPER_PARTS, clickhouse } from './clickhouse';
import { switchesUser } from './privileges';
import { LOOPBACK_IS_THE_POD } from './requirements';
import type { SoftwareFacts } from './software';
import { peerTls } from './upgrades/common';
import { FORCE_RECOVERY } from './upgrades/force-recovery';
import type { Upgrades } from './upgrades/upgrades';

export const clickhouseKeeper: SoftwareFacts = {
  id: 'clickhouse-keeper',
  title: 'ClickHouse Keeper',
  images: ['clickhouse/clickhouse-keeper'],
  bitnami: {},
  words: /clickhouse-keeper|\b9181\b/i,
  ports: { client: 9181, raft: 9234, http: 9182 },
  users: [
    {
      start: 'root',
      runAs: 101,
      source: 'ClickHouse/ClickHouse docker/keeper/Dockerfile, docker/keeper/entrypoint.sh@1e72c5f',
    },
  ],
  privileges: {
    programs: [],
    asRoot: [
      switchesUser({
        unlessVariables: ['CLICKHOUSE_RUN_AS_ROOT', 'CLICKHOUSE_UID'],
        source: 'ClickHouse/ClickHouse docker/keeper/entrypoint.sh@1e72c5f',
      }),
    ],
  },
  data: [
    {
      directory: '/var/lib/clickhouse',
      volume: '/var/lib/clickhouse',
      parts: /^coordination$/,
      keys: ['log_storage_path', 'storage_path'],
      source: 'ClickHouse/ClickHouse docker/keeper/Dockerfile, programs/keeper/keeper_config.xml',
    },
  ],
  dataSettings: KEEPER_PARTS,
  peerPorts: [9234],
  decides: 'majority',
  voters: { when: [{ listed: true }], few: true },
  lists: /<hostname>$/,
  own: [
    {
      keys: ['server_id'],
      listed: true,
      shared: 'they all claim the same entry in raft_configuration, so no quorum forms',
      remedy: 'set it for each pod in an init container, from the ordinal at the end of the pod name',
      source: 'Altinity/clickhouse-operator pkg/model/chk/config/generator.go',
    },
  ],
  memoryIntensive: true,
  startup: {
    programs: ['clickhouse-keeper'],
    configPaths: ['/etc/clickhouse-keeper'],
    listeners: [
      {
        port: 9181,
        portSetting: { keys: ['tcp_port'] },
        keys: ['listen_host'],
        loopback: {
          withoutFile: '/etc/clickhouse-keeper/keeper_config.xml',
          fix: 'add <listen_host>0.0.0.0</listen_host> to your configuration',
        },
        source: 'ClickHouse/ClickHouse programs/keeper/Keeper.cpp',
      },
    ],
    memberList: {
      keys: ['hostname'],
      namesEach: {
        unless: /enable_reconfiguration\W+(1|true)/,
        source: 'ClickHouse/ClickHouse KeeperStateManager: "Our server id N not found in raft_configuration section"',
      },
      source: LOOPBACK_IS_THE_POD,
    },
  },
  upgrades,
};

const KEEPER = 'ClickHouse documentation, ClickHouse Keeper; ClickHouse/ClickHouse issue 62505';

function upgrades(): Upgrades {
  return {
    versions: clickhouse.upgrades().versions,
    layout: { offsets: { log_storage_path: '../..', storage_path: '..' } },
    dropsRoot: true,
    destructive: [FORCE_RECOVERY],
    stored: [
      {
        what: "a member's id",
        keys: ['server_id'],
        outcome: 'the other members know it by the old ID',
        source: KEEPER,
      },
      peerTls({ pattern: /<raft_configuration>\s*<secure>(\w+)/ }, KEEPER),
    ],
    membership: [
      {
        shrinks: 'the removed members count toward the quorum until a majority has removed them; remove one at a time',
        grows: 'several new members can elect a leader that does not have the data; add one at a time',
        joins: /start_as_follower/,
        voters: { keys: ['hostname'] },
        source: KEEPER,
      },
    ],
  };
}
