import { dotted } from './helpers';
import { refusesRoot } from './privileges';
import { DISCOVERY, FAILS_CHECK, IN_PRODUCTION, SEED_LIST, SINGLE_NODE, firstVoters } from './requirements/search';
import type { SoftwareFacts } from './software';
import { SPLIT, bitnamiReadme, firstPassword, noDowngrade, peerTls } from './upgrades/common';
import type { StoredSetting, Upgrades } from './upgrades/upgrades';
import { needs, olderPatch } from './upgrades/version';

const FOUNDERS = /initial_(master|cluster_manager)_nodes|cluster_master_hosts/i;
/** Settings which suggest that the master nodes are in another StatefulSet, or that there is no cluster. */
const ROLES = /node[._](roles|master|type)|\broles:|single-node/i;
/** Matches a list of node roles in which no role stores data on disk. */
const DISKLESS = /^(?![^]*(?<![a-z_])(master|cluster_manager|data|voting))/;
/** Matches a setting that gives a node a role in which it stores shards or the state of the cluster. */
const STORING_ROLE =
  /node[._](roles|type)\W+((ingest|ml|remote_cluster_client|transform|search)\W+)*(master|cluster_manager|data|voting)|node[._](master|data)\W+true/i;
const CONFIG = '/usr/share/elasticsearch/config';
const NETWORK_HOST = {
  ...dotted('network.host'),
  loopback: { withoutFile: `${CONFIG}/elasticsearch.yml`, fix: 'add network.host: 0.0.0.0 to your elasticsearch.yml' },
  source: 'elastic/elasticsearch distribution/docker/src/docker/config/elasticsearch.yml@39c2372',
};
const FROM_8 = /^([89]|\d\d)/;
const SECURITY = dotted('xpack.security.enabled');
const TRANSPORT_TLS = {
  ...IN_PRODUCTION,
  what: 'TLS between its members, although security is enabled',
  anyOf: [
    { ...dotted('xpack.security.transport.ssl.enabled'), value: /^true$/i },
    { ...SECURITY, value: /^false$/i },
    SINGLE_NODE,
  ],
  // Before version 8, a trial license does not require transport TLS.
  mentioned: /self_generated\W+type\W+(value\W+)?trial/,
  fix: 'set xpack.security.transport.ssl.enabled to true, with a certificate that all members trust',
};

export const elasticsearch: SoftwareFacts = {
  id: 'elasticsearch',
  title: 'Elasticsearch',
  images: ['elasticsearch', 'docker.elastic.co/elasticsearch/elasticsearch'],
  otherNames: ['docker.elastic.co/elasticsearch/elasticsearch-oss'],
  otherBuilds: ['elasticsearch-oss'],
  bitnami: {
    data: [
      {
        directory: '/bitnami/elasticsearch/data',
        settings: ['ELASTICSEARCH_DATA_DIR_LIST'],
        source: 'bitnami/charts bitnami/elasticsearch: where the claim is mounted',
      },
    ],
  },
  words: /elastic|\b9200\b/i,
  ports: { http: 9200, transport: 9300 },
  users: [{ start: 1000, source: 'elastic/dockerfiles elasticsearch/Dockerfile@8.19 (1000:0)' }],
  privileges: {
    refusesRoot: refusesRoot({
      tag: /^([89]|\d\d)\./,
      source: 'elastic/dockerfiles elasticsearch/Dockerfile and its entry point',
    }),
  },
  data: [
    {
      directory: '/usr/share/elasticsearch/data',
      settings: ['path.data', '-Epath.data'],
      keys: ['path.data', 'data'],
      source: 'elastic/dockerfiles elasticsearch/Dockerfile@8.19',
    },
  ],
  directories: ['/usr/share/elasticsearch/data'],
  peerPorts: [9300],
  decides: 'majority',
  founders: {
    memberName: 'node.name',
    called: /initial_master_nodes/,
    source:
      'elastic/elasticsearch server/src/main/java/org/elasticsearch/cluster/coordination/ClusterBootstrapService.java; run of elasticsearch 7.17.28: es-0 alone in the list founds a second cluster with an empty disk',
  },
  seeds: /seed_hosts|unicast\.hosts/,
  voters: { when: [{ listed: FOUNDERS }, { matches: /seed_hosts/, unless: ROLES }] },
  roles: {
    file: /(elasticsearch|opensearch)\.yml$|\/(elasticsearch|opensearch)\/config\/?$/,
    diskless: [
      { 'node.roles': DISKLESS },
      { 'node.data': /^false$/, 'node.master': /^false$/ },
      { ELASTICSEARCH_IS_DEDICATED_NODE: /^yes$/, ELASTICSEARCH_NODE_ROLES: DISKLESS },
      { OPENSEARCH_IS_DEDICATED_NODE: /^yes$/, OPENSEARCH_NODE_ROLES: DISKLESS },
      { ELASTICSEARCH_NODE_TYPE: /^(coordinating|ingest)/ },
    ],
  },
  together: {
    alone: /local=true/,
    api: { port: 9200, local: /^\/(\?|$|_nodes\b)|[?&]local\b(?!=false)/ },
    when: [
      { listed: FOUNDERS },
      { matches: /minimum_master_nodes\W+[2-9]/, unless: ROLES },
      { matches: /seed_hosts/, unless: ROLES, restartOnly: true },
    ],
    checks: [{ http: /^\/_cluster\/health(?!.*local(?!=false))/, command: /\/_cluster\/health(?!\S*local(?!=false))/ }],
    source:
      'elastic/cloud-on-k8s issue 2248: /_cluster/health succeeds only with a master; bitnami/charts issue 1865: Parallel cured it',
  },
  own: [
    {
      settings: ['node.name', '-Enode.name'],
      keys: ['node.name'],
      listed: FOUNDERS,
      expands: true,
      shared: 'a new cluster waits for nodes with the names in its list of initial master nodes, so it never forms',
      remedy: 'remove the setting, because the default is the pod name',
      source:
        'elastic/elasticsearch server/src/main/java/org/elasticsearch/cluster/coordination/ClusterBootstrapService.java',
    },
  ],
  memoryIntensive: true,
  stop: { seconds: 180, source: 'elastic/cloud-on-k8s pkg/controller/elasticsearch/nodespec/defaults.go' },
  startup: {
    programs: ['elasticsearch'],
    configPaths: [`${CONFIG}/elasticsearch.yml`, `${CONFIG}/jvm.options`, `${CONFIG}/jvm.options.d`],
    memory: [{ settings: ['ELASTICSEARCH_HEAP_SIZE'], heap: true, source: 'bitnami/containers elasticsearch-env.sh' }],
    listeners: [
      {
        ...NETWORK_HOST,
        port: 9200,
        portSetting: dotted('http.port'),
        ofPort: dotted('http.host'),
        overriddenBy: dotted('http.bind_host', 'network.bind_host'),
        tls: { on: dotted('xpack.security.http.ssl.enabled'), unless: /xpack\.security\.enabled\W+false/ },
        source: 'elastic/helm-charts pull request 1738',
      },
      {
        ...NETWORK_HOST,
        port: 9300,
        portSetting: dotted('transport.port'),
        ofPort: dotted('transport.host'),
        overriddenBy: dotted('transport.bind_host', 'network.bind_host', 'discovery.type'),
      },
    ],
    writes: [
      {
        path: '/tmp',
        settings: ['ES_TMPDIR'],
        content: 'temporary files',
        source: 'elastic/elasticsearch issue 71157',
      },
      {
        path: '/usr/share/elasticsearch/logs/gc.log',
        unless: /Xlog|jvm\.options/,
        content: 'the log of its JVM',
        source: 'elastic/elasticsearch-docker issue 178',
      },
      {
        path: CONFIG,
        file: 'elasticsearch.keystore',
        settings: ['ES_PATH_CONF'],
        content: 'its keystore',
        ifMissing: true,
        populated: true,
        source: 'elastic/elasticsearch issue 119341',
      },
    ],
    keyFiles: [
      {
        settings: ['ELASTIC_PASSWORD_FILE'],
        refusedBits: 0o137,
        fix: 'set ELASTIC_PASSWORD with valueFrom.secretKeyRef instead',
        source: 'elastic/elasticsearch distribution/src/bin/elasticsearch-env-from-file',
      },
    ],
    memberCounts: [
      {
        ...dotted('discovery.zen.minimum_master_nodes'),
        unless: /seed_hosts|initial_master_nodes|single-node/,
        outcome: 'no master is ever elected',
        source: NETWORK_HOST.source,
      },
    ],
    joins: dotted('discovery.zen.ping.unicast.hosts', 'discovery.seed_hosts'),
    bitnami: {
      reads: { configPaths: ['/opt/bitnami/elasticsearch/config/elasticsearch.yml'] },
      writes: ['/opt/bitnami/elasticsearch/config'],
      source: 'bitnami/charts bitnami/elasticsearch/templates@5165628, issue 30705',
    },
    sameEntryPoint: ['elasticsearch/elasticsearch-oss'],
    requires: [
      { ...DISCOVERY, tag: /^7/ },
      // Unless xpack.security.enabled is set, version 8 and later configures itself as a single-node cluster.
      { ...DISCOVERY, tag: FROM_8, given: [SECURITY] },
      { ...firstVoters('cluster.initial_master_nodes'), tag: /^([7-9]|\d\d)/ },
      {
        ...TRANSPORT_TLS,
        tag: FROM_8,
        given: [dotted('discovery.seed_hosts', 'discovery.seed_providers')],
        outcome: FAILS_CHECK,
        source: 'elastic/elasticsearch TransportTLSBootstrapCheck.java, AutoConfigureNode.java (isInitialClusterNode)',
      },
      {
        ...TRANSPORT_TLS,
        tag: /^7\.(?!0\b)/,
        given: [{ ...SECURITY, value: /^true$/i }],
        outcome: `once it has stored its license, ${FAILS_CHECK} at every restart`,
        source: 'elastic/elasticsearch TLSLicenseBootstrapCheck.java; bitnami/charts issue 10870',
      },
    ],
    memberList: SEED_LIST,
  },
  upgrades,
};

export const NO_NODE_DOWNGRADE = noDowngrade(
  'elastic/elasticsearch pull request 78638; opensearch-project/OpenSearch issue 2405',
  olderPatch,
);
const NODES = 'Elasticsearch Guide, Add and remove nodes in your cluster';
const searchSetting = (key: string, variable: string) => ({
  settings: [`-E${key}`, key, `ELASTICSEARCH_${variable}`, `OPENSEARCH_${variable}`],
  keys: [key],
});
export const CLUSTER_NAME: StoredSetting = {
  what: 'the cluster name',
  ...searchSetting('cluster.name', 'CLUSTER_NAME'),
  otherwise: 'docker-cluster',
  betweenMembers: true,
  outcome: SPLIT,
  source: NODES,
};
export const DATA_ROLE: StoredSetting = {
  what: 'the list of roles',
  ...searchSetting('node.roles', 'NODE_ROLES'),
  otherwise: 'master,data',
  isHarmful: (from, to) => from.includes('data') && !to.includes('data'),
  outcome: 'a node without the data role does not start while it has shards; move them to other nodes first',
  source: 'Elasticsearch Guide, Changing the role of a node',
};

export const MASTER_ROLE: StoredSetting = {
  ...DATA_ROLE,
  isHarmful: (from, to) => /master|manager/.test(from) && !/master|manager/.test(to),
  uncertain: true,
  outcome: 'these nodes no longer vote, so the cluster needs other nodes that do',
};

function upgrades(): Upgrades {
  return {
    names: ['elasticsearch-oss'],
    versions: [
      ...[
        ['7', '6'],
        ['8', '7.17'],
        ['9.1', '8.19'],
        ['9', '8.18'],
      ].map(([target, least]) => ({
        step: needs(target, least),
        outcome: `this skips a release; upgrade to ${least} first`,
        source: 'elastic/elasticsearch issue 121693; barrucadu/nixfiles pull request 55',
      })),
      NO_NODE_DOWNGRADE,
    ],
    removed: [
      {
        since: '8',
        names: [
          'discovery.zen.minimum_master_nodes',
          'discovery.zen.ping.unicast.hosts',
          'discovery.zen.hosts_provider',
          'node.master',
          'node.data',
          'node.ingest',
          'transport.tcp.port',
          'transport.tcp.compress',
        ].map((key) => dotted(key)),
        source: 'elastic/elasticsearch pull requests 56865 and 95814; elastic/helm-charts issue 99',
      },
    ],
    copiedElsewhere: [{ matches: /node[._](roles|type)|node[._]master\W+false/i, unless: STORING_ROLE }],
    stored: [
      CLUSTER_NAME,
      DATA_ROLE,
      MASTER_ROLE,
      firstPassword(
        'the password of elastic',
        ['ELASTIC_PASSWORD', 'ELASTICSEARCH_PASSWORD'],
        bitnamiReadme('elasticsearch'),
      ),
      peerTls(
        searchSetting('xpack.security.transport.ssl.enabled', 'ENABLE_SECURITY'),
        'Elasticsearch Guide, Encrypting communications between nodes in a cluster',
      ),
    ],
    membership: [
      {
        unless: /single-node|node[._]master\W+false|node[._]roles *[=:](?!.*(\n *- .*)*(master|manager))/i,
        shrinks:
          'the cluster loses the shards and votes of the removed nodes; ' +
          'first move the shards to other nodes and exclude the removed nodes from voting',
        voters: searchSetting('discovery.seed_hosts', 'CLUSTER_HOSTS'),
        name: CLUSTER_NAME,
        source: NODES,
      },
      {
        matches: /node[._]data\W+true|node[._]roles.*data/i,
        shrinks: 'shards that have no copy on another node are lost; move the shards to other nodes first',
        source: NODES,
      },
    ],
  };
}
