import { pair } from './requirements';
import type { SoftwareFacts } from './software';
import { SPLIT, losesEntry, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { upgradeAcross } from './upgrades/version';

export const minio: SoftwareFacts = {
  id: 'minio',
  title: 'MinIO',
  images: ['minio/minio', 'quay.io/minio/minio'],
  bitnami: {},
  words: /minio/i,
  ports: { api: 9000, console: 9001 },
  users: [
    {
      start: 'root',
      runAs: 1000,
      source: 'minio/minio Dockerfile.release@0031b12, helm/minio/values.yaml (securityContext)',
    },
  ],
  privileges: { needsNone: { source: 'run of minio as root without capabilities' } },
  data: [
    {
      volume: '/data',
      argument: /(?:^|\s)server\s+(?:--[\w-]*address[= ]\S+\s+)*(?:https?:\/\/[^\s/]+)?(\/\S+)/,
      source: 'minio/minio Dockerfile.release, helm/minio/templates/statefulset.yaml',
    },
  ],
  peerPorts: [9000],
  decides: 'majority',
  voters: { when: [{ listed: true }] },
  together: {
    alone: /^\/minio\/health\/(live|ready)/,
    when: [{ listed: true }],
    checks: [{ http: /^\/minio\/health\/cluster/ }],
    parallel: true,
    source:
      'minio/minio cmd/healthcheck-handler.go, cmd/server-main.go (waitForQuorum), helm/minio/templates/statefulset.yaml@7aac2a2',
  },
  // Matches `minio server http://minio-{0...3}.minio/data`, also with `--console-address :9001` before the URL.
  lists: /(^|\s)(server|(--(console-)?address=)?["']?:\d+["']?) https?:\/\/|minio_(volumes|distributed_nodes)/,
  startup: {
    programs: ['minio'],
    listeners: [
      {
        port: 9000,
        settings: ['--address', 'MINIO_ADDRESS'],
        tls: {
          on: { settings: ['MINIO_SCHEME'] },
          certificate: { path: '/root/.minio/certs', file: 'public.crt', settings: ['--certs-dir', '-S'] },
        },
        source:
          'minio/minio issue 6217; helm/charts pull request 10568; bitnami/charts bitnami/minio/templates/application.yaml',
      },
      { settings: ['--console-address', 'MINIO_CONSOLE_ADDRESS'], source: 'minio/minio cmd/server-main.go' },
    ],
    requires: pair(
      'MINIO_ROOT_USER',
      'MINIO_ROOT_PASSWORD',
      { source: 'minio/minio cmd/common-main.go@7aac2a2' },
      { settings: ['MINIO_CONFIG_ENV_FILE'] },
    ),
  },
  upgrades,
};

const DRIVES = 'minio/minio issues 17511 and 9225';

function upgrades(): Upgrades {
  return {
    tag: /^RELEASE\.(\d+-\d+-\d+)/,
    versions: [
      {
        step: upgradeAcross('2022.10.29'),
        unless: /\.\.\.|DISTRIBUTED_NODES/,
        outcome:
          'it no longer opens a single drive whose .minio.sys/format.json says "fs"; if yours does, copy the objects to a new server',
        source: 'minio/minio issue 15999',
      },
    ],
    layout: { settings: ['MINIO_DATA_DIR'], bitnami: '/bitnami/minio/data' },
    stored: [
      {
        what: 'the size of a pool',
        pattern: /(\{\d+\.\.\.\d+\})/,
        otherwise: 'one drive',
        isHarmful: losesEntry,
        outcome:
          'each drive has stored the number of drives, and the server does not start with a different number; ' +
          'keep the pool, and add a second one',
        source: DRIVES,
      },
      {
        what: 'the password of root',
        settings: ['MINIO_ROOT_PASSWORD', 'MINIO_SECRET_KEY'],
        secret: true,
        betweenMembers: true,
        outcome: SPLIT,
        source: 'minio/minio docs/distributed/README.md',
      },
      {
        what: 'the root user',
        settings: ['MINIO_ROOT_USER', 'MINIO_ACCESS_KEY'],
        secret: true,
        betweenMembers: true,
        outcome: SPLIT,
        source: 'minio/minio docs/distributed/README.md',
      },
      {
        what: 'the encryption key',
        settings: ['MINIO_KMS_SECRET_KEY', 'MINIO_KMS_KES_KEY_NAME'],
        secret: true,
        outcome: 'its configuration, users and encrypted objects can only be read with the old key',
        source: 'minio/minio pull requests 12190 and 16549',
      },
      peerTls(
        { pattern: /\b(https?):\/\/[\w.-]*\{\d/, otherwise: undefined },
        'minio/minio docs/distributed/README.md',
      ),
    ],
    membership: [
      {
        matches: /:\/\/[\w.-]*(\{\d|-\d+\.)|DISTRIBUTED_NODES/,
        shrinks: 'a pool cannot shrink, so the drives of the removed pods count as failed',
        grows: 'a pool cannot grow; list the new pods as a second pool',
        joins: /\.\.\.\d+\}\S*[\s,\\]+\S*\{[1-9]\d*\.\.\./,
        source: DRIVES,
      },
      {
        matches: /\bserver\s+\//,
        shrinks: 'each pod is a separate server, so the objects of the removed pods are no longer available',
        grows:
          'each new pod is a separate server, without the objects of the others; ' +
          'copy the objects to a StatefulSet that runs MinIO in distributed mode',
        source: 'minio/minio issue 18293',
      },
    ],
  };
}
