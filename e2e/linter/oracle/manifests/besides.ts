import { Bench } from './bench';
import { isReady } from './pods';
import { selects } from '../../../../src/model/values/selector';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';

/**
 * Waits until the other controllers have processed the example's objects, because a page's statement may be about those
 * too.
 */
export async function settleBesides(bench: Bench): Promise<void> {
  for (const object of bench.isolated.objects) await WAITS.get(object.kind)?.(bench, object);
}

const WAITS = new Map<string, (bench: Bench, object: KubernetesObject) => Promise<unknown>>([
  [
    'PodDisruptionBudget',
    (bench, { metadata: { name } }) =>
      bench.until(`the budget ${name} to be there`, () => bench.one('PodDisruptionBudget', name) !== undefined),
  ],
  [
    'Deployment',
    (bench, { metadata: { name, namespace }, spec }) =>
      bench.until(
        `the pods of Deployment ${name} to be ready`,
        () =>
          bench.cluster
            .all('Pod', namespace!)
            .filter((pod) => isReady(pod) && selects(spec.selector, pod.metadata.labels ?? {})).length >=
          (spec.replicas ?? 1),
      ),
  ],
  [
    'HorizontalPodAutoscaler',
    (bench, { metadata: { name }, spec: { scaleTargetRef, minReplicas = 1 } }) =>
      bench.until(`${name} to scale to its minimum`, () => {
        const set = scaleTargetRef?.kind === 'StatefulSet' ? bench.one('StatefulSet', scaleTargetRef.name) : undefined;
        return set === undefined || set.spec.replicas >= minReplicas;
      }),
  ],
]);
