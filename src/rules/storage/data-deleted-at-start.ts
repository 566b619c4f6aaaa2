import { CLASS_ANNOTATION } from '../../model/identity/labels';
import { scriptOf } from '../../model/objects/containers/container-commands';
import { commandLine } from '../../model/objects/containers/container-inputs';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type MountView, isWithin, mountHolding, mountsOf, normalPath } from '../../model/objects/storage/mounts';
import { type DataPath, dataPaths } from '../../model/paths/data-paths';
import { deletesDirectory } from '../../model/paths/deleted-paths';
import { type Deletion, deletionsIn } from '../../model/paths/deletions';
import { mustKeepData, runningContainers } from '../../model/paths/server-role';
import { shown, text } from '../../model/values/json';
import { endsScript, guardsOf, isAssertion } from '../../model/values/shell-conditions';
import type { Command } from '../../model/values/shell-script';
import { explained } from '../../text/message';
import { CONTAINER, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

const DELETES = /\brm\b|-delete\b/;
/** Commands that may fill the directory again, which shows that it holds only a copy. */
const REFILLS = /restore|backup|clone|sync\b|xbstream|\b(cp|mv|tar|unzip)\b/;

export const dataDeletedAtStart: Rule = {
  id: 'data-deleted-at-start',
  severity: 'warning',
  title: 'no command deletes the data directory of a server whenever a pod starts',
  source: 'directories: src/facts, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`],
  set: (set, report) => {
    for (const holder of set.containers.filter((each) => DELETES.test(commandTextOf(set, each)))) {
      for (const server of runningContainers(set)) {
        for (const data of dataPaths(set, server).filter(({ landing }) => landing.kind === 'PVC')) {
          const deletion = deletionOf(set, holder, server, data);
          if (deletion === undefined || !isOnlyCopy(set, server, data)) continue;
          report({
            object: deletion.source.object,
            path: deletion.source.path,
            message: explained(
              `container ${shown(holder.container.name)} deletes the data of ${data.place.software.title} in ${data.path} without any condition`,
              'each new pod starts without the data that was on its PVC',
            ),
            fix: 'remove the command, or make it delete only the files that are in the way, such as a lock file or lost+found',
          });
        }
      }
    }
  },
};

/** The command line or the script of a container. The long scripts of the server classes need no search. */
function commandTextOf(set: SetView, holder: ContainerView): string {
  const words = commandLine(holder).map(({ word }) => word);
  const mayRunFile = words.length > 0 && set.annotations[CLASS_ANNOTATION] === undefined;
  return (mayRunFile && scriptOf(set, holder)?.word) || words.join(' ');
}

function deletionOf(set: SetView, holder: ContainerView, server: ContainerView, data: DataPath): Deletion | undefined {
  const directories = pathsIn(holder, data);
  if (directories.length === 0) return undefined;
  const { variable } = data.place;
  const hasImageVariable =
    variable !== undefined && !data.place.set && holder.container.image === server.container.image;
  // Hooks and probes do not belong to the start.
  const { command, args, env, envFrom, volumeMounts, workingDir } = holder.container;
  const start = { ...holder, container: { command, args, env, envFrom, volumeMounts, workingDir } };
  return deletionsIn(set, start, new Map(hasImageVariable ? [[variable, data.path]] : []))
    .filter(({ deleted }) => deleted.some((path) => directories.some((each) => deletesDirectory(path, each))))
    .find(({ callers }) => callers.every(alwaysRuns));
}

function alwaysRuns(command: Command): boolean {
  return (
    command.words[0] !== 'trap' && guardsOf(command, (each) => endsScript(each) || isAssertion(each))?.length === 0
  );
}

/** The paths at which a container can change the data directory. It may mount the PVC elsewhere than the server does. */
function pathsIn(holder: ContainerView, { path, landing }: DataPath): string[] {
  const ofServer = landing.mount!;
  const onVolume = normalPath(`${folderOf(ofServer)}/${normalPath(path).slice(normalPath(ofServer.at!).length)}`);
  return mountsOf(holder).flatMap((mount) => {
    if (mount.name !== ofServer.name || mount.mount.readOnly || !isWithin(onVolume, folderOf(mount))) return [];
    const directory = normalPath(`${mount.at}/${onVolume.slice(folderOf(mount).length)}`);
    return mountHolding(holder, directory)?.at === mount.at ? directory : [];
  });
}

function folderOf({ mount }: MountView): string {
  return normalPath(`/${text(mount.subPath) ?? text(mount.subPathExpr) ?? ''}`);
}

function isOnlyCopy(set: SetView, server: ContainerView, data: DataPath): boolean {
  const preparing = set.containers.filter((each) => each.init || each === server);
  const isRefilled = preparing.some((each) => REFILLS.test(commandTextOf(set, each)));
  return !isRefilled && data.certainty !== 'doubtful' && mustKeepData(set, server, data.place.software);
}
