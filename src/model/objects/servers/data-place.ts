import { meets } from './server-conditions';
import { serverConfigs } from './server-config';
import { type Server } from '../../../facts';
import { TOOL_PROGRAM } from '../../../facts/helpers';
import type { DataDirectory, SoftwareFacts } from '../../../facts/software';
import { agreedValueOf, needsShellParser, startsPlainly } from '../containers/agreed-value';
import { containerConfig } from '../containers/container-config';
import { commandLine, filesOf } from '../containers/container-inputs';
import { oncePerContainer } from '../per-container';
import type { ContainerView, SetView } from '../set-view';
import { isWithin, mountsOf, normalPath } from '../storage/mounts';
import { volumesOf } from '../storage/volumes';

/** Mount paths that do not hold configuration which could change the data directory. */
const NO_SETTINGS =
  /^(\/docker-entrypoint-initdb\.d|\/tmp|\/dev|\/run|\/var\/run|\/var\/log|\/logs|\/etc\/(localtime|timezone|ssl))(\/|$)|(certs?|tls)(\/|$)|\/backups?(\/|$)/;
/** Arguments that name a configuration file. */
const SETTINGS = /\.(conf|cnf|cfg|ya?ml|json|xml|properties|toml|ini)\b|^--?(config|defaults)[\w.-]*=/;
const SETTINGS_OPTION = /^--?(config(?!svr)|defaults)[\w.-]*$/;
/** A setting in a file that may name a data directory. */
const DATA_SETTING = /dir|path/i;

/** The data directory of a container's server, and how it was determined. */
export interface DataPlace extends Omit<DataDirectory, 'directory'> {
  readonly software: SoftwareFacts;
  readonly directory: string;
  /** True if a setting of the container names the directory, false if it is the default. */
  readonly set: boolean;
  /** Whether the directory had to be inferred, for example from a script or from another variable. */
  readonly inferred: boolean;
  /** Whether this is the server's second directory (`SoftwareFacts.changes`), which must persist like the first. */
  readonly second: boolean;
  /** The environment variable that changes the directory, such as `PGDATA`. */
  readonly variable?: string;
}

/** The directories of a known server that must be persistent, as far as the manifests show them. */
export const dataPlaces = oncePerContainer((set, holder): readonly DataPlace[] =>
  placesOf(set.all.serverIn(holder.container), set, holder),
);

/** Like `dataPlaces()`, for a third-party image. Less is known about such images, so they justify only a warning. */
export function vendorDataPlaces(set: SetView, holder: ContainerView): readonly DataPlace[] {
  const places = placesOf(set.all.vendorServerIn(holder.container), set, holder);
  return places.map((place) => ({ ...place, inferred: true }));
}

/** The server of a container, with the directories of its vendor's image if it has one. */
export function dataServerOf(set: SetView, { container }: ContainerView): Server | undefined {
  return set.all.vendorServerIn(container) ?? set.all.serverIn(container);
}

/** The software of a container if it has a data directory, whether or not the manifests show which one. */
export function softwareWithData(set: SetView, holder: ContainerView): SoftwareFacts | undefined {
  const server = dataServerOf(set, holder);
  const fact = server && applyingFact(server, set, server.software.data);
  if (!server || !fact) return undefined;
  // Without a default directory, a server may be able to run without one. A member of a quorum never is.
  const hasDirectory = fact.directory ?? server.software.voters ?? agreedValueOf(containerConfig(set, holder), fact);
  return hasDirectory ? server.software : undefined;
}

function applyingFact(server: Server, set: SetView, facts: readonly DataDirectory[] = []): DataDirectory | undefined {
  const fact =
    server.fact(facts.filter((each) => each.special && meets(set, each))) ??
    server.fact(facts.filter((each) => !each.special));
  return fact && meets(set, fact) ? fact : undefined;
}

/** Like `dataPlaces()`, for a server that the caller has recognized. */
export function placesOf(server: Server | undefined, set: SetView, holder: ContainerView): DataPlace[] {
  if (!server) return [];
  const config = containerConfig(set, holder);
  const { software } = server;
  const directories = [software.data, software.changes, ...(software.moreData ?? []).map((fact) => [fact])];
  return directories.flatMap((facts) => {
    const fact = applyingFact(server, set, facts);
    if (!fact) return [];
    const setting = agreedValueOf(config, fact);
    const directory = setting ? setting.value : fact.directory;
    // Skip values that contain a variable reference or list several directories.
    if (directory === undefined || !/^\/[^$,{`]*$/.test(directory)) return [];
    const volume = fact.volume !== undefined && isWithin(directory, fact.volume) ? fact.volume : undefined;
    return [
      {
        ...fact,
        software,
        directory,
        volume,
        set: setting !== undefined,
        inferred: setting ? setting.indirection !== 'none' : needsShellParser(config),
        second: facts === software.changes,
        variable: fact.settings?.find((name) => !name.startsWith('-')),
      },
    ];
  });
}

/** Whether a script, or a file that cannot be read here, may give the server another directory. */
export function mayBeMoved(set: SetView, holder: ContainerView, place: DataPlace): boolean {
  const config = containerConfig(set, holder);
  // A backup container often has the image and the variables of the server, but runs a tool instead.
  if (place.set) return commandLine(holder).some(({ word }) => TOOL_PROGRAM.test(word));
  if (!startsPlainly(config) || holder.container.workingDir) return true;
  if (place.keys?.length === 0) return false;
  const claims = lastingVolumes(set);
  const mounted = mountsOf(holder)
    .filter(
      ({ name, at = '' }) => !claims.has(name) && !NO_SETTINGS.test(normalPath(at)) && !isWithin(place.directory, at),
    )
    .map((mount) => place.keys && filesOf(set, mount));
  if (mounted.some((files) => !files || files.some(({ value = '' }) => /^[ \t]*!?include/m.test(value)))) return true;
  const readable = new Set(mounted.flatMap((files) => files ?? []).map(({ name }) => name));
  return config.commands
    .flatMap(({ words }) => words)
    .flatMap(({ word }) => word.split(/\s+/))
    .some(
      (word, i, words) =>
        (SETTINGS.test(word) || SETTINGS_OPTION.test(words[i - 1] ?? '')) &&
        !readable.has(word.slice(word.indexOf('=') + 1)),
    );
}

/**
 * Whether the server's settings leave its data in this directory. Unlike `mayBeMoved()`, which suspects every mount,
 * this trusts the list of files that the server reads, so it justifies only a warning.
 */
export function seemsToStay(set: SetView, holder: ContainerView, place: DataPlace): boolean {
  if (!mayBeMoved(set, holder, place)) return true;
  const config = serverConfigs(set).find((each) => each.holder === holder);
  if (!config?.isFullyKnown || place.set || holder.container.workingDir) return false;
  const changesPlace = config.commands.some(({ words }) => /^(cd|ln|mount)$/.test(words[0]?.word ?? ''));
  const namesOtherPlace = config.files.some(
    ({ value = '' }) => DATA_SETTING.test(value) && !value.split(/[\s=:"']+/).includes(place.directory),
  );
  return !changesPlace && !namesOtherPlace && config.valuesOf(place)?.length === 0;
}

/** The names of the volume claim templates and of the volumes that refer to a PVC. */
export function lastingVolumes(set: SetView): ReadonlySet<string> {
  return new Set([...volumesOf(set).values()].filter(({ kind }) => kind === 'PVC').map(({ name }) => name));
}
