import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { Redis, RedisProps } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';

/** The client of the pod's engine. The next argument is the path of a socket. */
const CLIENT = ['sh', '-c', 'exec "$ENGINE-cli" -e -s "$@"', 'sh'];

/** The members of a Redis or Valkey server, which have not started yet. */
export function redisMembers(run: Run, props: Partial<RedisProps> & { readonly replicas: number }): Member[] {
  const objects = render((chart) => new Redis(chart, 'db', { ...SINGLE, version: '8.8.0', ...props }));
  const image = IMAGES[props.engine ?? 'redis'];
  return Array.from({ length: props.replicas }, (_, ordinal) => new Member(run, image, objects, ordinal));
}

export async function startAll(pods: readonly Member[]): Promise<void> {
  for (const pod of pods) pod.start();
  for (const pod of pods) await pod.untilReady();
}

/** Sends a command to the server of a member, and returns its answer. */
export async function ask(pod: Member, ...command: string[]): Promise<string> {
  return succeeded(await pod.exec([...CLIENT, '/run/redis/redis.sock', ...command]));
}

/** Sends a subcommand of SENTINEL to the Sentinel of a member, and returns its answer. */
export async function askSentinel(pod: Member, ...command: string[]): Promise<string> {
  return succeeded(await pod.exec([...CLIENT, '/run/redis/sentinel.sock', 'sentinel', ...command]));
}

/** The primary that the Sentinel of a member names. */
export async function namedPrimary(pod: Member): Promise<string> {
  return (await askSentinel(pod, 'get-master-addr-by-name', 'db')).split('-peer.')[0];
}

/** The last tick of the clock that a member has stored. */
export async function clockOf(pod: Member): Promise<number> {
  return Number(/^--now \w+:(\d+)/m.exec(await ask(pod, 'function', 'list', 'withcode'))?.[1] ?? 0);
}
