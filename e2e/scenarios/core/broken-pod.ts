import { deepStrictEqual, strictEqual } from 'assert';
import { Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { UpdatePolicy } from '../../../src';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { DATA, PORT, memberSet } from '../support/member-set';
import { Pod } from '../support/pod';
import { whenUpdated } from '../support/rollout';

const { ORDERED_READY, PARALLEL } = kplus.PodManagementPolicy;

/** A file on its volume keeps a pod from listening, and so does a repaired template's wait for the first pod. */
const scriptOf = (isRepaired: boolean, first: string) => `trap 'exit 0' TERM
idle() { sleep 1 & wait $!; }
${isRepaired ? `[ "$POD_NAME" = ${first.split('.')[0]} ] || until nc ${first} ${PORT} < /dev/null; do idle; done` : `while [ -e ${DATA}/broken ]; do idle; done`}
httpd -p ${PORT}
while :; do idle; done`;

async function replace(context: Context, set: LiveSet, ordinal: number): Promise<Pod> {
  const old = await set.pod(ordinal);
  await set.remove(old);
  const isNew = (pod: Pod) => pod.ordinal === ordinal && pod.uid !== old.uid;
  return context.until(`a new ${old.name}`, 120, async () => (await set.pods()).find(isNew), 500);
}

/** Breaks one pod, applies a repair, and deletes the pod. Returns whether that alone gave it the new template. */
async function repair(context: Context, podManagementPolicy: kplus.PodManagementPolicy, broken: number) {
  const name = `${podManagementPolicy.toLowerCase()}${broken}`;
  const props = {
    metadata: { name },
    podManagementPolicy,
    headlessService: { publishNotReadyAddresses: true },
    terminationGracePeriod: Duration.seconds(5),
  };
  const version = (isRepaired: boolean, updatePolicy?: UpdatePolicy) =>
    context.synth((chart) =>
      memberSet(chart, { ...props, updatePolicy, script: scriptOf(isRepaired, `${name}-0.${name}`) }),
    );
  const set = await LiveSet.start(context, version(false));
  await set.write(await set.pod(broken), 'broken', 'yes');
  await replace(context, set, broken);

  const whenSeen = (updated: number) =>
    context.until(`the controller to see the change of ${name}`, 120, async () => {
      const { metadata, status } = await set.object();
      return status.observedGeneration === metadata.generation && (status.updatedReplicas ?? 0) >= updated && status;
    });
  await context.apply(version(true));
  // With Parallel, the update replaces the last pod without waiting for the broken one.
  const { updateRevision } = await whenSeen(podManagementPolicy === PARALLEL ? 1 : 0);
  const isEnough = (await replace(context, set, broken)).revision === updateRevision;
  context.step(`${name}: the deleted pod has the ${isEnough ? 'new' : 'old'} template`);

  await context.apply(version(true, UpdatePolicy.rolling({ fromOrdinal: 0 })));
  strictEqual((await whenSeen(0)).updateRevision, updateRevision, 'fromOrdinal has changed the template');
  strictEqual((await replace(context, set, broken)).revision, updateRevision);
  await whenUpdated(context, set, 240);
  strictEqual(await set.read(await set.pod(broken), 'broken'), 'yes');

  await context.apply(version(true));
  deepStrictEqual((await set.object()).spec.updateStrategy, { type: 'RollingUpdate' });
  await set.scale(0);
  return isEnough;
}

export const brokenPod: Scenario = {
  name: 'broken-pod',
  description:
    'under both policies, a broken first pod that is deleted comes back with the old template, but with `fromOrdinal: 0` the first and the last pod get the new one, and the update ends',
  slow: true,
  run: async (context) => {
    for (const policy of [ORDERED_READY, PARALLEL]) {
      const [first, last] = await Promise.all([0, 2].map((broken) => repair(context, policy, broken)));
      deepStrictEqual({ policy, first, last }, { policy, first: false, last: true });
    }
  },
};
