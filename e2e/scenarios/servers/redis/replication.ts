import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { info, redis, REDIS_PACKAGES, redisImage } from './redis';
import { RedisReplicationChart } from '../../../../examples/redis-replication/main';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showKill } from '../../support/columns';
import { example, startExample, startRendered } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { followReadme } from '../../support/readme-steps';
import { whenUpdated } from '../../support/rollout';

export const redisReplication: Scenario = {
  name: 'redis-replication',
  description:
    'the replicas follow pod 0 by its name, and a replaced replica copies everything again because of the append-only log',
  system: 'Redis replication',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  run: async (context) => {
    await followReadme(context, 'redis-replication', 'secret');
    const set = await startExample(context, RedisReplicationChart);
    const [master, ...replicas] = await set.pods();
    context.runs('redis', (await info(context, master.name, 'server')).redis_version);
    deepStrictEqual(
      [master, ...replicas].map(({ name }) => name),
      ['test-redis-pod-0', 'test-redis-pod-1', 'test-redis-pod-2'],
    );
    const masterName = `test-redis-pod-0.test-redis-service.${context.namespace}.svc.cluster.local`;
    strictEqual((await info(context, master.name, 'replication')).role, 'master');
    for (const { name } of replicas) {
      const { role, master_host: host, master_link_status: link } = await info(context, name, 'replication');
      deepStrictEqual({ role, host, link }, { role: 'slave', host: masterName, link: 'up' });
    }

    strictEqual(await redis(context, master.name, 'set', 'k', 'v1'), 'OK');
    for (const { name } of replicas) {
      await context.until(
        `${name} to have what was written`,
        10,
        async () => (await redis(context, name, 'get', 'k')) === 'v1',
      );
    }
    strictEqual(
      await redis(context, 'test-redis-pod-1', 'set', 'k', 'v2'),
      "READONLY You can't write against a read only replica.",
    );
    // From another pod, read through the master's DNS name and through the two client Services.
    strictEqual(await redis(context, 'test-redis-pod-2', '-h', masterName, 'get', 'k'), 'v1');
    strictEqual(await redis(context, 'test-redis-pod-2', '-h', 'test-redis-master', 'set', 'by-service', 'v'), 'OK');
    strictEqual(await redis(context, 'test-redis-pod-2', '-h', 'test-redis-read', 'get', 'k'), 'v1');
    await replicaReplaced(context, set, { partial: 0, full: 1 });
  },
};

export const redisPartialCopy: Scenario = {
  ...redisReplication,
  name: 'redis-partial-copy',
  description:
    'without the append-only log, a replaced replica resumes where it stopped, and the example keeps the data of such pods when it turns the log on',
  run: async (context) => {
    await followReadme(context, 'redis-replication', 'secret');
    const rendered = example(context, RedisReplicationChart);
    const statefulSet = rendered.objects.find(({ kind }) => kind === 'StatefulSet')!;
    statefulSet.spec.template.spec.containers[0].args.push('--appendonly', 'no');
    delete statefulSet.spec.template.spec.initContainers;
    const set = await startRendered(context, rendered);
    strictEqual(await redis(context, 'test-redis-pod-0', 'set', 'k', 'v1'), 'OK');
    await replicaReplaced(context, set, { partial: 1, full: 0 });

    await context.apply(example(context, RedisReplicationChart));
    await whenUpdated(context, set, 400);
    for (const { name } of await set.pods()) {
      strictEqual((await info(context, name, 'persistence')).aof_enabled, '1');
      strictEqual(await redis(context, name, 'get', 'while-away'), 'v');
    }
  },
};

/** Checks that a replaced replica has all data, and which kind of resync it has needed. */
async function replicaReplaced(
  context: Context,
  set: LiveSet,
  resyncs: { partial: number; full: number },
): Promise<void> {
  const [before, syncs] = [await set.pod(1), await info(context, 'test-redis-pod-0', 'stats')];
  await showKill(set, before, {
    away: async () => strictEqual(await redis(context, 'test-redis-pod-0', 'set', 'while-away', 'v'), 'OK'),
    back: async (after) => {
      notStrictEqual(after.address, before.address);
      strictEqual(await redis(context, after.name, 'get', 'k'), 'v1');
      strictEqual(await redis(context, after.name, 'get', 'while-away'), 'v');
      const { sync_partial_ok: partial, sync_full: full } = await info(context, 'test-redis-pod-0', 'stats');
      deepStrictEqual(
        { partial: Number(partial) - Number(syncs.sync_partial_ok), full: Number(full) - Number(syncs.sync_full) },
        resyncs,
      );
    },
  });
}
