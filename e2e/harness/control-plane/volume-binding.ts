import { ApiClient } from './api-client';
import { isGone } from './api-error';
import { KubernetesObject } from './resource-paths';

export const DEFAULT_NODE = 'node-0';

/**
 * Annotates a pod's `WaitForFirstConsumer` PVCs with the selected node, as the scheduler does. The volume controller
 * requests a volume only after that.
 */
export async function selectNode(scheduler: ApiClient, pod: KubernetesObject, node: string): Promise<void> {
  const ifThere = (path: string) =>
    scheduler.get<KubernetesObject>(path).catch((error) => {
      if (!isGone(error)) throw error;
    });
  for (const { persistentVolumeClaim } of pod.spec.volumes ?? []) {
    if (!persistentVolumeClaim) continue;
    const path = `/api/v1/namespaces/${pod.metadata.namespace}/persistentvolumeclaims/${persistentVolumeClaim.claimName}`;
    const claim = await ifThere(path);
    if (!claim?.spec.storageClassName || claim.spec.volumeName) continue;
    const storageClass = await ifThere(`/apis/storage.k8s.io/v1/storageclasses/${claim.spec.storageClassName}`);
    if (storageClass?.volumeBindingMode !== 'WaitForFirstConsumer') continue;
    await scheduler.patch(path, { metadata: { annotations: { 'volume.kubernetes.io/selected-node': node } } });
  }
}

/**
 * Selects the node for a PVC that is created after its pod, as happens when Flux applies a Deployment. A real scheduler
 * would keep the pod pending, but `ScriptedKubelet` has already bound it.
 */
export async function selectNodeLate(client: ApiClient, { metadata }: KubernetesObject): Promise<void> {
  const { items: pods } = await client.get(`/api/v1/namespaces/${metadata.namespace}/pods`);
  const usesIt = ({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName === metadata.name;
  const pod = pods.find(({ spec }: KubernetesObject) => spec.volumes?.some(usesIt));
  if (pod) await selectNode(client, pod, pod.spec.nodeName ?? DEFAULT_NODE);
}
