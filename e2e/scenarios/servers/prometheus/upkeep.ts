import { deepStrictEqual, match } from 'assert';
import { Duration, Size } from 'cdk8s';
import { ask, prometheusImage, query, valuesAt } from './prometheus';
import { Prometheus } from '../../../../src';
import { signalContainersOf } from '../../../harness/cluster/node/ctr';
import { Context } from '../../runner/context';
import { containerdOf } from '../../runner/our-cluster';
import { Scenario } from '../../runner/scenario';
import { startRendered } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { softwareWorkload } from '../../support/software-workload';
import { PageSteps } from '../faults/page-steps';

const PODS = ['prometheus-0', 'prometheus-1'];
const PROPS = {
  workload: { acknowledge: { 'server-port-open': 'a test' } },
  version: '3.13.2',
  replicas: 2,
  storage: Size.gibibytes(20),
  retention: Duration.days(30),
  settings: { 'web.enable-admin-api': 'true' },
};

export const prometheusUpkeep: Scenario = {
  name: 'prometheus-upkeep',
  description:
    'Prometheus keeps its samples when it moves from the software prop to the class and when all replicas are killed, and a replica with a new disk gets them from a snapshot',
  system: 'Prometheus',
  images: () => [prometheusImage(`quay.io/prometheus/prometheus:v${PROPS.version}`)],
  ours: true,
  slow: true,
  run: async (context) => {
    const page = new PageSteps(context, 'prometheus.md');
    const set = await startRendered(
      context,
      context.synth((chart) => softwareWorkload(chart, 'prometheus', 'prometheus', { replicas: 2 })),
    );
    for (const pod of PODS) {
      await context.until(`a sample of ${pod}`, 180, async () => (await query(context, pod, 'up')).length === 1, 2000);
    }
    const [
      {
        value: [time],
      },
    ] = await query(context, PODS[0], 'up');
    const whenKept = (pod: string) =>
      context.eventually(`${pod} to have the first sample`, async () =>
        deepStrictEqual(await valuesAt(context, pod, time), ['1']),
      );

    await page.migrate(
      set,
      context.synth((chart) => new Prometheus(chart, 'prometheus', PROPS)),
    );
    for (const pod of PODS) await whenKept(pod);
    match((await ask(context, PODS[0], 'status/runtimeinfo')).storageRetention, /^30d or 16GiB$/);

    await killAll(context, set);
    for (const pod of PODS) await whenKept(pod);

    await restoreSecondReplica(context, set, time);
    await whenKept(PODS[1]);
  },
};

/** Kills the processes of all replicas, and waits until they are ready again. */
export async function killAll(context: Context, set: LiveSet): Promise<void> {
  const killed = await set.pods();
  await Promise.all(
    killed.map(({ node, uid }) => context.onHost(() => signalContainersOf(containerdOf(node), uid, 'SIGKILL'))),
  );
  await context.until(
    'both to restart',
    240,
    async () => (await set.pods()).every(({ restarts, ready }, at) => ready && restarts > killed[at].restarts),
    1000,
  );
}

/**
 * Gives the second replica a new disk, and then the samples of the first by the steps of the page.
 *
 * @param time a moment for which the old disk had samples
 */
export async function restoreSecondReplica(context: Context, set: LiveSet, time: number): Promise<void> {
  const page = new PageSteps(context, 'prometheus.md');
  const second = await set.pod(1);
  await set.loseDisk(second);
  await set.whenReplaced(second, 240);
  deepStrictEqual(await valuesAt(context, second.name, time), []);
  await page.run('backup');
  await page.run('restore');
}
