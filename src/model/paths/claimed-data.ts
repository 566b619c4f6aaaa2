// Finds the directories on PVCs in which a second server must not be started.
import { landingOf, readOnlyMount } from './landing';
import { isConfiguredAs, keepsNothing, runsServer } from './server-role';
import { SOFTWARE, type Server, factFor } from '../../facts';
import { BACKUP_WORD, TOOL_PROGRAM } from '../../facts/helpers';
import { parseImage } from '../../facts/image';
import type { DataDirectory, SoftwareFacts } from '../../facts/software';
import { upgradesOf } from '../../facts/upgrades/built';
import { containerConfig } from '../objects/containers/container-config';
import { dataServerOf, placesOf } from '../objects/servers/data-place';
import { derivedServerIn } from '../objects/servers/derived-server';
import type { ContainerView, SetView } from '../objects/set-view';
import { type MountView, mountsBelow, normalPath, pathBelow } from '../objects/storage/mounts';
import { differsBetweenPods } from '../objects/storage/pod-files';
import { volumesOf } from '../objects/storage/volumes';
import { list, text } from '../values/json';

/** The data directory of a known server, on a PVC. */
export interface ClaimedData {
  readonly software: SoftwareFacts;
  /** The name of the PVC, or of the volume claim template. */
  readonly claim: string;
  readonly isTemplate: boolean;
  /** The path of the data within the volume. */
  readonly folder: string;
  readonly mount: MountView;
  /** Whether the settings suggest a copy of another server's data. */
  readonly mayHaveCopy: boolean;
}

type Directory = Pick<DataDirectory, 'directory' | 'volume' | 'parts'>;

/** Undefined unless the container runs a known server that keeps data worth keeping on a PVC. */
export function claimedDataOf(set: SetView, holder: ContainerView): ClaimedData | undefined {
  const server = serverWithDataIn(set, holder);
  if (server === undefined) return undefined;
  const { software, fact } = server;
  const places = placesOf(server, set, holder);
  // If the settings cannot be read, a PVC at the default directory shows where the data is.
  const directories = places.length > 0 ? places : [fact(software.data) ?? software.data!.at(-1) ?? {}];
  const data = claimedDataIn(directories, software, set, holder);
  return data && (runsServer(set, holder, software) || hasStartScript(set, holder)) ? data : undefined;
}

/** A script that keeps running as the main process on a server's data directory most likely starts that server. */
function hasStartScript(set: SetView, holder: ContainerView): boolean {
  if (!['Deployment', 'StatefulSet'].includes(set.object.kind) || holder !== set.containers[0]) return false;
  const { commandLine } = containerConfig(set, holder);
  return /\.sh\b/.test(commandLine) && !TOOL_PROGRAM.test(commandLine) && !BACKUP_WORD.test(commandLine);
}

/** Like `claimedDataOf()`, for a caller that has found the server and its directories itself. */
export function claimedDataIn(
  directories: readonly Directory[],
  software: SoftwareFacts,
  set: SetView,
  holder: ContainerView,
): ClaimedData | undefined {
  const [place] = directories.flatMap((directory) => placeOnClaim(directory, set, holder) ?? []);
  if (place === undefined || keepsNothing(set, holder)) return undefined;
  const { disposable = [], copiedElsewhere = [] } = upgradesOf(software);
  if (disposable.some((signs) => isConfiguredAs(set, holder, signs))) return undefined;
  const signsOfCopy = copiedElsewhere.filter((signs) => isConfiguredAs(set, holder, signs));
  // A server that has its data elsewhere may be made for running several times, unless it is known not to be.
  if (signsOfCopy.length > 0 && software.secondServer === undefined) return undefined;
  // The mere lack of a setting does not outweigh the PVC that the user has given to the server.
  const mayHaveCopy = signsOfCopy.some(({ matches }) => matches !== undefined);
  return { ...place, software, mayHaveCopy };
}

/** Whether Kubernetes lets only one pod at a time use the PVC. */
export function isForOnePod({ claim }: Pick<ClaimedData, 'claim'>, { all, namespace }: SetView): boolean {
  return list(all.find('PersistentVolumeClaim', namespace, claim)?.spec?.accessModes).includes('ReadWriteOncePod');
}

function serverWithDataIn(set: SetView, holder: ContainerView): Server | undefined {
  const known = dataServerOf(set, holder);
  if (known?.software.data === undefined) return derivedServerIn(set, holder) ?? namesakeOf(set, holder);
  const { id, data } = known.software;
  // Too little is known about applications to tell whether they can share their files.
  return data[0]?.origin === 'stated' || SOFTWARE.some((each) => each.id === id) ? known : undefined;
}

/** The server that someone else's image is named after, with the directories of the official image. */
function namesakeOf({ all }: SetView, { container }: ContainerView): Server | undefined {
  const software = all.startupIn(container)?.software;
  if (software?.data === undefined) return undefined;
  return { software, fact: (facts = []) => factFor(parseImage(all.knownImageIn(container)), facts) };
}

function placeOnClaim(
  { directory, volume: imageVolume, parts }: Directory,
  set: SetView,
  holder: ContainerView,
): Omit<ClaimedData, 'software' | 'mayHaveCopy'> | undefined {
  if (directory === undefined) return undefined;
  const part = mountsBelow(holder, directory).find(({ at }) => parts?.test(at!.slice(directory.length + 1)));
  const landing = landingOf(set, holder, directory, imageVolume === undefined ? [] : [imageVolume]);
  const mount = landing.kind === 'PVC' ? landing.mount : part;
  if (mount === undefined) return undefined;
  const volume = volumesOf(set).get(mount.name);
  if (volume?.kind !== 'PVC' || readOnlyMount(set, mount) || differsBetweenPods(set, mount)) return undefined;

  const isTemplate = volume.isTemplate === true;
  const subPath = text(mount.mount.subPath) || text(mount.mount.subPathExpr) || '';
  const folder = normalPath(`/${subPath}/${mount === part ? '' : pathBelow(mount, directory)}`);
  return { claim: isTemplate ? mount.name : String(volume.source.claimName), isTemplate, folder, mount };
}
