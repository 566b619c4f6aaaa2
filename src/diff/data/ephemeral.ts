import type { ComparedContainer } from './compared-container';
import { DataOutcome } from './outcome';
import { dataDirectoriesOf } from './place';
import { isHelper, runningContainers, serversAmong } from './servers';
import { EMPTY_DIR, type Mount, keepsData, mountOf, mounts } from './volumes';
import { acknowledged } from '../../model/objects/acknowledged';
import type { SetView } from '../../model/objects/set-view';
import { NO_SERVER_PROGRAM, TOOL_PROGRAM } from '../../software/helpers';

const RULE = 'diff-data-ephemeral';
/** The rule of `check` that users acknowledge when they mean their data to be disposable. */
const DISPOSABLE_BY_INTENT = 'data-path-ephemeral';
/** Names and paths of volumes that hold the data of unknown software. */
const DATA_VOLUME = /(^|[-_/.])(data|datadir|storage|db)$/i;

/** Reports the data that is lost when a StatefulSet's pods restart, such as data in an emptyDir. */
export function judgeRestart(old: SetView, next: SetView): DataOutcome {
  const outcome = new DataOutcome();
  const hasEphemeralVolume = old.volumes.some((volume) => volume.emptyDir || volume.ephemeral);
  if ((!hasEphemeralVolume && keepsData(old)) || acknowledged(next.object, DISPOSABLE_BY_INTENT)) return outcome;
  const containers = runningContainers(old, next).filter((container) => !isHelper(container));
  for (const container of serversAmong(containers)) {
    if (container.release !== undefined) judgeServer(container, next, outcome);
  }
  const main = containers.find(({ holder }) => !holder.init);
  if (main !== undefined && main.release === undefined) judgeUnknownSoftware(main, outcome);
  return outcome;
}

function judgeServer(container: ComparedContainer, next: SetView, outcome: DataOutcome): void {
  const { software, upgrades, isOfClass } = container.release!;
  const runsTool = [NO_SERVER_PROGRAM, TOOL_PROGRAM].some((program) => program.test(container.commandLine));
  const keepsNothing = upgrades.disposable?.some((sign) => container.meets(sign));
  // A server class has no PVC only if it was declared without storage.
  if (keepsNothing || isOfClass || (runsTool && container.holder !== container.set.containers[0])) return;

  for (const directory of dataDirectoriesOf(container)) {
    const mount = mountOf(container, directory);
    if (mount === undefined && !keepsData(container.set)) {
      const message = `${directory} is not on a volume, so the restart deletes what ${software.title} has written there`;
      outcome.review(`container ${container.name}, volumeMounts`, message);
    }
    if (mount === undefined || !isEphemeral(mount, container.set) || hasClaimBelow(container, directory)) continue;
    const loss = `the restart deletes the data of ${software.title}, because ${mount.at} is ${mount.volume === EMPTY_DIR ? EMPTY_DIR : 'an ephemeral volume'}`;
    if (mayHaveCopies(container)) {
      outcome.review(
        fieldOf(container, mount),
        `${loss}; make sure that the data is only a cache, or that each pod recovers it before the next pod stops`,
      );
    } else {
      const remedy = `back it up first and move it to a PVC, or acknowledge ${DISPOSABLE_BY_INTENT} if losing it is acceptable`;
      const identity = { what: mount.at, values: [] };
      outcome.hazard(RULE, next.podPath(), `${loss} and holds the only copy; ${remedy}`, identity);
    }
  }
}

function judgeUnknownSoftware(container: ComparedContainer, outcome: DataOutcome): void {
  if (keepsData(container.set)) return;
  for (const mount of mounts(container)) {
    if (mount.volume !== EMPTY_DIR || !(DATA_VOLUME.test(mount.name) || DATA_VOLUME.test(mount.at))) continue;
    outcome.review(
      fieldOf(container, mount),
      'is an emptyDir, which the restart deletes; it may hold the only copy of some data',
    );
  }
}

function mayHaveCopies(container: ComparedContainer): boolean {
  const { software, upgrades } = container.release!;
  if (upgrades.copiedElsewhere?.some((sign) => container.meets(sign))) return true;
  if (container.set.replicas <= 1 || software.decides === 'nobody') return false;
  return software.decides !== 'primary' || /repl|slave|standby|primary|sentinel|cluster/i.test(container.text);
}

function isEphemeral({ name, volume }: Mount, { volumes }: SetView): boolean {
  return volume === EMPTY_DIR || volumes.some((each) => each.name === name && each.ephemeral);
}

function hasClaimBelow(container: ComparedContainer, directory: string): boolean {
  return mounts(container).some(({ at, keptBy }) => keptBy !== undefined && at.startsWith(`${directory}/`));
}

function fieldOf({ name }: ComparedContainer, { at }: Mount): string {
  return `container ${name}, mount ${at}`;
}
