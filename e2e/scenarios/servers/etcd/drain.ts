import { strictEqual } from 'assert';
import { Etcd, OF_ETCD } from './etcd';
import { EtcdChart } from '../../../../examples/etcd/main';
import { Scenario } from '../../runner/scenario';
import { showDrain } from '../../support/columns';
import { startExample } from '../../support/example';

/**
 * The longest allowed pause in seconds. It allows for an election, a write to a member that has gone, and a busy
 * machine. A lost quorum would last until the node is back.
 */
const PAUSE = 30;

export const etcdDrain: Scenario = {
  name: 'etcd-drain',
  description:
    'every node that runs etcd is drained in turn, the majority holds throughout, and a client that writes all the time loses no acknowledged write',
  ...OF_ETCD,
  disturbs: true,
  run: async (context) => {
    const set = await startExample(context, EtcdChart);
    const etcd = await Etcd.start(context, set.identity);
    const writer = await etcd.write('drained');
    for (const { name, node } of await set.pods()) {
      await showDrain(context, set, node, {
        away: async () => {
          await writer.next(`while ${name} is away`);
          strictEqual(
            await set.evict(await set.pod(name === 'etcd-0' ? 1 : 0)),
            429,
            'a second member may go while one is away',
          );
        },
        // The volumes are local to their nodes, so the member only comes back when its node does.
        back: () => writer.check(),
      });
    }
    await writer.verify();
    context.measure(
      'longest pause between two acknowledged writes, while every node is drained',
      writer.longestPause,
      PAUSE,
    );
    context.step(
      `${writer.acknowledged.length} writes were acknowledged and are there, ${writer.failed} were not acknowledged`,
    );
  },
};
