import { amountOf, written } from './quantity';
import { parseImage, isValidImage } from '../../facts/image';
import { needsTwoClusterIps } from '../../model/objects/network/services';
import { LAST_APPLIED } from '../../model/values/applied-size';
import { type Json, isMap, list, map, unquoted } from '../../model/values/json';
import { enabledSince } from '../../rules/fields/gated-fields';
import { KnownField, fieldsOf } from '../../rules/fields/known-fields';

type FieldsToFill = Record<string, any>;

/**
 * Returns a copy of an object as the API server would store it: with defaults, and without empty fields, status and
 * server-generated metadata. A manifest and its `kubectl get -o yaml` output give the same result.
 *
 * @param minor omits the fields that the API server of this minor version drops
 * @param drops called for each dropped field
 * @see kubernetes v1.37.3 pkg/apis/apps/v1/zz_generated.defaults.go (SetObjectDefaults_StatefulSet)
 */
export function filledIn(object: Json, minor?: number, drops?: () => void): Json {
  const { apiVersion, kind, status: _, ...declared } = map(object);
  // An object that is applied with an older API version, such as v1beta1, is stored as v1.
  const type = `${String(apiVersion).replace(/v[0-9]\w*$/, 'v1')}/${String(kind)}`;
  const filled = fieldsOf(type)
    ? struct({ ...declared, spec: map(declared.spec) }, type, { minor, drops, template: false })
    : (plain(declared) as FieldsToFill);
  if (type === 'v1/PersistentVolumeClaim' && isMap(filled.spec)) fillDataSources(filled.spec);
  const { labels, annotations } = map(filled.metadata);
  const { [LAST_APPLIED]: __, ...noted } = map(annotations);
  return { ...filled, metadata: { labels: map(labels), annotations: noted } };
}

/** Like `filledIn`, for a part of an object, such as a `PodSpec`. Equal quantities get the same spelling. */
export function filledPart(value: Json, type: string, minor?: number): Json {
  return struct(map(value), type, { minor, template: false });
}

/**
 * The API server copies `dataSource` and `dataSourceRef` into each other in a PVC, but not in a volume claim template.
 *
 * @see kubernetes v1.37.3 pkg/api/persistentvolumeclaim/util.go (NormalizeDataSources)
 */
function fillDataSources(spec: FieldsToFill): void {
  if (spec.dataSource) spec.dataSourceRef ??= spec.dataSource;
  else if (spec.dataSourceRef && !spec.dataSourceRef.namespace) spec.dataSource = spec.dataSourceRef;
}

interface Where {
  readonly minor?: number;
  readonly drops?: () => void;
  /** Whether the value is inside a pod template, whose content determines the revision. */
  readonly template: boolean;
}

function isDropped(of: KnownField | undefined, type: string, key: string, minor: number): boolean {
  return of === undefined || minor < of.since || minor >= of.until || minor < enabledSince(type, key);
}

/** `check` rejects quotes around such a number. The comparison reads what was meant, so that the repair changes nothing. */
function isCountOfPods(type: string, key: string): boolean {
  return key === 'replicas' || key === 'partition' || (key === 'start' && type === 'StatefulSetOrdinals');
}

function struct(value: FieldsToFill, type: string, where: Where): FieldsToFill {
  const fields = fieldsOf(type)!;
  const found: FieldsToFill = {};
  for (const key of Object.keys(value)) {
    const held = isCountOfPods(type, key) ? unquoted(value[key]) : value[key];
    if (held === null || held === undefined) continue;
    const of = fields.get(key);
    if (where.minor !== undefined && isDropped(of, type, key, where.minor)) {
      where.drops?.();
      continue;
    }
    const inside = type === 'PodTemplateSpec' ? { ...where, template: true } : where;
    const kept =
      of?.type === undefined
        ? plain(held, of && zeroValueOf(of))
        : of.list && Array.isArray(held)
          ? held.map((item) => (isMap(item) || item === null ? struct(map(item), of.type!, inside) : item))
          : !of.list && isMap(held)
            ? struct(held, of.type, inside)
            : held;
    if (!isLeftOut(kept, type, key, of?.type)) found[key] = kept;
  }
  quantities(found, type, where.template);
  DEFAULTS[type]?.(found);
  return found;
}

/** What the API server reads from a null in a list or map of this field. */
function zeroValueOf({ value }: KnownField): '' | 0 {
  return value === 'int32' || value === 'int64' ? 0 : '';
}

/** Structs that are serialized even when they are empty, so `{}` is the same as omitting them. */
const ALWAYS_THERE = new Set(['ObjectMeta', 'StatefulSetUpdateStrategy', 'VolumeResourceRequirements']);

/** Fields for which 0 or false is the same as omitting them, because their Go types are not pointers. */
const ZERO_IS_NOTHING = new Set([
  'minReadySeconds',
  'hostNetwork',
  'hostPID',
  'hostIPC',
  'stdin',
  'stdinOnce',
  'tty',
  'initialDelaySeconds',
  'timeoutSeconds',
  'periodSeconds',
  'successThreshold',
  'failureThreshold',
  'hostPort',
  'readOnly',
  'chapAuthDiscovery',
  'chapAuthSession',
  'sslEnabled',
  'healthCheckNodePort',
  'publishNotReadyAddresses',
  'nodePort',
]);
const POINTERS = new Set(['AzureDiskVolumeSource', 'CSIVolumeSource', 'ClientIPConfig']);

/** Fields that store '', because they are pointers or IntOrString in Go. Ambiguous names start with their type. */
const KEEPS_EMPTY = new Set([
  'storageClassName',
  'volumeAttributesClassName',
  'volumeMode',
  'apiGroup',
  'runtimeClassName',
  'initiatorName',
  'cachingMode',
  'recursiveReadOnly',
  'mountPropagation',
  'gmsaCredentialSpecName',
  'gmsaCredentialSpec',
  'runAsUserName',
  'localhostProfile',
  'supplementalGroupsPolicy',
  'fsGroupChangePolicy',
  'seLinuxChangePolicy',
  'preemptionPolicy',
  'nodeAffinityPolicy',
  'nodeTaintsPolicy',
  'resourceClaimName',
  'resourceClaimTemplateName',
  'hostnameOverride',
  'procMount',
  'AzureDiskVolumeSource fsType',
  'AzureDiskVolumeSource kind',
  'CSIVolumeSource fsType',
  'PodDNSConfigOption value',
  'Container restartPolicy',
  'ClusterTrustBundleProjection name',
  'ClusterTrustBundleProjection signerName',
  'HTTPGetAction port',
  'TCPSocketAction port',
]);

/**
 * Whether `omitempty` removes a value from the object that is stored and hashed.
 *
 * @see k8s.io/api v0.37.3 core/v1/types.go, apps/v1/types.go
 */
function isLeftOut(value: unknown, type: string, key: string, of: string | undefined): boolean {
  if (value === '') return !KEEPS_EMPTY.has(key) && !KEEPS_EMPTY.has(`${type} ${key}`);
  if (value === 0 || value === false) return ZERO_IS_NOTHING.has(key) && !POINTERS.has(type);
  if (Array.isArray(value)) return value.length === 0;
  if (!isMap(value) || Object.keys(value).length > 0) return false;
  return of === undefined || ALWAYS_THERE.has(of) || (of === 'ResourceRequirements' && type !== 'PodSpec');
}

/**
 * Copies a value with user-defined keys, such as labels. Empty values are kept, and only nulls are normalized.
 *
 * @param empty the replacement for null, where the API server expects strings or numbers
 */
function plain(value: unknown, empty?: '' | 0): unknown {
  if (Array.isArray(value)) {
    return value.map((item) => (item === null && empty !== undefined ? empty : plain(item, empty)));
  }
  if (!isMap(value)) return value;
  const kept = { ...value };
  for (const key of Object.keys(kept)) {
    const held = kept[key] === null ? empty : plain(kept[key], empty);
    if (held === undefined) delete kept[key];
    else kept[key] = held;
  }
  return kept;
}

const TYPES_WITH_QUANTITIES = new Set([
  'ResourceRequirements',
  'VolumeResourceRequirements',
  'PodSpec',
  'EmptyDirVolumeSource',
  'ResourceFieldSelector',
]);

function quantities(found: FieldsToFill, type: string, template: boolean): void {
  if (!TYPES_WITH_QUANTITIES.has(type)) return;
  const read = template ? written : amountOf;
  // `plain` has turned a null quantity into '', and the API server stores it as 0.
  const each = (held: unknown) =>
    Object.fromEntries(Object.entries(map(held)).map(([name, value]) => [name, read(value === '' ? '0' : value)]));
  for (const key of ['limits', 'requests']) {
    if (found[key] !== undefined && (type === 'ResourceRequirements' || type === 'VolumeResourceRequirements')) {
      found[key] = each(found[key]);
    }
  }
  if (type === 'PodSpec' && found.overhead !== undefined) found.overhead = each(found.overhead);
  if (type === 'EmptyDirVolumeSource' && found.sizeLimit !== undefined) found.sizeLimit = read(found.sizeLimit);
  if (type === 'ResourceFieldSelector') found.divisor = read(found.divisor ?? '0');
}

/** Returns a function that gives these defaults to the unset fields of a struct. */
const fill = (values: FieldsToFill) => (found: FieldsToFill) => {
  for (const key of Object.keys(values)) found[key] ??= values[key];
};

function container(found: FieldsToFill): void {
  fill({
    imagePullPolicy: pullPolicy(found.image),
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
  })(found);
}

/**
 * The default imagePullPolicy. An image without tag or digest means `latest`, and an invalid reference has no tag.
 *
 * @see kubernetes v1.37.3 pkg/util/parsers/parsers.go (ParseImageName)
 */
export function pullPolicy(value: unknown): string {
  const image = String(value ?? '');
  const { tag, digest } = parseImage(image);
  if (!isValidImage(image)) return 'IfNotPresent';
  return tag === 'latest' || (tag === '' && digest === '') ? 'Always' : 'IfNotPresent';
}

function claimTemplates(found: FieldsToFill): void {
  found.volumeClaimTemplates = list(found.volumeClaimTemplates).map((claim) => {
    const { name, labels, annotations } = map(claim?.metadata);
    return {
      metadata: { name, ...(labels && { labels }), ...(annotations && { annotations }) },
      spec: { volumeMode: 'Filesystem', ...map(claim?.spec) },
    };
  });
}

/** @see kubernetes v1.37.3 pkg/apis/apps/v1/defaults.go (SetDefaults_StatefulSet) */
function statefulSet(found: FieldsToFill): void {
  fill({ podManagementPolicy: 'OrderedReady', replicas: 1, revisionHistoryLimit: 10 })(found);
  found.ordinals = { start: 0, ...map(found.ordinals) };
  const { type = 'RollingUpdate', rollingUpdate } = map(found.updateStrategy);
  // Without `rollingUpdate`, the controller replaces the same pods in the same order as with the default values. Only a pod
  // that is deleted during a rollout differs, since it can then come back with the old template.
  found.updateStrategy =
    type === 'RollingUpdate'
      ? { type, rollingUpdate: { partition: 0, maxUnavailable: 1, ...map(rollingUpdate) } }
      : { ...map(found.updateStrategy) };
  found.template = { ...map(found.template), spec: found.template?.spec ?? struct({}, 'PodSpec', { template: true }) };
  found.persistentVolumeClaimRetentionPolicy = {
    whenDeleted: 'Retain',
    whenScaled: 'Retain',
    ...map(found.persistentVolumeClaimRetentionPolicy),
  };
  claimTemplates(found);
}

function podSpec(found: FieldsToFill): void {
  const account = found.serviceAccountName ?? found.serviceAccount;
  // The API server keeps `serviceAccount` equal to `serviceAccountName`, so only one is compared.
  delete found.serviceAccount;
  if (account !== undefined) found.serviceAccountName = account;
  fill({
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    securityContext: {},
    terminationGracePeriodSeconds: 30,
    schedulerName: 'default-scheduler',
  })(found);
}

function volume(found: FieldsToFill): void {
  if (Object.keys(found).every((key) => key === 'name')) found.emptyDir = {};
  if (found.image) found.image = { pullPolicy: pullPolicy(found.image.reference), ...found.image };
}

/** @see kubernetes v1.37.3 pkg/apis/core/v1/defaults.go (SetDefaults_Service) */
function service(found: FieldsToFill): void {
  fill({ sessionAffinity: 'None', type: 'ClusterIP' })(found);
  if (found.sessionAffinity === 'None') delete found.sessionAffinityConfig;
  if (found.sessionAffinity === 'ClientIP' && found.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined) {
    found.sessionAffinityConfig = { clientIP: { timeoutSeconds: 10800 } };
  }
  const outside = found.type === 'NodePort' || found.type === 'LoadBalancer';
  if (outside || list(found.externalIPs).length > 0) fill({ externalTrafficPolicy: 'Cluster' })(found);
  if (outside || found.type === 'ClusterIP') fill({ internalTrafficPolicy: 'Cluster' })(found);
  if (found.type === 'LoadBalancer') fill({ allocateLoadBalancerNodePorts: true })(found);
  // `clusterIP` is always the first item of `clusterIPs`.
  const [first] = list(found.clusterIPs);
  if (first !== undefined) found.clusterIP ??= first;
  const repeatsClusterIp = list(found.clusterIPs).length === 1 && first === found.clusterIP;
  // If the Service needs two addresses, a list of one says more than `clusterIP`: it leaves out the second.
  if (repeatsClusterIp && !needsTwoClusterIps(found)) delete found.clusterIPs;
}

function servicePort(found: FieldsToFill): void {
  fill({ protocol: 'TCP' })(found);
  if (found.targetPort === undefined || found.targetPort === 0) found.targetPort = found.port;
}

const MODE = fill({ defaultMode: 0o644 });

/** @see kubernetes v1.37.3 pkg/apis/core/v1/defaults.go and pkg/apis/apps/v1/zz_generated.defaults.go */
export const DEFAULTS: Readonly<Record<string, (found: FieldsToFill) => void>> = {
  StatefulSetSpec: statefulSet,
  PodSpec: podSpec,
  Container: container,
  EphemeralContainer: container,
  ContainerPort: fill({ protocol: 'TCP', containerPort: 0 }),
  Probe: fill({ timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 }),
  HTTPGetAction: fill({ path: '/', scheme: 'HTTP', port: 0 }),
  TCPSocketAction: fill({ port: 0 }),
  GRPCAction: fill({ service: '', port: 0 }),
  SleepAction: fill({ seconds: 0 }),
  ObjectFieldSelector: fill({ apiVersion: 'v1' }),
  FileKeySelector: fill({ optional: false }),
  Volume: volume,
  SecretVolumeSource: MODE,
  ConfigMapVolumeSource: MODE,
  DownwardAPIVolumeSource: MODE,
  ProjectedVolumeSource: MODE,
  ServiceAccountTokenProjection: fill({ expirationSeconds: 3600 }),
  HostPathVolumeSource: fill({ type: '' }),
  ISCSIVolumeSource: fill({ iscsiInterface: 'default', lun: 0 }),
  GCEPersistentDiskVolumeSource: fill({ partition: 0 }),
  AWSElasticBlockStoreVolumeSource: fill({ partition: 0 }),
  RBDVolumeSource: fill({ pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
  AzureDiskVolumeSource: fill({ cachingMode: 'ReadWrite', fsType: 'ext4', readOnly: false, kind: 'Shared' }),
  ScaleIOVolumeSource: fill({ storageMode: 'ThinProvisioned', fsType: 'xfs' }),
  PersistentVolumeClaimSpec: fill({ volumeMode: 'Filesystem' }),
  ServiceSpec: service,
  ServicePort: servicePort,
  // These fields are required, but an API server that does not validate pod templates stores Go's zero values.
  TopologySpreadConstraint: fill({ maxSkew: 0, topologyKey: '', whenUnsatisfiable: '' }),
  PreferredSchedulingTerm: fill({ weight: 0, preference: {} }),
  WeightedPodAffinityTerm: fill({ weight: 0, podAffinityTerm: { topologyKey: '' } }),
  PodAffinityTerm: fill({ topologyKey: '' }),
  PersistentVolumeClaimTemplate: fill({ spec: { volumeMode: 'Filesystem' } }),
};
