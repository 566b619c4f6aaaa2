import { filledFields, filledLabels } from './controllers';
import { isSame } from '../diff/changes/differences';
import { DEFAULTS, filledIn } from '../diff/changes/filled-in';
import { isLive, lastApplied } from '../diff/changes/kept';
import { written } from '../diff/changes/quantity';
import { LAST_APPLIED } from '../model/values/applied-size';
import { Json, isMap, list, map } from '../model/values/json';
import { fieldsOf } from '../rules/fields/known-fields';
import { compact } from '../workload/values/compact';

const SERVER_METADATA = [
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
  'selfLink',
];
const CONTROLLER_ANNOTATION =
  /^(deployment\.kubernetes\.io\/|deprecated\.daemonset\.|pv\.kubernetes\.io\/bind|pv\.kubernetes\.io\/bound|volume\.(beta\.)?kubernetes\.io\/(storage-provisioner|selected-node)|cloud\.google\.com\/neg-status)/;
const STRATEGY_DEFAULTS = {
  type: 'RollingUpdate',
  partition: 0,
  maxUnavailable: 1,
  whenDeleted: 'Retain',
  whenScaled: 'Retain',
};

/**
 * Strips an object of its status and of everything that the API server fills in. A manifest and its live copy from
 * `kubectl get` give the same result, and two objects with the same result are stored identically.
 */
export function essentials(object: Json): Json {
  const { apiVersion, kind, metadata: _, status: __, ...body } = withoutNulls(object);
  if (kind === 'ConfigMap' && body.data) body.data = texts(object.data);
  return compact({ apiVersion, kind, metadata: metadataOf(object), ...body, spec: specOf(object) ?? body.spec });
}

/** A mapping without some keys; undefined if nothing is left. */
export function omit(object: Json, keys: readonly string[]): Record<string, Json> | undefined {
  const entries = Object.entries(map(object)).filter(([key]) => !keys.includes(key));
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function metadataOf(object: Json): Json {
  const { name, namespace, labels, annotations, finalizers, ownerReferences, ...rest } = map(object.metadata);
  const ofControllers = isLive(object)
    ? Object.keys(map(annotations)).filter((key) => CONTROLLER_ANNOTATION.test(key))
    : [];
  return compact({
    name,
    namespace: namespace || undefined,
    labels: omit(texts(labels), filledLabels(object)),
    annotations: omit(texts(annotations), [LAST_APPLIED, ...ofControllers]),
    finalizers: isLive(object) || list(finalizers).length === 0 ? undefined : finalizers,
    ownerReferences: list(ownerReferences).length === 0 ? undefined : ownerReferences,
    ...omit(withoutNulls(rest), SERVER_METADATA),
  });
}

/** The spec without the API server's defaults; undefined for a kind whose defaults are not known. */
function specOf(object: Json): Json {
  switch (`${object.apiVersion}/${object.kind}`) {
    case 'apps/v1/StatefulSet':
      return setSpec(object);
    case 'v1/Service':
      return serviceSpec(object);
    case 'policy/v1/PodDisruptionBudget':
      return filledIn(object).spec;
    case 'apps/v1/Deployment':
    case 'apps/v1/DaemonSet':
    case 'batch/v1/Job':
      return { ...chosenSpec(object), template: podTemplate(object.spec?.template, filledLabels(object)) };
    case 'batch/v1/CronJob':
      return { ...chosenSpec(object), jobTemplate: jobTemplate(object.spec?.jobTemplate) };
    default:
      return undefined;
  }
}

function chosenSpec(object: Json): Json {
  return omit(withoutNulls(object.spec), filledFields(object));
}

function jobTemplate(given: Json): Json {
  const { metadata, spec } = map(withoutNulls(given));
  return compact({ metadata: omit(metadata, []), spec: { ...spec, template: podTemplate(given?.spec?.template, []) } });
}

/** Strips the defaults from a pod template. They are the same for every kind, so this reuses the StatefulSet code. */
function podTemplate(given: Json, serverLabels: readonly string[]): Json {
  const { metadata, spec } = setSpec({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    spec: { template: given },
  }).template;
  return compact({ metadata: compact({ ...metadata, labels: omit(metadata?.labels, serverLabels) }), spec });
}

function setSpec(set: Json): Json {
  const spec = withoutDefaults(filledIn(set).spec, 'StatefulSetSpec');
  const declared = list(set.spec?.volumeClaimTemplates);
  return compact({
    ...spec,
    // Do not default to 1: without `replicas`, an apply keeps the current number of pods.
    replicas: set.spec?.replicas ?? undefined,
    updateStrategy: withoutStrategyDefaults(spec.updateStrategy),
    persistentVolumeClaimRetentionPolicy: withoutStrategyDefaults(spec.persistentVolumeClaimRetentionPolicy),
    volumeClaimTemplates: spec.volumeClaimTemplates?.map((claim: Json, i: number) => claimTemplate(claim, declared[i])),
  });
}

/** Keeps all metadata of a volume claim template, because it is immutable, and keeps sizes in their original units. */
function claimTemplate({ metadata, spec }: Json, declared: Json): Json {
  const sizes = (bound: string) =>
    Object.fromEntries(
      Object.entries(map(declared.spec.resources[bound])).map(([name, size]) => [name, written(size)]),
    );
  const resources =
    spec.resources && Object.fromEntries(Object.keys(spec.resources).map((bound) => [bound, sizes(bound)]));
  const others = Object.entries(map(declared?.metadata)).filter(
    ([key, value]) => value && key !== 'labels' && key !== 'annotations',
  );
  return { metadata: { ...Object.fromEntries(others), ...metadata }, spec: compact({ ...spec, resources }) };
}

function withoutStrategyDefaults(value: Json): Json {
  if (!isMap(value)) return value;
  const chosen = Object.entries(value).filter(([key, held]) => map(STRATEGY_DEFAULTS)[key] !== held);
  return compact(Object.fromEntries(chosen.map(([key, held]) => [key, withoutStrategyDefaults(held)])));
}

function serviceSpec(service: Json): Json {
  const spec = withoutDefaults(filledIn(service).spec, 'ServiceSpec');
  if (!isLive(service)) return spec;
  const allocated = ['clusterIPs', 'healthCheckNodePort'];
  if (spec.clusterIP !== 'None') allocated.push('clusterIP');
  if (spec.ipFamilyPolicy === 'SingleStack') allocated.push('ipFamilyPolicy', 'ipFamilies');
  const applied = map(lastApplied(service)?.spec);
  return (
    omit(
      spec,
      allocated.filter((key) => !applied[key]),
    ) ?? {}
  );
}

/** Drops every field that the server would fill in with the same value. */
function withoutDefaults(filled: Json, type: string): Json {
  if (Array.isArray(filled)) return filled.map((item) => withoutDefaults(item, type));
  if (!isMap(filled)) return filled;
  const chosen = Object.entries(filled).filter(([key]) => !isDefault(filled, type, key));
  return Object.fromEntries(
    chosen.map(([key, value]) => {
      const inner = fieldsOf(type)?.get(key)?.type;
      return [key, inner === undefined ? value : withoutDefaults(value, inner)];
    }),
  );
}

function isDefault(filled: Json, type: string, key: string): boolean {
  if (type === 'ResourceFieldSelector') return key === 'divisor' && filled.divisor === '0';
  // Keep `emptyDir: {}`. It is the default source of a volume, but people always write it out.
  if (DEFAULTS[type] === undefined || type === 'Volume') return false;
  const { [key]: value, ...others } = filled;
  DEFAULTS[type](others);
  return isSame(value, others[key]);
}

/** Replaces null values in a string map with empty strings, as the API server does. */
function texts(mapping: Json): Json {
  return Object.fromEntries(Object.entries(map(mapping)).map(([key, value]) => [key, value ?? '']));
}

/** Removes null fields recursively, because null is equivalent to an absent field. */
function withoutNulls(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (!isMap(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, held]) => held !== null && held !== undefined)
      .map(([key, held]) => [key, withoutNulls(held)]),
  );
}
