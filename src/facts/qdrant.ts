import type { SoftwareFacts } from './software';
import { noDowngrade, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { moreMinorsThan } from './upgrades/version';

const CONFIG = 'qdrant/qdrant config/config.yaml@00bb9b7';

export const qdrant: SoftwareFacts = {
  id: 'qdrant',
  title: 'Qdrant',
  images: ['qdrant/qdrant'],
  words: /qdrant|\b6333\b/i,
  ports: { http: 6333, grpc: 6334, p2p: 6335 },
  users: [
    {
      tag: /unprivileged/,
      start: 1000,
      source: 'qdrant/qdrant Dockerfile, .github/workflows/docker-image.yml@00bb9b7 (USER_ID)',
    },
  ],
  data: [
    {
      directory: '/qdrant/storage',
      settings: ['QDRANT__STORAGE__STORAGE_PATH'],
      source: 'qdrant/qdrant-helm charts/qdrant/templates/statefulset.yaml@00ce48d',
    },
  ],
  directories: ['/qdrant/storage'],
  memoryIntensive: true,
  startup: {
    programs: ['qdrant'],
    configPaths: ['/qdrant/config'],
    listeners: [
      {
        port: 6333,
        portSetting: { settings: ['QDRANT__SERVICE__HTTP_PORT'], keys: ['service.http_port'] },
        settings: ['QDRANT__SERVICE__HOST'],
        keys: ['service.host'],
        tls: { on: { settings: ['QDRANT__SERVICE__ENABLE_TLS'], keys: ['service.enable_tls'] } },
        source: CONFIG,
      },
      {
        port: 6334,
        portSetting: { settings: ['QDRANT__SERVICE__GRPC_PORT'], keys: ['service.grpc_port'] },
        settings: ['QDRANT__SERVICE__HOST'],
        keys: ['service.host'],
        source: CONFIG,
      },
    ],
    writes: [
      {
        path: '/qdrant/snapshots',
        settings: ['QDRANT__STORAGE__SNAPSHOTS_PATH'],
        keys: ['storage.snapshots_path'],
        content: 'snapshots',
        source: CONFIG,
      },
    ],
    requires: [
      {
        what: 'address of its own, which a cluster needs',
        atFirstStart: true,
        given: [{ settings: ['QDRANT__CLUSTER__ENABLED'], keys: ['cluster.enabled'], value: /^true$/i }],
        anyOf: [{ settings: ['--uri', '--bootstrap', 'QDRANT_URI', 'QDRANT_BOOTSTRAP'] }],
        outcome: 'it exits instead of creating the cluster',
        fix: 'pass --uri with the address of each pod, and --bootstrap with that of the first pod to all others',
        source: 'qdrant/qdrant src/consensus.rs@74f3e85: "First peer should specify its uri"',
      },
    ],
  },
  upgrades,
};

const QDRANT_UPGRADE = 'Qdrant documentation, Upgrading Qdrant';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: moreMinorsThan(1),
        outcome: 'this skips a minor version and its migrations; upgrade one minor version at a time',
        source: QDRANT_UPGRADE,
      },
      noDowngrade('Qdrant documentation, FAQ'),
    ],
    layout: { keys: ['storage_path'] },
    stored: [
      peerTls(
        { settings: ['QDRANT__CLUSTER__P2P__ENABLE_TLS'], keys: ['p2p.enable_tls'] },
        'qdrant/landing_page pull request 1476',
      ),
    ],
    membership: [
      {
        matches: /--bootstrap|CLUSTER__ENABLED=true/,
        shrinks:
          'the cluster loses the shards and votes of the removed pods; move the shards and remove the peers first',
        source: 'Qdrant documentation, Distributed deployment',
      },
    ],
  };
}
