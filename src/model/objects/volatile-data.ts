import { type DataPlace, dataPlaces, lastingVolumes, seemsToStay } from './data-place';
import { MountView, claimNames, isWithin, mountHolding, mountsOf } from './mounts';
import type { ContainerView, SetView } from './set-view';
import { SOFTWARE } from '../../software';
import { NO_SERVER, NO_SERVER_PROGRAM, OTHER_DATABASES, TOOL, TOOL_PROGRAM } from '../../software/helpers';
import { parseImage } from '../../software/image';
import { type Json, list, map, text } from '../values/json';

/** Maps the data directories of popular images to a pattern that recognizes the server they belong to. */
const DATA_DIRECTORIES: ReadonlyMap<string, RegExp> = new Map(
  SOFTWARE.flatMap(({ directories = [], words }) => directories.map((directory) => [directory, words])),
);
const BITNAMI_DIRECTORY = /^\/bitnami\/([^/]+)(\/data)?$/;
const BITNAMI: readonly RegExp[] = [
  ...SOFTWARE.filter(({ bitnami }) => bitnami).map(({ words }) => words),
  OTHER_DATABASES,
];

const ROLES = [...new Set(SOFTWARE.flatMap(({ roles }) => roles ?? []))];

const VOLATILE = ['emptyDir', 'hostPath', 'ephemeral'] as const;

/** A data directory on a volume whose content is lost when the pod is recreated or moves to another node. */
export interface VolatileData {
  readonly mount: MountView;
  readonly directory: string;
  readonly source: (typeof VOLATILE)[number];
  /** True if the container is known to run the directory's server; false if only the path suggests it. */
  readonly certain: boolean;
}

/** Data directories on emptyDir, hostPath or ephemeral volumes, unless a PVC mounted below them holds the data. */
export function volatileData(set: SetView): VolatileData[] {
  const claims = claimNames(set);
  const sources = new Map(
    set.volumes.filter(({ name }) => !claims.has(name)).map((volume) => [volume.name, sourceOf(volume)]),
  );
  return set.containers
    .filter((holder) => (!holder.init || holder.sidecar) && mountsOf(holder).some(({ name }) => sources.get(name)))
    .filter((holder) => !keepsNothing(set, holder.container))
    .flatMap((holder) => volatileMounts(set, holder, sources))
    .filter(({ source }) => source !== 'hostPath' || !isPinned(set));
}

function volatileMounts(
  set: SetView,
  holder: ContainerView,
  sources: ReadonlyMap<string, VolatileData['source'] | undefined>,
): VolatileData[] {
  const mounts = mountsOf(holder);
  const claimed = mounts.filter(({ name }) => claimNames(set).has(name)).map(({ at }) => `${at ?? ''}/`);
  const mayHaveRoles = mounts.some(({ at = '' }) => ROLES.some(({ file }) => file?.test(at)));
  const found: VolatileData[] = [];
  for (const mount of mounts) {
    const source = sources.get(mount.name);
    // A read-only mount holds another container's data.
    if (!source || mount.mount.readOnly === true) continue;
    const directory = (mount.at ?? '').replace(/\/+$/, '');
    const claimsBelow = claimed.filter((path) => path.startsWith(`${directory}/`));
    const server = claimsBelow.length > 0 ? undefined : serverOf(directory);
    if (server && isMovedToClaim(set, holder, directory)) continue;
    if (server) {
      found.push({ mount, directory, source, certain: isServer(holder.container, server, directory) && !mayHaveRoles });
    } else if (holdsData(set, mount, claimsBelow) && !found.some((other) => other.mount.name === mount.name)) {
      found.push({ mount, directory, source, certain: false });
    }
  }
  return found;
}

/** Whether a setting such as PGDATA moves all the data from its usual directory to PVCs. */
function isMovedToClaim(set: SetView, holder: ContainerView, usual: string): boolean {
  const places = dataPlaces(set, holder);
  const isOnClaim = ({ directory }: DataPlace): boolean =>
    !isWithin(directory, usual) && lastingVolumes(set).has(mountHolding(holder, directory)?.name ?? '');
  return places.some((place) => place.set) && places.every(isOnClaim);
}

/** Without a source a volume is an emptyDir. */
function sourceOf(volume: Json): VolatileData['source'] | undefined {
  const source = VOLATILE.find((kind) => (map(volume)[kind] ?? undefined) !== undefined);
  return (
    source ??
    (Object.keys(map(volume)).every((key) => key === 'name' || map(volume)[key] === null) ? 'emptyDir' : undefined)
  );
}

/** The pattern that identifies the server of a data directory; undefined for other directories. */
function serverOf(directory: string): RegExp | undefined {
  const [, bitnami] = BITNAMI_DIRECTORY.exec(directory) ?? [];
  if (bitnami === undefined) return DATA_DIRECTORIES.get(directory);
  return BITNAMI.find((words) => words.test(bitnami)) ?? /(?!)/;
}

/** Whether the container's image, program or one of its ports identifies it as this server. */
function isServer(container: Json, server: RegExp, directory: string): boolean {
  const image = parseImage(text(container.image) ?? '').repository;
  const ports = list(container.ports).map((port) => String(map(port).containerPort));
  // Ignore addresses and data paths, which clients and log readers may have as arguments.
  const programs = wordsOf(container).filter((word) => !/[=:@]/.test(word) && !word.includes(directory));
  return (
    !TOOL.test(last(image)) &&
    !TOOL_PROGRAM.test(wordsOf(container).join(' ')) &&
    [image, ...programs, ...ports].some((word) => server.test(word))
  );
}

function keepsNothing(set: SetView, container: Json): boolean {
  return (
    NO_SERVER.test(last(parseImage(text(container.image) ?? '').repository)) ||
    wordsOf(container).some((word) => NO_SERVER_PROGRAM.test(word)) ||
    coordinates(container) ||
    isNamedWithoutData(set, container)
  );
}

/** Whether the StatefulSet or the container is named after a role without data, such as MongoDB's arbiter. */
function isNamedWithoutData(set: SetView, container: Json): boolean {
  const named = set.all.startupIn(container)?.software.roles?.named;
  return [set.name, text(container.name) ?? ''].some((name) => named?.test(name));
}

/** Whether the container's variables give it only roles that store no data, such as forwarding requests. */
function coordinates(container: Json): boolean {
  const env = new Map(
    list(container.env)
      .map(map)
      .map(({ name, value }) => [String(name), text(value)] as const),
  );
  return ROLES.flatMap(({ diskless }) => diskless).some((variables) =>
    Object.entries(variables).every(([name, value]) => env.get(name) !== undefined && value.test(env.get(name)!)),
  );
}

/**
 * Whether a known server keeps data on a mount. Caches, monitoring servers and sidecar agents are excluded, because
 * they often run without a PVC on purpose.
 */
function holdsData(set: SetView, { holder, at }: MountView, claimsBelow: readonly string[]): boolean {
  const isOnMount = (place: DataPlace) =>
    mountHolding(holder, place.directory)?.at === at && !claimsBelow.some((claim) => isWithin(claim, place.directory));
  const mustLast = ({ software }: DataPlace) => software.voters !== undefined || software.directories !== undefined;
  return (
    holder === set.containers[0] &&
    dataPlaces(set, holder).some((place) => mustLast(place) && isOnMount(place) && seemsToStay(set, holder, place))
  );
}

function wordsOf({ command, args }: Json): string[] {
  return [...list(command), ...list(args)].flatMap((word) => text(word) ?? []);
}

function last(repository: string): string {
  return repository.slice(repository.lastIndexOf('/') + 1);
}

/** Whether the StatefulSet has a single pod that is pinned to one node, so that a hostPath volume keeps its data. */
function isPinned(set: SetView): boolean {
  if (set.autoscaler || set.replicas > 1) return false;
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
