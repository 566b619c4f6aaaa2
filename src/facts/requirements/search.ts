// Settings that both Elasticsearch and OpenSearch require in order to form a cluster.
import type { MemberList, Present, Requirement } from '.';
import { dotted } from '../helpers';

const BOOTSTRAP =
  'elastic/elasticsearch server/src/main/java/org/elasticsearch/cluster/coordination/ClusterBootstrapService.java@003af09';

export const TRANSPORT_PORT = 9300;
export const FAILS_CHECK = 'it fails a bootstrap check and exits';
export const SINGLE_NODE: Present = { ...dotted('discovery.type'), value: /single-node/ };
export const SEEDS = dotted('discovery.seed_hosts');
const FOUNDERS = dotted('cluster.initial_master_nodes', 'cluster.initial_cluster_manager_nodes');
/** With a transport address on loopback, the bootstrap checks only warn. */
export const IN_PRODUCTION = { exposed: TRANSPORT_PORT, unless: /(transport|network)\W+bind_host/ };

export const DISCOVERY: Requirement = {
  ...IN_PRODUCTION,
  what: 'discovery setting',
  anyOf: [
    SINGLE_NODE,
    SEEDS,
    FOUNDERS,
    dotted('discovery.seed_providers', 'discovery.zen.ping.unicast.hosts', 'discovery.zen.hosts_provider'),
  ],
  outcome: FAILS_CHECK,
  fix:
    'for one pod, set discovery.type to single-node; for a cluster, ' +
    'set discovery.seed_hosts to the headless Service and list the pods as its initial master nodes',
  source: `${BOOTSTRAP} (discoveryIsConfigured); OpenSearch documentation, "the default discovery settings are unsuitable for production use"`,
};

/** @param setting the server's name for its list of initial voters, such as `cluster.initial_master_nodes` */
export function firstVoters(setting: string): Requirement {
  return {
    what: setting,
    given: [SEEDS],
    anyOf: [FOUNDERS, SINGLE_NODE],
    atFirstStart: true,
    alone: true,
    outcome: 'a new cluster never holds its first election',
    fix: `set ${setting} to the names of the pods; if the cluster has formed already, leave it out and acknowledge this finding`,
    source: `${BOOTSTRAP}; elastic/helm-charts issue 341`,
  };
}

export const SEED_LIST: MemberList = {
  settings: [...SEEDS.settings, 'ELASTICSEARCH_CLUSTER_HOSTS', 'OPENSEARCH_CLUSTER_HOSTS'],
  keys: SEEDS.keys,
  onlyOne: { outcome: 'when that pod restarts, it finds no other member, and no other pod can join while it is down' },
  source: 'Elasticsearch Guide, Discovery and cluster formation settings: the list has all master-eligible nodes',
};
