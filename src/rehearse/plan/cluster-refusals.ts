// Compares a plan with what the cluster has before anything is created.
import type { Plan } from './plan';
import type { Refusal } from './refusal';
import { addressesIn, serviceNamesIn } from './service-addresses';
import { type Version, claimsIn, workloadsIn } from './version';
import { listed } from '../../check/reports/report';
import { REHEARSAL_LABEL } from '../../model/identity/labels';
import { shellWord } from '../../model/identity/shell-word';
import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { referencesOf } from '../../model/objects/references';
import { storageClassOf } from '../../model/objects/storage/storage-class';
import { type Json, map } from '../../model/values/json';
import { enumerated, titleOfObject } from '../names';

/** The resources that these checks read. */
export const CLUSTER_RESOURCES = [
  'namespaces',
  'persistentvolumes',
  'storageclasses.storage.k8s.io',
  'priorityclasses.scheduling.k8s.io',
  'runtimeclasses.node.k8s.io',
];

const DEFAULT_CLASS_ANNOTATIONS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/** With these parameters, NFS provisioners give a PVC the same directory as one of the same name in another cluster. */
const FIXED_PATH_PARAMETERS = ['pathPattern', 'subDir'];

export function clusterRefusals(plan: Plan, cluster: ObjectSet, context: string): Refusal[] {
  return [
    ...plan.namespaces.flatMap(({ metadata }) => existingNamespace(cluster, metadata.name, context) ?? []),
    ...plan.versions.flatMap((version) => [...storageRefusals(version, cluster), ...missingClasses(version, cluster)]),
    ...plan.versions.flatMap((version) => addressesOfOthers(version, plan, cluster)),
  ];
}

/** Bound volumes are a sign that the context is not that of a throwaway cluster. */
export function clusterWarnings(cluster: ObjectSet, context: string): string[] {
  const isOfRehearsal = (name: string) => REHEARSAL_LABEL in map(cluster.find('Namespace', '', name)?.metadata.labels);
  const bound = cluster.ofKind('PersistentVolume').filter(({ status }) => status?.phase === 'Bound');
  const namespaces = new Set<string>(bound.flatMap(({ spec }) => spec?.claimRef?.namespace ?? []));
  const ofOthers = [...namespaces].filter((name) => !isOfRehearsal(name));
  if (ofOthers.length === 0) return [];
  return [
    `--context ${context}: the cluster has bound volumes in other namespaces (${listed(ofOthers)}), and the pods of the rehearsal can connect to the servers there; if this is not a throwaway cluster, press Ctrl-C`,
  ];
}

/** The StorageClasses whose volumes stay when their PVCs are deleted. */
export function retainingClasses(plan: Plan, cluster: ObjectSet): string[] {
  const used = plan.versions.flatMap(({ applied }) => claimsIn(applied).map(({ claim }) => classOf(claim, cluster)));
  const retaining = used.filter((storageClass) => storageClass?.reclaimPolicy === 'Retain');
  return [...new Set(retaining.map(({ metadata }) => metadata.name))];
}

export function deleteCommand(context: string, namespaces: readonly string[]): string {
  return `kubectl --context ${shellWord(context)} delete namespace ${namespaces.map(shellWord).join(' ')}`;
}

function existingNamespace(cluster: ObjectSet, name: string, context: string): Refusal | undefined {
  const metadata = cluster.find('Namespace', '', name)?.metadata;
  if (metadata === undefined) return undefined;
  const where = `Namespace ${name}`;
  if (metadata.deletionTimestamp) {
    return { where, message: 'it is still being deleted', fix: 'try again when it is gone' };
  }
  if (REHEARSAL_LABEL in map(metadata.labels)) {
    const fix = `if that rehearsal has ended, run: ${deleteCommand(context, [name])}`;
    return { where, message: 'another rehearsal has created it', fix };
  }
  return {
    where,
    message: 'it exists in this cluster, and a rehearsal uses only namespaces that it has created',
    fix: 'use a throwaway cluster without it, or render the manifests for another namespace',
  };
}

/** The namespace for which the manifests were rendered may have the real server, which the new pods would join. */
function addressesOfOthers({ applied, leftOut }: Version, plan: Plan, cluster: ObjectSet): Refusal[] {
  const services = serviceNamesIn([...applied.objects, ...leftOut.map(({ object }) => object)]);
  const own = new Set(plan.namespaces.map(({ metadata }) => metadata.name));
  return addressesIn(applied.objects, services)
    .filter(({ namespace }) => !own.has(namespace) && cluster.find('Namespace', '', namespace))
    .map(({ service, namespace }) => ({
      where: `Service ${service}`,
      message: `the pods would connect to ${service}.${namespace}.svc, which may be a real server, because the namespace ${namespace} exists in this cluster`,
      fix: 'render the manifests and their addresses for a namespace that does not exist, or use a throwaway cluster without that one',
    }));
}

function storageRefusals({ applied }: Version, cluster: ObjectSet): Refusal[] {
  const classes = cluster.ofKind('StorageClass').map(({ metadata }) => metadata.name);
  const fix =
    classes.length > 0
      ? `pass --storage-class with a StorageClass of the cluster, which has ${enumerated(classes)}`
      : 'install a provisioner of volumes, or use a cluster that has one, as kind does';
  // A claim without any class is refused whatever the cluster has.
  const claims = claimsIn(applied).filter(({ claim }) => storageClassOf(claim) !== '');
  return claims.flatMap(({ claim, owner }): Refusal[] => {
    const [where, wanted, storageClass] = [titleOfObject(owner), storageClassOf(claim), classOf(claim, cluster)];
    if (storageClass === undefined) {
      const needed = wanted === undefined ? 'a default StorageClass' : `the StorageClass ${wanted}`;
      return [{ where, message: `it needs ${needed}, which the cluster does not have`, fix }];
    }
    const parameter = FIXED_PATH_PARAMETERS.find((name) => storageClass.parameters?.[name]);
    if (parameter !== undefined) {
      const message = `the StorageClass ${storageClass.metadata.name} has the parameter ${parameter}, so a new volume may be a directory with real data`;
      return [{ where, message, fix: 'pass --storage-class with a StorageClass that has no such parameter' }];
    }
    const volume = cluster.ofKind('PersistentVolume').find((each) => mayBind(each, storageClass, namespaceOf(owner)));
    if (volume === undefined) return [];
    return [
      {
        where,
        message: `its PVCs could bind the existing PersistentVolume ${volume.metadata.name}, which may hold real data`,
        fix: 'pass --storage-class with a StorageClass that has no unbound volumes, or use another cluster',
      },
    ];
  });
}

function classOf(claim: Json, cluster: ObjectSet): Json | undefined {
  const name = storageClassOf(claim);
  if (name !== undefined) return cluster.find('StorageClass', '', name);
  const isDefault = ({ metadata }: Json) =>
    DEFAULT_CLASS_ANNOTATIONS.some((key) => metadata.annotations?.[key] === 'true');
  // Among several default classes, the API server takes the newest.
  const byAge = (a: Json, b: Json) => String(a.metadata.creationTimestamp).localeCompare(b.metadata.creationTimestamp);
  return cluster.ofKind('StorageClass').filter(isDefault).sort(byAge).at(-1);
}

/** Kubernetes prefers a free volume of the class to a new one. A `claimRef` without a uid reserves it for a future PVC. */
function mayBind(volume: Json, storageClass: Json, namespace: string): boolean {
  const { claimRef } = map(volume.spec);
  if (claimRef) return !claimRef.uid && claimRef.namespace === namespace;
  return storageClassOf(volume) === storageClass.metadata.name;
}

function missingClasses({ applied }: Version, cluster: ObjectSet): Refusal[] {
  return workloadsIn(applied).flatMap((pods) =>
    referencesOf(pods)
      .filter(({ kind, name }) => ['PriorityClass', 'RuntimeClass'].includes(kind) && !cluster.find(kind, '', name))
      .map(({ kind, name }) => ({
        where: `${kind} ${name}`,
        message:
          'pods need it, but the cluster does not have it, and a rehearsal creates nothing outside its namespaces',
        fix: 'create it in the test cluster, or leave it out in a test variant of the manifests',
      })),
  );
}
