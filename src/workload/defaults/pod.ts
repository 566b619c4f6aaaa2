import type { IConstruct } from 'constructs';
import { pinned } from './images';
import { type Defaults, NO_DEFAULTS, mergedTolerations } from './scopes';
import { parseQuantity } from '../../model/values/quantity';
import { compact, nonEmpty } from '../values/compact';
import type * as kube from '../values/kubernetes';
import { quantity } from '../values/quantity';
import { writtenSize } from '../values/spelled-size';

/** The names of the volumes that are added for `/tmp` start with this. */
export const TMP_PREFIX = 'tmp-';
const LONGEST_VOLUME_NAME = 63;

/** What the defaults need to know about the construct that owns a pod. */
export interface PodWithDefaults {
  readonly scope: IConstruct;
  readonly defaults: Defaults;
  /** The KiB that the `emptyDir` with this name may have to hold. Only server classes know that. */
  readonly roomOf?: (volume: string) => number;
}

/** Fills in the fields of a pod spec that have a default and that the declaration has left open. */
export function withPlatformDefaults(spec: kube.PodSpec, pod: PodWithDefaults): kube.PodSpec {
  const { scope, defaults } = pod;
  if (defaults === NO_DEFAULTS) return spec;
  const placed = withPlacement(spec, defaults);
  const pulled = mapContainers(withPullSecrets(placed, defaults), (container) => ({
    ...container,
    image: pinned(scope, container.image!, defaults.imageDigests),
  }));
  const protectedRoot = defaults.readOnlyRootFilesystem ? withReadOnlyRoot(pulled) : pulled;
  return withRoomOnNode(withSizeLimits(protectedRoot, pod), pod);
}

function withPlacement(spec: kube.PodSpec, defaults: Defaults): kube.PodSpec {
  return {
    ...spec,
    nodeSelector: compact({ ...defaults.nodeSelector, ...spec.nodeSelector }) ?? spec.nodeSelector,
    tolerations: nonEmpty(mergedTolerations(spec.tolerations, defaults.tolerations)) ?? spec.tolerations,
    priorityClassName: spec.priorityClassName ?? defaults.priorityClassName,
  };
}

function withPullSecrets(spec: kube.PodSpec, { imagePullSecrets = [] }: Defaults): kube.PodSpec {
  const own = spec.imagePullSecrets ?? [];
  const added = imagePullSecrets.filter((name) => !own.some((secret) => secret.name === name));
  return added.length === 0 ? spec : { ...spec, imagePullSecrets: [...own, ...added.map((name) => ({ name }))] };
}

/** Each container gets a `/tmp` of its own, as it had before: servers keep files with passwords there. */
function withReadOnlyRoot(spec: kube.PodSpec): kube.PodSpec {
  const volumes = [...(spec.volumes ?? [])];
  // The volumes of volume claim templates appear only as mounts.
  const taken = new Set([...volumes, ...containersOf(spec).flatMap(mountsOf)].map(({ name }) => name));
  const changed = mapContainers(spec, (container) => {
    if (container.securityContext?.readOnlyRootFilesystem !== undefined) return container;
    const securityContext = { ...container.securityContext, readOnlyRootFilesystem: true };
    const hasTmp = mountsOf(container).some(({ mountPath }) => /^\/tmp\/?$/.test(mountPath));
    if (hasTmp) return { ...container, securityContext };
    const name = freeName(TMP_PREFIX + container.name, taken);
    taken.add(name);
    volumes.push({ name, emptyDir: {} });
    return { ...container, securityContext, volumeMounts: [...mountsOf(container), { name, mountPath: '/tmp' }] };
  });
  return { ...changed, volumes: nonEmpty(volumes) };
}

function freeName(wanted: string, taken: ReadonlySet<string>): string {
  const stem = wanted.slice(0, LONGEST_VOLUME_NAME - '-99'.length).replace(/-+$/, '');
  let name = stem;
  for (let count = 2; taken.has(name); count++) name = `${stem}-${count}`;
  return name;
}

function withSizeLimits(spec: kube.PodSpec, { defaults, roomOf }: PodWithDefaults): kube.PodSpec {
  const limit = defaults.emptyDirSizeLimit;
  if (limit === undefined) return spec;
  const volumes = spec.volumes?.map((volume): kube.Volume => {
    if (volume.emptyDir === undefined || volume.emptyDir.sizeLimit !== undefined) return volume;
    const room = roomOf?.(volume.name) ?? 0;
    const sizeLimit = room > kibibytesIn(writtenSize(limit)) ? quantity(room) : writtenSize(limit);
    return { ...volume, emptyDir: { ...volume.emptyDir, sizeLimit } };
  });
  return { ...spec, volumes };
}

/**
 * The kubelet counts a pod's `emptyDir` volumes against the sum of the `ephemeral-storage` limits of its containers.
 * So one of the containers that have the default limit also gets room for those volumes.
 */
function withRoomOnNode(spec: kube.PodSpec, { defaults, roomOf }: PodWithDefaults): kube.PodSpec {
  const limit = defaults.helperResources?.ephemeralStorage?.limit;
  if (limit === undefined || roomOf === undefined) return spec;
  const written = writtenSize(limit);
  const chosen = containersOf(spec).find(({ resources }) => resources?.limits?.['ephemeral-storage'] === written);
  if (chosen === undefined) return spec;
  const onDisk = (spec.volumes ?? []).filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
  const sizes = onDisk.map(({ name, emptyDir }) => kibibytesIn(emptyDir!.sizeLimit) || roomOf(name));
  const total = sizes.reduce((sum, size) => sum + size, kibibytesIn(written));
  const limits = { ...chosen.resources!.limits, 'ephemeral-storage': quantity(total) };
  return mapContainers(spec, (each) =>
    each === chosen ? { ...each, resources: { ...each.resources, limits } } : each,
  );
}

function kibibytesIn(size: unknown): number {
  return Math.ceil((parseQuantity(size) ?? 0) / 1024);
}

function containersOf({ containers, initContainers = [] }: kube.PodSpec): kube.Container[] {
  return [...containers, ...initContainers];
}

function mountsOf({ volumeMounts = [] }: kube.Container): readonly kube.VolumeMount[] {
  return volumeMounts;
}

function mapContainers(spec: kube.PodSpec, change: (container: kube.Container) => kube.Container): kube.PodSpec {
  return { ...spec, containers: spec.containers.map(change), initContainers: spec.initContainers?.map(change) };
}
