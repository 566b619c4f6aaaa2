import type { SoftwareFacts } from './software';

const READ_ONLY = 'docker-library/docs nginx/content.md (read-only mode)';

export const nginx: SoftwareFacts = {
  id: 'nginx',
  title: 'nginx',
  images: ['nginx'],
  otherBuilds: ['nginx-unprivileged'],
  words: /nginx/i,
  ports: { http: 80 },
  users: [
    {
      start: 'root',
      source:
        'nginx/docker-nginx mainline/debian/Dockerfile; run of nginx 1.22 as 101: fails with the configuration of the image',
    },
  ],
  decides: 'nobody',
  startup: {
    programs: ['nginx'],
    configPaths: ['/etc/nginx/nginx.conf', '/etc/nginx/conf.d'],
    listeners: [{ port: 80, keys: ['server.listen', 'http.server.listen'], source: 'run of nginx 1.22' }],
    writes: [
      {
        path: '/var/cache/nginx/client_temp',
        keys: ['http.client_body_temp_path', 'client_body_temp_path'],
        content: 'temporary files',
        mountAt: '/var/cache/nginx',
        source: READ_ONLY,
      },
      { path: '/var/run/nginx.pid', keys: ['pid'], unless: /-g=.*pid /, content: 'its process id', source: READ_ONLY },
    ],
  },
  upgrades: () => ({ versions: [] }),
};
