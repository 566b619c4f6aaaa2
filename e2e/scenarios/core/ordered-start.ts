import { deepStrictEqual, strictEqual } from 'assert';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { PodHistory } from '../support/pod-history';

export const orderedStart: Scenario = {
  name: 'ordered-start',
  description: 'pods start in the order 0, 1, 2, and each waits until the previous one is ready',
  run: async (context) => {
    const rendered = context.synth((chart) => memberSet(chart));
    const history = await context.onHost(() => PodHistory.start(context, rendered.declared.statefulSet.name));
    const set = await LiveSet.start(context, rendered);
    const pods = await set.pods();
    deepStrictEqual(
      pods.map(({ name }) => name),
      ['member-0', 'member-1', 'member-2'],
    );
    deepStrictEqual(await history.whenRecorded(6), [
      'created 0',
      'ready 0',
      'created 1',
      'ready 1',
      'created 2',
      'ready 2',
    ]);
    for (const { name } of pods) {
      strictEqual((await context.exec(name, ['hostname'])).trim(), name);
      const hosts = await context.exec(name, ['cat', '/etc/hosts']);
      strictEqual(hosts.includes(`\t${name}.member.${context.namespace}.svc.cluster.local\t${name}\n`), true, hosts);
    }
    strictEqual(new Set(pods.map(({ node }) => node)).size, 3, 'three nodes hold one member each');
  },
};
