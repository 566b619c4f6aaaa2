import { type Json, map, text } from '../../values/json';
import { namespaceOf, type ObjectSet } from '../object-set';
import type { RequiredObject } from '../references';
import { claimKey, claimOwners } from '../storage/claim-names';
import { storageClassOf } from '../storage/storage-class';

const known = new WeakMap<ObjectSet, ReadonlySet<string>>();
/** Fields under `spec` in which a custom resource names the Secret or ConfigMap that it creates. */
const NAMED = [['secretName'], ['target', 'name'], ['destination', 'name'], ['secret', 'name']] as const;
const BUILT_IN = /^(v1|(apps|batch|autoscaling|policy|extensions)\/.*|[^/]*\.k8s\.io\/.*)$/;
const CLAIM = /^(.*)-(0|[1-9]\d*)$/;

/**
 * Whether an object may be absent from the manifests because something else creates it: Kubernetes itself, a
 * StatefulSet (PVCs), or a custom resource such as an ExternalSecret, SealedSecret or Certificate (ConfigMaps and
 * Secrets). A StorageClass need not exist if a PersistentVolume names it, because PVCs bind by the class name alone.
 */
export function isCreatedElsewhere(all: ObjectSet, namespace: string, { kind, name }: RequiredObject): boolean {
  switch (kind) {
    case 'ServiceAccount':
      return name === 'default';
    case 'PriorityClass':
      return name.startsWith('system-');
    case 'StorageClass':
      return all.ofKind('PersistentVolume').some((volume) => storageClassOf(volume) === name);
    case 'PersistentVolumeClaim':
      return claimOwners(all).has(claimKey(namespace, CLAIM.exec(name)?.[1] ?? ''));
    case 'ConfigMap':
      return name === 'kube-root-ca.crt' || madeByCustom(all).has(`${namespace}/${name}`);
    case 'Secret':
      return madeByCustom(all).has(`${namespace}/${name}`);
    default:
      return false;
  }
}

function madeByCustom(all: ObjectSet): ReadonlySet<string> {
  const names =
    known.get(all) ??
    new Set(
      all.objects.filter(isCustomResource).flatMap((object) => {
        const spec = map(object.spec);
        const said = NAMED.flatMap((path) => text(path.reduce<unknown>((found, key) => map(found)[key], spec)) ?? []);
        return [text(map(object.metadata).name) ?? '', ...said].map((name) => `${namespaceOf(object)}/${name}`);
      }),
    );
  known.set(all, names);
  return names;
}

export function isCustomResource(object: Json): boolean {
  return !BUILT_IN.test(text(object?.apiVersion) ?? 'v1');
}
