import { rejects, strictEqual } from 'assert';
import { clusterImage } from './cluster';
import { redis, REDIS_PACKAGES, redisImage } from './redis';
import { RedisReplicationChart } from '../../../../examples/redis-replication/main';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { Scenario } from '../../runner/scenario';
import { example, startExample } from '../../support/example';
import { Ledger, wordsIn } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { followReadme, whenWaiting } from '../../support/readme-steps';
import { AWKWARD_PASSWORD, changeSecret } from '../../support/secrets';

/** Shows why the rule `stateful-without-storage` rejects a replicated Redis without PVCs. */
export const redisEmptyMaster: Scenario = {
  name: 'redis-empty-master',
  description: 'without PVCs, a replaced master erases the data of every replica',
  system: 'Redis replication',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  run: async (context) => {
    await followReadme(context, 'redis-replication', 'secret');
    const { declared, objects } = example(context, RedisReplicationChart);
    const set = await LiveSet.start(context, { declared, objects: objects.map(withoutClaims) });
    strictEqual(await redis(context, 'test-redis-pod-0', 'set', 'k', 'v'), 'OK');
    for (const pod of ['test-redis-pod-1', 'test-redis-pod-2']) {
      await context.until(`${pod} to have the key`, 10, async () => (await redis(context, pod, 'get', 'k')) === 'v');
    }
    const before = await set.pod(0);
    await set.remove(before);
    await set.whenReplaced(before, 120);
    // Each replica eventually syncs from the restarted master, and is then empty too.
    for (const pod of ['test-redis-pod-0', 'test-redis-pod-1', 'test-redis-pod-2']) {
      await context.until(`${pod} to be empty`, 120, async () => (await redis(context, pod, 'dbsize')) === '0');
    }
  },
};

export const redisColdEmptyMaster: Scenario = {
  name: 'redis-cold-empty-master',
  description:
    'when all pods restart with a new password and only one replica has kept its disk, the master waits for a copy of that replica, and keeps that copy through a restart',
  system: 'Redis replication',
  images: () => [clusterImage()],
  slow: true,
  run: async (context) => {
    await followReadme(context, 'redis-replication', 'secret');
    const set = await startExample(context, RedisReplicationChart);
    const [master, ...replicas] = await set.pods();
    const ledger = new Ledger(context, set, {
      add: (word) => redis(context, master.name, '-e', 'sadd', 'words', word),
      read: async (pod) => wordsIn(await redis(context, pod, 'smembers', 'words')),
    });
    await ledger.replicate('first');

    await changeSecret(context, 'redis-password', { password: AWKWARD_PASSWORD });
    await set.loseDisk(replicas[0]);
    await set.remove(replicas[1]);
    await set.loseDisk(master);
    await whenWaiting(context, master.name, master.uid);
    const copy = (replica: string) => followReadme(context, 'redis-replication', 'empty-master', { REPLICA: replica });
    await rejects(copy(replicas[0].name), /RDB ERROR/);
    await copy(replicas[1].name);
    await ledger.replicate('copied');

    await redis(context, master.name, 'shutdown', 'nosave', 'now').catch(() => undefined);
    await ledger.replicate('restarted');
    const stranger = await context.exec(master.name, ['sh', '-c', 'unset REDISCLI_AUTH; redis-cli ping']);
    strictEqual(stranger.trim(), 'NOAUTH Authentication required.');
  },
};

/** The same StatefulSet with an emptyDir in place of its PVC, and without the init container that holds an empty master back. */
function withoutClaims(object: KubernetesObject): KubernetesObject {
  if (object.kind !== 'StatefulSet') return object;
  const { volumeClaimTemplates, template, ...spec } = object.spec;
  const volumes = volumeClaimTemplates.map(({ metadata: { name } }: KubernetesObject) => ({ name, emptyDir: {} }));
  return {
    ...object,
    spec: { ...spec, template: { ...template, spec: { ...template.spec, volumes, initContainers: [] } } },
  };
}
