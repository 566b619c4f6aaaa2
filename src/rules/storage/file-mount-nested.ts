import type { SetView } from '../../model/objects/set-view';
import { FILE_SOURCES, listingOf } from '../../model/objects/storage/file-access';
import { type MountView, mountsOf, normalPath, onWindows, parentOf } from '../../model/objects/storage/mounts';
import { subPathOfPod } from '../../model/objects/storage/pod-files';
import { volumesOf } from '../../model/objects/storage/volumes';
import { shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

/** The types of a `hostPath` volume that are not directories. */
const HOST_FILES: readonly unknown[] = ['File', 'FileOrCreate', 'Socket', 'CharDevice', 'BlockDevice'];

/** A `probable file` is a key of a ConfigMap or Secret that is not in the manifests. */
type MountedThing = 'file' | 'probable file' | 'other';

export const fileMountNested: Rule = {
  id: 'file-mount-nested',
  severity: 'error',
  proof: 'no-start',
  title: 'no file is mounted inside a ConfigMap, Secret, projected or downwardAPI volume, and nothing below a file',
  source: 'run of the kubelet 1.34.3 in the scenario nested-mounts; kubernetes pkg/volume/util/nested_volumes.go',
  set: (set, report) => problemsOf(set).forEach(report),
};

function problemsOf(set: SetView): Problem[] {
  if (set.volumes.length === 0 || onWindows(set)) return [];
  return set.containers.flatMap((holder) => {
    const mounts = mountsOf(holder).filter(({ at }) => at?.startsWith('/'));
    const byPath = new Map(mounts.map((mount) => [normalPath(mount.at!), mount]));
    return mounts.flatMap((inner) => {
      const outer = nearestAbove(normalPath(inner.at!), byPath);
      return (outer && (belowFile(set, inner, outer) ?? insideFiles(set, inner, outer))) ?? [];
    });
  });
}

function nearestAbove(path: string, byPath: ReadonlyMap<string, MountView>): MountView | undefined {
  for (let directory = parentOf(path); directory !== ''; directory = parentOf(directory)) {
    if (byPath.has(directory)) return byPath.get(directory);
  }
  return undefined;
}

function belowFile(set: SetView, inner: MountView, outer: MountView): Problem | undefined {
  const thing = mountedBy(set, outer);
  if (thing === 'other') return undefined;
  return {
    ...placeOf(set, inner, thing),
    message: explained(
      `volume ${shown(inner.name)} is mounted at ${shown(inner.at)}, but ${shown(outer.at)} is a file of volume ${shown(outer.name)}`,
      'nothing can be mounted below a file, so the container does not start',
    ),
    fix: `give the file at ${shown(outer.at)} its full path, including its name, or move one of the two mounts`,
  };
}

function insideFiles(set: SetView, inner: MountView, outer: MountView): Problem | undefined {
  const volume = volumesOf(set).get(outer.name);
  const thing = mountedBy(set, inner);
  // Below a subPath, the mount point may be a file of the outer volume, which another file can cover.
  if (volume?.kind !== 'files' || hasSubPath(outer) || thing === 'other') return undefined;
  return {
    ...placeOf(set, inner, thing),
    message: explained(
      `a file is mounted at ${shown(inner.at)}, inside the ${FILE_SOURCES[volume.field!]} volume ${shown(outer.name)} at ${shown(outer.at)}`,
      'the kubelet creates that mount point as a directory, so the container does not start',
    ),
    fix: `mount the file outside ${shown(outer.at)}, or mount each file of volume ${shown(outer.name)} by itself with subPath`,
  };
}

function placeOf(set: SetView, inner: MountView, thing: MountedThing): Pick<Problem, 'object' | 'path' | 'severity'> {
  return { object: set.object, path: [...inner.path, 'mountPath'], severity: thing === 'file' ? 'error' : 'warning' };
}

function mountedBy(set: SetView, mount: MountView): MountedThing {
  const volume = volumesOf(set).get(mount.name);
  if (volume?.kind === 'hostPath') return HOST_FILES.includes(volume.source.type) ? 'file' : 'other';
  if (volume?.kind !== 'files' || !hasSubPath(mount)) return 'other';
  const subPath = text(mount.mount.subPath);
  const path = subPath ? normalPath(subPath).slice(1) : subPathOfPod(set, mount, set.fileOrdinal);
  // The kubelet keeps the files in directories such as `..data`.
  if (!path || path.startsWith('..')) return 'other';
  const { keys, isComplete } = listingOf(set, volume);
  if (keys.some(({ file }) => file === path)) return 'file';
  // The kubelet mounts an empty directory for a key that does not exist.
  const isDirectory = isComplete || path.includes('/') || keys.some(({ file }) => file?.startsWith(`${path}/`));
  return isDirectory ? 'other' : 'probable file';
}

function hasSubPath({ mount }: MountView): boolean {
  return Boolean(mount.subPathExpr) || normalPath(text(mount.subPath) ?? '') !== '/';
}
