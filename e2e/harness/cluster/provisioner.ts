import { rmSync } from 'fs';
import { join } from 'path';
import { isReleased, localVolume, PROVISIONER, wantedOn } from './local-volume';
import { runTool } from '../build/cached-folder';
import { User } from '../control-plane/access';
import { ApiClient } from '../control-plane/api-client';
import { isGone } from '../control-plane/api-error';
import { Follow } from '../control-plane/follow';
import { KubernetesObject } from '../control-plane/resource-paths';
import { newDisk } from '../pod/new-disk';
import { waitFor } from '../process/wait';

/** Seconds for which creating or deleting a volume is retried, since the API server may be busy. */
const PATIENCE = 300;

export const PROVISIONER_USER: User = { name: 'system:local-volume-provisioner', groups: [] };

/** Grants the provisioner the built-in ClusterRole for volume provisioners. */
export const PROVISIONER_RIGHTS: KubernetesObject = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: PROVISIONER_USER.name },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'system:persistent-volume-provisioner' },
  subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: PROVISIONER_USER.name }],
};

/**
 * Creates a folder and a PersistentVolume for each pending PVC, and removes both when the PVC is deleted. The volumes
 * have the type `local`, so that the kubelet applies the pod's `fsGroup`.
 */
export class Provisioner {
  /** @param folder the cluster's folder, which has a subfolder for each node */
  public static async start(client: ApiClient, folder: string): Promise<Provisioner> {
    const provisioner = new Provisioner(client, folder);
    await Follow.start(client, '/api/v1/persistentvolumeclaims', (claim, change) => {
      const node = change === 'DELETED' ? undefined : wantedOn(claim);
      if (node !== undefined) {
        provisioner.begin(`the claim ${claim.metadata.namespace}/${claim.metadata.name} (${claim.metadata.uid})`, () =>
          provisioner.provide(claim, node),
        );
      }
    });
    await Follow.start(client, '/api/v1/persistentvolumes', (volume, change) => {
      if (change !== 'DELETED' && isReleased(volume)) {
        provisioner.begin(`the volume ${volume.metadata.name}`, () => provisioner.remove(volume));
      }
    });
    return provisioner;
  }

  /** The PVCs and volumes that are being processed. They are handled concurrently. */
  private readonly begun = new Set<string>();

  private constructor(
    private readonly client: ApiClient,
    private readonly folder: string,
  ) {}

  /** Retries a step in the background, unless a step for the same object is already running. */
  private begin(what: string, step: () => Promise<void>): void {
    if (this.begun.has(what)) return;
    this.begun.add(what);
    void waitFor(`${PROVISIONER} and ${what}`, PATIENCE, () => step().then(() => true, doneBefore), 500)
      .catch((error) => console.error(error.message))
      .finally(() => this.begun.delete(what));
  }

  private async provide(claim: KubernetesObject, node: string): Promise<void> {
    const { reclaimPolicy } = await this.client.get(
      `/apis/storage.k8s.io/v1/storageclasses/${claim.spec.storageClassName}`,
    );
    const path = join(this.folder, node, 'volumes', `pvc-${claim.metadata.uid}`);
    // Owned by root, like a new file system. A pod gets write access through `fsGroup`.
    newDisk(path);
    if (claim.spec.dataSource?.kind === 'VolumeSnapshot') await this.fillFromSnapshot(claim, path);
    await this.client.create(localVolume(claim, node, path, reclaimPolicy));
  }

  /** There is no CSI driver, so the volume of the PVC with the snapshot's name stands in for the snapshot. */
  private async fillFromSnapshot({ metadata, spec }: KubernetesObject, path: string): Promise<void> {
    const { items } = await this.client.get(`/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims`);
    const source = items.find((each: KubernetesObject) => each.metadata.name === spec.dataSource.name);
    if (!source?.spec.volumeName) throw new Error(`there is no snapshot ${spec.dataSource.name}`);
    const volume = await this.client.get(`/api/v1/persistentvolumes/${source.spec.volumeName}`);
    runTool('cp', '--archive', `${volume.spec.local.path}/.`, path);
  }

  private async remove({ metadata: { name }, spec }: KubernetesObject): Promise<void> {
    rmSync(spec.local.path, { recursive: true, force: true });
    await this.client.delete(`/api/v1/persistentvolumes/${name}`);
  }
}

/** Treats "already exists" on create and "not found" on delete as success. */
function doneBefore(error: Error): true {
  if (isGone(error)) return true;
  throw error;
}
