import { deepStrictEqual } from 'assert';
import { ClaimRetention, ClaimRetentionOptions } from '../../../src';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';

export const retention: Scenario = {
  name: 'claim-retention',
  description:
    'whenScaled Delete deletes only the PVCs of removed pods, and whenDeleted decides whether the others are deleted with the StatefulSet',
  run: async (context) => {
    const declare = (claimRetention: ClaimRetentionOptions) =>
      context.synth((chart) => memberSet(chart, { claimRetention }));
    const set = await LiveSet.start(
      context,
      declare({ whenScaled: ClaimRetention.DELETE, whenDeleted: ClaimRetention.RETAIN }),
    );
    const volumes = await set.volumes();
    await set.scale(2);
    await set.whenComplete();
    const left = await context.until('the claim of member-2 to be gone', 60, async () => {
      const now = await set.volumes();
      return !('data-member-2' in now) && now;
    });
    deepStrictEqual(left, { 'data-member-0': volumes['data-member-0'], 'data-member-1': volumes['data-member-1'] });
    await volumesGone(context, [volumes['data-member-2']]);
    await removed(context, set);
    deepStrictEqual(await set.volumes(), left);

    const again = await LiveSet.apply(
      context,
      declare({ whenScaled: ClaimRetention.RETAIN, whenDeleted: ClaimRetention.DELETE }),
    );
    await again.whenComplete();
    const all = await again.volumes();
    // The existing PVCs now belong to the new StatefulSet too, and are deleted with it.
    deepStrictEqual({ ...all, ...left }, all);
    await again.scale(2);
    await again.whenComplete();
    deepStrictEqual(await again.volumes(), all);
    await removed(context, again);
    await context.until('all claims to be gone', 60, async () => Object.keys(await again.volumes()).length === 0);
    await volumesGone(context, Object.values(all));
  },
};

async function removed(context: Context, set: LiveSet): Promise<void> {
  await context.kubectl.run(
    ['delete', 'statefulset', 'member', `--namespace=${context.namespace}`, '--cascade=foreground', '--wait'],
    120,
  );
  await context.until('all pods to be gone', 60, async () => (await set.pods()).length === 0);
}

function volumesGone(context: Context, names: readonly string[]): Promise<unknown> {
  return context.until(`${names.join(', ')} to be gone`, 60, async () => {
    const { items } = await context.client.get('/api/v1/persistentvolumes');
    return !items.some(({ metadata }: any) => names.includes(metadata.name));
  });
}
