// Scenarios with the kinds of mistakes that the dry run has to find.
import { deepStrictEqual, strictEqual } from 'assert';
import { execFileSync } from 'child_process';
import type { Scenario } from '../../../e2e/scenarios/runner/scenario';
import { LiveSet } from '../../../e2e/scenarios/support/live-set';
import { memberSet } from '../../../e2e/scenarios/support/member-set';

type Context = Parameters<Scenario['run']>[0];

function start(context: Context): Promise<LiveSet> {
  return LiveSet.start(
    context,
    context.synth((chart) => memberSet(chart, {})),
  );
}

const RUNS: Record<string, Scenario['run']> = {
  'sound': async (context) => {
    const set = await start(context);
    strictEqual(await set.read(await set.pod(0), 'word'), 'kept');
  },
  'refused-later': async (context) => {
    await (await start(context)).whenComplete();
    context.synth((chart) => memberSet(chart, { replicas: -1 }));
  },
  'wrong-expectation': async (context) => {
    const { declared } = context.synth((chart) => memberSet(chart, { replicas: 2 }));
    deepStrictEqual(declared.identity.ordinals, [1, 2]);
  },
  'unbuilt-image': async (context) => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'x' },
      spec: { containers: [{ image: 'redis:1' }] },
    };
    await context.inNamespace('other').apply({ objects: [pod] });
  },
  'own-program': async () => void execFileSync('true'),
};

export const SCENARIOS: readonly Scenario[] = [
  ...Object.entries(RUNS).map(([name, run]) => ({ name, description: '', run })),
  { name: 'excused', description: '', whyNoDryRun: 'it needs a registry', run: RUNS['own-program'] },
];
