import { type DataPath, dataPaths } from './data-paths';
import { isRecognizedAs, keepsNothing, mustKeepData, runningContainers } from './server-role';
import { SOFTWARE } from '../../facts';
import { OTHER_DATABASES } from '../../facts/helpers';
import { oncePerSet } from '../objects/per-container';
import type { ContainerView, SetView } from '../objects/set-view';
import { type MountView, claimNames, isWithin, mountsBelow, mountsOf } from '../objects/storage/mounts';
import { hasStorage, kindOfVolume } from '../objects/storage/volumes';
import { type Json, list, map } from '../values/json';

/** Maps the data directories of popular images to a pattern that recognizes the server they belong to. */
const DATA_DIRECTORIES: ReadonlyMap<string, RegExp> = new Map(
  SOFTWARE.flatMap(({ directories = [], words }) => directories.map((directory) => [directory, words])),
);
const BITNAMI_DIRECTORY = /^\/bitnami\/([^/]+)(\/data)?$/;
const BITNAMI: readonly RegExp[] = [
  ...SOFTWARE.filter(({ bitnami }) => bitnami).map(({ words }) => words),
  OTHER_DATABASES,
];

/** A data directory on a volume whose content is lost when the pod is recreated or moves to another node. */
export interface VolatileData {
  readonly mount: MountView;
  readonly directory: string;
  readonly source: 'emptyDir' | 'hostPath' | 'ephemeral';
  /** True if the container is known to run the directory's server; false if only the path suggests it. */
  readonly certain: boolean;
}

/** Data directories on emptyDir, hostPath or ephemeral volumes, unless a PVC mounted below them holds the data. */
export const volatileData = oncePerSet((set): readonly VolatileData[] =>
  runningContainers(set).flatMap((holder) => volatileMounts(set, holder)),
);

function volatileMounts(set: SetView, holder: ContainerView): VolatileData[] {
  const found: VolatileData[] = [];
  for (const mount of mountsOf(holder)) {
    const source = volatileSourceOf(set, mount);
    if (source === undefined) continue;
    const directory = (mount.at ?? '').replace(/\/+$/, '');
    const server = serverOf(directory);
    if (server && !hasTemplateBelow(set, holder, directory)) {
      if (isMovedToClaim(set, holder, directory)) continue;
      found.push({ mount, directory, source, certain: isRecognizedAs(holder, server, directory) });
    } else if (holdsData(set, mount) && !found.some((other) => other.mount.name === mount.name)) {
      found.push({ mount, directory, source, certain: false });
    }
  }
  return found.length > 0 && keepsNothing(set, holder) ? [] : found;
}

function volatileSourceOf(set: SetView, { name, mount }: MountView): VolatileData['source'] | undefined {
  // A read-only mount holds another container's data.
  if (mount.readOnly === true) return undefined;
  const kind = kindOfVolume(set, name);
  if (kind === 'hostPath') return isPinned(set) ? undefined : kind;
  return kind === 'emptyDir' || kind === 'ephemeral' ? kind : undefined;
}

/** The pattern that identifies the server of a data directory in any image; undefined for other directories. */
function serverOf(directory: string): RegExp | undefined {
  const [, bitnami] = BITNAMI_DIRECTORY.exec(directory) ?? [];
  if (bitnami === undefined) return DATA_DIRECTORIES.get(directory);
  return BITNAMI.find((words) => words.test(bitnami)) ?? /(?!)/;
}

function hasTemplateBelow(set: SetView, holder: ContainerView, directory: string): boolean {
  return mountsBelow(holder, directory).some(({ name }) => claimNames(set).has(name));
}

/** Whether a setting such as PGDATA moves all the data from its usual directory to PVCs. */
function isMovedToClaim(set: SetView, holder: ContainerView, usual: string): boolean {
  const paths = dataPaths(set, holder);
  const isOnClaim = ({ path, landing: { mount } }: DataPath): boolean =>
    !isWithin(path, usual) && mount !== undefined && kindOfVolume(set, mount.name) === 'PVC';
  return paths.some(({ place }) => place.set) && paths.every(isOnClaim);
}

/** Whether a known image keeps data on a mount that has to outlive the pod. */
function holdsData(set: SetView, mount: MountView): boolean {
  const { holder } = mount;
  return dataPaths(set, holder)
    .filter(({ landing, path }) => landing.mount === mount && !hasTemplateBelow(set, holder, path))
    .some((data) => isReportedAtMount(set, holder, data) && data.certainty !== 'doubtful');
}

/**
 * The data of a database in the first container is always reported at its mount. For other containers and images, a pod
 * without any storage already has a finding about that, which users may have acknowledged.
 */
function isReportedAtMount(
  set: SetView,
  holder: ContainerView,
  { place: { software }, isOfVendor }: DataPath,
): boolean {
  const isDatabase = software.voters !== undefined || software.directories !== undefined;
  if (isDatabase && !isOfVendor && holder === set.containers[0]) return true;
  return hasStorage(set) && mustKeepData(set, holder, software);
}

/** Whether the StatefulSet has a single pod that is pinned to one node, so that a hostPath volume keeps its data. */
function isPinned(set: SetView): boolean {
  if (set.scaler || set.replicas > 1) return false;
  const HOSTNAME = 'kubernetes.io/hostname';
  if (set.pod.nodeName || map(set.pod.nodeSelector)[HOSTNAME] !== undefined) return true;
  const required = map(map(set.pod.affinity).nodeAffinity).requiredDuringSchedulingIgnoredDuringExecution;
  const terms = list(map(required).nodeSelectorTerms).map(map);
  if (terms.length !== 1) return false;
  const byHostname = list(terms[0].matchExpressions)
    .map(map)
    .filter(({ key }) => key === HOSTNAME);
  const namesOneNode = ({ operator, values }: Json) => operator === 'In' && list(values).length === 1;
  return [...list(terms[0].matchFields).map(map), ...byHostname].some(namesOneNode);
}
