import type { Software } from './software';

const SERVERS = { matches: /bootstrap[-_]expect\W+([2-9]|\d\d)/i };

export const consul: Software = {
  id: 'consul',
  title: 'Consul',
  images: ['hashicorp/consul'],
  bitnami: {},
  words: /consul|\b8500\b/i,
  ports: { http: 8500, https: 8501, server: 8300, serflan: 8301, serfwan: 8302, dns: 8600 },
  users: [
    {
      start: 'root',
      runAs: 100,
      variables: ['CONSUL_DISABLE_PERM_MGMT'],
      source: 'hashicorp/consul .release/docker/docker-entrypoint.sh@2964f4c: su-exec without it; hashicorp/consul-k8s charts/consul/templates/server-statefulset.yaml',
    },
  ],
  data: [{ directory: '/consul/data', volume: '/consul/data', settings: ['CONSUL_DATA_DIR', '-data-dir'], source: 'hashicorp/consul Dockerfile, .release/docker/docker-entrypoint.sh' }],
  peerPorts: [8300, 8301],
  decides: 'majority',
  voters: { when: [SERVERS], few: true },
  together: {
    checks: [{ command: /\/v1\/status\/leader/ }],
    when: [SERVERS],
    source: 'hashicorp/consul-k8s charts/consul/templates/server-statefulset.yaml: ready when there is a leader, and Parallel',
  },
  own: [
    {
      settings: ['-node'],
      keys: ['node_name'],
      shared: 'a cluster takes a node name once, and refuses the others',
      cure: 'leave it out: the default is the name of the pod',
      source: 'hashicorp/consul issue 3070',
    },
  ],
};
