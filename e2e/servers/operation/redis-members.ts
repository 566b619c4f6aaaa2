import { IMAGES, SINGLE } from './images';
import { LocalPod, render } from './local-pod';
import { Redis, RedisProps } from '../../../src';
import type { Run } from '../../harness/process/run';
import { succeeded } from '../databases/postgres';

/** The members of a Redis server, which have not started yet. */
export function redisMembers(run: Run, props: Partial<RedisProps> & { readonly replicas: number }): LocalPod[] {
  const objects = render((chart) => new Redis(chart, 'db', { ...SINGLE, version: '8.8.0', ...props }));
  return Array.from({ length: props.replicas }, (_, ordinal) => new LocalPod(run, IMAGES.redis, objects, ordinal));
}

export async function startAll(pods: readonly LocalPod[]): Promise<void> {
  for (const pod of pods) pod.start();
  for (const pod of pods) await pod.untilReady();
}

/** Sends a command to the server of a member, and returns its answer. */
export async function ask(pod: LocalPod, ...command: string[]): Promise<string> {
  return succeeded(await pod.exec(['redis-cli', '-e', '-s', '/run/redis/redis.sock', ...command]));
}

/** The last tick of the clock that a member has stored. */
export async function clockOf(pod: LocalPod): Promise<number> {
  return Number(/^--now \w+:(\d+)/m.exec(await ask(pod, 'function', 'list', 'withcode'))?.[1] ?? 0);
}
