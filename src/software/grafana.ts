import type { Software } from './software';

export const grafana: Software = {
  id: 'grafana',
  title: 'Grafana',
  images: ['grafana/grafana'],
  words: /grafana/i,
  ports: { http: 3000 },
  users: [
    { start: 472, source: 'grafana/grafana Dockerfile@9af98dc (GF_UID)' },
  ],
  data: [{ directory: '/var/lib/grafana', settings: ['GF_PATHS_DATA'], source: 'grafana/grafana Dockerfile@9af98dc' }],
  decides: 'nobody',
};
