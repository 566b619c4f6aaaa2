// Finds the data directories without model/paths, because it must also consider the uncertain ones that check skips.
import type { ComparedContainer } from './compared-container';
import {
  DATA_SETTING,
  PLAIN_DIRECTORY,
  type NamedPath,
  barePaths,
  mayStillUse,
  ofContainer,
  namedPaths,
  isSameSetting,
  namesData,
} from './named-paths';
import type { DataOutcome } from './outcome';
import {
  EMPTY_DIR,
  type VolumeFolder,
  type Mount,
  dataMounts,
  described,
  isSameLocation,
  locationOf,
  mountOf,
  mounts,
} from './volumes';
import { BESIDE_DATA } from '../../facts/helpers';
import type { DataDirectory, SettingNames } from '../../facts/software';
import type { Release } from '../../facts/upgrades';
import type { Value } from '../../model/objects/containers/container-inputs';
import { claimNames, normalPath } from '../../model/objects/storage/mounts';
import { containerField, itemIn } from '../changes/field';
import { scalar } from '../manifests/configuration';

const RULE = 'diff-data-moved';
/** Where the home directory is likely to be if the manifest does not set `HOME`. */
const USUAL_HOME = /^\/(?:root|home\/[^/]+)(?=\/|$)/;

/** A data directory. `name` is the setting that configures it, or empty for the default directory. */
interface Directory extends Value {
  readonly imageVolume?: string;
}

/** Reports a new container that does not look for its data where the old container stored it. */
export function comparePlaces(old: ComparedContainer, next: ComparedContainer, outcome: DataOutcome): void {
  new DataDirectories(old, next, outcome).compare();
}

/** The directories in which a known server keeps its data, as far as the manifests show them. */
export function dataDirectoriesOf(container: ComparedContainer): string[] {
  const directories = directoriesOf(container, container.release!).flat();
  return [...new Set(directories.filter(({ unknown }) => !unknown).map(({ value }) => value))];
}

class DataDirectories {
  /** The old mounts that have already been checked as the data directory of a known server. */
  private readonly judged = new Set<Mount | undefined>();

  constructor(
    private readonly old: ComparedContainer,
    private readonly next: ComparedContainer,
    private readonly outcome: DataOutcome,
  ) {}

  compare(): void {
    const { old, next } = this;
    if (old.release && next.release) {
      // A mirrored image or a tag without a version does not reveal the directory layout, so assume the old one.
      const isVague =
        !hasStatedLayout(next.release) &&
        old.release.software.id === next.release.software.id &&
        (!next.release.maker || (!next.release.version && old.release.maker === next.release.maker));
      const after = directoriesOf(next, isVague ? old.release : next.release);
      directoriesOf(old, old.release).forEach((before, i) => this.compareDirectories(before, after[i] ?? after[0]));
      this.compareParts(next.release);
    }
    const all = dataMounts(old);
    for (const mount of all) {
      if (!this.judged.has(mount) && !(all.length > 1 && BESIDE_DATA.test(mount.at))) this.compareMount(mount);
    }
    this.noteCoveredFolders();
  }

  /** Compares the places of the parts that have a setting of their own, but no default that is known exactly. */
  private compareParts({ software }: Release): void {
    const { old, next } = this;
    for (const part of software.dataSettings ?? []) {
      const [before, after] = [old, next].map((container) =>
        container.ownValuesOf(part).filter(({ unknown, value }) => !unknown && /^\/[^,]*$/.test(value)),
      );
      if (after.length === 0) continue;
      // Without its setting, a part is somewhere in the data directory. That is enough to tell that it leaves the volumes.
      const leavesVolumes = after.some(({ value }) => !locationOf(next, value).keptBy);
      if (before.length > 0) this.compareDirectories(before, after);
      else if (leavesVolumes) this.compareDirectories(directoriesOf(old, old.release!)[0], after);
    }
  }

  /** Lists for review each new mount that hides a directory of an existing persistent volume. */
  private noteCoveredFolders(): void {
    const { old, next } = this;
    for (const mount of mounts(next).filter(({ keptBy, volume }) => keptBy || volume === EMPTY_DIR)) {
      const outer = mountOf(old, mount.at);
      if (
        !outer?.keptBy ||
        outer.at === mount.at ||
        outer.volume === mount.volume ||
        BESIDE_DATA.test(mount.at.slice(outer.at.length))
      ) {
        continue;
      }
      this.outcome.review(
        itemIn(containerField(next.name), 'mount', mount.at),
        `container "${next.name}" may have data in ${mount.at}: ${mount.title} now hides that directory of ${outer.title}`,
        mount.path,
      );
    }
  }

  private compareDirectories(before: readonly Directory[], after: readonly Directory[]): void {
    const { old, next } = this;
    if (after.length === 0) {
      const dropped = before.find(({ name, value }) => name !== '' && locationOf(old, value).keptBy);
      if (dropped && !next.unreadSource(old) && !next.text.includes(dropped.value)) {
        this.outcome.hazard(
          RULE,
          next.holder.path,
          `container "${next.name}" no longer sets ${dropped.name}, which pointed to its data directory, so it starts without the data`,
          { what: dropped.name },
        );
      }
      return;
    }
    const isHidden =
      (before[0]?.name === '' && after[0].name !== '' && old.unreadSource(next)) ||
      (before[0]?.name && after[0].name === '' && next.unreadSource(old));
    if (isHidden || [...before, ...after].some(({ unknown }) => unknown)) {
      if (before[0]?.value !== after[0].value) {
        this.outcome.review(
          containerField(next.name, after[0].name || before[0]?.name || 'volumeMounts'),
          `the data directory of container "${next.name}" may change, but the manifests do not show its value`,
        );
      }
      return;
    }
    for (const directory of before) {
      if (!locationOf(old, directory.value, directory.imageVolume).keptBy) continue;
      const previous = comparable(old, directory, after[0]);
      const same = after.find((each) => isSameLocation(previous, comparable(next, each, directory)));
      const mount = mountOf(old, directory.value);
      // The settings of a user's own software are unknown, so one of them may still move the data off this mount.
      if (same && old.release!.isOwn && mountOf(next, same.value)?.at === mount?.at) continue;
      this.judged.add(mount);
      if (same) {
        this.checkWritable(same.value);
      } else if (!(isDefaultInHome(directory, after[0]) && this.reviewMoveWithHome(mount))) {
        this.moved(previous, comparable(next, after[0], directory), {
          ...after[0],
          secret: directory.secret || after[0].secret,
        });
      }
    }
  }

  /** Checks a mount of unknown software, using the settings that point into the mount, or else the mount path. */
  private compareMount(mount: Mount): void {
    const { old, next } = this;
    const paths = namedPaths(next);
    const oldPaths = namedPaths(old);
    const successorsOf = (setting: Value): NamedPath[] => paths.filter((each) => isSameSetting(each, setting));
    const settings = oldPaths.filter((each) => successorsOf(each).length > 0 && mountOf(old, each.value) === mount);
    const follows = (setting: Value): boolean =>
      successorsOf(setting).some(({ value }) =>
        isSameLocation(locationOf(old, setting.value), locationOf(next, value)),
      );
    const isClaim = mount.keptBy === 'template' || mount.keptBy === 'claim';
    const dataDirectories = [
      ...(isClaim ? [normalPath(mount.at)] : []),
      ...(old.release ? dataDirectoriesOf(old) : []),
    ];
    // If only the mount changes, the hazard is about the mount, and so is the id that users have accepted.
    const onlyMountChanges = (setting: Value): boolean =>
      !settings.some(follows) && successorsOf(setting).some(({ value }) => value === setting.value);
    // Beside an option for the data that stays, another setting with the same path may mean anything.
    const keepsDataOption = settings.some((each) => follows(each) && namesData(old, each, []));
    const needsName = (each: Value) => onlyMountChanges(each) || (keepsDataOption && !PLAIN_DIRECTORY.test(each.name));
    const misplaced = settings.find(
      (each) => !follows(each) && namesData(old, each, needsName(each) ? [] : dataDirectories),
    );
    if (misplaced) {
      const successors = successorsOf(misplaced);
      const isNew = (each: Value): boolean =>
        !oldPaths.some((was) => isSameSetting(was, each) && was.value === each.value);
      const target = successors.find(isNew) ?? successors[0];
      return this.moved(locationOf(old, misplaced.value), locationOf(next, target.value), {
        ...target,
        secret: misplaced.secret || target.secret,
      });
    }
    const there = locationOf(next, mount.at);
    if (isSameLocation(mount, there)) {
      const ofData = settings.filter((each) => !each.subdirectory && namesData(old, each, dataDirectories));
      if (ofData.some((each) => this.reportMoveIntoSubdirectory(each, successorsOf(each)))) return;
      const gone = oldPaths.filter((each) => successorsOf(each).length === 0 && namesData(old, each, dataDirectories));
      const keepsOnlyJournal = ofData.every(({ name }) => /wal(\b|_)|journal/i.test(name));
      if (isClaim && keepsOnlyJournal) this.reportDropped([...gone, ...barePaths(old)], mount);
      const isOwnData = !mount.isShared || settings.some(({ name }) => DATA_SETTING.test(name));
      return isOwnData ? this.checkWritable(mount.at) : this.reviewSharedFolder(mount.at);
    }
    if (this.reviewMoveWithHome(mount) || settings.some(follows)) return;
    const elsewhere = mounts(next).find((each) => isSameLocation(each, mount));
    if (elsewhere && paths.some(({ value }) => mountOf(next, value) === elsewhere)) {
      this.outcome.review(
        itemIn(containerField(next.name), 'mount', elsewhere.at),
        `the mount of ${mount.title} moves from ${mount.at} to ${elsewhere.at}, which a new setting points to; ` +
          'check that the data was in that directory',
        elsewhere.path,
      );
      return;
    }
    this.moved(mount, there, ofContainer(next, mount.at));
  }

  /** Reports a path on a PVC that the container no longer has, unless its image is known to use that PVC by default. */
  private reportDropped(paths: readonly Value[], mount: Mount): void {
    const { old, next } = this;
    if (next.release && dataDirectoriesOf(next).some((each) => mountOf(next, each)?.at === mount.at)) return;
    const isDropped = paths.some((each) => mountOf(old, each.value) === mount && !mayStillUse(next, each));
    if (!isDropped || next.unreadSource(old)) return;
    const message =
      `container "${next.name}" no longer names its data directory on ${mount.title}, so it starts without its data; ` +
      'keep the absolute path, or accept this hazard if the image uses that directory by default';
    this.outcome.hazard(RULE, next.holder.path, message, { what: mount.volume, values: [] });
  }

  /** Reports a setting that goes from `/data` to a path such as `/data/$(POD)`, and returns whether it does. */
  private reportMoveIntoSubdirectory(setting: Value, successors: readonly NamedPath[]): boolean {
    const previous = locationOf(this.old, setting.value);
    const there = successors.filter(({ value }) => isSameLocation(previous, locationOf(this.next, value)));
    if (there.length === 0 || !there.every(({ subdirectory }) => subdirectory)) return false;
    const [target] = there;
    const value = `${target.value}${target.subdirectory}`;
    this.moved(previous, locationOf(this.next, value), { ...target, value, secret: setting.secret || target.secret });
    return true;
  }

  /** Lists a mount for review if it keeps its place within a home directory that moves, and returns whether it does. */
  private reviewMoveWithHome(mount: Mount | undefined): boolean {
    const { old, next } = this;
    if (mount === undefined || !(old.variables.has('HOME') || next.variables.has('HOME'))) return false;
    const inHome = placeInHome(old, mount.at);
    const moved = mounts(next).find((each) => isSameLocation(each, mount) && placeInHome(next, each.at) === inHome);
    if (inHome === undefined || moved === undefined || moved.at === mount.at) return false;
    const namesOldPlace = ({ name, value }: Value): boolean =>
      name !== 'HOME' && mountOf(old, value) === mount && mountOf(next, value) !== moved;
    if (namedPaths(next).some(namesOldPlace) || (moved.readOnly && !mount.readOnly)) return false;
    this.outcome.review(
      itemIn(containerField(next.name), 'mount', moved.at),
      `the mount of ${mount.title} moves from ${mount.at} to ${moved.at}, together with HOME; ` +
        'check that the program finds its data through HOME, and has not stored the old path',
      moved.path,
    );
    return true;
  }

  private checkWritable(directory: string): void {
    const mount = mountOf(this.next, directory);
    if (mount?.readOnly && !mountOf(this.old, directory)?.readOnly) {
      this.outcome.hazard(
        RULE,
        mount.path,
        `container "${this.next.name}" can no longer write its data: ${mount.at} is mounted read-only`,
        { what: 'readOnly', values: [mount.at] },
      );
    }
  }

  /** Another workload may be the one that writes to a shared folder, as with a media library. */
  private reviewSharedFolder(directory: string): void {
    const { next, outcome } = this;
    const mount = mountOf(next, directory);
    if (!mount?.readOnly) return;
    outcome.review(
      itemIn(containerField(next.name), 'mount', mount.at),
      `the shared folder ${mount.at} becomes read-only; check that container "${next.name}" does not write to it`,
      mount.path,
    );
  }

  private moved(previous: VolumeFolder, proposed: VolumeFolder, directory: Directory): void {
    const { old, next, outcome } = this;
    const source = mounts(old).find(({ volume }) => volume === previous.volume)!;
    // Removing a volume claim template is already reported as a change that the API server rejects.
    if (previous.keptBy === 'template' && old.set.name === next.set.name && !claimNames(next.set).has(source.name)) {
      return;
    }
    const mover = next.initContainers.find(
      (init) =>
        /\b(mv|rsync|cp -\w*[ar]\w*) /.test(init.commandLine) &&
        mounts(init).some(({ volume }) => volume === previous.volume) &&
        !old.initContainers.some(({ name }) => name === init.name),
    );
    if (mover && proposed.keptBy) {
      outcome.review(
        containerField(next.name, directory.name || 'volumeMounts'),
        `container "${next.name}" looks for its data in a different location; check that init container "${mover.name}" moves it there`,
      );
      return;
    }
    const mount = mountOf(next, directory.value) ?? mounts(next).find(({ volume }) => volume === previous.volume);
    const path = directory.name === '' ? (mount?.path ?? next.holder.path) : directory.origin;
    const named = directory.name === '' ? directory.value : `${directory.value} (${directory.name})`;
    const where = directory.secret
      ? `in a location that ${directory.name || 'the default'} no longer points to`
      : `${described(previous)}, but ${named} is now ${described(proposed)}`;
    const effect = proposed.keptBy
      ? 'the container starts without its data, or fails to start'
      : 'the container starts without its data, and loses what it writes when the pod is deleted';
    const message = `container "${next.name}" stores its data ${where}: ${effect}; keep the old location, or move the data first`;
    outcome.hazard(RULE, path, message, {
      what: previous.volume,
      values: directory.secret ? undefined : [previous.folder, proposed.volume, proposed.folder],
    });
  }
}

/** The part of a path after the container's home directory; undefined if it is not in there. */
function placeInHome({ variables }: ComparedContainer, path: string): string | undefined {
  const stated = variables.get('HOME');
  const home = stated === undefined ? USUAL_HOME.exec(path)?.[0] : stated.value;
  if (stated?.unknown || !home?.startsWith('/')) return undefined;
  const prefix = normalPath(home).replace(/\/$/, '');
  return `${path}/`.startsWith(`${prefix}/`) ? path.slice(prefix.length) : undefined;
}

/** Whether a known server uses its default directory on both sides, and that is a dot directory in a home. */
function isDefaultInHome(before: Directory, after: Directory): boolean {
  return before.name === '' && after.name === '' && USUAL_HOME.test(before.value) && /\/\.\w/.test(before.value);
}

function hasStatedLayout({ hidesVersion, software }: Release): boolean {
  return hidesVersion === true || software.data?.[0]?.origin === 'stated';
}

/** The location of a directory, adjusted if `other` comes from a setting that names another level of the tree. */
function comparable(
  container: ComparedContainer,
  { name, value, imageVolume }: Directory,
  other: Directory,
): VolumeFolder {
  const offset = name === other.name ? '' : (container.release?.upgrades.layout?.offsets?.[name] ?? '');
  return locationOf(container, normalPath(`${value}/${offset}`), imageVolume);
}

/** The server's main data directories, followed by the directories of each part that can be stored separately. */
function directoriesOf(
  container: ComparedContainer,
  { software, upgrades: { layout = {} }, fact, maker }: Release,
): Directory[][] {
  const applying = software.data?.filter((each) => container.meets(each)) ?? [];
  const data: Partial<DataDirectory> = fact(applying.filter(({ special }) => special)) ?? fact(applying) ?? {};
  const workingDir = scalar(container.holder.container.workingDir);
  const isStated = data.origin === 'stated';
  const ofLayout = (maker === 'bitnami' && layout.bitnami) || (layout.workingDir && workingDir);
  const standard = (!isStated && ofLayout) || data.directory;

  const find = (names: SettingNames, otherwise: string | undefined, imageVolume: string | undefined): Directory[] => {
    const own = container.ownValuesOf(names);
    const values = own.length > 0 ? own : container.preparedValuesOf({ keys: names.keys });
    const found = values.flatMap((setting) =>
      setting.value.split(/[,\n]/).flatMap((part): Directory[] => {
        const value = part.replace(/^[\s[-]+|[\s\]]+$/g, '');
        if (value.startsWith('/') || setting.unknown) return [{ ...setting, value, imageVolume }];
        const base = workingDir || (layout.workingDir && standard);
        if (base) return [{ ...setting, value: normalPath(`${base}/${value}`), imageVolume }];
        return value.includes('/') ? [{ ...setting, unknown: true }] : [];
      }),
    );
    return found.length > 0 || !otherwise ? found : [{ ...ofContainer(container, otherwise), imageVolume }];
  };

  const names = {
    argument: data.argument,
    settings: [...(layout.settings ?? []), ...(data.settings ?? [])],
    keys: [...(layout.keys ?? []), ...(data.keys ?? [])],
  };
  const main = find(names, standard, maker === 'official' || isStated ? data.volume : undefined);
  const log = fact(software.changes);
  const parts = (layout.parts ?? []).map((part) => find(part, log?.directory, log?.volume));
  const more = (software.moreData ?? []).map(({ directory, volume }) => find({}, directory, volume));
  return [main, ...parts.map((part) => (part.length > 0 ? part : main)), ...more];
}
