import type { DataOutcome } from './outcome';
import { volumeOf } from './volumes';
import type { SetView } from '../../model/objects/set-view';
import { mountsOf } from '../../model/objects/storage/mounts';
import { describePath, mayRestoreMode, privatePaths } from '../../model/paths/private-paths';
import { map } from '../../model/values/json';
import { describeRepair } from '../../rules/safe-fixes';

/** Reports a new `fsGroup` that makes the kubelet open a file which the server wants to be private. */
export function comparePrivateFiles(old: SetView, next: SetView, outcome: DataOutcome): void {
  const [from, to] = [old, next].map(fsGroupOf);
  if (to === undefined || from === to || [old, next].some(opensFilesInEachPod)) return;
  const written = new Set(old.containers.flatMap(mountsOf).map(({ name }) => volumeOf(old, name).volume));
  for (const file of privatePaths(next)) {
    const { volume, title } = volumeOf(next, file.volume);
    if (!written.has(volume) || isRepairedByInit(next, file.volume)) continue;
    const message =
      `fsGroup becomes ${to}, so the kubelet opens ${describePath(file)} on ${title} to that group, and ${file.server} refuses these permissions; ` +
      `${from === undefined ? 'leave fsGroup out' : `keep securityContext.fsGroup at ${from}`}, or add an init container that runs ${describeRepair(file)} as the owner or as root; ` +
      'a revert does not restore the permissions, so a pod that already fails needs that init container';
    const identity = { what: `fsGroup of ${volume}`, values: [from, to] };
    outcome.hazard('diff-data-owner', next.podPath('securityContext', 'fsGroup'), message, identity);
  }
}

function fsGroupOf({ pod }: SetView): number | undefined {
  const { fsGroup } = map(pod.securityContext);
  return Number.isInteger(fsGroup) ? fsGroup : undefined;
}

/**
 * Such old pods either fail at each restart already, or have a storage driver that ignores `fsGroup`. For such new pods,
 * the rule `fs-group-keeps-private` stops the change.
 */
function opensFilesInEachPod(set: SetView): boolean {
  if (fsGroupOf(set) === undefined || map(set.pod.securityContext).fsGroupChangePolicy === 'OnRootMismatch') {
    return false;
  }
  return privatePaths(set).some(({ volume }) => !isRepairedByInit(set, volume));
}

function isRepairedByInit(set: SetView, volume: string): boolean {
  return set.containers.some(
    (holder) => holder.init && mountsOf(holder).some(({ name }) => name === volume) && mayRestoreMode(set, holder),
  );
}
