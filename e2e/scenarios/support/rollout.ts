import { LiveSet } from './live-set';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Context } from '../runner/context';

/** Changes one annotation of the pod template, as `kubectl rollout restart` does: every pod is replaced. */
export async function restart(context: Context, set: LiveSet, value = 'once'): Promise<void> {
  await patch(context, set, { spec: { template: { metadata: { annotations: { 'example.com/restarted': value } } } } });
}

/** Applies a JSON merge patch to the StatefulSet. */
export async function patch(context: Context, set: LiveSet, change: object): Promise<void> {
  const {
    metadata: { name },
  } = await set.object();
  await context.client.patch(context.path(`apps/v1/statefulsets/${name}`), change);
}

/** Waits until every pod has the current template and is ready. */
export function whenUpdated(context: Context, set: LiveSet, seconds: number): Promise<KubernetesObject> {
  return context.until('the update to reach every pod', seconds, async () => {
    const object = await set.object();
    const { metadata, spec, status } = object;
    const seen = status.observedGeneration === metadata.generation && status.currentRevision === status.updateRevision;
    return seen && status.updatedReplicas === spec.replicas && status.readyReplicas === spec.replicas && object;
  });
}

/** Waits until all StatefulSets and Deployments of the namespace have only ready pods of their current template. */
export async function whenRolledOut(context: Context, seconds: number): Promise<void> {
  const isRolledOut = ({ metadata, spec, status }: KubernetesObject) =>
    status.observedGeneration === metadata.generation &&
    [status.replicas, status.updatedReplicas, status.readyReplicas].every((count) => count === spec.replicas);
  const areRolledOut = async (resource: string) =>
    (await context.client.get(context.path(`apps/v1/${resource}`))).items.every(isRolledOut);
  const probe = async () => (await areRolledOut('statefulsets')) && areRolledOut('deployments');
  await context.until('all workloads to be rolled out', seconds, probe, 1000);
}
