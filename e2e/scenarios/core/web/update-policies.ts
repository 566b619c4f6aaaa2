import { deepStrictEqual } from 'assert';
import { NGINX_PACKAGES, nginxImage } from './nginx';
import { WebChart } from '../../../../examples/web/main';
import { UpdatePolicy } from '../../../../src';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { example, startExample } from '../../support/example';
import { LiveSet } from '../../support/live-set';

export const webUpdatePolicies: Scenario = {
  name: 'web-update-policies',
  description:
    'depending on the update policy, an update reaches only the canary, no pod, or only the pods that are deleted',
  system: 'nginx',
  images: () => [nginxImage()],
  packages: NGINX_PACKAGES,
  run: async (context) => {
    const set = await startExample(context, WebChart);
    deepStrictEqual(await releases(context), ['1', '1', '1']);

    await context.apply(
      example(context, WebChart, { release: '2', updatePolicy: UpdatePolicy.rolling({ fromOrdinal: 2 }) }),
    );
    await updated(context, set, 1);
    deepStrictEqual(await releases(context), ['1', '1', '2']);
    // A pod below the partition is re-created from its old template.
    await replace(set, 0);
    deepStrictEqual(await releases(context), ['1', '1', '2']);

    // A partition above the highest ordinal updates no pod.
    await context.apply(
      example(context, WebChart, { release: '3', updatePolicy: UpdatePolicy.rolling({ fromOrdinal: 5 }) }),
    );
    await updated(context, set, 0);
    deepStrictEqual(await releases(context), ['1', '1', '2']);

    await context.apply(example(context, WebChart, { release: '4', updatePolicy: UpdatePolicy.onDelete() }));
    await updated(context, set, 0);
    await replace(set, 1);
    deepStrictEqual(await releases(context), ['1', '4', '2']);

    await context.apply(example(context, WebChart, { release: '4' }));
    await updated(context, set, 3);
    deepStrictEqual(await releases(context), ['4', '4', '4']);
  },
};

/** The annotation of each pod, by ordinal. */
async function releases(context: Context): Promise<readonly string[]> {
  const { items } = await context.client.get(context.path('pods'));
  return items
    .map(({ metadata }: KubernetesObject) => metadata)
    .sort((one: any, other: any) => one.name.localeCompare(other.name))
    .map(({ annotations }: KubernetesObject) => annotations.release);
}

async function replace(set: LiveSet, ordinal: number): Promise<void> {
  const pod = await set.pod(ordinal);
  await set.remove(pod);
  await set.whenReplaced(pod);
}

/** Waits until this number of pods have the newest template, and all pods are ready. */
function updated(context: Context, set: LiveSet, pods: number): Promise<unknown> {
  return context.until(`${pods} pods to have the newest template`, 120, async () => {
    const { metadata, status } = await set.object();
    return (
      status.observedGeneration === metadata.generation &&
      (status.updatedReplicas ?? 0) === pods &&
      status.readyReplicas === 3
    );
  });
}
