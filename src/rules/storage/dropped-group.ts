// The part of `fs-group-set` for containers that start as root, and whose entry point then leaves the pod's groups.
import { DataMount, hasSubPath, isCreatedHere, mayBePrepared, setFsGroup } from './data-mount';
import type { GroupSwitch } from '../../facts/privileges';
import { shellWord } from '../../model/identity/shell-word';
import { isDirectoryVolume } from '../../model/objects/completion/volume-binding';
import { isDeclared } from '../../model/objects/declared';
import { meets } from '../../model/objects/servers/server-conditions';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type MountView, normalPath } from '../../model/objects/storage/mounts';
import { dataPaths } from '../../model/paths/data-paths';
import { runningContainers } from '../../model/paths/server-role';
import { writesNothing } from '../../model/paths/written-paths';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Target } from '../rule';
import { keepingPrivateFiles } from '../safe-fixes';

const OPENS_VOLUME = /\b(chown|chmod)\b|lost\+found/;

/** A data directory on a PVC that the server cannot write to after its entry point has switched users. */
export interface DroppedGroup {
  readonly mount: MountView;
  readonly directory: string;
  readonly step: GroupSwitch;
}

export function droppedGroup(
  set: SetView,
  holder: ContainerView,
  platform?: Target['platform'],
): DroppedGroup | undefined {
  const [data] = dataPaths(set, holder);
  const mount = data?.landing.kind === 'PVC' && !data.landing.readOnly ? data.landing.mount : undefined;
  const step = mount && new DataMount(set, holder, platform).blockingSwitch(mount.at!, hasSubPath(mount));
  if (!step || mayBePrepared(set, mount, OPENS_VOLUME) || writesNothing(set, holder)) return undefined;
  return { mount, directory: data.path, step };
}

export function droppedGroupProblem(set: SetView, platform: Target['platform']): Problem | undefined {
  for (const holder of runningContainers(set)) {
    const dropped = droppedGroup(set, holder, platform);
    if (dropped === undefined) continue;
    const { mount, directory } = dropped;
    const step = withUsableRescue(set, dropped.step);
    const mayBeWritable = isDirectoryVolume(set, mount.name) || !isCreatedHere(set, mount);
    return {
      object: set.object,
      path: set.podPath('securityContext', 'fsGroup'),
      severity: mayBeWritable && !isDeclared(set) ? 'info' : 'warning',
      failsStart: step.rescue === undefined,
      message: describe(mount, step),
      fix: `${saveFirst(directory, step)}${setFsGroup(set, step.group)}${keepingPrivateFiles(set)}`,
    };
  }
  return undefined;
}

/** A server that never starts has nothing to save, and no container in which to run the command. */
function withUsableRescue(set: SetView, step: GroupSwitch): GroupSwitch {
  return step.rescue && !meets(set, step.rescue) ? { ...step, rescue: undefined } : step;
}

function describe({ holder, name, at }: MountView, { group, chowns, rescue }: GroupSwitch): Problem['message'] {
  const condition = chowns.includes(normalPath(at!)) ? ' if it contains lost+found' : '';
  return explained(
    `the entry point of image ${shown(holder.container.image)} runs the server with no group but ${group}, and does not change the owner of volume ${shown(name)} at ${at}${condition}`,
    `on a new ext4 volume, the server ${rescue ? 'can become ready but cannot save, so it loses its writes when it restarts' : 'cannot write its data'}`,
  );
}

function saveFirst(directory: string, { rescue }: GroupSwitch): string {
  if (rescue === undefined) return '';
  return (
    'if the StatefulSet is already running, first save what is only in memory, because the fix restarts the pods: ' +
    `in each pod, run chown ${rescue.user} ${shellWord(directory)} && ${rescue.save}, which must print OK; then `
  );
}
