import * as kplus from 'cdk8s-plus-28';
import { containerSecurity } from './security-context';
import { POD_INDEX_LABEL, POD_INDEX_MINOR, POD_NAME_ENV, POD_ORDINAL_ENV } from '../../model/identity/labels';
import { isMap } from '../../model/values/json';
import { compact, nonEmpty } from '../values/compact';
import type { DefaultsLevel } from '../values/defaults-level';
import type * as kube from '../values/kubernetes';
import { quantity } from '../values/quantity';
import { restoreSpellings } from '../values/spelled-size';

/** The props that the user passed for a container. Fields that they do not set are not rendered. */
export interface DeclaredContainer {
  readonly props: kplus.ContainerProps;
}

/** Fields of a container that cdk8s-plus does not know. */
export interface ContainerExtras {
  readonly terminationMessagePath?: string;
  readonly terminationMessagePolicy?: string;
  readonly probePortNames?: boolean;
  readonly seLinuxOptions?: kube.SecurityContext['seLinuxOptions'];
}

export interface ContainerToRender {
  /** The container as cdk8s-plus renders it. */
  readonly json: kube.Container;
  readonly declared?: DeclaredContainer;
  readonly extras: ContainerExtras;
  readonly devices: readonly kube.VolumeDevice[];
}

type PodProps = kplus.AbstractPodProps & Pick<kube.PodSpec, 'enableServiceLinks' | 'shareProcessNamespace'>;
type OptionalPodField = Exclude<keyof kube.PodSpec, 'containers'>;

export interface PodInput {
  /** The pod spec as cdk8s-plus renders it. */
  readonly json: kube.PodSpec;
  readonly props: PodProps;
  readonly level: DefaultsLevel;
  readonly identityEnv: boolean;
  readonly minor: number;
  readonly securityContext?: kube.PodSecurityContext;
  /** Names of the volume claim templates. Their placeholder volumes are not rendered. */
  readonly claims: ReadonlySet<string>;
  /** The volumes of the `shadowedVolume` option, which are rendered under the name of a volume claim template. */
  readonly shadowed: readonly kube.Volume[];
  /** Names of the volumes that were declared on the pod, in order. */
  readonly volumeNames: readonly string[];
  readonly containers: readonly ContainerToRender[];
  readonly initContainers: readonly ContainerToRender[];
  readonly enableServiceLinks?: boolean;
  readonly topologySpreadConstraints: readonly kube.TopologySpreadConstraint[];
  /** Further fields of the pod spec, as they are in the manifest. */
  readonly fields: Partial<kube.PodSpec>;
}

/**
 * Fields that cdk8s-plus always writes, with their Kubernetes defaults. They are omitted unless the user has set them.
 */
const IMPLIED: ReadonlyArray<readonly [field: OptionalPodField, implied: unknown, said: (props: PodProps) => unknown]> =
  [
    ['restartPolicy', 'Always', (p) => p.restartPolicy],
    ['dnsPolicy', 'ClusterFirst', (p) => p.dns?.policy],
    ['hostNetwork', false, (p) => p.hostNetwork],
    ['setHostnameAsFQDN', false, (p) => p.dns?.hostnameAsFQDN],
    ['shareProcessNamespace', false, (p) => p.shareProcessNamespace],
    ['enableServiceLinks', true, (p) => p.enableServiceLinks],
    ['terminationGracePeriodSeconds', 30, (p) => p.terminationGracePeriod],
  ];

/** Builds the pod spec from the user's declaration and our `PodDefaults`, without the defaults of cdk8s-plus. */
export function podSpec(input: PodInput): kube.PodSpec {
  const { json, props } = input;
  // `json` was created for this call, so it is changed in place. Setting a field to undefined omits it, and is faster
  // than deleting it.
  const spec: kube.PodSpec = Object.assign(json, input.fields);
  for (const [field, implied, said] of IMPLIED) {
    if (spec[field] === implied && said(props) === undefined) spec[field] = undefined;
  }
  if (props.automountServiceAccountToken === undefined && input.level === 'none') {
    spec.automountServiceAccountToken = undefined;
  }
  if (input.enableServiceLinks !== undefined) spec.enableServiceLinks = input.enableServiceLinks;
  if (spec.affinity) spec.affinity = withoutEveryNamespace(spec.affinity);
  spec.securityContext = input.securityContext;
  spec.containers = input.containers.map((c) => container(c, input));
  spec.initContainers = nonEmpty(input.initContainers.map((c) => container(c, input)));
  spec.topologySpreadConstraints = nonEmpty(input.topologySpreadConstraints);
  if (spec.volumes || input.shadowed.length > 0) spec.volumes = nonEmpty(volumes(spec.volumes ?? [], input));
  return spec;
}

/** Lists the declared volumes in order, then those that are only mounted. The StatefulSet controller adds the PVCs. */
function volumes(rendered: readonly kube.Volume[], { claims, shadowed, volumeNames }: PodInput): kube.Volume[] {
  const place = (volume: kube.Volume) =>
    volumeNames.includes(volume.name) ? volumeNames.indexOf(volume.name) : volumeNames.length;
  const kept = rendered.flatMap((volume) =>
    claims.has(volume.name) ? shadowed.filter(({ name }) => name === volume.name) : volume,
  );
  const unmounted = shadowed.filter((volume) => !kept.includes(volume));
  return [...kept, ...unmounted].sort((a, b) => place(a) - place(b));
}

/**
 * cdk8s-plus renders an empty namespaceSelector beside a list of namespaces, and an empty one selects every namespace.
 */
function withoutEveryNamespace<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withoutEveryNamespace) as T;
  if (!isMap(value)) return value;
  const entries = Object.entries(value).map(([key, item]) => [key, withoutEveryNamespace(item)] as const);
  const every =
    Array.isArray(value.namespaces) &&
    value.namespaces.length > 0 &&
    Object.keys(value.namespaceSelector ?? { x: 1 }).length === 0;
  return Object.fromEntries(every ? entries.filter(([key]) => key !== 'namespaceSelector') : entries) as T;
}

/** Renders a container that is not a member's. It has only the fields that `props` sets. */
export function standaloneContainer(json: kube.Container, props: kplus.ContainerProps): kube.Container {
  return container(
    { json, declared: { props }, extras: {}, devices: [] },
    { level: 'none', identityEnv: false, minor: 0 },
  );
}

function container(
  { json, declared, extras, devices }: ContainerToRender,
  input: Pick<PodInput, 'level' | 'identityEnv' | 'minor'>,
): kube.Container {
  const result = json;
  if (declared) {
    const { props } = declared;
    if (props.imagePullPolicy === undefined) result.imagePullPolicy = undefined;
    if (props.startup === undefined) result.startupProbe = undefined;
    result.securityContext = containerSecurity(json.securityContext ?? {}, props.securityContext, input.level);
  }
  if (json.resources) {
    result.resources = compact<kube.ResourceRequirements>({
      limits: sized(json.resources.limits),
      requests: sized(json.resources.requests),
    });
  }
  if (result.resources && declared?.props.resources) restoreSpellings(result.resources, declared.props.resources);
  if (extras.seLinuxOptions) {
    result.securityContext = { ...result.securityContext, seLinuxOptions: { ...extras.seLinuxOptions } };
  }
  if (input.identityEnv) result.env = identityEnv(json.env ?? [], input.minor);
  if (devices.length > 0) result.volumeDevices = devices;
  if (extras.terminationMessagePath !== undefined) result.terminationMessagePath = extras.terminationMessagePath;
  if (extras.terminationMessagePolicy !== undefined) result.terminationMessagePolicy = extras.terminationMessagePolicy;
  return extras.probePortNames ? withPortNames(result) : result;
}

/** Rewrites memory in the largest whole unit, such as `2Gi`. cdk8s-plus always writes Mi. */
function sized(amounts?: kube.ResourceList): kube.ResourceList | undefined {
  const mebibytes = /^([0-9]+)Mi$/.exec(String(amounts?.memory));
  return mebibytes ? { ...amounts, memory: quantity(Number(mebibytes[1]) * 1024) } : amounts;
}

/** Puts POD_NAME and POD_ORDINAL first, so that the user's variables can refer to them, as in `$(POD_NAME)`. */
function identityEnv(declared: readonly kube.EnvVar[], minor: number): kube.EnvVar[] {
  const ours: kube.EnvVar[] = [{ name: POD_NAME_ENV, valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
  if (minor >= POD_INDEX_MINOR) {
    ours.push({
      name: POD_ORDINAL_ENV,
      valueFrom: { fieldRef: { fieldPath: `metadata.labels['${POD_INDEX_LABEL}']` } },
    });
  }
  if (declared.length === 0) return ours;
  const known = new Set(declared.map((e) => e.name));
  const own = (e: kube.EnvVar) => e.name === POD_NAME_ENV || e.name === POD_ORDINAL_ENV;
  return [...ours.filter((e) => !known.has(e.name)), ...declared.filter(own), ...declared.filter((e) => !own(e))];
}

/** Replaces the port numbers in probes and hooks with the names of those container ports. */
function withPortNames(json: kube.Container): kube.Container {
  const names = new Map<number | string, string | undefined>(
    (json.ports ?? []).filter((p) => p.name).map((p) => [p.containerPort, p.name]),
  );
  const named = (handler?: kube.Handler): kube.Handler | undefined => {
    if (!handler) return handler;
    const result = { ...handler };
    for (const kind of ['httpGet', 'tcpSocket'] as const) {
      const action = result[kind];
      const name = action && names.get(action.port);
      if (name) result[kind] = { ...action, port: name };
    }
    return result;
  };
  const result = { ...json };
  for (const probe of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    if (json[probe]) result[probe] = named(json[probe]);
  }
  if (json.lifecycle) {
    result.lifecycle = compact<kube.Lifecycle>({
      postStart: named(json.lifecycle.postStart),
      preStop: named(json.lifecycle.preStop),
    });
  }
  return result;
}
