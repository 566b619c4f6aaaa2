import { deepStrictEqual, match, strictEqual } from 'assert';
import { Duration, Size } from 'cdk8s';
import { ask, prometheusImage, query, replicaOf, ruleNames, valuesAt } from './prometheus';
import { killAll, restoreSecondReplica } from './upkeep';
import { Prometheus } from '../../../../src';
import { NEXT_PROMETHEUS } from '../../../harness/build/programs';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showUpdate } from '../../support/columns';
import { startRendered } from '../../support/example';

const [FROM, TO] = ['3.13.2', '3.17.1'];
const PODS = ['prometheus-0', 'prometheus-1'];
const PROPS = {
  workload: { acknowledge: { 'server-port-open': 'a test' } },
  replicas: 2,
  storage: Size.gibibytes(20),
  retention: Duration.days(30),
  settings: { 'web.enable-admin-api': 'true' },
  config: { global: { scrape_interval: '2s' } },
  ruleGroups: [{ name: 'scenario', rules: [{ record: 'replicas:up:sum', expr: 'sum(up)' }] }],
};

export const prometheusNextLine: Scenario = {
  name: 'prometheus-3-17',
  description: `Prometheus keeps its samples and its configuration through an update from ${FROM} to ${TO}, a crash of all replicas, and the restore of a lost disk`,
  system: 'Prometheus',
  images: () => [
    prometheusImage(`quay.io/prometheus/prometheus:v${FROM}`),
    prometheusImage(`quay.io/prometheus/prometheus:v${TO}`, NEXT_PROMETHEUS),
  ],
  ours: true,
  slow: true,
  run: async (context) => {
    const render = (version: string) =>
      context.synth((chart) => new Prometheus(chart, 'prometheus', { ...PROPS, version }).workload);
    const set = await startRendered(context, render(FROM));
    const times = [await timeOfNewSamples(context)];
    const haveSamples = async () => {
      for (const pod of PODS) {
        for (const time of times) {
          await context.eventually(`${pod} to have the samples of ${time}`, async () =>
            deepStrictEqual(await valuesAt(context, pod, time), ['1', '1']),
          );
        }
      }
    };

    await showUpdate(context, set, () => context.apply(render(TO)), haveSamples, 300);
    for (const pod of PODS) await expectConfigured(context, pod);
    context.runs('prometheus', TO);

    times.push(await timeOfNewSamples(context));
    await killAll(context, set);
    await haveSamples();
    await restoreSecondReplica(context, set, times[0]);
    await haveSamples();
  },
};

/** Waits until each replica has just scraped both, and returns that moment. */
async function timeOfNewSamples(context: Context): Promise<number> {
  const start = Date.now() / 1000;
  return context.until('each replica to scrape both', 180, async () => {
    const now = Date.now() / 1000;
    const answers = PODS.map((pod) => query(context, pod, `up == 1 and timestamp(up) > ${start}`, now));
    return (await Promise.all(answers)).every((samples) => samples.length === 2) && now;
  });
}

async function expectConfigured(context: Context, pod: string): Promise<void> {
  strictEqual((await ask(context, pod, 'status/buildinfo')).version, TO);
  strictEqual(await replicaOf(context, pod), pod);
  deepStrictEqual(await ruleNames(context, pod), ['replicas:up:sum']);
  match((await ask(context, pod, 'status/runtimeinfo')).storageRetention, /^30d or 16GiB$/);
}
