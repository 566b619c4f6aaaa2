// What a server needs in order to use a new volume, which belongs to root and usually contains lost+found.
import type { GroupSwitch } from '../../facts/privileges';
import type { Platform } from '../../model/objects/completion/platform';
import { containerConfig } from '../../model/objects/containers/container-config';
import { startUserIn } from '../../model/objects/containers/rights';
import type { DataPlace } from '../../model/objects/servers/data-place';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type MountView, claimNames, isWithin, mountsOf, normalPath } from '../../model/objects/storage/mounts';
import { volumesOf } from '../../model/objects/storage/volumes';
import { dataPaths } from '../../model/paths/data-paths';
import { map, shown, text } from '../../model/values/json';
import { ImageSteps } from '../pod/rights/image-steps';

/** Builds the fixes that put the data of one container on a PVC, so that they work for the user of that container. */
export class DataMount {
  constructor(
    private readonly set: SetView,
    readonly holder: ContainerView,
    private readonly platform: Platform | undefined,
  ) {}

  /** Where a PVC belongs and what else it needs, as in `/var/lib/mysql, with subPath: mysql`. */
  describe(place: DataPlace): string {
    const at = place.volume ?? place.directory;
    const taken = mountsOf(this.holder).find((mount) => mount.at && normalPath(mount.at) === normalPath(at));
    const instead = taken ? ` in place of volume ${shown(taken.name)}` : '';
    return `${at}${instead}${andSubdirectory(place, at, false)}${this.andGroup(at, false)}`;
  }

  /** The environment variable that `describe()` sets, if any. */
  changedVariable(place: DataPlace): string | undefined {
    return refusalAt(place, place.volume ?? place.directory)?.mustOwn && place.variable;
  }

  /** The clauses for what the server needs once the volume of this mount is a PVC. */
  besidesClaimAt(mount: MountView): string {
    const data = dataPaths(this.set, this.holder).find(({ landing }) => landing.mount === mount);
    if (data === undefined) return '';
    return andSubdirectory(data.place, mount.at!, hasSubPath(mount)) + this.andGroup(mount.at!, hasSubPath(mount));
  }

  /** The clause that sets `fsGroup`, if `blockingSwitch()` makes that necessary. */
  andGroup(at: string, isSubPath: boolean): string {
    const step = this.blockingSwitch(at, isSubPath);
    return step ? `, and ${setFsGroup(this.set, step.group)}` : '';
  }

  /** The switch of the entry point after which the server cannot write to a new volume at this path, if there is one. */
  blockingSwitch(at: string, isSubPath: boolean): GroupSwitch | undefined {
    const { set, holder, platform } = this;
    const step = startUserIn(set, holder, platform)?.isRoot ? ImageSteps.of(set, holder)?.groupSwitch : undefined;
    if (step === undefined || step.group === map(set.pod.securityContext).fsGroup) return undefined;
    // Some entry points change the owner of the working directory.
    const chowned = [step.chowns, text(holder.container.workingDir) || []].flat();
    const isGivenToServer = step.skipsOtherFiles
      ? isSubPath && chowned.map(normalPath).includes(normalPath(at))
      : chowned.some((directory) => isWithin(at, directory) || isWithin(directory, at));
    return isGivenToServer ? undefined : step;
  }
}

function refusalAt({ directory, refuses }: DataPlace, at: string): DataPlace['refuses'] {
  return normalPath(at) === normalPath(directory) ? refuses : undefined;
}

/** A server that must own its directory has to create it. That works for every user, and also if the user changes later. */
function andSubdirectory(place: DataPlace, at: string, isSubPath: boolean): string {
  const refusal = refusalAt(place, at);
  if (refusal?.mustOwn) {
    return `, and set the environment variable ${place.variable} to ${normalPath(at)}/${refusal.below}`;
  }
  return refusal && !isSubPath ? `, with subPath: ${refusal.below}` : '';
}

export function setFsGroup({ pod }: SetView, group: number): string {
  const hasPolicy = map(pod.securityContext).fsGroupChangePolicy === 'OnRootMismatch';
  return `set securityContext.fsGroup to ${group}${hasPolicy ? '' : ' with fsGroupChangePolicy: OnRootMismatch'}`;
}

export function hasSubPath({ mount }: MountView): boolean {
  return Boolean(mount.subPath || mount.subPathExpr);
}

/** Whether an init container mounts the same volume, and runs one of these commands or a program that we cannot read. */
export function mayBePrepared(set: SetView, { name }: MountView, commands: RegExp): boolean {
  return set.containers
    .filter((holder) => holder.init && mountsOf(holder).some((mount) => mount.name === name))
    .map((holder) => containerConfig(set, holder))
    .some((init) => commands.test(init.text) || init.commands.length === 0 || /\.sh\b/.test(init.commandLine));
}

/** Whether the manifests create the PVC. Any other PVC exists already, and its files may have the right owner. */
export function isCreatedHere(set: SetView, { name }: MountView): boolean {
  const claimName = text(volumesOf(set).get(name)?.source.claimName) ?? '';
  return claimNames(set).has(name) || set.all.find('PersistentVolumeClaim', set.namespace, claimName) !== undefined;
}
