import type { ContainerView, SetView } from '../objects/set-view';
import { FILE_SOURCES } from '../objects/storage/file-access';
import { type MountView, isWithin, mountHolding } from '../objects/storage/mounts';
import { type VolumeKind, kindOfVolume, volumesOf } from '../objects/storage/volumes';
import { type FieldPath, map } from '../values/json';

/** Paths that the container runtime mounts, so `readOnlyRootFilesystem` does not apply to them. */
const OF_RUNTIME = /^\/(dev|proc|sys)(\/|$)|^\/etc\/(hosts|hostname|resolv\.conf)$/;

/** Why a path cannot be written, and the field that makes it so. */
export type ReadOnly =
  | { readonly cause: 'root'; readonly path: FieldPath }
  | { readonly cause: 'mount' | 'claim'; readonly path: FieldPath; readonly volume: string }
  | { readonly cause: 'volume'; readonly path: FieldPath; readonly volume: string; readonly kind: string };

/** Where a path of a container is stored. */
export interface Landing {
  /** A volume of the pod, a VOLUME that the image declares, or the container's own layer. */
  readonly kind: VolumeKind | 'image volume' | 'layer';
  /** The deepest mount above the path. If the path is on an image volume, that volume hides this mount. */
  readonly mount?: MountView;
  /** Undefined if the container can write to the path. */
  readonly readOnly?: ReadOnly;
}

/**
 * How sure we are that a container uses a path:
 *
 * - `certain`: the manifests leave no other possibility, which justifies an error.
 * - `likely`: we had to follow a script or trust a list of configuration files, which justifies a warning.
 * - `doubtful`: a script or a file that we cannot read may name another path.
 */
export type Certainty = 'certain' | 'likely' | 'doubtful';

/** A path that a container reads or writes. */
export interface ContainerPath {
  readonly path: string;
  readonly landing: Landing;
}

/**
 * Finds where a path of a container is stored.
 *
 * @param imageVolumes VOLUMEs of the image. The runtime mounts a new directory at each one that is not a mount path.
 */
export function landingOf(
  set: SetView,
  holder: ContainerView,
  path: string,
  imageVolumes: readonly string[] = [],
): Landing {
  const mount = mountHolding(holder, path);
  const readOnly = mount && readOnlyMount(set, mount);
  const isOnImageVolume = imageVolumes.some((each) => isWithin(path, each) && !(mount && isWithin(mount.at!, each)));
  if (isOnImageVolume) return { kind: 'image volume', mount, readOnly };
  if (mount) return { kind: kindOfVolume(set, mount.name), mount, readOnly };
  return { kind: 'layer', readOnly: OF_RUNTIME.test(path) ? undefined : readOnlyRoot(holder) };
}

/** Whether the path is on no volume of the pod, so that its content is lost when the container restarts. */
export function missesVolumes({ kind }: Landing): boolean {
  return kind === 'layer' || kind === 'image volume';
}

/** Whether a volume is deleted with its pod. */
export function isEphemeral({ kind }: Pick<Landing, 'kind'>): boolean {
  return kind === 'emptyDir' || kind === 'ephemeral';
}

export function readOnlyRoot({ container, path }: ContainerView): ReadOnly | undefined {
  if (map(container.securityContext).readOnlyRootFilesystem !== true) return undefined;
  return { cause: 'root', path: [...path, 'securityContext', 'readOnlyRootFilesystem'] };
}

/** Why nothing can be written to a mount; undefined if it is writable. */
export function readOnlyMount(set: SetView, { name, mount, path }: MountView): ReadOnly | undefined {
  const volume = volumesOf(set).get(name);
  if (volume?.kind === 'files') {
    return { cause: 'volume', path: [...path, 'mountPath'], volume: name, kind: FILE_SOURCES[volume.field!] };
  }
  if (mount.readOnly === true) return { cause: 'mount', path: [...path, 'readOnly'], volume: name };
  if (volume?.kind !== 'PVC' || volume.source.readOnly !== true) return undefined;
  return { cause: 'claim', path: [...volume.path, 'readOnly'], volume: name };
}
