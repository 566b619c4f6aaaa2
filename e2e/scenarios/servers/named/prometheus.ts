import { deepStrictEqual } from 'assert';
import { startNamed } from './declaration';
import { Software } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { showDrain, showKill, showScale, showUpdate } from '../../support/columns';
import { restart } from '../../support/rollout';
import { prometheusImage, query } from '../prometheus/prometheus';

export const namedPrometheus: Scenario = {
  name: 'named-prometheus',
  description:
    'the deprecated Software declaration of Prometheus keeps its samples through a deleted pod, a drain and an update, and a fourth replica scrapes too',
  system: 'Prometheus',
  images: () => [prometheusImage('quay.io/prometheus/prometheus:v3.13.2')],
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.PROMETHEUS);
    const names = set.identity.pods.map(({ name }) => name);
    const scraped = (pod: string) =>
      context.eventually(`a sample of ${pod}`, async () =>
        deepStrictEqual((await query(context, pod, 'up')).length, 1),
      );
    await Promise.all(names.map(scraped));
    const [
      {
        value: [time],
      },
    ] = await query(context, names[0], 'up');
    const kept = async (pods: readonly string[]) => {
      for (const pod of pods) {
        deepStrictEqual(
          (await query(context, pod, 'up', time)).map(({ value }) => value),
          [[time, '1']],
        );
      }
    };
    const back = () => kept(names);
    await showKill(set, await set.pod(0), { back });
    await showDrain(context, set, (await set.pod(2)).node, { away: () => kept(names.slice(0, 2)), back });
    await showUpdate(context, set, () => restart(context, set), back, 360);
    await showScale(set, ({ name }) => scraped(name), back);
  },
};
