// Images with the users, the owners, the modes and the first steps of the published ones.
import { resolve } from 'path';
import { DEFAULT_TEXTS, type Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';
import { DEBIAN_MAJOR, DEBIAN_VARIABLES } from '../../../harness/images/postgres/debian';
import { MAJOR_VERSIONS, serverImage } from '../../servers/postgres/images';

export const NGINX = 'nginx:1.29';
export const POSTGRES = 'postgres:17-trixie';
export const CADDY = 'caddy:2.11';
export const NAMED_USER = 'example.com/named-user:1.0';
export const PAGES = '/usr/share/nginx/html';

const TEMPORARY = { client_body: 'client', proxy: 'proxy', fastcgi: 'fastcgi', uwsgi: 'uwsgi', scgi: 'scgi' };

/** The published program has these temporary directories built in, while Debian's has others. */
const NGINX_CONFIGURATION = [
  'user nginx; pid /run/nginx.pid; error_log stderr; events {}',
  'http {',
  ...Object.entries(TEMPORARY).map(([kind, name]) => `${kind}_temp_path /var/cache/nginx/${name}_temp;`),
  `access_log off; server { listen 80; root ${PAGES}; } }`,
].join('\n');

function account(name: string, id: number): Record<string, string> {
  return {
    '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}${name}:x:${id}:${id}::/nonexistent:/bin/false\n`,
    '/etc/group': `${DEFAULT_TEXTS['/etc/group']}${name}:x:${id}:\n`,
  };
}

export function rootNginxImage(): Image {
  const { programs, links } = busybox();
  return {
    name: NGINX,
    programs: { ...programs, '/usr/sbin/nginx': '/usr/sbin/nginx' },
    links,
    texts: { ...account('nginx', 101), '/etc/nginx/nginx.conf': NGINX_CONFIGURATION, '/var/cache/nginx/empty': '' },
    entrypoint: ['nginx', '-e', 'stderr', '-g', 'daemon off;'],
    stopSignal: 'SIGQUIT',
  };
}

export function rootPostgresImage(): Image {
  const image = serverImage(MAJOR_VERSIONS[DEBIAN_MAJOR]);
  const entryPoint = resolve(__dirname, '../../../harness/images/postgres/root-entrypoint.sh');
  return {
    ...image,
    name: POSTGRES,
    programs: { ...image.programs, '/usr/local/bin/root-entrypoint.sh': entryPoint },
    owners: Object.fromEntries(image.writable!.map((folder) => [folder, 999])),
    volumes: [DEBIAN_VARIABLES.PGDATA],
    entrypoint: ['root-entrypoint.sh', 'postgres'],
  };
}

/** Unlike the published image, it serves its data directory, so that a client can read the data back. */
export function caddyImage(): Image {
  const { programs, links } = busybox();
  return {
    name: CADDY,
    programs: { ...programs, '/usr/bin/caddy': '/usr/bin/caddy' },
    fileCapabilities: { '/usr/bin/caddy': 'cap_net_bind_service=+ep' },
    links,
    texts: { '/etc/caddy/Caddyfile': ':80 {\n\troot * /data\n\tfile_server\n}\n' },
    writable: ['/config/caddy'],
    // Debian's older Caddy needs HOME, which crun leaves unset for a user who is not in /etc/passwd.
    variables: { HOME: '/', XDG_CONFIG_HOME: '/config', XDG_DATA_HOME: '/data' },
    entrypoint: ['caddy', 'run', '--config', '/etc/caddy/Caddyfile'],
  };
}

export function namedUserImage(): Image {
  return { ...busybox(), name: NAMED_USER, texts: account('app', 4711), user: 'app' };
}
