import { type Privileges, switchesUser } from './privileges';
import type { SoftwareFacts } from './software';

const READ_ONLY = 'docker-library/docs nginx/content.md (read-only mode)';

/** @param temporary the directory of the image in which nginx creates those for its temporary files */
export function nginxPrivileges(temporary: string, source: string): Privileges {
  const configuration = ['/etc/nginx/nginx.conf', '/docker-entrypoint.d'];
  const byDefault = {
    byServer: true,
    unlessMounted: configuration,
    unlessVariables: ['NGINX_ENVSUBST_OUTPUT_DIR'],
    unlessArguments: / -[cpvV]|\b(user|pid|master_process) /,
    source,
  } as const;
  // Unlike the user and the file with the process ID, the temporary directories can also be set in an included file.
  const inTemporary = { ...byDefault, unlessMounted: [...configuration, '/etc/nginx', temporary] };
  return {
    programs: ['nginx'],
    asRoot: [
      { ...inTemporary, action: `the server changes the owners in ${temporary}`, capabilities: ['CHOWN'] },
      switchesUser(byDefault),
    ],
    needsRoot: [
      { ...inTemporary, action: `the server writes to ${temporary}` },
      {
        ...byDefault,
        action: 'the server writes its process ID to /run',
        unlessMounted: [...configuration, '/run/nginx.pid'],
      },
    ],
    emptyDirs: [temporary, '/run'],
  };
}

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
  privileges: nginxPrivileges('/var/cache/nginx', 'the scenario image-nginx'),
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
