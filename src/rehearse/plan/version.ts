import { type ExpectedService, expectedServices } from './expected-services';
import { type ExpectedSet, expectedSets } from './expected-set';
import { type MissingObjects, missingObjects } from './missing-objects';
import { type LeftOut, hasAppliedKind, isNamespace, lacksNamespace, select } from './selection';
import {
  claimTemplatesOf,
  hasExternalAccess,
  removeExternalAccess,
  removeReplication,
  replicationAnnotations,
  setStorageClass,
  testCopyOf,
} from './test-copy';
import { ObjectSet, identityOf, namespaceOf } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { otherPodTemplates } from '../../model/objects/workloads';
import type { Json } from '../../model/values/json';
import { type ObjectName, nameOf } from '../names';

export interface VersionOptions {
  /** The objects of `--with`. */
  readonly supplied: readonly Json[];
  /** The namespace for objects that have none. */
  readonly newNamespace: string;
  /** The names of further Jobs and Deployments to run. */
  readonly jobs: readonly string[];
  readonly deployments: readonly string[];
  readonly storageClass?: string;
}

/** One version of the manifests, as a rehearsal applies it. */
export interface Version extends MissingObjects {
  /** The namespaces of the StatefulSets, with the labels and annotations that the manifests give them. */
  readonly namespaces: readonly Json[];
  readonly applied: ObjectSet;
  readonly leftOut: readonly LeftOut[];
  readonly sets: readonly ExpectedSet[];
  readonly services: readonly ExpectedService[];
  /** The Deployments that the user has asked for. */
  readonly deployments: readonly ObjectName[];
}

export function versionOf(input: readonly Json[], options: VersionOptions): Version {
  const placed = input.map((object) => placedIn(object, options.newNamespace));
  const names = namespacesOfSets(placed);
  const supplied = options.supplied.flatMap((object) => placedInEach(object, names));
  const objects = [...withoutReplaced(placed, supplied), ...supplied];

  const isWanted = (workload: Json) =>
    supplied.includes(workload) ||
    (workload.kind === 'Job' ? options.jobs : options.deployments).includes(workload.metadata.name);
  const selection = select(objects, new Set([...names, ...namespacesOfSets(supplied)]), isWanted);

  const copies = selection.applied.map(testCopyOf);
  const exposed = copies.filter(hasExternalAccess);
  exposed.forEach(removeExternalAccess);
  const replicated = copies.filter((copy) => replicationAnnotations(copy).length > 0);
  replicated.forEach(removeReplication);
  const all = new ObjectSet(objects);
  // No autoscaler runs, so the number of pods is written down.
  for (const set of all.sets.filter(({ replicasWritten }) => !replicasWritten)) {
    const copy = copies[selection.applied.indexOf(set.object)];
    if (copy) copy.spec = { ...copy.spec, replicas: set.replicas };
  }
  const applied = new ObjectSet(copies);
  const { storageClass } = options;
  if (storageClass !== undefined) claimsIn(applied).forEach(({ claim }) => setStorageClass(claim, storageClass));

  const sets = expectedSets(applied);
  const wanted = (kind: string) =>
    selection.applied.filter((object) => object.kind === kind && isWanted(object)).map(nameOf);
  return {
    namespaces: namespacesOfSets(copies).map((name) => namespaceNamed(name, objects)),
    applied,
    leftOut: [
      ...selection.leftOut,
      ...exposed.map((object): LeftOut => ({ object, reason: 'external-access' })),
      ...replicated.map((object): LeftOut => ({ object, reason: 'replication' })),
    ],
    sets,
    services: expectedServices(sets, all),
    deployments: wanted('Deployment'),
    ...missingObjects(workloadsIn(applied), applied, wanted('Job')),
  };
}

/** The StatefulSets, Jobs and Deployments. */
export function workloadsIn(all: ObjectSet): SetView[] {
  return [...all.sets, ...otherPodTemplates(all)];
}

/** The PVCs and the volume claim templates, each with the object that declares it. */
export function claimsIn(all: ObjectSet): Array<{ readonly claim: Json; readonly owner: Json }> {
  return [
    ...all.ofKind('PersistentVolumeClaim').map((claim) => ({ claim, owner: claim })),
    ...workloadsIn(all).flatMap((pods) => claimTemplatesOf(pods).map((claim) => ({ claim, owner: pods.object }))),
  ];
}

function namespacesOfSets(objects: readonly Json[]): string[] {
  const sets = objects.filter((object) => object.kind === 'StatefulSet' && hasAppliedKind(object));
  return [...new Set(sets.map(namespaceOf))];
}

function placedIn(object: Json, namespace: string): Json {
  return lacksNamespace(object) ? { ...object, metadata: { ...object.metadata, namespace } } : object;
}

/** `kubectl create secret --dry-run` writes no namespace, and its Secret is meant for the StatefulSets. */
function placedInEach(object: Json, namespaces: readonly string[]): Json[] {
  return lacksNamespace(object) ? namespaces.map((namespace) => placedIn(object, namespace)) : [object];
}

function withoutReplaced(objects: readonly Json[], supplied: readonly Json[]): Json[] {
  const replaced = new Set(supplied.flatMap((object) => identityOf(object) ?? []));
  return objects.filter((object) => !replaced.has(identityOf(object) ?? ''));
}

function namespaceNamed(name: string, objects: readonly Json[]): Json {
  const { labels, annotations } =
    objects.find((each) => isNamespace(each) && nameOf(each).name === name)?.metadata ?? {};
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels, annotations } };
}
