import { chownsAndSwitchesUser, switchesUser } from './privileges';
import { ownService } from './requirements';
import type { SoftwareFacts } from './software';
import { SPLIT, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { moreMinorsThan } from './upgrades/version';

const SERVERS = { matches: /bootstrap[-_]expect\W+([2-9]|\d\d)/i };
const ENTRY_POINT = 'hashicorp/consul .release/docker/docker-entrypoint.sh@2964f4c';
const FLAGS = 'hashicorp/consul agent/config/flags.go';
const BOOTSTRAP_EXPECT = { settings: ['-bootstrap-expect'], keys: ['bootstrap_expect'] };
const MEMBER_LIST = {
  settings: ['-retry-join', '-join', 'CONSUL_RETRY_JOIN', 'CONSUL_RETRY_JOIN_ADDRESS'],
  keys: ['retry_join', 'start_join'],
};
const OF_SERVERS = {
  given: [{ settings: ['-server'], keys: ['server'], value: /^(?!false)/ }],
  atFirstStart: true,
  alone: true,
  outcome: 'a new cluster never elects a leader',
  source: 'Consul documentation, Bootstrap a Consul datacenter',
};
const MANAGES_PERMISSIONS = { unlessVariables: ['CONSUL_DISABLE_PERM_MGMT'], source: ENTRY_POINT };

export const consul: SoftwareFacts = {
  id: 'consul',
  title: 'Consul',
  images: ['hashicorp/consul'],
  otherNames: ['consul', 'hashicorp/consul-enterprise'],
  bitnami: {},
  words: /consul|\b8500\b/i,
  ports: { http: 8500, https: 8501, server: 8300, serflan: 8301, serfwan: 8302, dns: 8600 },
  users: [
    {
      start: 'root',
      runAs: 100,
      variables: ['CONSUL_DISABLE_PERM_MGMT'],
      source:
        'hashicorp/consul .release/docker/docker-entrypoint.sh@2964f4c: su-exec without it; hashicorp/consul-k8s charts/consul/templates/server-statefulset.yaml',
    },
  ],
  privileges: {
    asRoot: chownsAndSwitchesUser(['/consul/data'], MANAGES_PERMISSIONS),
    needsRoot: [switchesUser(MANAGES_PERMISSIONS)],
  },
  data: [
    {
      directory: '/consul/data',
      volume: '/consul/data',
      settings: ['CONSUL_DATA_DIR', '-data-dir'],
      source: 'hashicorp/consul Dockerfile, .release/docker/docker-entrypoint.sh',
    },
  ],
  peerPorts: [8300, 8301],
  decides: 'majority',
  voters: { when: [SERVERS], few: true },
  together: {
    checks: [{ command: /\/v1\/status\/leader/ }],
    api: { port: 8500, local: /^\/($|ui\b|v1\/(agent|status)\/)|[?&]stale\b/ },
    when: [SERVERS],
    source:
      'hashicorp/consul-k8s charts/consul/templates/server-statefulset.yaml: ready when there is a leader, and Parallel',
  },
  own: [
    {
      settings: ['-node'],
      keys: ['node_name'],
      shared: 'a cluster accepts each node name only once, and rejects the other members',
      remedy: 'remove the setting, because the default is the pod name',
      source: 'hashicorp/consul issue 3070',
    },
  ],
  startup: {
    programs: ['consul'],
    configPaths: ['/consul/config'],
    configVariables: ['CONSUL_LOCAL_CONFIG', '-hcl', '--hcl'],
    listeners: [
      {
        port: 8500,
        portSetting: { settings: ['-http-port'], keys: ['ports.http'] },
        settings: ['-client'],
        keys: ['client_addr'],
        overriddenBy: { settings: ['CONSUL_CLIENT_INTERFACE', 'CONSUL_CLIENT'], keys: ['addresses.http'] },
        loopback: { matches: /\bagent\b/, fix: 'add the argument -client=0.0.0.0' },
        source: 'hashicorp/consul agent/config/default.go',
      },
      { port: 8301, settings: ['-bind'], keys: ['bind_addr'], source: FLAGS },
      { portSetting: { settings: ['-https-port'], keys: ['ports.https'] }, tls: 'always', source: FLAGS },
    ],
    writes: [
      {
        path: '/consul/config',
        file: 'local.json',
        settings: ['CONSUL_CONFIG_DIR'],
        matches: /^CONSUL_LOCAL_CONFIG=/,
        content: 'CONSUL_LOCAL_CONFIG',
        byEntryPoint: true,
        source: ENTRY_POINT,
      },
    ],
    chown: {
      directories: ['/consul/config'],
      recursive: false,
      unless: /CONSUL_(DISABLE_PERM_MGMT|CONFIG_DIR|UID)/,
      source: ENTRY_POINT,
    },
    apiRequests: [
      {
        matches: /provider=k8s/,
        unless: /kubeconfig/i,
        verb: 'list',
        resource: 'pods',
        outcome: 'the members cannot find each other',
        source: 'hashicorp/consul pull request 6902',
      },
    ],
    memberCounts: [
      {
        settings: ['-bootstrap-expect', 'CONSUL_BOOTSTRAP_EXPECT'],
        keys: ['bootstrap_expect'],
        outcome: 'no leader is ever elected',
        source: FLAGS,
      },
    ],
    joins: { settings: ['-retry-join', '-join'], keys: ['retry_join'] },
    bitnami: {
      writes: ['/opt/bitnami/consul/conf'],
      source: 'bitnami/charts bitnami/consul/templates@5165628',
    },
    requires: [
      {
        ...OF_SERVERS,
        what: 'number of servers to expect',
        anyOf: [BOOTSTRAP_EXPECT, { settings: ['-bootstrap', '-dev'], keys: ['bootstrap'] }],
        fix: 'add the argument -bootstrap-expect with the number of replicas',
      },
      {
        ...OF_SERVERS,
        what: 'address to join',
        given: [{ ...BOOTSTRAP_EXPECT, value: /^([2-9]|\d\d)$/ }],
        several: true,
        anyOf: [MEMBER_LIST],
        mentioned: /consul join|agent\/join/,
        fix: 'add the argument -retry-join with the name of the headless Service',
      },
    ],
    memberList: {
      ...MEMBER_LIST,
      onlyOne: { outcome: 'when that pod restarts, it has no other member to join and stays outside the cluster' },
      source: 'bitnami/charts issue 3626',
    },
    storedAddresses: {
      ...SERVERS,
      setting: { settings: ['-advertise'], keys: ['advertise_addr'] },
      onlyAddresses: true,
      unless: /peers\.json/,
      file: 'its Raft configuration',
      outcome: 'pods get new addresses, so a rolling update can leave the cluster without a leader for about a minute',
      fix: ownService('pass its IP address to -advertise'),
      source: 'run of consul 1.7.3: a rolling update of three servers stopped writes for 57 s',
    },
  },
  upgrades,
};

const GOSSIP = 'Consul documentation, Manage gossip encryption';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: moreMinorsThan(2),
        outcome: 'this skips too many releases; upgrade by at most two releases at a time',
        source: 'Consul documentation, Upgrade instructions',
      },
    ],
    disposable: [{ unless: /-server\b|server\W+true/ }],
    layout: { keys: ['data_dir'], bitnami: '/bitnami/consul' },
    dropsRoot: true,
    stored: [
      {
        what: 'the datacenter',
        settings: ['-datacenter', 'CONSUL_DATACENTER'],
        keys: ['datacenter'],
        otherwise: 'dc1',
        betweenMembers: true,
        outcome: SPLIT,
        source: 'hashicorp/consul agent/consul/merge.go',
      },
      {
        what: 'the node name',
        settings: ['-node', 'CONSUL_NODE_NAME'],
        keys: ['node_name'],
        otherwise: '$HOSTNAME',
        outcome: 'the other members know its stored ID under the old name, and reject it',
        source: 'hashicorp/consul agent/consul/merge.go',
      },
      {
        what: 'the gossip key',
        settings: ['-encrypt', 'CONSUL_GOSSIP_ENCRYPTION_KEY', 'GOSSIP_KEY'],
        keys: ['encrypt'],
        otherwise: '',
        unless: /encrypt_verify_outgoing\W+false/,
        secret: true,
        betweenMembers: true,
        outcome: 'members with different keys cannot communicate; rotate the key with consul keyring first',
        source: GOSSIP,
      },
      peerTls(
        { keys: ['verify_incoming', 'verify_incoming_rpc', 'verify_outgoing'], matches: /^(?![^]*ca_file)/ },
        'Consul documentation, Configuring TLS on an Existing Cluster',
      ),
    ],
    membership: [
      {
        matches: /bootstrap[-_]expect|\s-server\b|\bserver\W+true/i,
        shrinks:
          'the removed members still count toward the quorum, so the rest may have no leader; run consul leave in each one first, one at a time',
        voters: { settings: ['-retry-join', 'CONSUL_RETRY_JOIN'], keys: ['retry_join'] },
        source: 'helm/charts issue 965',
      },
    ],
  };
}
