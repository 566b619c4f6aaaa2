import type { Software } from './software';

export const loki: Software = {
  id: 'loki',
  title: 'Loki',
  images: ['grafana/loki'],
  words: /\bloki\b/i,
  ports: { http: 3100, memberlist: 7946 },
  users: [
    { start: 10001, source: 'grafana/loki cmd/loki/Dockerfile' },
  ],
  data: [{ directory: '/loki', nested: true, settings: ['-common.path-prefix'], source: 'grafana/loki cmd/loki/loki-docker-config.yaml' }],
  peerPorts: [7946],
  decides: 'majority',
  stop: { seconds: 300, source: 'grafana/loki production/helm/loki/values.yaml (write members)' },
};
