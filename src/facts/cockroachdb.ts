import { OWN_HOST } from './helpers';
import { EXITS, LOOPBACK_IS_THE_POD, NO_JOIN_MEANWHILE } from './requirements';
import type { SoftwareFacts } from './software';
import { SPLIT, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { olderMinor, skips } from './upgrades/version';

const FLAGS = 'cockroachdb/cockroach pkg/cli/cliflags/flags.go';

export const cockroachdb: SoftwareFacts = {
  id: 'cockroachdb',
  title: 'CockroachDB',
  images: ['cockroachdb/cockroach'],
  otherBuilds: ['cockroach'],
  words: /cockroach|\b26257\b/i,
  programs: ['cockroach'],
  ports: { grpc: 26257, http: 8080 },
  users: [
    {
      start: 'root',
      runAs: 1000,
      source:
        'cockroachdb/cockroach build/deploy/Dockerfile@05b7c04; cockroachdb/helm-charts cockroachdb/templates/statefulset.yaml',
    },
  ],
  privileges: { needsNone: { source: 'cockroachdb/cockroach build/deploy/cockroach.sh' } },
  data: [
    {
      directory: '/cockroach/cockroach-data',
      settings: ['--store', '-s'],
      argument: /--store[= ]path=([^\s,]+)/,
      keys: [],
      source: 'cockroachdb/helm-charts cockroachdb/templates/statefulset.yaml',
    },
  ],
  dataSettings: [{ settings: ['--store'], isRepeated: true, source: 'CockroachDB documentation, cockroach start' }],
  directories: ['/cockroach/cockroach-data'],
  peerPorts: [26257],
  decides: 'majority',
  misreads: [
    {
      variables: /^COCKROACH_PORT$/,
      outcome: 'cockroach init and other commands in the container fail with "too many colons in address"',
      isTolerable: true,
      source: 'cockroachdb/cockroach#20427, #8876',
    },
  ],
  voters: { when: [{ matches: /--join/ }] },
  together: {
    alone: /^\/health$/,
    when: [{ matches: /--join/, restartOnly: true }],
    checks: [{ http: /^\/health\?ready=1/, command: /\/health\?ready=1/ }],
    source:
      'cockroachdb/cockroach-operator issues 262 and 470: after all pods were down, the first one is not ready without the others',
  },
  own: [
    {
      settings: ['--advertise-addr', '--advertise-host'],
      matches: /--join/,
      free: /^:/,
      shared: 'the other nodes use it to reach this specific node, but reach an arbitrary one',
      remedy: OWN_HOST,
      source: 'cockroachdb/helm-charts cockroachdb/templates/statefulset.yaml',
    },
  ],
  memoryIntensive: true,
  stop: { seconds: 300, source: 'cockroachdb/helm-charts cockroachdb/values.yaml' },
  startup: {
    memory: [
      { settings: ['--cache'], relative: true, source: FLAGS },
      { settings: ['--max-sql-memory'], relative: true, source: FLAGS },
    ],
    listeners: [
      { port: 26257, settings: ['--listen-addr', '--host'], source: FLAGS },
      { settings: ['--sql-addr'], source: FLAGS },
      { port: 8080, settings: ['--http-addr'], source: FLAGS },
    ],
    joins: { settings: ['--join'] },
    keyFiles: [
      {
        settings: ['--certs-dir', 'COCKROACH_CERTS_DIR'],
        file: 'node.key',
        unless: /SKIP_KEY_PERMISSION_CHECK|--insecure/,
        refusedBits: 0o037,
        refusedBitsOfOwner: 0o077,
        source: 'cockroachdb/cockroach pkg/security/permission_check.go@3a41666',
      },
    ],
    requires: [
      {
        what: 'address to join',
        tag: /^(?!v(1|2|19|20)\.)/,
        commandLine: /(^| )start( |$)/,
        anyOf: [{ settings: ['--join', '-j'] }],
        outcome: EXITS,
        fix: 'pass --join with the DNS names of the first three pods, or use start-single-node for one pod',
        source: 'cockroachdb/cockroach pkg/cli/start.go: "no --join flags provided"',
      },
    ],
    memberList: { settings: ['--join'], onlyOne: NO_JOIN_MEANWHILE, source: LOOPBACK_IS_THE_POD },
  },
  upgrades,
};

const COCKROACH_UPGRADE = 'CockroachDB documentation, Upgrade CockroachDB self-hosted';
const COCKROACH_CHART = 'cockroachdb/helm-charts cockroachdb/README.md, values.yaml';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: skips(
          '19.1',
          '19.2',
          '20.1',
          '20.2',
          '21.1',
          '21.2',
          '22.1',
          '22.2',
          '23.1',
          '23.2',
          '24.1',
          '24.3',
          '25.2',
          '25.4',
          '26.2',
        ),
        outcome: 'this skips a regular release; upgrade one release at a time, and let each upgrade finalize',
        source: COCKROACH_UPGRADE,
      },
      {
        step: olderMinor,
        outcome: 'a downgrade only works until the upgrade is finalized',
        source: COCKROACH_UPGRADE,
      },
    ],
    stored: [
      {
        what: 'the cluster name',
        settings: ['--cluster-name'],
        otherwise: '',
        unless: /disable-cluster-name-verification/,
        betweenMembers: true,
        outcome: SPLIT,
        source: COCKROACH_CHART,
      },
      peerTls({ pattern: /(--insecure)(?!=false)/, otherwise: 'on' }, 'cockroachdb/docs issue 1681'),
    ],
    membership: [
      {
        matches: /--join/,
        shrinks:
          'ranges with most of their replicas on the removed nodes become unavailable; run cockroach node decommission first',
        voters: { settings: ['--join'] },
        source: 'CockroachDB documentation, Node Shutdown',
      },
    ],
  };
}
