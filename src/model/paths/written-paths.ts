import { commandWrites } from './command-writes';
import { type DataPath, dataPaths } from './data-paths';
import { type ContainerPath, landingOf, readOnlyMount } from './landing';
import { isConfiguredAs, runsServer } from './server-role';
import { formerVolumesOf } from '../../facts';
import type { WrittenPath as WriteFact } from '../../facts/startup';
import { oncePerContainer } from '../objects/per-container';
import { type DataPlace, dataServerOf } from '../objects/servers/data-place';
import { meets } from '../objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../objects/servers/server-config';
import type { ContainerView, SetView } from '../objects/set-view';
import { projectedFile, securityField } from '../objects/storage/file-access';
import { isWithin, mountsBelow, parentOf } from '../objects/storage/mounts';

/** A path that a container writes to. Paths that a script or an unreadable file may change are left out. */
export interface WrittenPath extends ContainerPath {
  /** The words that precede the path in a message, such as `Redis writes its data to`. */
  readonly action: string;
  /** The directory at which to mount a writable volume; undefined if it is unknown whether the path is a directory. */
  readonly directory?: string;
  /** Whether the image has files in that directory, which an empty volume would hide. */
  readonly populated?: boolean;
  /** Set if the path is a data directory. */
  readonly data?: DataPlace;
}

/** A setting that sends the log to a file, which may be on the PVC. */
const LOG_FILE = /logfile +["']?[\w/]/;

type Write = Omit<WrittenPath, 'landing'>;

/** The paths that a container's command, its entry point and its server write to. */
export const writtenPaths = oncePerContainer((set, holder): readonly WrittenPath[] => {
  const server = serverConfigs(set).find((each) => each.holder === holder && each.startedBy !== 'unknown');
  const writes: Write[] = [
    ...commandWrites(set, holder).map(({ program, file }) => ({ path: file, action: `${program} changes` })),
    ...(server ? [...serverWrites(server), ...bitnamiWrites(server)] : []),
    ...dataWrites(set, holder),
    ...(server ? chowns(server) : []),
  ];
  if (writes.length === 0) return [];
  const imageVolumes = possibleVolumesOf(set, holder);
  return writes.map((write) => ({ ...write, landing: landingOf(set, holder, write.path, imageVolumes) }));
});

/** The VOLUMEs that the container's image may have. They are writable in spite of a read-only root. */
function possibleVolumesOf(set: SetView, holder: ContainerView): readonly string[] {
  const stated = set.all.statedFor(holder.container)?.volumes;
  if (stated !== undefined) return stated;
  const software = dataServerOf(set, holder)?.software;
  if (software === undefined) return [];
  const { data = [], changes = [], moreData = [] } = software;
  const current = [...data, ...changes, ...moreData].flatMap(({ volume }) => volume ?? []);
  return [...current, ...formerVolumesOf(software, set.all.knownImageIn(holder.container))];
}

function serverWrites(config: ServerConfig): Write[] {
  return (config.startup.writes ?? []).flatMap((fact) => writeOf(config, fact) ?? []);
}

function writeOf(config: ServerConfig, fact: WriteFact): Write | undefined {
  const { set, holder, software, words } = config;
  if (!config.hasTag(fact.tag) || !meets(set, fact) || (fact.byEntryPoint && config.startedBy !== 'entry point')) {
    return undefined;
  }
  const path = fact.argument ? fact.argument.exec(words.map(({ word }) => word).join(' '))?.[1] : config.pathOf(fact);
  if (path === undefined || (fact.ifMissing && isProvided(set, holder, path))) return undefined;
  const writer = fact.byEntryPoint ? `the entry point of ${software.title}` : software.title;
  const isFile = /\.\w+$/.test(path);
  return {
    path,
    action: `${writer} writes ${fact.content} to`,
    directory: fact.mountAt ?? (isFile ? parentOf(path) : path),
    populated: fact.populated,
  };
}

/** Whether a ConfigMap or Secret has the file, or a read-only mount may have it. */
function isProvided(set: SetView, holder: ContainerView, file: string): boolean {
  const cause = landingOf(set, holder, file).readOnly?.cause;
  return cause === 'mount' || cause === 'claim' || projectedFile(set, holder, file) !== undefined;
}

/** The directories that a Bitnami entry point writes to. Skips any with a mount around, which may need no writes. */
function bitnamiWrites({ set, holder, software, startup, build, startedBy }: ServerConfig): Write[] {
  const directories = build === 'bitnami' && startedBy === 'entry point' ? (startup.bitnami?.writes ?? []) : [];
  return directories
    .filter((path) => landingOf(set, holder, path).kind === 'layer' && mountsBelow(holder, path).length === 0)
    .map((path) => ({ path, directory: path, action: `Bitnami's image of ${software.title} writes to` }));
}

function dataWrites(set: SetView, holder: ContainerView): Write[] {
  if (holder.init && !holder.sidecar) return [];
  return dataPaths(set, holder)
    .filter((data) => !hasWritablePart(set, data) && isWritten(set, holder, data))
    .map(({ path, place }) => ({
      path,
      directory: path,
      action: `${place.software.title} writes its data to`,
      data: place,
    }));
}

function hasWritablePart(set: SetView, data: DataPath): boolean {
  return data.innerMounts.some((mount) => data.isDataPart(mount) && !readOnlyMount(set, mount));
}

function isWritten(set: SetView, holder: ContainerView, data: DataPath): boolean {
  const { software } = data.place;
  if (!runsServer(set, holder, software) || data.certainty === 'doubtful') return false;
  // A volume at the data directory shows that the server is meant to write there.
  if (data.landing.mount) return true;
  return !software.writesNoData?.some((condition) => isConfiguredAs(set, holder, condition));
}

function chowns(config: ServerConfig): Write[] {
  const { set, holder, software, startup, official, startedBy } = config;
  const { chown } = startup;
  if (!chown || !official || startedBy !== 'entry point' || securityField(set, holder, 'runAsUser')) return [];
  if (!config.hasTag(chown.tag) || !meets(set, chown)) return [];
  return chown.directories
    .flatMap((directory) =>
      mountsBelow(holder, directory).filter(({ at }) => chown.recursive || isWithin(directory, at!)),
    )
    .map(({ at }) => ({ path: at!, action: `the entry point of ${software.title} changes the owner of` }));
}

/** Whether the settings turn off everything that a server would write to its PVCs. */
export function writesNothing(set: SetView, holder: ContainerView): boolean {
  const server = serverConfigs(set).find((each) => each.holder === holder);
  // Another build or a file that we cannot read may turn persistence on again.
  if (!server?.official || !server.isFullyKnown || LOG_FILE.test(server.text)) return false;
  const savesNoData = server.software.writesNoData?.some((condition) => isConfiguredAs(set, holder, condition));
  const writesOtherFiles = writtenPaths(set, holder).some(({ data, landing }) => !data && landing.kind === 'PVC');
  return savesNoData === true && !writesOtherFiles;
}
