import { OWN_HOST } from './helpers';
import { chownsAndSwitchesUser } from './privileges';
import { EXITS, LOOPBACK_IS_THE_POD } from './requirements';
import type { SoftwareFacts } from './software';
import { bitnamiReadme, firstPassword, noDowngrade } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { upgradeAcross } from './upgrades/version';

const ENDPOINTS = /cluster[._](discovery[._](v2[._])?)?endpoints/;
const CLUSTERING = 'neo4j/docs-operations modules/ROOT/pages/clustering/setup/deploy.adoc';

/** Keys of neo4j.conf, with the variables that the image reads them from. */
function setting(...keys: string[]) {
  return { keys, settings: keys.map((key) => `NEO4J_${key.replaceAll('_', '__').replaceAll('.', '_')}`) };
}

const MEMBER_LIST = setting(
  'dbms.cluster.endpoints',
  'dbms.cluster.discovery.endpoints',
  'dbms.cluster.discovery.v2.endpoints',
  'causal_clustering.initial_discovery_members',
);

function listener(connector: string, port: number) {
  return {
    ...setting(
      'server.default_listen_address',
      'dbms.default_listen_address',
      'dbms.connectors.default_listen_address',
    ),
    port,
    ofPort: setting(`server.${connector}.listen_address`, `dbms.connector.${connector}.listen_address`),
    loopback: { withoutEntryPoint: true, fix: 'use args instead of command' },
    source: 'neo4j/docker-neo4j docker-entrypoint.sh (add_docker_default_to_conf)',
  };
}

export const neo4j: SoftwareFacts = {
  id: 'neo4j',
  title: 'Neo4j',
  images: ['neo4j'],
  bitnami: {
    data: [
      {
        directory: '/bitnami/neo4j',
        parts: /^data$/,
        source: 'bitnami/charts bitnami/neo4j: where the claim is mounted',
      },
    ],
  },
  words: /neo4j|\b7687\b/i,
  ports: { bolt: 7687, http: 7474, https: 7473, cluster: 6000, raft: 7000, routing: 7688, backup: 6362 },
  users: [
    {
      tag: /ubi/,
      start: 'root',
      runAs: 7474,
      source: 'neo4j/docker-neo4j-publish 2026.06.0/ubi10/community/Dockerfile',
    },
    {
      start: 'root',
      runAs: 7474,
      source: 'neo4j/docker-neo4j-publish 5.26.9/bullseye/community/Dockerfile; neo4j/helm-charts neo4j/values.yaml',
    },
  ],
  privileges: {
    asRoot: chownsAndSwitchesUser(['/data'], {
      source: 'neo4j/docker-neo4j docker-image-src/calver/coredb/docker-entrypoint.sh@9df98ef',
    }),
  },
  data: [
    {
      directory: '/data',
      volume: '/data',
      settings: ['NEO4J_server_directories_data', 'NEO4J_dbms_directories_data'],
      source: 'neo4j/docker-neo4j-publish 2026.06.0/ubi10/community/Dockerfile',
    },
  ],
  dataSettings: [
    {
      settings: ['server', 'dbms'].map((prefix) => `NEO4J_${prefix}_directories_transaction_logs_root`),
      keys: ['server', 'dbms'].map((prefix) => `${prefix}.directories.transaction.logs.root`),
      source: 'neo4j/neo4j GraphDatabaseSettings.java',
    },
  ],
  decides: 'majority',
  misreads: [
    {
      // Neo4j 4 only warns about unknown settings, and still starts.
      tag: /^(?![34]\b)/,
      variables: /^NEO4J_/,
      outcome: 'it writes the variable to its configuration as an unknown setting, and does not start',
      source:
        'neo4j/docker-neo4j-publish 2026.06.0/ubi10/community/local-package/docker-entrypoint.sh; run of neo4j-configuration 5.3.0, 5.26.0 and 2025.11.2: Unrecognized setting',
    },
  ],
  recovery: {
    seconds: 5000,
    checks: [{ port: 7687 }],
    source: 'neo4j/helm-charts neo4j/values.yaml: the startupProbe has 1000 tries, to recover or upgrade its files',
  },
  voters: { when: [{ listed: ENDPOINTS }], optional: true },
  together: { when: [{ listed: ENDPOINTS }], checks: [], parallel: true, source: CLUSTERING },
  own: [
    {
      settings: ['NEO4J_server_cluster_advertised__address', 'NEO4J_server_default__advertised__address'],
      listed: ENDPOINTS,
      free: /^:/,
      shared: 'the other servers use it to reach this specific server, but reach an arbitrary one',
      remedy: OWN_HOST,
      isTolerable: true,
      source: CLUSTERING,
    },
  ],
  memoryIntensive: true,
  stop: { seconds: 3600, source: 'neo4j/helm-charts neo4j/values.yaml' },
  startup: {
    programs: ['neo4j'],
    configPaths: ['/conf', '/var/lib/neo4j/conf'],
    memory: [
      {
        ...setting('server.memory.heap.max_size', 'dbms.memory.heap.max_size'),
        heap: true,
        source: 'neo4j/neo4j issue 12689',
      },
      { ...setting('server.memory.pagecache.size', 'dbms.memory.pagecache.size'), source: 'neo4j/neo4j issue 12689' },
    ],
    listeners: [
      listener('bolt', 7687),
      listener('http', 7474),
      {
        ...setting('server.https.listen_address', 'dbms.connector.https.listen_address'),
        port: 7473,
        tls: 'always',
        source: 'neo4j/docker-neo4j issue 159',
      },
    ],
    writes: [
      {
        path: '/var/lib/neo4j/conf',
        file: 'neo4j.conf',
        settings: ['NEO4J_CONF'],
        content: 'its configuration',
        byEntryPoint: true,
        populated: true,
        source: 'neo4j/docker-neo4j issues 49 and 441',
      },
    ],
    apiRequests: [
      {
        matches: /(resolver|discovery)_+type\W+K8S/,
        verb: 'list',
        resource: 'services',
        ownNamespace: true,
        outcome: 'the members cannot find each other',
        source: 'neo4j/helm-charts neo4j/templates/neo4j-service-account.yaml',
      },
    ],
    memberCounts: [
      {
        ...setting(
          'dbms.cluster.minimum_initial_system_primaries_count',
          'causal_clustering.minimum_core_cluster_size_at_formation',
        ),
        unless: /type\W+K8S/,
        outcome: 'no cluster forms',
        source: CLUSTERING,
      },
    ],
    joins: MEMBER_LIST,
    entryPointVariables: /^NEO4J_[a-z]/,
    bitnami: {
      reads: { configPaths: ['/bitnami/neo4j/conf'] },
      writes: ['/opt/bitnami/neo4j/conf'],
      source: 'bitnami/charts bitnami/neo4j/templates@5165628',
    },
    requires: [
      {
        what: 'accepted license agreement, which the enterprise edition needs',
        tag: /enterprise/,
        by: 'entry point',
        anyOf: [{ settings: ['NEO4J_ACCEPT_LICENSE_AGREEMENT'], value: /^(yes|eval)$/ }],
        outcome: EXITS,
        fix:
          'if you accept the agreement, set the environment variable NEO4J_ACCEPT_LICENSE_AGREEMENT to "yes"; ' +
          'otherwise use the community edition',
        source: 'neo4j/docker-neo4j docker-image-src/5/coredb/docker-entrypoint.sh@9df98ef',
      },
    ],
    memberList: { ...MEMBER_LIST, source: LOOPBACK_IS_THE_POD },
  },
  upgrades,
};

const NEO4J_GUIDE = 'Neo4j Upgrade and Migration Guide';

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: upgradeAcross('4', '5'),
        outcome: 'the databases must be migrated to the new major version, with downtime',
        source: NEO4J_GUIDE,
      },
      noDowngrade(NEO4J_GUIDE),
    ],
    layout: { keys: ['server.directories.data', 'dbms.directories.data'], bitnami: '/bitnami/neo4j/data' },
    dropsRoot: true,
    stored: [firstPassword('the password', ['NEO4J_AUTH', 'NEO4J_PASSWORD'], bitnamiReadme('neo4j'))],
    membership: [
      {
        matches: /cluster[._](discovery[._](v2[._])?)?endpoints/,
        shrinks: 'the removed servers still host their databases; deallocate and drop them first',
        grows: 'new servers host nothing until you run ENABLE SERVER',
        joins: /automatically_+enable_+free_+servers\W+true/,
        voters: { pattern: /cluster[._](?:discovery[._](?:v2[._])?)?endpoints\W+(\S+)/ },
        source: 'neo4j/docs-operations modules/ROOT/pages/clustering/servers.adoc',
      },
    ],
  };
}
