import { deepStrictEqual, rejects, strictEqual } from 'assert';
import { Etcd, OF_ETCD } from './etcd';
import { EtcdChart } from '../../../../examples/etcd/main';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startExample } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { cordon, uncordon } from '../../support/nodes';
import { Pod } from '../../support/pod';
import { patch, restart, whenUpdated } from '../../support/rollout';

/** Shows the risk of Parallel that the rule `parallel-update-drops-quorum` reports, and how to avoid it. */
export const etcdUpdateBesideEviction: Scenario = {
  name: 'etcd-update-beside-eviction',
  description:
    'with Parallel, an update that begins while one of three members is evicted loses the majority for a while, but a staged update waits',
  ...OF_ETCD,
  disturbs: true,
  run: async (context) => {
    const set = await startExample(context, EtcdChart);
    const etcd = await Etcd.start(context, set.identity);
    await etcd.put('v');
    const evicted = await evictFirst(context, set);
    await etcd.put('one is away');
    // Cordon a second node, so that the pod that the update deletes does not come back before the test has checked it.
    const updated = await set.pod(2);
    await cordon(context, updated.node);
    await restart(context, set);
    await context.until('the update to take etcd-2, although etcd-0 is away', 60, async () =>
      (await set.pods()).every(({ ordinal, uid }) => ordinal !== 2 || uid !== updated.uid),
    );
    await rejects(
      etcd.run('put', 'k', 'no majority'),
      /context deadline exceeded|etcdserver: request timed out|no leader/,
    );
    await uncordon(context, updated.node);
    await uncordon(context, evicted.node);
    await whenUpdated(context, set, 240);
    await etcd.put('again');
    await staged(context, set, etcd);
  },
};

/** Evicts etcd-0, and keeps its replacement from being scheduled. */
async function evictFirst(context: Context, set: LiveSet): Promise<Pod> {
  const evicted = await set.pod(0);
  await cordon(context, evicted.node);
  strictEqual(await set.evict(evicted), 201);
  await context.until('the next etcd-0 to wait for its node', 60, async () =>
    (await set.pods()).some(({ ordinal, uid, node }) => ordinal === 0 && uid !== evicted.uid && !node),
  );
  return evicted;
}

/**
 * Shows the safe way to update. `UpdatePolicy.rolling({ fromOrdinal: 3 })` restarts no pod, and the ordinal is only
 * lowered once all members are back.
 */
async function staged(context: Context, set: LiveSet, etcd: Etcd): Promise<void> {
  const evicted = await evictFirst(context, set);
  const others = (await set.pods()).slice(1).map(({ uid }) => uid);
  const partition = (value: number) => ({
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: value } },
  });
  await patch(context, set, {
    spec: { ...partition(3), template: { metadata: { annotations: { 'example.com/restarted': 'staged' } } } },
  });
  await context.until('the controller to know the staged template', 60, async () => {
    const { metadata, status } = await set.object();
    return status.observedGeneration === metadata.generation && status.updateRevision !== status.currentRevision;
  });
  await etcd.put('staged');
  deepStrictEqual(
    (await set.pods()).slice(1).map(({ uid }) => uid),
    others,
    'a staged update has taken a member',
  );
  await uncordon(context, evicted.node);
  await set.whenComplete();
  await patch(context, set, { spec: partition(0) });
  await whenUpdated(context, set, 240);
  await etcd.put('updated');
}
