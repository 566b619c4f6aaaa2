import { chownsAndSwitchesUser, switchesGroup } from './privileges';
import { LOOPBACK_IS_THE_POD, fromSecret } from './requirements';
import type { OwnSetting, SoftwareFacts } from './software';
import { SPLIT, bitnamiReadme, firstName, firstPassword, imageDocs, noDowngrade, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { otherMinor, skips } from './upgrades/version';

const RUN = 'run of rabbitmq-server 3.10.8';
const SCHEMA = 'rabbitmq/rabbitmq-server priv/schema of 3.10.8';

const OWN_NAME: OwnSetting = {
  settings: ['RABBITMQ_NODENAME'],
  shared: 'a cluster accepts each node name only once, so each member runs alone with its own messages',
  changes: 'RabbitMQ stores its data under this name, so the new pod starts empty and is unknown to the other members',
  changesAlone: 'RabbitMQ stores its data under this name, so the new pod starts without its queues and users',
  remedy:
    'use rabbit@$(POD_NAME) followed by the domain of the headless Service, ' +
    'set POD_NAME from the field metadata.name, and set RABBITMQ_USE_LONGNAME: "true"',
  isTolerable: true,
  source: 'rabbitmq/rabbitmq-website docs/clustering.md; rabbitmq/cluster-operator internal/resource/statefulset.go',
};

export const rabbitmq: SoftwareFacts = {
  id: 'rabbitmq',
  title: 'RabbitMQ',
  images: ['rabbitmq'],
  // See rabbitmq.com/docs/configure, on environment variable interpolation.
  expandedFiles: /\/(rabbitmq|conf\.d\/[^/]+)\.conf$/,
  bitnami: {
    own: [
      OWN_NAME,
      { ...OWN_NAME, settings: ['RABBITMQ_NODE_NAME'], source: 'bitnami/charts bitnami/rabbitmq/templates@016f362' },
    ],
  },
  words: /rabbit|\b5672\b/i,
  programs: ['rabbitmq-server'],
  ports: { amqp: 5672, amqps: 5671, epmd: 4369, cluster: 25672, management: 15672, metrics: 15692 },
  users: [
    { tag: /alpine/, start: 'root', runAs: 100, source: 'docker-library/rabbitmq 3.13/alpine/Dockerfile@00309be' },
    {
      start: 'root',
      runAs: 999,
      source: 'docker-library/rabbitmq 4.3/ubuntu/Dockerfile; run of rabbitmq-server 3.10.8 as 999',
    },
  ],
  privileges: {
    groupSwitches: switchesGroup(
      {
        group: 999,
        chowns: ['/var/lib/rabbitmq'],
        source: 'docker-library/rabbitmq Dockerfiles, docker-entrypoint.sh@9193c1d',
      },
      101,
    ),
    asRoot: chownsAndSwitchesUser(['/var/lib/rabbitmq'], {
      source: 'docker-library/rabbitmq docker-entrypoint.sh@9193c1d',
    }),
  },
  data: [
    {
      directory: '/var/lib/rabbitmq/mnesia',
      volume: '/var/lib/rabbitmq',
      settings: ['RABBITMQ_MNESIA_BASE', 'RABBITMQ_MNESIA_DIR'],
      keys: ['MNESIA_BASE', 'MNESIA_DIR'],
      source: 'docker-library/rabbitmq 4.3/ubuntu/Dockerfile; run of rabbitmq-server 3.10.8',
    },
  ],
  dataSettings: ['QUORUM_DIR', 'STREAM_DIR'].map((key) => ({
    settings: [`RABBITMQ_${key}`],
    keys: [key],
    source: 'rabbitmq/rabbitmq-server rabbit_env.erl',
  })),
  directories: ['/var/lib/rabbitmq', '/var/lib/rabbitmq/mnesia'],
  peerPorts: [4369, 25672],
  decides: 'majority',
  voters: { when: [{ matches: /cluster_formation/ }] },
  together: {
    when: [{ matches: /cluster_formation/, unless: /force_boot(?!=(no|false))/i, restartOnly: true }],
    checks: [
      { port: 5672, command: /check_running|check_port_connectivity|rabbitmq(ctl|-diagnostics)( -\S+)* status/ },
    ],
    source:
      'rabbitmq/rabbitmq-website docs/clustering.md; run of rabbitmq-server 4.2.5: after a stop of both, one of two answers only ping until the other is back',
  },
  ownChecks: [{ command: /rabbitmq-diagnostics\b.*\bping\b/, atOnce: true }],
  lists: /classic_config\.nodes/,
  own: [OWN_NAME],
  misreads: [
    {
      variables: /^RABBITMQ_NODE_PORT$/,
      outcome: 'it gets an address instead of its port number, and does not start',
      source: 'run of rabbitmq-server 3.10.8',
    },
  ],
  memoryIntensive: true,
  stop: {
    seconds: 604800,
    source: 'rabbitmq/cluster-operator api/v1beta1/rabbitmqcluster_types.go: as long as its queues need',
  },
  startup: {
    configPaths: ['/etc/rabbitmq'],
    memory: [
      { keys: ['vm_memory_high_watermark.absolute'], source: SCHEMA },
      // 0.4 is the default memory watermark. Later versions of RabbitMQ have a higher default.
      {
        keys: ['total_memory_available_override_value'],
        part: 0.4,
        unless: /vm_memory_high_watermark/,
        source: SCHEMA,
      },
    ],
    listeners: [
      {
        port: 5672,
        settings: ['RABBITMQ_NODE_IP_ADDRESS'],
        keys: ['listeners.tcp.*'],
        source: RUN,
      },
      { port: 15672, portSetting: { keys: ['management.tcp.port'] }, keys: ['management.tcp.ip'], source: SCHEMA },
      { portSetting: { keys: ['management.ssl.port'] }, tls: 'always', source: RUN },
      { portSetting: { keys: ['prometheus.ssl.port'] }, tls: 'always', source: SCHEMA },
    ],
    writes: [
      {
        tag: /^3\.[67]\b/,
        path: '/etc/rabbitmq/rabbitmq.conf',
        matches: /^RABBITMQ_DEFAULT_(USER|PASS)=/,
        content: 'its default user',
        byEntryPoint: true,
        populated: true,
        source: 'docker-library/rabbitmq issue 368',
      },
    ],
    chown: { directories: ['/var/lib/rabbitmq'], recursive: true, source: 'docker-library/rabbitmq issue 279' },
    keyFiles: [
      {
        path: '/var/lib/rabbitmq/.erlang.cookie',
        unless: /RABBITMQ_ERLANG_COOKIE|setcookie/,
        refusedBits: 0o077,
        dropsRoot: true,
        source: RUN,
      },
    ],
    apiRequests: [
      {
        tag: /^(3|4\.0)\b/,
        matches: /peer_discovery_backend\W+(rabbit_peer_discovery_)?(k8s|kubernetes)/,
        verb: 'get',
        resource: 'endpoints',
        ownNamespace: true,
        outcome: 'the members cannot find each other',
        source: 'rabbitmq/rabbitmq-server pull request 13050: from 4.1 on it does not ask the API',
      },
    ],
    hostSuffix: { settings: ['K8S_HOSTNAME_SUFFIX'], keys: ['cluster_formation.k8s.hostname_suffix'] },
    bitnami: {
      reads: { configPaths: ['/bitnami/rabbitmq/conf'] },
      writes: ['/opt/bitnami/rabbitmq/etc/rabbitmq'],
      source: 'bitnami/charts bitnami/rabbitmq/templates@5165628, issue 8379',
    },
    requires: [
      {
        what: 'shared Erlang cookie',
        matches: /cluster_formation/,
        several: true,
        atFirstStart: true,
        anyOf: [{ settings: ['RABBITMQ_ERLANG_COOKIE'] }],
        mentioned: /cookie/i,
        outcome: 'each pod generates its own, so the members reject each other and do not form a cluster',
        fix: fromSecret('RABBITMQ_ERLANG_COOKIE'),
        source: 'rabbitmq/rabbitmq-website docs/clustering.md@0acf2a4 (Cookie File Locations)',
      },
    ],
    memberList: { keys: ['cluster_formation.classic_config.nodes.*'], source: LOOPBACK_IS_THE_POD },
  },
  upgrades,
};

const RABBIT_UPGRADE = 'rabbitmq/rabbitmq-website docs/upgrade.md, docs/feature-flags';
const RABBIT_IMAGE = `${imageDocs('rabbitmq')}; ${bitnamiReadme('rabbitmq')}`;
const NODE_NAME = {
  outcome:
    'its data is stored under the old node name, so it starts empty and is unknown to the other members; keep the name',
  source: RABBIT_IMAGE,
};

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: skips('3.8', '3.9', '3.10', '3.11', '3.12', '3.13', '4.2'),
        outcome: 'this skips a release; upgrade one release at a time, and enable all feature flags after each upgrade',
        source: RABBIT_UPGRADE,
      },
      noDowngrade(RABBIT_UPGRADE),
      {
        step: otherMinor,
        uncertain: true,
        outcome: 'the server only starts if the feature flags of the old release are enabled',
        source: RABBIT_UPGRADE,
      },
    ],
    removed: [
      {
        since: '3.9',
        officialOnly: true,
        names: [
          {
            pattern:
              /^(RABBITMQ_(?:VM_MEMORY_HIGH_WATERMARK|DEFAULT_(?:USER|PASS)_FILE|(?:MANAGEMENT_)?SSL_(?:CACERTFILE|CERTFILE|KEYFILE|DEPTH|VERIFY|FAIL_IF_NO_PEER_CERT)))=./,
          },
        ],
        source: 'docker-library/rabbitmq pull request 467, docker-entrypoint.sh (deprecatedEnvVars)',
      },
    ],
    layout: {
      settings: ['RABBITMQ_MNESIA_DIR'],
      bitnami: '/bitnami/rabbitmq/mnesia',
      offsets: { RABBITMQ_MNESIA_DIR: '..', MNESIA_DIR: '..' },
    },
    dropsRoot: true,
    stored: [
      {
        what: 'the node name',
        settings: ['RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME'],
        keys: ['NODENAME'],
        otherwise: 'rabbit@$HOSTNAME',
        ...NODE_NAME,
      },
      {
        what: 'the use of long node names',
        settings: ['RABBITMQ_USE_LONGNAME'],
        otherwise: 'off',
        unless: /NODE_?NAME=.*@/,
        ...NODE_NAME,
      },
      {
        what: 'the Erlang cookie',
        settings: ['RABBITMQ_ERLANG_COOKIE', 'RABBITMQ_ERL_COOKIE'],
        file: /cookie$/,
        secret: true,
        betweenMembers: true,
        outcome: SPLIT,
        source: RABBIT_IMAGE,
      },
      {
        ...firstPassword('the password', ['RABBITMQ_DEFAULT_PASS', 'RABBITMQ_PASSWORD'], RABBIT_IMAGE),
        keys: ['default_pass'],
        unless: /UPDATE_PASSWORD=(yes|true)/,
      },
      {
        ...firstName('the user', ['RABBITMQ_DEFAULT_USER', 'RABBITMQ_USERNAME'], RABBIT_IMAGE),
        keys: ['default_user'],
      },
      peerTls({ pattern: /-proto_dist (inet6?_tls)/ }, 'rabbitmq/rabbitmq-website docs/clustering-ssl.md'),
    ],
    membership: [
      {
        matches: /cluster_formation/,
        shrinks:
          'the removed nodes remain members, with their queues; remove them with rabbitmqctl forget_cluster_node',
        voters: {},
        source: bitnamiReadme('rabbitmq'),
      },
    ],
  };
}
