import { beginsEmpty, isForLocalCluster } from '../../../src/rules/objects/nothing-to-lose';
import { ObjectSet } from '../../../src/rules/objects/object-set';
import { type SoundSet, sound } from '../harness';

const after = (change: (s: SoundSet) => void) => {
  const s = sound();
  change(s);
  return new ObjectSet(s.objects).sets[0];
};

test('an image that is never pulled, and a class of minikube, tell of a cluster on one machine; a class of several nodes does not', () => {
  const ofClass = (provisioner: string) => isForLocalCluster(after(({ objects, claim }) => {
    claim.spec.storageClassName = 'fast';
    objects.push({ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'fast' }, provisioner });
  }));
  expect([ofClass('k8s.io/minikube-hostpath'), ofClass('rancher.io/local-path'), isForLocalCluster(after(() => undefined))]).toEqual([true, false, false]);
  const pulled = (imagePullPolicy: string) => isForLocalCluster(after(({ container }) => { container.imagePullPolicy = imagePullPolicy; }));
  expect([pulled('Never'), pulled('IfNotPresent')]).toEqual([true, false]);
});

test('a cache without a claim begins empty; one with a claim, and a server that copies its data, do not', () => {
  const empty = (image: string, claims?: []) => beginsEmpty(after(({ set, container }) => {
    container.image = image;
    set.spec.volumeClaimTemplates = claims ?? set.spec.volumeClaimTemplates;
  }));
  expect([empty('memcached:1.6', []), empty('memcached:1.6'), empty('redis:8.2', [])]).toEqual([true, false, false]);
});
