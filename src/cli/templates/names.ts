import type { TemplateServer } from './server';
import { SERVERS } from './servers';

/** Other names that people type. */
const ALIASES: Readonly<Record<string, string>> = {
  zk: 'zookeeper',
  postgresql: 'postgres',
  pg: 'postgres',
  prom: 'prometheus',
  memcache: 'memcached',
};

/** The server that is meant by a name, however it is spelled; undefined for one that there is no example of. */
export function serverNamed(name: string): TemplateServer | undefined {
  const word = name.toLowerCase();
  return SERVERS.find(({ id }) => id === (ALIASES[word] ?? word));
}

/** What an app may be called after its folder: npm and Kubernetes take small letters, digits and hyphens. */
export function appName(folder: string, otherwise: string): string {
  return (
    folder
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 200) || otherwise
  );
}
