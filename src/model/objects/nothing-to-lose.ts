import type { SetView } from './set-view';
import { storageClassOf } from './storage-class';
import { serverOf } from '../../software';
import { text } from '../values/json';

/** What makes the volumes of minikube, on its own node. */
const OWN_NODE = 'k8s.io/minikube-hostpath';

/** Whether a set is for one machine: its image is never pulled, so somebody has put it on the node, or its class makes volumes of minikube. */
export function isForLocalCluster(set: SetView): boolean {
  return (
    set.containers.some(({ container, init }) => !init && container.imagePullPolicy === 'Never') ||
    set.claims.some((claim) => set.all.find('StorageClass', '', storageClassOf(claim) ?? '')?.provisioner === OWN_NODE)
  );
}

/** Whether the pods are caches that begin empty: one that is moved away has lost what it knew, however many others stay. */
export function beginsEmpty(set: SetView): boolean {
  return (
    set.claims.length === 0 &&
    set.containers.some(
      ({ container, init }) => !init && serverOf(text(container.image) ?? '')?.software.atOnce !== undefined,
    )
  );
}
