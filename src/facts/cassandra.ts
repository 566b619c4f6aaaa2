import { chownsAndSwitchesUser } from './privileges';
import { LOOPBACK_IS_THE_POD, NO_JOIN_MEANWHILE, SEPARATE_SERVERS } from './requirements';
import type { SoftwareFacts } from './software';
import { bitnamiReadme, firstPassword, noDowngrade, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { skips, upgradeAcross } from './upgrades/version';

const ENTRY_POINT = 'docker-library/cassandra docker-entrypoint.sh@0e270a9';

export const cassandra: SoftwareFacts = {
  id: 'cassandra',
  title: 'Cassandra',
  images: ['cassandra'],
  bitnami: {
    data: [
      {
        directory: '/bitnami/cassandra',
        parts: /^data$/,
        source: 'bitnami/charts bitnami/cassandra: where the claim is mounted',
      },
    ],
  },
  words: /cassandra|k8ssandra|\b9042\b/i,
  ports: { cql: 9042, intra: 7000, tls: 7001, jmx: 7199 },
  users: [
    { start: 'root', runAs: 999, source: 'docker-library/cassandra 5.0/Dockerfile, docker-entrypoint.sh@7b9da8f' },
  ],
  privileges: {
    asRoot: chownsAndSwitchesUser(['/var/lib/cassandra'], {
      source: 'docker-library/cassandra docker-entrypoint.sh@7b9da8f',
    }),
  },
  data: [
    {
      directory: '/var/lib/cassandra',
      volume: '/var/lib/cassandra',
      source: 'docker-library/cassandra 5.0/Dockerfile',
    },
  ],
  directories: ['/var/lib/cassandra'],
  peerPorts: [7000],
  decides: 'shards',
  own: [
    {
      settings: ['CASSANDRA_BROADCAST_ADDRESS', 'CASSANDRA_LISTEN_ADDRESS'],
      free: /^auto$/,
      shared: 'the ring identifies each node by this address, so the nodes do not form a cluster',
      remedy: 'remove the setting, so that the image uses the IP address of the pod',
      source: 'docker-library/cassandra docker-entrypoint.sh@0e270a9',
    },
  ],
  recovery: {
    seconds: 600,
    checks: [{ port: 9042, command: /cqlsh/ }],
    source: 'bitnami/charts bitnami/cassandra/values.yaml: the startupProbe has 60 tries',
  },
  memoryIntensive: true,
  stop: { seconds: 120, source: 'k8ssandra/cass-operator pkg/reconciliation/construct_podtemplatespec.go' },
  startup: {
    programs: ['cassandra'],
    configPaths: ['/etc/cassandra'],
    memory: [{ settings: ['MAX_HEAP_SIZE'], heap: true, source: 'apache/cassandra conf/cassandra-env.sh' }],
    listeners: [
      {
        port: 9042,
        settings: ['CASSANDRA_RPC_ADDRESS'],
        keys: ['rpc_address'],
        overriddenBy: { keys: ['rpc_interface'] },
        loopback: { withoutEntryPoint: true, fix: 'use args instead of command' },
        source: ENTRY_POINT,
      },
      { port: 7000, settings: ['CASSANDRA_LISTEN_ADDRESS'], keys: ['listen_address'], source: ENTRY_POINT },
    ],
    writes: [
      {
        path: '/etc/cassandra',
        file: 'cassandra.yaml',
        settings: ['CASSANDRA_CONF'],
        content: 'its addresses',
        byEntryPoint: true,
        populated: true,
        source: ENTRY_POINT,
      },
      { path: '/tmp', settings: ['TMPDIR'], content: 'temporary files', byEntryPoint: true, source: ENTRY_POINT },
    ],
    entryPointVariables: /^CASSANDRA_\w+_ADDRESS$/,
    apiRequests: [
      {
        matches: /KubernetesSeedProvider/,
        // The seed provider falls back to CASSANDRA_SEEDS if the request fails.
        unless: /^CASSANDRA_SEEDS=/,
        verb: 'get',
        resource: 'endpoints',
        outcome: 'the members cannot find each other',
        source: 'kubernetes/examples cassandra/java/src/main/java/io/k8s/cassandra/KubernetesSeedProvider.java',
      },
    ],
    joins: { settings: ['CASSANDRA_SEEDS'] },
    bitnami: {
      writes: ['/opt/bitnami/cassandra/conf'],
      source: 'bitnami/charts bitnami/cassandra/templates@5165628',
    },
    requires: [
      {
        what: 'seeds',
        by: 'entry point',
        several: true,
        anyOf: [{ settings: ['CASSANDRA_SEEDS', 'CASSANDRA_NAME'] }],
        mentioned: /(?<!Simple)SeedProvider/,
        outcome: `the image makes each pod its own seed, so ${SEPARATE_SERVERS}`,
        fix: 'set the environment variable CASSANDRA_SEEDS to the DNS names of the first two pods',
        source: 'docker-library/cassandra docker-entrypoint.sh@7b9da8f',
      },
    ],
    memberList: { settings: ['CASSANDRA_SEEDS'], onlyOne: NO_JOIN_MEANWHILE, source: LOOPBACK_IS_THE_POD },
  },
  upgrades,
};

const CASSANDRA_CHECKS = {
  outcome: 'a node does not start if this differs from the value that it has stored',
  source: 'apache/cassandra StartupChecks.java; k8ssandra/k8ssandra issue 1029, k8ssandra-operator issue 1110',
};
const CASSANDRA_UPGRADE = 'apache/cassandra NEWS.txt';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: skips('3', '4'),
        outcome: 'this skips a major version; upgrade one major version at a time',
        source: CASSANDRA_UPGRADE,
      },
      noDowngrade(CASSANDRA_UPGRADE),
      {
        step: upgradeAcross('4'),
        unless: /num_tokens/i,
        outcome: 'the default of num_tokens changes from 256 to 16, so the node does not start; set it to 256',
        source: 'k8ssandra/k8ssandra issue 1029',
      },
    ],
    layout: {
      keys: ['data_file_directories'],
      bitnami: '/bitnami/cassandra/data',
      offsets: { data_file_directories: '..', commitlog_directory: '..' },
      parts: [{ settings: ['CASSANDRA_COMMITLOG_DIR'], keys: ['commitlog_directory'] }],
    },
    dropsRoot: true,
    stored: [
      {
        what: 'the cluster name',
        settings: ['CASSANDRA_CLUSTER_NAME'],
        keys: ['cluster_name'],
        otherwise: 'Test Cluster',
        ...CASSANDRA_CHECKS,
      },
      {
        what: 'the data center',
        settings: ['CASSANDRA_DC', 'CASSANDRA_DATACENTER'],
        keys: ['dc'],
        ...CASSANDRA_CHECKS,
      },
      { what: 'the rack', settings: ['CASSANDRA_RACK'], keys: ['rack'], ...CASSANDRA_CHECKS },
      {
        what: 'the snitch, and with it the data center,',
        settings: ['CASSANDRA_ENDPOINT_SNITCH'],
        keys: ['endpoint_snitch'],
        otherwise: 'SimpleSnitch',
        unless: /datacenter1/,
        isHarmful: (from, to) => from.endsWith('SimpleSnitch') !== to.endsWith('SimpleSnitch'),
        ...CASSANDRA_CHECKS,
      },
      { what: 'the number of tokens', settings: ['CASSANDRA_NUM_TOKENS'], keys: ['num_tokens'], ...CASSANDRA_CHECKS },
      firstPassword('the password', ['CASSANDRA_PASSWORD'], bitnamiReadme('cassandra')),
      peerTls(
        {
          settings: ['CASSANDRA_INTERNODE_ENCRYPTION'],
          keys: ['internode_encryption'],
          otherwise: 'none',
          unless: /optional: true/,
        },
        'Cassandra issue CASSANDRA-15146',
      ),
    ],
    membership: [
      {
        shrinks: 'the removed nodes still own their token ranges; run nodetool decommission on each one first',
        source: 'Cassandra documentation, Removing nodes',
      },
    ],
  };
}
