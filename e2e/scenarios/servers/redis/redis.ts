import { Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';
import { Context } from '../../runner/context';

/** Debian's programs, and the packages that bring them. */
export const REDIS_PACKAGES: ReadonlyMap<string, string> = new Map([
  ['/usr/bin/redis-server', 'redis-server'],
  ['/usr/bin/redis-cli', 'redis-tools'],
]);

/** A stand-in for the examples' image, with Debian's build of the server. INFO shows the real version. */
export function redisImage(): Image {
  const { programs, links } = busybox();
  return {
    name: 'redis:8.10.2',
    programs: {
      ...programs,
      '/usr/bin/getent': '/usr/bin/getent',
      '/usr/local/bin/redis-server': '/usr/bin/redis-server',
      '/usr/local/bin/redis-cli': '/usr/bin/redis-cli',
    },
    links,
  };
}

/** Runs a Redis command on the server in a pod, and returns its reply. */
export async function redis(context: Context, pod: string, ...command: string[]): Promise<string> {
  return (await context.exec(pod, ['redis-cli', ...command])).trim();
}

/** The fields of INFO, by name. */
export async function info(context: Context, pod: string, section: string): Promise<Readonly<Record<string, string>>> {
  return parseInfo(await redis(context, pod, 'info', section));
}

export function parseInfo(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(text.matchAll(/^(\w+):(.*?)\r?$/gm).map(([, name, value]) => [name, value]));
}
