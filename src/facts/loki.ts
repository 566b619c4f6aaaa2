import { LOOPBACK_IS_THE_POD, NO_JOIN_MEANWHILE } from './requirements';
import type { SoftwareFacts } from './software';
import { losesEntry } from './upgrades/common';
import { durationOf, retention } from './upgrades/retention';
import type { Upgrades } from './upgrades/upgrades';

export const loki: SoftwareFacts = {
  id: 'loki',
  title: 'Loki',
  images: ['grafana/loki'],
  words: /\bloki\b/i,
  ports: { http: 3100, memberlist: 7946 },
  users: [{ start: 10001, source: 'grafana/loki cmd/loki/Dockerfile' }],
  privileges: { needsNone: { source: 'grafana/loki cmd/loki/Dockerfile' } },
  data: [
    {
      directory: '/loki',
      parts: /./,
      settings: ['-common.path-prefix'],
      source: 'grafana/loki cmd/loki/loki-docker-config.yaml',
    },
  ],
  dataSettings: [
    { settings: ['-ingester.wal-dir'], keys: ['ingester.wal.dir'] },
    { keys: ['storage_config.filesystem.directory', 'common.storage.filesystem.chunks_directory'] },
  ].map((names) => ({ ...names, source: 'Loki documentation, Write Ahead Log and configuration parameters' })),
  peerPorts: [7946],
  decides: 'majority',
  stop: { seconds: 300, source: 'grafana/loki production/helm/loki/values.yaml (write members)' },
  startup: {
    programs: ['loki'],
    configPaths: ['/etc/loki/local-config.yaml'],
    listeners: [
      {
        port: 3100,
        portSetting: { settings: ['-server.http-listen-port'], keys: ['server.http_listen_port'] },
        settings: ['-server.http-listen-address'],
        keys: ['server.http_listen_address'],
        tls: { on: { settings: ['-server.http-tls-cert-path'], keys: ['server.http_tls_config.cert_file'] } },
        source: 'grafana/dskit server/server.go@0183cb0; grafana/loki issue 6414',
      },
    ],
    memberCounts: [
      {
        keys: ['common.replication_factor', 'ingester.lifecycler.ring.replication_factor'],
        unless: /-target=(?!all|write|ingester)/,
        needs: (factor) => Math.floor(factor / 2) + 1,
        outcome: 'every write is rejected',
        source: 'grafana/dskit ring/replication_strategy.go',
      },
    ],
    joins: { keys: ['memberlist.join_members'] },
    joinsBeforeReady: {
      exitsIf: { keys: ['memberlist.abort_if_cluster_join_fails'] },
      source: 'grafana/loki issue 7907; thaum-xyz/ankhmorpork pull request 1039',
    },
    memberList: { keys: ['memberlist.join_members'], onlyOne: NO_JOIN_MEANWHILE, source: LOOPBACK_IS_THE_POD },
  },
  oftenDisposable: true,
  upgrades,
};

function upgrades(): Upgrades {
  return {
    versions: [],
    removed: [
      {
        since: '3',
        names: [
          'shared_store',
          'enforce_metric_name',
          'max_transfer_retries',
          'chunk_store_config.max_look_back_period',
        ].map((key) => ({ keys: [key] })),
        source: 'grafana/loki issue 12506; bluemaex/home-assistant-addons issue 398',
      },
    ],
    copiedElsewhere: [{ matches: /object_store\W+(?!filesystem)\w/ }],
    layout: { keys: ['path_prefix'], onlyDefault: true },
    stored: [
      retention(
        'the retention period',
        durationOf,
        {
          keys: ['retention_period'],
          otherwise: '0',
          // Nothing is deleted unless retention is switched on.
          unless: /^(?![^]*retention(_deletes)?_enabled\W+true)/,
        },
        'grafana/loki issues 8625 and 12529',
      ),
      ...Object.entries({
        schema: 'v\\d+',
        from: '\\d{4}-\\d\\d-\\d\\d',
        store: 'tsdb|boltdb[\\w-]*',
        object_store: '\\w+',
      }).map(([key, value]) => ({
        what: `"${key}" of a period in schema_config`,
        pattern: new RegExp(`\\b${key}"?: *["']?(${value})`),
        matches: /schema_config/,
        isHarmful: losesEntry,
        outcome:
          'logs of that period can no longer be read; keep the old value, and add a period that begins in the future',
        source: 'Loki documentation, Storage schema',
      })),
    ],
  };
}
