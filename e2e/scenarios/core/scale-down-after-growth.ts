import { strictEqual } from 'assert';
import { Size } from 'cdk8s';
import { Spread } from '../../../src';
import { Context, Rendered } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { DATA, SET, memberSet } from '../support/member-set';
import { followProcedure } from '../support/printed-procedure';

const SIZES = { storage: Size.gibibytes(1), growTo: Size.gibibytes(2) };
const PRUNE = [
  '--prune',
  '--prune-allowlist=core/v1/PersistentVolumeClaim',
  `--selector=cdk8s-stateful.dev/grown=${SET}`,
];

function kubectlApply(context: Context, { objects }: Rendered<unknown>, ...flags: string[]): Promise<string> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  return context.kubectl.run(['apply', `--namespace=${context.namespace}`, '--filename=-', ...flags], 60, input);
}

export const scaleDownAfterGrowth: Scenario = {
  name: 'scale-down-after-growth',
  description:
    'after `growTo` and the steps of `diff` for a scale-down, `kubectl apply --prune` keeps the PVC of the removed pod with its data',
  slow: true,
  run: async (context) => {
    const [two, one] = [2, 1].map((replicas) =>
      context.synth((chart) => {
        const workload = memberSet(chart, { replicas, claim: false, spread: Spread.soft() });
        workload.claim('data', SIZES).mount(workload.containers[0], DATA);
        return workload;
      }),
    );
    await kubectlApply(context, two);
    const set = await LiveSet.start(context, { ...two, objects: [] });
    await set.write(await set.pod(1), 'word', 'kept');

    await followProcedure(context, two, one);
    await kubectlApply(context, one, ...PRUNE);

    await kubectlApply(context, two);
    await set.whenComplete();
    strictEqual(await set.read(await set.pod(1), 'word'), 'kept');
  },
};
