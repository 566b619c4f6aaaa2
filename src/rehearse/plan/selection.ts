// Decides which objects of the manifests a rehearsal applies.
import { DATABASES_COMPONENT } from '../../model/identity/added-databases';
import { APP_COMPONENT, APP_PART_OF, BIND_BACKUP_COMPONENT } from '../../model/identity/labels';
import { isEncrypted } from '../../model/objects/completion/replaced-values';
import { isOfServerClass } from '../../model/objects/declared';
import { helpersOf } from '../../model/objects/network/helper-connections';
import { ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { addedJobsOf } from '../../model/objects/ordering/added-jobs';
import { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { nameOf } from '../names';

/** The only kinds that are applied, with their API versions. None of them has an effect outside its namespace. */
const APPLIED_KINDS: ReadonlyMap<string, string> = new Map([
  ['ServiceAccount', 'v1'],
  ['Role', 'rbac.authorization.k8s.io/v1'],
  ['RoleBinding', 'rbac.authorization.k8s.io/v1'],
  ['LimitRange', 'v1'],
  ['Secret', 'v1'],
  ['ConfigMap', 'v1'],
  ['PersistentVolumeClaim', 'v1'],
  ['NetworkPolicy', 'networking.k8s.io/v1'],
  ['Service', 'v1'],
  ['PodDisruptionBudget', 'policy/v1'],
  ['StatefulSet', 'apps/v1'],
  ['Deployment', 'apps/v1'],
  ['Job', 'batch/v1'],
]);

export type LeftOutReason =
  | 'kind'
  | 'namespace'
  | 'job'
  | 'deployment'
  | 'suspended'
  | 'encrypted'
  | 'external-name'
  | 'external-access'
  | 'replication';

export interface LeftOut {
  readonly object: Json;
  readonly reason: LeftOutReason;
}

export interface Selection {
  /** In the order of `APPLIED_KINDS`, so that an object exists before the pods that need it. */
  readonly applied: readonly Json[];
  readonly leftOut: readonly LeftOut[];
}

/**
 * @param namespaces the namespaces of the StatefulSets
 * @param isWanted whether the user has asked for a Job or a Deployment
 */
export function select(
  objects: readonly Json[],
  namespaces: ReadonlySet<string>,
  isWanted: (workload: Json) => boolean,
): Selection {
  const ours = workloadsOfConstructs(new ObjectSet(objects));
  const runs = (workload: Json) => ours.has(workload) || isWanted(workload);
  const applied: Json[] = [];
  const leftOut: LeftOut[] = [];
  for (const object of objects) {
    const isCreatedFirst = isNamespace(object) && namespaces.has(nameOf(object).name);
    if (isCreatedFirst) continue;
    const reason = reasonToLeaveOut(object, namespaces, runs);
    if (reason === undefined) applied.push(object);
    else leftOut.push({ object, reason });
  }
  const kinds = [...APPLIED_KINDS.keys()];
  return { applied: applied.sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind)), leftOut };
}

export function hasAppliedKind(object: Json): boolean {
  const { kind, name } = nameOf(object);
  return name !== '' && APPLIED_KINDS.has(kind) && APPLIED_KINDS.get(kind) === object.apiVersion;
}

export function lacksNamespace(object: Json): boolean {
  return hasAppliedKind(object) && namespaceOf(object) === '';
}

export function isNamespace(object: Json): boolean {
  return object.kind === 'Namespace' && object.apiVersion === 'v1';
}

function reasonToLeaveOut(
  object: Json,
  namespaces: ReadonlySet<string>,
  runs: (workload: Json) => boolean,
): LeftOutReason | undefined {
  if (isNamespace(object)) return 'namespace';
  if (!hasAppliedKind(object)) return 'kind';
  if (!namespaces.has(namespaceOf(object))) return 'namespace';
  if (isEncrypted(object)) return 'encrypted';
  switch (object.kind) {
    case 'Service':
      return object.spec?.type === 'ExternalName' ? 'external-name' : undefined;
    case 'Deployment':
      return runs(object) ? undefined : 'deployment';
    case 'Job':
      if (!runs(object)) return 'job';
      return object.spec?.suspend === true ? 'suspended' : undefined;
    default:
      return undefined;
  }
}

/** The Jobs of `addJob()` and of the server classes, and the Deployments that serve the data of `restoreFrom`. */
function workloadsOfConstructs(all: ObjectSet): ReadonlySet<Json> {
  const added = addedJobsOf(all).filter(({ set }) => set !== undefined);
  const restores = helpersOf(all).filter(({ role }) => role === 'restore');
  const ofServers = all.ofKind('Job').filter((job) => isJobOfServerClass(new SetView(job, all)));
  return new Set([...[...added, ...restores].map(({ pods }) => pods.object), ...ofServers]);
}

function isJobOfServerClass({ all, namespace, templateLabels: labels }: SetView): boolean {
  const server = all.find('StatefulSet', namespace, String(labels[APP_PART_OF]));
  const hasOurRole = labels[APP_COMPONENT] === DATABASES_COMPONENT || labels[APP_COMPONENT] === BIND_BACKUP_COMPONENT;
  return hasOurRole && server !== undefined && isOfServerClass(new SetView(server, all));
}
