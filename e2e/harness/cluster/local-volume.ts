import { KubernetesObject } from '../control-plane/resource-paths';

/** The provisioner's name in StorageClasses and annotations. */
export const PROVISIONER = 'cdk8s-stateful.dev/local';
/** The annotation that names the provisioner responsible for deleting a PersistentVolume. */
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** The scheduler sets this annotation on a PVC whose StorageClass has `WaitForFirstConsumer`. */
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
/** The volume controller sets this annotation on a PVC that needs an external provisioner. */
const ASKED = 'volume.kubernetes.io/storage-provisioner';

/** A StorageClass whose volumes are folders on the node where their first pod is scheduled. */
export function storageClass(name: string, isDefault: boolean): KubernetesObject {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': `${isDefault}` } },
    provisioner: PROVISIONER,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  };
}

/** The node selected for a PVC that is waiting for this provisioner, or undefined for any other PVC. */
export function wantedOn({ metadata, spec, status }: KubernetesObject): string | undefined {
  const waits = status?.phase === 'Pending' && !spec.volumeName && !metadata.deletionTimestamp;
  return waits && metadata.annotations?.[ASKED] === PROVISIONER ? metadata.annotations[SELECTED_NODE] : undefined;
}

/** Whether a PersistentVolume of this provisioner is released and its data should be deleted. */
export function isReleased({ metadata, spec, status }: KubernetesObject): boolean {
  const ours = metadata.annotations?.[PROVISIONED_BY] === PROVISIONER;
  return ours && status?.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete';
}

/**
 * The PersistentVolume for a PVC, backed by a folder on a node.
 *
 * @param reclaimPolicy the reclaim policy of the StorageClass
 */
export function localVolume(
  claim: KubernetesObject,
  node: string,
  path: string,
  reclaimPolicy: string,
): KubernetesObject {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pvc-${uid}`, annotations: { [PROVISIONED_BY]: PROVISIONER } },
    spec: {
      capacity: { storage: claim.spec.resources.requests.storage },
      accessModes: claim.spec.accessModes,
      volumeMode: claim.spec.volumeMode,
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: claim.spec.storageClassName,
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid, resourceVersion },
      local: { path },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] },
          ],
        },
      },
    },
  };
}
