import { strictEqual } from 'assert';
import { info, redis, REDIS_PACKAGES, redisImage } from './redis';
import { RedisReplicationChart } from '../../../../examples/redis-replication/main';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showDrain, showScale, showUpdate } from '../../support/columns';
import { startExample } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { followReadme } from '../../support/readme-steps';
import { restart } from '../../support/rollout';

const PODS = ['test-redis-pod-0', 'test-redis-pod-1', 'test-redis-pod-2'];

export const redisUpkeep: Scenario = {
  name: 'redis-upkeep',
  description: 'Redis keeps working through a scale-up, a rolling update that replaces the master last, and a drain',
  system: 'Redis replication',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  disturbs: true,
  run: async (context) => {
    await followReadme(context, 'redis-replication', 'secret');
    const set = await startExample(context, RedisReplicationChart);
    context.runs('redis', (await info(context, 'test-redis-pod-0', 'server')).redis_version);
    strictEqual(await redis(context, 'test-redis-pod-0', 'set', 'k', 'v'), 'OK');
    await scaled(context, set);
    await updated(context, set);
    await drained(context, set);
  },
};

/** Checks that a new replica copies all data by itself, and that the PVC of a removed one stays. */
async function scaled(context: Context, set: LiveSet): Promise<void> {
  await showScale(
    set,
    async ({ name }) => strictEqual(await redis(context, name, 'get', 'k'), 'v'),
    () => hasKey(context, 'v'),
  );
}

async function updated(context: Context, set: LiveSet): Promise<void> {
  await showUpdate(
    context,
    set,
    () => restart(context, set),
    () => hasKey(context, 'v'),
    240,
  );
}

/** The volumes are local to their nodes, so the pod only comes back when its node does. */
async function drained(context: Context, set: LiveSet): Promise<void> {
  const { node } = await set.pod(1);
  await showDrain(context, set, node, {
    away: async () => strictEqual(await redis(context, 'test-redis-pod-0', 'set', 'k', 'after the drain'), 'OK'),
    back: () => hasKey(context, 'after the drain'),
  });
}

/** Asserts that every replica is connected to the master and has the master's value. */
async function hasKey(context: Context, value: string): Promise<void> {
  await linked(context);
  for (const pod of PODS) strictEqual(await redis(context, pod, 'get', 'k'), value, `${pod} has not what was written`);
}

async function linked(context: Context): Promise<void> {
  for (const pod of PODS.slice(1)) {
    await context.until(
      `${pod} to follow the master`,
      150,
      async () => (await info(context, pod, 'replication')).master_link_status === 'up',
    );
  }
}
