import { deepStrictEqual, strictEqual } from 'assert';
import { Size } from 'cdk8s';
import { Disruption, StatefulWorkload } from '../../../src';
import { storageClass } from '../../harness/cluster/local-volume';
import { BUSYBOX } from '../../harness/images/library';
import { Context, Rendered } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { liveDiff } from '../support/live-diff';
import { LiveSet } from '../support/live-set';
import { DATA, SET } from '../support/member-set';

/** Nothing expands the volumes of this class, as if their driver refused every size. */
const CLASS = 'never-grows';

function declare(context: Context, image: string, growTo?: number): Rendered<StatefulWorkload> {
  return context.synth((chart) => {
    const workload = new StatefulWorkload(chart, SET, { runAs: 1000, disruption: Disruption.allowOutage('a test') });
    const command = ['sh', '-c', 'trap exit TERM; while :; do sleep 1 & wait $!; done'];
    const sizes = { storage: Size.gibibytes(1), growTo: growTo === undefined ? undefined : Size.gibibytes(growTo) };
    workload
      .claim('data', { ...sizes, storageClassName: CLASS })
      .mount(workload.addContainer({ image, command }), DATA);
    return workload;
  });
}

/** The effects that `diff` reports with this id, given the live objects. */
async function effectsOf(context: Context, rendered: Rendered<StatefulWorkload>, id: string): Promise<string[]> {
  const changes = await liveDiff(context, rendered);
  return changes.filter(({ ruleId }) => ruleId === id).map(({ effect, severity }) => `${effect} ${severity}`);
}

async function revertBadImage(context: Context, set: LiveSet): Promise<void> {
  context.step('an image that never starts is reverted');
  const good = await set.pod(0);
  await context.apply(declare(context, `${BUSYBOX}-missing`));
  const broken = await context.until('the broken pod', 90, async () => {
    const [[pod], { status }] = [await set.pods(), await set.object()];
    return pod !== undefined && pod.uid !== good.uid && status.replicas === 1 && !status.readyReplicas && pod;
  });
  const revert = declare(context, BUSYBOX);
  deepStrictEqual(await effectsOf(context, revert, 'diff-update-waits'), ['none warning']);
  await context.apply(revert);
  await context.until('the controller to see the revert', 30, async () => {
    const { metadata, status } = await set.object();
    return status.observedGeneration === metadata.generation;
  });
  await set.remove(broken);
  strictEqual(await set.read(await set.whenReplaced(broken), 'word'), 'kept');
}

async function lowerRefusedSize(context: Context, set: LiveSet): Promise<void> {
  context.step('a size that the volume never reaches is lowered');
  await context.apply(declare(context, BUSYBOX, 80));
  const lowered = declare(context, BUSYBOX, 2);
  deepStrictEqual(await effectsOf(context, lowered, 'diff-claim-size'), ['in-place info']);
  await context.apply(lowered);
  strictEqual(await set.read(await set.pod(0), 'word'), 'kept');
}

export const goingBack: Scenario = {
  name: 'going-back',
  description:
    'the data survives the revert of a bad image with the deletion that diff asks for, and a lower growTo that diff passes',
  absentImages: [`${BUSYBOX}-missing`],
  ours: true,
  slow: true,
  run: async (context) => {
    await context.client.apply([{ ...storageClass(CLASS, false), allowVolumeExpansion: true }]);
    context.atEnd(() => context.client.delete(`/apis/storage.k8s.io/v1/storageclasses/${CLASS}`));
    const set = await LiveSet.start(context, declare(context, BUSYBOX));
    await set.write(await set.pod(0), 'word', 'kept');
    await revertBadImage(context, set);
    // Earlier versions reject every lower request.
    if ((await context.minorVersion()) >= 32) await lowerRefusedSize(context, set);
  },
};
