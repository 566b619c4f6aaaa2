import { type Json, map, text } from '../../values/json';
import type { ObjectSet } from '../object-set';
import { oncePerInput } from '../per-container';
import type { SetView } from '../set-view';
import { claimsByName } from '../storage/mounts';
import { storageClassOf } from '../storage/storage-class';
import { volumesOf } from '../storage/volumes';

const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';
/** Provisioners, and the usual names of their classes, that create a directory for each volume. */
const MAKES_DIRECTORIES = /local-path|hostpath|(^|[^a-z])nfs/;
/** Paths of a node that are commonly a whole disk, which are devices, top-level directories and the usual mount points. */
const MOUNT_POINT = /^\/dev\/|^(\/mnt(\/[\w-]*disks)?|\/media)?\/[^/]+\/?$/;

/** The StorageClass that a PVC gets. Undefined if it is not in the manifests, so that nothing is known about it. */
export function classOfClaim(all: ObjectSet, claim: Json): Json | undefined {
  const name = storageClassOf(claim);
  return name === undefined ? defaultClassIn(all) : all.find('StorageClass', '', name);
}

const defaultClassIn = oncePerInput((all): Json | undefined =>
  all.ofKind('StorageClass').find(({ metadata }) => metadata?.annotations?.[DEFAULT_CLASS] === 'true'),
);

/**
 * Whether the manifests show that a volume of the pods is a directory in a larger file system, and not a disk of its
 * own. The name of a class counts, because the classes of k3s, minikube and NFS are rarely among the manifests.
 */
export function isDirectoryVolume(set: SetView, volume: string): boolean {
  const { all, namespace } = set;
  const template = claimsByName(set).get(volume);
  const name = template ? set.claimName(volume, set.start) : (text(volumesOf(set).get(volume)?.source.claimName) ?? '');
  const claim = all.find('PersistentVolumeClaim', namespace, name) ?? template;
  const bound = boundVolumeOf(set, name, claim);
  if (bound) return isDirectory(map(bound.spec));
  return (
    claim !== undefined &&
    MAKES_DIRECTORIES.test(text(classOfClaim(all, claim)?.provisioner) ?? storageClassOf(claim) ?? '')
  );
}

/** The PersistentVolume in the manifests that a PVC names, or that is reserved for it. */
export function boundVolumeOf({ all, namespace }: SetView, name: string, claim: Json): Json | undefined {
  return (
    all.find('PersistentVolume', '', text(claim?.spec?.volumeName) ?? '') ??
    reservedVolumesIn(all).get(`${namespace}/${name}`)
  );
}

function isDirectory({ local, hostPath, nfs }: Json): boolean {
  const path = text((local ?? hostPath ?? nfs)?.path);
  return path !== undefined && !MOUNT_POINT.test(path);
}

const reservedVolumesIn = oncePerInput(
  (all): ReadonlyMap<string, Json> =>
    new Map(
      all
        .ofKind('PersistentVolume')
        .map((volume) => [`${volume.spec?.claimRef?.namespace}/${volume.spec?.claimRef?.name}`, volume]),
    ),
);
