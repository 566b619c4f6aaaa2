// Reads the objects that the cluster has returned.
import { hasCondition } from '../../model/objects/conditions';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, list, map } from '../../model/values/json';
import { selects } from '../../model/values/selector';
import type { ObjectName } from '../names';

/** The resources that the checks read from each namespace. */
export const LIVE_RESOURCES = [
  'statefulsets.apps',
  'deployments.apps',
  'pods',
  'persistentvolumeclaims',
  'jobs.batch',
  'endpointslices.discovery.k8s.io',
  'events',
];

/** Something that is not as the manifests declare it. */
export interface Problem {
  readonly object: ObjectName;
  /** A sentence about the object that does not repeat its name, such as `is not ready`. It quotes no values. */
  readonly message: string;
  readonly fix?: string;
  /** Whether the test cluster or the options are at fault, so that the problem says nothing about the server. */
  readonly isOfSetup?: boolean;
  /** For a state that every healthy server goes through: how many seconds of it are no sign of a fault. */
  readonly usualSeconds?: number;
  /** What a program has printed, which may contain secrets. */
  readonly output?: { readonly title: string; readonly text: string };
}

export function liveObject(live: ObjectSet, { kind, namespace, name }: ObjectName): Json | undefined {
  return live.find(kind, namespace, name);
}

export function isStopping(object: Json): boolean {
  return Boolean(object?.metadata?.deletionTimestamp);
}

export function isReady(pod: Json): boolean {
  return hasCondition(pod, 'Ready') && !isStopping(pod);
}

/** The statuses of a pod's init containers and containers. */
export function containerStatuses(pod: Json): Json[] {
  return [...list(pod.status?.initContainerStatuses), ...list(pod.status?.containerStatuses)];
}

export function claimNamesOf(pod: Json): string[] {
  return list(pod.spec?.volumes).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []);
}

/** The pods of a StatefulSet, a Job or a Deployment, the oldest first. */
export function podsOf(live: ObjectSet, owner: ObjectName): Json[] {
  const isOwner = ({ kind, name }: Json) => kind === owner.kind && name === owner.name;
  // The pods of a Deployment are owned by its ReplicaSets.
  const selector = owner.kind === 'Deployment' ? liveObject(live, owner)?.spec?.selector : undefined;
  const belongs = ({ labels, ownerReferences }: Json) =>
    list(ownerReferences).some(
      selector ? ({ kind }) => kind === 'ReplicaSet' && selects(selector, map(labels)) : isOwner,
    );
  return live
    .ofKind('Pod')
    .filter(({ metadata }) => metadata.namespace === owner.namespace && belongs(metadata))
    .sort((a, b) => String(a.metadata.creationTimestamp).localeCompare(b.metadata.creationTimestamp));
}

/** The events of an object, the oldest first. An earlier pod of the same name has another uid. */
export function eventsOf(live: ObjectSet, object: Json): Json[] {
  const timeOf = (event: Json) => String(event.lastTimestamp ?? event.eventTime);
  return live
    .ofKind('Event')
    .filter(({ involvedObject }) => involvedObject?.uid === object.metadata.uid)
    .sort((a, b) => timeOf(a).localeCompare(timeOf(b)));
}
