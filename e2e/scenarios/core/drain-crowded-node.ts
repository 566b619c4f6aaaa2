import { deepStrictEqual, strictEqual } from 'assert';
import { Spread } from '../../../src';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { cordon, drain, nodeNames, uncordon } from '../support/nodes';
import { replacedInOrder } from '../support/pod-history';

export const drainCrowdedNode: Scenario = {
  name: 'drain-crowded-node',
  description:
    'draining a node that runs all members evicts them one at a time, each after the previous one is ready on another node',
  disturbs: true,
  run: async (context) => {
    const [crowded, ...others] = await nodeNames(context);
    for (const node of others) await cordon(context, node);
    const set = await LiveSet.start(
      context,
      context.synth((chart) => memberSet(chart, { claim: false, spread: Spread.none() })),
    );
    deepStrictEqual(
      (await set.pods()).map(({ node }) => node),
      [crowded, crowded, crowded],
    );
    for (const node of others) await uncordon(context, node);
    const history = await set.follow();
    await drain(context, crowded);
    const pods = await set.whenComplete();
    const order = (await history.whenRecorded(9))
      .filter((event) => event.startsWith('deleted'))
      .map((event) => event.split(' ')[1]);
    deepStrictEqual(history.events, replacedInOrder(order.map(Number)));
    strictEqual(
      pods.some(({ node }) => node === crowded),
      false,
    );
  },
};
