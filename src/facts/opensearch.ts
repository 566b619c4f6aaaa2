import { CLUSTER_NAME, DATA_ROLE, MASTER_ROLE, NO_NODE_DOWNGRADE, elasticsearch } from './elasticsearch';
import { dotted } from './helpers';
import { refusesRoot } from './privileges';
import { EXITS, fromSecret } from './requirements';
import { DISCOVERY, SEED_LIST, firstVoters } from './requirements/search';
import type { SoftwareFacts } from './software';
import { bitnamiReadme, firstPassword, peerTls } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';
import { isBefore } from './upgrades/version';

const CONFIG = '/usr/share/opensearch/config';
const NETWORK_HOST = {
  ...dotted('network.host'),
  loopback: { withoutFile: `${CONFIG}/opensearch.yml`, fix: 'add network.host: 0.0.0.0 to your opensearch.yml' },
  source: 'opensearch-project/helm-charts charts/opensearch/values.yaml (network.host)',
};
const NO_DEMO = { settings: ['DISABLE_INSTALL_DEMO_CONFIG'], value: /^true$/ };
const NO_SECURITY = { settings: ['DISABLE_SECURITY_PLUGIN'], value: /^true$/ };

export const opensearch: SoftwareFacts = {
  id: 'opensearch',
  title: 'OpenSearch',
  images: ['opensearchproject/opensearch'],
  bitnami: {
    data: [
      {
        directory: '/bitnami/opensearch/data',
        settings: ['OPENSEARCH_DATA_DIR_LIST'],
        source: 'bitnami/charts bitnami/opensearch: where the claim is mounted',
      },
    ],
  },
  words: /opensearch|\b9200\b/i,
  ports: { http: 9200, transport: 9300, metrics: 9600 },
  users: [
    {
      start: 1000,
      source: 'opensearch-project/opensearch-build docker/release/dockerfiles/opensearch.al2023.dockerfile',
    },
  ],
  privileges: { refusesRoot: refusesRoot({ source: 'opensearch-project/OpenSearch Bootstrap.java' }) },
  data: [
    {
      directory: '/usr/share/opensearch/data',
      settings: ['path.data', '-Epath.data'],
      keys: ['path.data', 'data'],
      source: 'opensearch-project/opensearch-build docker/release/dockerfiles/opensearch.al2023.dockerfile',
    },
  ],
  directories: ['/usr/share/opensearch/data'],
  peerPorts: [9300],
  decides: 'majority',
  founders: {
    memberName: 'node.name',
    called: /initial_(?:master|cluster_manager)_nodes/,
    source:
      'opensearch-project/OpenSearch server/src/main/java/org/opensearch/cluster/coordination/ClusterBootstrapService.java',
  },
  seeds: elasticsearch.seeds,
  voters: elasticsearch.voters,
  roles: elasticsearch.roles,
  together: elasticsearch.together,
  own: elasticsearch.own,
  recovery: {
    seconds: 300,
    checks: [{ port: 9200, http: /^\// }],
    source: 'opensearch-project/helm-charts charts/opensearch/values.yaml: the startupProbe has 30 tries',
  },
  memoryIntensive: true,
  stop: { seconds: 120, source: 'opensearch-project/helm-charts charts/opensearch/values.yaml' },
  startup: {
    programs: ['opensearch'],
    configPaths: [`${CONFIG}/opensearch.yml`, `${CONFIG}/jvm.options`, `${CONFIG}/jvm.options.d`],
    memory: [
      {
        settings: ['OPENSEARCH_HEAP_SIZE'],
        heap: true,
        source: 'bitnami/containers elasticsearch-env.sh, which its OpenSearch follows',
      },
    ],
    listeners: [
      {
        ...NETWORK_HOST,
        port: 9200,
        portSetting: dotted('http.port'),
        ofPort: dotted('http.host'),
        overriddenBy: dotted('http.bind_host', 'network.bind_host'),
        tls: {
          on: dotted('plugins.security.ssl.http.enabled'),
          when: { unless: /DISABLE_INSTALL_DEMO_CONFIG=(?!false)|opensearch\.yml/ },
          unless: /DISABLE_SECURITY_PLUGIN=(?!false)|security\W+disabled\W+true/,
        },
        source: 'opensearch-project/opensearch-build docker/release/config/opensearch/opensearch-docker-entrypoint.sh',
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
        settings: ['OPENSEARCH_TMPDIR'],
        content: 'temporary files',
        source: 'opensearch-project/helm-charts issue 369',
      },
      {
        path: CONFIG,
        file: 'opensearch.keystore',
        settings: ['OPENSEARCH_PATH_CONF'],
        content: 'its keystore',
        ifMissing: true,
        populated: true,
        source: 'opensearch-project/opensearch-build issue 3991',
      },
    ],
    joins: dotted('discovery.seed_hosts'),
    bitnami: {
      reads: { configPaths: ['/opt/bitnami/opensearch/config/opensearch.yml'] },
      writes: ['/opt/bitnami/opensearch/config'],
      source: 'bitnami/charts bitnami/opensearch/templates@5165628',
    },
    requires: [
      {
        what: 'admin password',
        tag: /^(?!1\b|2\.(\d|1[01])\b)/,
        by: 'entry point',
        anyOf: [
          { settings: ['OPENSEARCH_INITIAL_ADMIN_PASSWORD'], keys: ['plugins.security.disabled'] },
          NO_DEMO,
          NO_SECURITY,
        ],
        // The image does not install its demo security configuration if the user supplies one.
        unless: /^[\w.-]+\.ya?ml=[^]*\bplugins\W+security/,
        outcome: EXITS,
        fix: `${fromSecret('OPENSEARCH_INITIAL_ADMIN_PASSWORD')}, to a strong password`,
        source:
          'opensearch-project/opensearch-build docker/release/config/opensearch/opensearch-docker-entrypoint-2.x.sh@4372bf7',
      },
      {
        what: 'certificate for TLS between its members, although the demo certificates are turned off',
        by: 'entry point',
        given: [NO_DEMO],
        anyOf: [NO_SECURITY, dotted('plugins.security.disabled')],
        mentioned: /pemcert_filepath|keystore_filepath/,
        outcome: EXITS,
        fix: 'set plugins.security.ssl.transport.pemcert_filepath, pemkey_filepath and pemtrustedcas_filepath to files of a Secret',
        source: 'opensearch-project/security@bb55e64: "Wrong Transport SSL configuration"',
      },
      DISCOVERY,
      { ...firstVoters('cluster.initial_master_nodes'), tag: /^1\b/ },
      { ...firstVoters('cluster.initial_cluster_manager_nodes'), tag: /^(?!1\b)/ },
    ],
    memberList: SEED_LIST,
  },
  upgrades,
};

function upgrades(): Upgrades {
  return {
    versions: [
      {
        step: (from, to) => to[0] - from[0] > 1,
        outcome: 'this skips a major version; upgrade one major version at a time',
        source: 'opensearch-project/documentation-website pull request 2564',
      },
      NO_NODE_DOWNGRADE,
    ],
    opens: {
      elasticsearch: {
        step: (from, to) => !isBefore(from, '6.8') && isBefore(from, '7.11') && to[0] === 1,
        source: 'opensearch-project/OpenSearch issue 806',
      },
    },
    copiedElsewhere: elasticsearch.upgrades().copiedElsewhere,
    stored: [
      CLUSTER_NAME,
      DATA_ROLE,
      MASTER_ROLE,
      firstPassword(
        'the password of admin',
        ['OPENSEARCH_INITIAL_ADMIN_PASSWORD', 'OPENSEARCH_PASSWORD'],
        bitnamiReadme('opensearch'),
      ),
      peerTls(
        {
          what: 'the setting that disables TLS between members',
          settings: ['DISABLE_SECURITY_PLUGIN', 'plugins.security.disabled'],
          keys: ['plugins.security.disabled'],
        },
        'OpenSearch documentation, Disabling and enabling the Security plugin',
      ),
    ],
    membership: elasticsearch.upgrades().membership,
  };
}
