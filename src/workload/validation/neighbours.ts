import { ApiObject, Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { SYNC_HOOK, SYNC_WAVE } from '../../model/objects/ordering/sync-waves';
import { isSecretMaker } from '../../model/objects/ordering/waits';
import { isHashedJob } from '../parts/hashed-job';
import { type ObjectsOf, remainingObjects, isChecked } from '../synth/checked-construct';
import { attempt, plain } from '../synth/plain';

/** An object in the same chart that is not one of the checked objects. The rules read it as context. */
export interface Neighbour {
  readonly json: any;
  readonly path: string;
}

/** Kinds that the rules read, and that render without side effects. */
const PLAIN = new Set([
  'Service',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
  'ScaledObject',
  'ServiceMonitor',
  'PersistentVolume',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'StorageClass',
  'Namespace',
  'ConfigMap',
  'Secret',
  'ServiceAccount',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
]);
/** Kinds with pods. Rendering those of cdk8s-plus can change them, so only their labels are read. */
const WITH_PODS = new Set([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
  'Pod',
]);

/** The properties that can be read without rendering, from a workload of any cdk8s-plus version. */
interface PlusWorkload {
  readonly podMetadata: { toJson(): any };
  readonly matchLabels?: { [key: string]: string };
  readonly matchExpressions?: any[];
  readonly replicas?: number;
}

/** Collects the other objects of a chart that the rules need. Nested charts are skipped. */
export function neighbours(chart: Chart, objectsOf: ObjectsOf = remainingObjects): Neighbour[] {
  const found: Neighbour[] = [];
  const visit = (children: readonly IConstruct[]) => {
    for (const child of children) {
      if (Chart.isChart(child)) continue;
      if (ApiObject.isApiObject(child) && !('_render' in child)) {
        const json = attempt(() => seen(child));
        if (json !== undefined) found.push({ json, path: child.node.path });
      }
      const below = child.node.children;
      // Skip a workload whose only children are its own objects, which is the usual case.
      const own = isChecked(child) && !('_render' in child) ? objectsOf(child).length : 0;
      if (below.length > own) visit(below);
    }
  };
  visit(chart.node.children);
  return found;
}

function seen(object: ApiObject): any {
  if (object.kind === 'Secret') return withUnset(object.toJson(), 'stringData', object.node.scope);
  if (object.kind === 'ConfigMap') return withUnset(object.toJson(), 'data', object.node.scope);
  if (PLAIN.has(object.kind)) return object.toJson();
  if (isSecretMaker(object.apiGroup, object.kind)) return secretMakerOutline(object.toJson());
  if (!WITH_PODS.has(object.kind)) return undefined;
  const { scope } = object.node;
  // A Job of `addJob()` is a child of its workload, but has pods of its own.
  const isOfPlus = scope && 'podMetadata' in scope && !isHashedJob(object);
  return isOfPlus ? outline(object, scope as unknown as PlusWorkload) : object.toJson();
}

/**
 * Restores the undefined keys of a Secret or ConfigMap. Without them, it could look like an empty object that is filled
 * later.
 */
function withUnset(json: any, field: 'data' | 'stringData', scope?: IConstruct): any {
  const properties: Record<string, unknown> = (scope as any)?.[field] ?? {};
  const unset = Object.keys(properties).filter((key) => properties[key] === undefined);
  return unset.length === 0
    ? json
    : { ...json, [field]: { ...Object.fromEntries(unset.map((key) => [key, undefined])), ...json[field] } };
}

/** A minimal manifest of a custom resource that creates a Secret, with only its metadata and the names that it refers to. */
function secretMakerOutline({ apiVersion, kind, metadata, spec }: any): any {
  const { secretName, dnsNames, ipAddresses, target } = spec ?? {};
  const names = { secretName, dnsNames, ipAddresses, target: { name: target?.name } };
  return plain({ apiVersion, kind, metadata, spec: names }, true);
}

/** A minimal manifest of a cdk8s-plus workload, with only its name, sync wave, replicas, selector and pod labels. */
function outline(object: ApiObject, { podMetadata, matchLabels, matchExpressions, replicas }: PlusWorkload): any {
  const { apiVersion, kind, name } = object;
  const { labels } = podMetadata.toJson() ?? {};
  const template = { metadata: { labels } };
  const selector = { matchLabels, matchExpressions };
  const specs: Record<string, object> = {
    Pod: {},
    Job: { template },
    CronJob: { jobTemplate: { spec: { template } } },
  };
  const spec = specs[kind] ?? { replicas, selector, template };
  const { [SYNC_WAVE]: wave, [SYNC_HOOK]: hook } = object.metadata.toJson()?.annotations ?? {};
  const metadata = {
    name,
    namespace: object.metadata.namespace,
    labels: kind === 'Pod' ? labels : undefined,
    annotations: (wave ?? hook) === undefined ? undefined : { [SYNC_WAVE]: wave, [SYNC_HOOK]: hook },
  };
  return plain({ apiVersion, kind, metadata, spec }, true);
}
