import { ApiClient } from './api-client';
import { isGone } from './api-error';
import { KubernetesObject } from './resource-paths';

export const DEFAULT_NODE = 'node-0';

/**
 * What the scheduler does for the PVCs in a pod's `volumes` whose class waits for the first consumer: it names the node, and only then does
 * the volume controller ask for a volume.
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
 * The same for a PVC that is created after its pod, as Flux does it for a Deployment. A real scheduler keeps such a pod waiting, while the
 * scripted one has bound it already.
 */
export async function selectNodeLate(client: ApiClient, { metadata }: KubernetesObject): Promise<void> {
  const { items: pods } = await client.get(`/api/v1/namespaces/${metadata.namespace}/pods`);
  const usesIt = ({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName === metadata.name;
  const pod = pods.find(({ spec }: KubernetesObject) => spec.volumes?.some(usesIt));
  if (pod) await selectNode(client, pod, pod.spec.nodeName ?? DEFAULT_NODE);
}
