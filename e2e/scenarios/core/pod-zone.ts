import { deepStrictEqual, strictEqual } from 'assert';
import { Chart } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Spread, StatefulWorkload } from '../../../src';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { nodeNames, removeZone, restoreZone } from '../support/nodes';

function declare(chart: Chart, name: 'guarded' | 'unguarded', node: string): StatefulWorkload {
  const nodeSelector = { [Spread.HOSTNAME]: node };
  const workload = memberSet(chart, { metadata: { name }, replicas: 1, claim: false, nodeSelector });
  const [container] = workload.containers;
  container.env.addVariable(
    'POD_ZONE',
    kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_LABEL, { key: Spread.ZONE }),
  );
  if (name === 'guarded') {
    container.mount('/run/zone', kplus.Volume.fromEmptyDir(chart, 'Zone', 'zone'), { subPathExpr: '$(POD_ZONE)' });
  }
  return workload;
}

const zoneIn = (context: Context, pod: string) => context.exec(pod, ['sh', '-c', 'printf %s "$POD_ZONE"']);

export const podZone: Scenario = {
  name: 'pod-zone',
  description:
    'on a node without a zone, a variable with the zone is empty unless the mount of the guide keeps the container from starting; it gets the zone once the node has the label and the pod is replaced',
  ours: true,
  run: async (context) => {
    const [node] = await nodeNames(context);
    await removeZone(context, node);
    const [ofGuarded, ofUnguarded] = (['guarded', 'unguarded'] as const).map((name) =>
      context.synth((chart) => declare(chart, name, node)),
    );
    const guarded = await LiveSet.apply(context, ofGuarded);
    await LiveSet.start(context, ofUnguarded);
    strictEqual(await zoneIn(context, 'unguarded-0'), '');
    await context.eventually('the kubelet to refuse the guarded container', async () => {
      const { status } = await context.client.get(context.path('pods/guarded-0'));
      deepStrictEqual(status.containerStatuses[0].state.waiting, {
        reason: 'CreateContainerConfigError',
        message: 'missing value for POD_ZONE',
      });
    });

    // Our cluster of 1.34 copies the label because of a feature gate. Older versions cannot.
    if ((await context.minorVersion()) < 34) return;
    const zone = await restoreZone(context.client, node);
    const refused = await guarded.pod(0);
    await guarded.remove(refused);
    await guarded.whenReplaced(refused);
    strictEqual(await zoneIn(context, 'guarded-0'), zone);
  },
};
