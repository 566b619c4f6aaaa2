import { chownSync } from 'fs';
import { basename } from 'path';
import { newDisk } from '../../../harness/pod/new-disk';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';

/** No StorageClass has this name, so nothing provisions a volume for it. */
export const MANUAL = 'manual';
const SERVER_USER = 999;

/**
 * Creates a directory and its PersistentVolume for one PVC, as docs/guides/volumes.md describes. The nodes of our cluster share the folder.
 *
 * @returns the name of the PersistentVolume
 */
export async function makeVolume(
  context: Context,
  folder: PrivateFolder,
  node: string,
  claim: string,
): Promise<string> {
  const path = folder.file(claim);
  newDisk(path);
  chownSync(path, SERVER_USER, SERVER_USER);

  // The volume of an earlier run may still be terminating.
  const name = `${basename(folder.path).toLowerCase()}-${claim}`;
  const onNode = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] };
  context.atEnd(() => context.client.delete(`/api/v1/persistentvolumes/${name}`));
  await context.client.create({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      storageClassName: MANUAL,
      claimRef: { namespace: context.namespace, name: claim },
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      hostPath: { path, type: 'Directory' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
    },
  });
  return name;
}
