import { deepStrictEqual, strictEqual } from 'assert';
import * as kplus from 'cdk8s-plus-28';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { PodHistory } from '../support/pod-history';

export const parallelStart: Scenario = {
  name: 'parallel-start',
  description:
    'with Parallel, all pods are created before the first is ready, and a scale-down terminates the surplus pods at the same time',
  run: async (context) => {
    const rendered = context.synth((chart) =>
      memberSet(chart, { podManagementPolicy: kplus.PodManagementPolicy.PARALLEL }),
    );
    const history = await context.onHost(() => PodHistory.start(context, 'member'));
    const set = await LiveSet.start(context, rendered);
    // The controller creates the pods concurrently, so their order is not guaranteed.
    deepStrictEqual((await history.whenRecorded(6)).slice(0, 3).sort(), ['created 0', 'created 1', 'created 2']);
    const going = await set.follow(true);
    await set.scale(1);
    await set.whenComplete();
    const recorded = await going.whenRecorded(4);
    // Both pods terminate together. With OrderedReady, pod 1 would only start to terminate after pod 2 is gone.
    deepStrictEqual(
      [recorded.slice(0, 2).sort(), recorded.slice(2).sort()],
      [
        ['ending 1', 'ending 2'],
        ['deleted 1', 'deleted 2'],
      ],
    );
    strictEqual((await set.pods())[0].name, 'member-0');
  },
};
