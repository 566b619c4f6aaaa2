import { commandWrites, mountsBelow } from '../../model/objects/command-writes';
import { dataPlaces, mayBeMoved } from '../../model/objects/data-place';
import { type ReadOnly, projectedFile, readOnlyAt, securityField } from '../../model/objects/file-access';
import { isWithin, mountsOf } from '../../model/objects/mounts';
import { meets } from '../../model/objects/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/server-config';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import type { WrittenPath } from '../../software/startup';
import { explained } from '../../text/message';
import { CONTAINER, POD, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

interface Write {
  readonly file: string;
  /** The words that precede the path in the message, such as `Redis writes its data to`. */
  readonly action: string;
  /** The directory at which to mount a writable volume; undefined if it is unknown whether the path is a directory. */
  readonly directory?: string;
  readonly populated?: boolean;
  /** Overrides the default fix if the path is on a ConfigMap or Secret volume. */
  readonly fix?: string;
}

export const writtenPathWritable: Rule = {
  id: 'written-path-writable',
  severity: 'warning',
  title: 'a server or command does not write to a read-only root file system, a ConfigMap or a Secret',
  source:
    'tensorchord/pgvecto.rs#602; redis/docker-library-redis#134; kubernetes#58720; paths: src/software, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`, `${POD}.volumes`],
  set: (set, report) => {
    for (const holder of set.containers.filter((each) => hasReadOnlyPath(set, each))) {
      const reported = new Set<string>();
      for (const write of writesOf(set, holder)) {
        const readOnly = readOnlyAt(set, holder, write.file);
        if (!readOnly || (readOnly.cause === 'root' && isOnImageVolume(set, holder, write.file))) continue;
        const place = readOnly.cause === 'root' ? (write.directory ?? parentOf(write.file)) : readOnly.volume;
        if (reported.has(place)) continue;
        reported.add(place);
        const { where, fix } = explain(readOnly, write);
        report({
          object: set.object,
          path: readOnly.path,
          message: explained(
            `in container ${shown(holder.container.name)}, ${write.action} ${write.file}, which is on ${where}`,
            'the write fails each time that the container starts',
          ),
          fix,
        });
      }
    }
  },
};

function hasReadOnlyPath(set: SetView, holder: ContainerView): boolean {
  return ['/', ...mountsOf(holder).flatMap(({ at }) => at ?? [])].some((path) => readOnlyAt(set, holder, path));
}

function explain(readOnly: ReadOnly, { file, directory, populated, fix }: Write): { where: string; fix: string } {
  switch (readOnly.cause) {
    case 'root':
      return {
        where: 'the read-only root file system',
        fix: `mount an emptyDir ${directory ? `at ${directory}` : `that holds ${file}`}${populated ? ", and copy the image's files into it in an init container" : ''}`,
      };
    case 'mount':
      return { where: `the read-only mount of ${shown(readOnly.volume)}`, fix: 'remove readOnly from this mount' };
    case 'volume':
      return {
        where: `the ${readOnly.kind} volume ${shown(readOnly.volume)} and so read-only`,
        fix: fix ?? 'copy the files to an emptyDir or to the PVC in an init container, and use the copies',
      };
  }
}

function writesOf(set: SetView, holder: ContainerView): Write[] {
  const ofCommands = commandWrites(set, holder).map(({ program, file }) => ({ file, action: `${program} changes` }));
  const config = serverConfigs(set).find((each) => each.holder === holder);
  if (!config || config.startedBy === 'unknown') return ofCommands;
  const ofServer = (config.startup.writes ?? []).flatMap((fact) => writeOf(config, fact) ?? []);
  return [...ofCommands, ...ofServer, ...bitnamiWrites(config), ...dataWrites(config), ...chowns(config)];
}

function writeOf(config: ServerConfig, fact: WrittenPath): Write | undefined {
  const { set, holder, software, words } = config;
  if (!config.hasTag(fact.tag) || !meets(set, fact) || (fact.byEntryPoint && config.startedBy !== 'entry point')) {
    return undefined;
  }
  const file = fact.argument ? fact.argument.exec(words.map(({ word }) => word).join(' '))?.[1] : config.pathOf(fact);
  if (file === undefined) return undefined;
  if (fact.ifMissing && (projectedFile(set, holder, file) || readOnlyAt(set, holder, file)?.cause === 'mount')) {
    return undefined;
  }
  const writer = fact.byEntryPoint ? `the entry point of ${software.title}` : software.title;
  const isFile = /\.\w+$/.test(file);
  return {
    file,
    action: `${writer} writes ${fact.content} to`,
    directory: fact.mountAt ?? (isFile ? parentOf(file) : file),
    populated: fact.populated,
  };
}

/** The directories that a Bitnami entry point writes to. Skips any with a mount below, which may need no writes. */
function bitnamiWrites({ set, holder, software, startup, build, startedBy }: ServerConfig): Write[] {
  const directories = build === 'bitnami' && startedBy === 'entry point' ? (startup.bitnami?.writes ?? []) : [];
  return directories
    .filter(
      (directory) =>
        readOnlyAt(set, holder, directory)?.cause === 'root' && mountsBelow(holder, directory).length === 0,
    )
    .map((directory) => ({ file: directory, directory, action: `Bitnami's image of ${software.title} writes to` }));
}

/** Writes to the server's data directories. `data-off-claim` reports data on the root file system. */
function dataWrites({ set, holder, software }: ServerConfig): Write[] {
  return dataPlaces(set, holder)
    .filter(
      (place) =>
        !place.nested && readOnlyAt(set, holder, place.directory)?.cause !== 'root' && !mayBeMoved(set, holder, place),
    )
    .map(({ directory }) => ({
      file: directory,
      action: `${software.title} writes its data to`,
      fix: 'mount this volume elsewhere',
    }));
}

function chowns(config: ServerConfig): Write[] {
  const {
    set,
    holder,
    software,
    startup: { chown },
    official,
    startedBy,
  } = config;
  if (!chown || !official || startedBy !== 'entry point' || securityField(set, holder, 'runAsUser')) return [];
  if (!config.hasTag(chown.tag) || !meets(set, chown)) return [];
  return chown.directories
    .flatMap((directory) => mountsBelow(holder, directory).filter((at) => chown.recursive || isWithin(directory, at)))
    .map((file) => ({ file, action: `the entry point of ${software.title} changes the owner of` }));
}

/** The runtime mounts a writable directory at each VOLUME of an image. */
function isOnImageVolume(set: SetView, { container }: ContainerView, file: string): boolean {
  const { data = [], changes = [] } = set.all.serverIn(container)?.software ?? {};
  return [...data, ...changes].some(({ volume }) => volume !== undefined && isWithin(file, volume));
}

function parentOf(file: string): string {
  return file.slice(0, file.lastIndexOf('/'));
}
