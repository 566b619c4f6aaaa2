import type { SetView } from './set-view';
import { storageClassOf } from './storage-class';

/** The provisioner of minikube, which creates volumes on the minikube node. */
const OWN_NODE = 'k8s.io/minikube-hostpath';

/** Whether a StatefulSet seems meant for a local cluster: it has `imagePullPolicy: Never` or uses minikube storage. */
export function isForLocalCluster(set: SetView): boolean {
  return (
    set.containers.some(({ container, init }) => !init && container.imagePullPolicy === 'Never') ||
    set.claims.some((claim) => set.all.find('StorageClass', '', storageClassOf(claim) ?? '')?.provisioner === OWN_NODE)
  );
}

/** Whether the pods are caches without PVCs, so an evicted pod loses its content however many others remain. */
export function beginsEmpty(set: SetView): boolean {
  return (
    set.claims.length === 0 &&
    set.containers.some(({ container, init }) => !init && set.all.serverIn(container)?.software.atOnce !== undefined)
  );
}
