import type { Software } from './software';

export const nginx: Software = {
  id: 'nginx',
  title: 'nginx',
  images: ['nginx'],
  words: /nginx/i,
  ports: { http: 80 },
  users: [
    { start: 'root', source: 'nginx/docker-nginx mainline/debian/Dockerfile; run of nginx 1.22 as 101: fails with the configuration of the image' },
  ],
  decides: 'nobody',
};
