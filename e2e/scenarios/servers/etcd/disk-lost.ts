import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { Etcd, OF_ETCD } from './etcd';
import { EtcdChart } from '../../../../examples/etcd/main';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { example, startExample } from '../../support/example';
import { LiveSet } from '../../support/live-set';

const LOST = 2;

export const etcdDiskLost: Scenario = {
  name: 'etcd-disk-lost',
  description:
    'a member whose disk is lost rejoins after it is removed, given an empty PVC, added as a learner and promoted',
  ...OF_ETCD,
  run: async (context) => {
    const set = await startExample(context, EtcdChart);
    const etcd = await Etcd.start(context, set.identity);
    await etcd.run('put', 'k', 'v');
    await context.apply(example(context, EtcdChart, { bootstrapped: true }));

    const [before, volumes] = [await etcd.member('etcd-2'), await set.volumes()];
    await set.loseDisk(await set.pod(LOST));
    // A member with an empty disk either panics or rejoins as if nothing was lost, depending on what the leader
    // remembers. In both cases it has forgotten its earlier votes, so it must be removed.
    await etcd.remove(before);
    // Wipe the disk before the member is added again. Once it is added, it may start at any time, and it must not lose
    // data that the leader believes it has.
    await set.loseDisk(await set.pod(LOST));
    await etcd.join('etcd-2', before.peerUrl, () => startAgain(context, set));
    await set.whenComplete();
    const { 'data-etcd-2': empty, ...others } = await set.volumes();
    const { 'data-etcd-2': lost, ...kept } = volumes;
    notStrictEqual(empty, lost, 'the claim leads to the disk that was lost');
    deepStrictEqual(others, kept);
    const after = await etcd.member('etcd-2');
    notStrictEqual(after.id, before.id);
    deepStrictEqual(
      (await etcd.members()).map(({ learner }) => learner),
      [false, false, false],
    );
    strictEqual((await context.exec('etcd-2', ['etcdctl', 'get', 'k', '--print-value-only'])).trim(), 'v');
  },
};

/**
 * Deletes the member's pod so that it starts again now. The kubelet would wait ever longer between restarts of a
 * container that cannot join.
 */
async function startAgain(context: Context, set: LiveSet): Promise<void> {
  const pod = await context.until('the pod with the empty claim to be there', 60, async () =>
    (await set.pods()).find(({ ordinal, ending }) => ordinal === LOST && !ending),
  );
  await set.remove(pod);
}
