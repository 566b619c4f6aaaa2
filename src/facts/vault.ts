import { chownsVolume, fileCapability, switchesUser } from './privileges';
import { EXITS, LOOPBACK_IS_THE_POD, NO_JOIN_MEANWHILE } from './requirements';
import type { SoftwareFacts } from './software';
import { noDowngrade } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';

const RAFT = /storage\W+raft/;
const REGISTRATION = {
  matches: /service_registration\W+kubernetes/,
  resource: 'pods',
  ownNamespace: true,
  outcome: 'no pod is labelled as the active one',
};
/** The dotted paths of a listener key, in HCL and in JSON. */
const listener = (key: string) => [`listener.${key}`, `listener.tcp.${key}`];

/** From 2.0.1, the image sets the file capability when it is built. Enterprise builds of older lines may do so too. */
const OF_ENTRY_POINT = {
  tag: /^(1\.[\d.]+|2\.0\.0)$/,
  source: 'hashicorp/vault .release/docker/docker-entrypoint.sh@2a6a3c5, issue 31919',
};
const CHOWN = chownsVolume(['/vault/file', '/vault/logs'], { ...OF_ENTRY_POINT, unlessVariables: ['SKIP_CHOWN'] });
const SETCAP = {
  ...OF_ENTRY_POINT,
  action: 'its entry point gives the server a file capability',
  capabilities: ['SETFCAP'],
  unlessVariables: ['SKIP_SETCAP'],
};

export const vault: SoftwareFacts = {
  id: 'vault',
  title: 'Vault',
  images: ['hashicorp/vault'],
  otherNames: ['vault', 'hashicorp/vault-enterprise'],
  otherBuilds: ['vault-enterprise'],
  bitnami: {},
  words: /vault|\b8200\b/i,
  ports: { http: 8200, internal: 8201, rep: 8202 },
  users: [
    {
      start: 'root',
      runAs: 100,
      variables: ['SKIP_CHOWN', 'SKIP_SETCAP'],
      source:
        'hashicorp/vault .release/docker/docker-entrypoint.sh@2a6a3c5: setcap without it; hashicorp/vault-helm templates/server-statefulset.yaml',
    },
  ],
  privileges: {
    asRoot: [CHOWN, SETCAP, switchesUser(OF_ENTRY_POINT)],
    needsRoot: [CHOWN, SETCAP],
    fileCapability: fileCapability('vault', 'IPC_LOCK', { tag: /^2\.0\.1$/, source: 'hashicorp/vault issue 31919' }),
    // Without IPC_LOCK, Vault exits where the runtime limits how much memory a process may lock.
    setting: 'disable_mlock = true',
  },
  data: [
    {
      matches: /storage\W+(raft|file)/,
      volume: '/vault/file',
      settings: ['VAULT_RAFT_PATH'],
      keys: ['path'],
      source: 'hashicorp/vault Dockerfile, website/content/docs/configuration/storage/raft.mdx',
    },
  ],
  peerPorts: [8201],
  decides: 'majority',
  voters: { when: [{ matches: RAFT }], few: true },
  own: [
    {
      settings: ['VAULT_RAFT_NODE_ID'],
      keys: ['node_id'],
      matches: RAFT,
      shared: 'Raft treats them as one node, so they do not form a cluster',
      remedy: 'remove the setting, so that each member generates an ID and stores it with its data',
      source: 'hashicorp/vault website/content/docs/configuration/storage/raft.mdx; hashicorp/vault-helm issue 908',
    },
    {
      settings: ['VAULT_CLUSTER_ADDR'],
      keys: ['cluster_addr'],
      matches: RAFT,
      shared: 'the other nodes use it to reach this specific node, but reach an arbitrary one',
      changes: 'Raft keeps the old addresses, so after a restart of all pods no leader is elected',
      changesAlone: 'Raft keeps the old address, so members that are added later cannot reach this one',
      remedy:
        'set VAULT_CLUSTER_ADDR to https://$(POD_NAME).<headless Service>:8201, and set POD_NAME from the field metadata.name',
      isTolerable: true,
      source: 'hashicorp/vault issues 8162 and 8489; hashicorp/vault-helm templates/server-statefulset.yaml',
    },
  ],
  startup: {
    programs: ['vault'],
    configPaths: ['/vault/config'],
    configVariables: ['VAULT_LOCAL_CONFIG'],
    listeners: [
      {
        port: 8200,
        settings: ['-dev-listen-address', 'VAULT_DEV_LISTEN_ADDRESS'],
        keys: listener('address'),
        loopback: [
          { matches: /listener\W+tcp/, unless: /-dev\b/, fix: 'add address = "[::]:8200" to the listener' },
          {
            given: { settings: ['-dev'] },
            withoutEntryPoint: true,
            fix: 'add the argument -dev-listen-address=0.0.0.0:8200',
          },
        ],
        tls: { on: { keys: listener('tls_cert_file') }, off: { keys: listener('tls_disable') } },
        source: 'hashicorp/vault website/content/docs/configuration/listener/tcp.mdx@01cd9d3',
      },
    ],
    writes: [
      {
        path: '/vault/config/local.json',
        matches: /^VAULT_LOCAL_CONFIG=/,
        content: 'VAULT_LOCAL_CONFIG',
        byEntryPoint: true,
        source: 'hashicorp/vault .release/docker/docker-entrypoint.sh',
      },
    ],
    apiRequests: [
      {
        matches: /provider=k8s/,
        unless: /kubeconfig/i,
        verb: 'list',
        resource: 'pods',
        outcome: 'the members cannot find each other',
        source: 'hashicorp/consul pull request 6902: both use go-discover',
      },
      { ...REGISTRATION, verb: 'get', source: 'hashicorp/vault issue 10331' },
      { ...REGISTRATION, verb: 'patch', source: 'hashicorp/vault pull request 12374' },
    ],
    requires: [
      {
        what: 'cluster address, which Raft storage needs',
        // An image without arguments starts in development mode.
        commandLine: /^(?!.* -dev\b).*\bserver\b/,
        given: [{ keys: ['storage.path', 'storage.raft.path'] }],
        matches: RAFT,
        anyOf: [{ settings: ['VAULT_CLUSTER_ADDR', 'VAULT_CLUSTER_INTERFACE'], keys: ['cluster_addr'] }],
        mentioned: /cluster_addr\b/,
        outcome: EXITS,
        fix: 'set VAULT_CLUSTER_ADDR to https://$(POD_NAME).<headless Service>:8201, and set POD_NAME from the field metadata.name',
        source: 'hashicorp/vault command/server.go: "Cluster address must be set when using raft storage"',
      },
    ],
    memberList: {
      keys: ['storage.retry_join.leader_api_addr', 'storage.raft.retry_join.leader_api_addr'],
      onlyOne: NO_JOIN_MEANWHILE,
      source: LOOPBACK_IS_THE_POD,
    },
  },
  upgrades,
};

const IN_RAFT = {
  matches: /storage\W+raft/,
  source: 'hashicorp/vault website/content/docs/configuration/storage/raft.mdx',
};

function upgrades(): Upgrades {
  return {
    names: ['vault-enterprise'],
    versions: [noDowngrade('Vault documentation, Upgrading Vault')],
    copiedElsewhere: [{ unless: /storage\W+(file|raft)/ }],
    dropsRoot: true,
    stored: [
      {
        what: 'the storage',
        pattern: /\bstorage"?[\s:{]+"(\w+)"/,
        outcome: 'it starts uninitialized; move the data with vault operator migrate',
        source: IN_RAFT.source,
      },
      {
        what: 'the seal',
        pattern: /\bseal"?[\s:{]+"(\w+)"/,
        otherwise: 'shamir',
        outcome: 'it stays sealed until you run vault operator unseal -migrate',
        source: 'HashiCorp Help Center, Seal Migration',
      },
      {
        what: 'the node id',
        settings: ['VAULT_RAFT_NODE_ID'],
        keys: ['node_id'],
        otherwise: 'generated',
        outcome: 'Raft knows its voters by the old IDs, so no leader is elected',
        ...IN_RAFT,
      },
      {
        what: "a member's peer address",
        settings: ['VAULT_CLUSTER_ADDR'],
        keys: ['cluster_addr'],
        betweenMembers: true,
        outcome: 'Raft has stored the old addresses, and keeps using them',
        ...IN_RAFT,
      },
    ],
    membership: [
      {
        shrinks:
          'the removed members still count toward the quorum; remove each one with vault operator raft remove-peer first',
        grows: 'without retry_join, new pods are not members until you run vault operator raft join',
        joins: /retry_join|raft join/,
        voters: { keys: ['leader_api_addr'] },
        ...IN_RAFT,
      },
    ],
  };
}
