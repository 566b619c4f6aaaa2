import { ApiClient } from '../../harness/control-plane/api-client';
import { isGone } from '../../harness/control-plane/api-error';
import { Follow } from '../../harness/control-plane/follow';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { selectNodeLate } from '../../harness/control-plane/volume-binding';

const DRIVER = 'example.org/none';

/**
 * A fake CSI driver without real disks. It creates a volume for each PVC of its class, deletes the volume with the PVC,
 * and expands it immediately on request.
 */
export class Volumes {
  /** @param waits whether the class is the default and uses WaitForFirstConsumer, as in most clusters */
  public static async start(client: ApiClient, storageClassName: string, waits = false): Promise<Volumes> {
    await client.create({
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: storageClassName, annotations: { 'storageclass.kubernetes.io/is-default-class': `${waits}` } },
      volumeBindingMode: waits ? 'WaitForFirstConsumer' : 'Immediate',
      provisioner: DRIVER,
      allowVolumeExpansion: true,
    } as KubernetesObject);
    const volumes = new Volumes(client, storageClassName);
    volumes.follow = await Follow.start(client, '/api/v1/persistentvolumeclaims', (claim, change) => {
      if (change !== 'DELETED' && claim.spec.storageClassName === storageClassName) {
        const late = waits && change === 'ADDED' ? selectNodeLate(client, claim) : undefined;
        void Promise.all([late, volumes.serve(claim)]).catch((error: Error) => {
          volumes.failure ??= error;
        });
      }
    });
    volumes.reclaim = await Follow.start(client, '/api/v1/persistentvolumes', ({ metadata, spec, status }, change) => {
      if (
        change === 'DELETED' ||
        metadata.deletionTimestamp ||
        status?.phase !== 'Released' ||
        spec.persistentVolumeReclaimPolicy !== 'Delete'
      ) {
        return;
      }
      void client.delete(`/api/v1/persistentvolumes/${metadata.name}`).catch((error: Error) => {
        volumes.failure ??= error;
      });
    });
    return volumes;
  }

  private readonly made = new Set<string>();
  private follow?: Follow;
  private reclaim?: Follow;
  private failure?: Error;

  private constructor(
    private readonly client: ApiClient,
    private readonly storageClassName: string,
  ) {}

  /** @throws the first error that occurred */
  public stop(): void {
    this.follow?.stop();
    this.reclaim?.stop();
    if (this.failure && !isGone(this.failure)) throw this.failure;
  }

  private async serve({
    metadata: { name, namespace, uid, annotations },
    spec,
    status,
  }: KubernetesObject): Promise<void> {
    const volume = spec.volumeName ?? `pv-${uid}`;
    const { storage } = spec.resources.requests;
    // The volume controller only requests a volume from the driver if no existing one fits the PVC.
    if (!this.made.has(volume) && annotations?.['volume.kubernetes.io/storage-provisioner'] === DRIVER) {
      this.made.add(volume);
      await this.client.create({
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: volume, annotations: { 'pv.kubernetes.io/provisioned-by': DRIVER } },
        spec: {
          capacity: { storage },
          accessModes: spec.accessModes,
          storageClassName: this.storageClassName,
          persistentVolumeReclaimPolicy: 'Delete',
          claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid },
          hostPath: { path: `/nowhere/${volume}` },
        },
      } as KubernetesObject);
    } else if (status?.phase === 'Bound' && status.capacity?.storage !== storage) {
      await this.client.patch(`/api/v1/persistentvolumes/${volume}`, { spec: { capacity: { storage } } });
      await this.client.patch(`/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}/status`, {
        status: { capacity: { storage } },
      });
    }
  }
}
