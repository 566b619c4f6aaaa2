import { agreedValueOf, needsShellParser, startsPlainly } from './agreed-value';
import { containerConfig } from './container-config';
import { commandLine, filesOf } from './container-inputs';
import { claimNames, isWithin, mountsOf, normalPath } from './mounts';
import { oncePerContainer } from './per-container';
import { meets } from './server-conditions';
import { serverConfigs } from './server-config';
import type { ContainerView, SetView } from './set-view';
import { type Server, serverOf } from '../../software';
import { vendorServerOf } from '../../software/catalogs/vendors';
import { TOOL_PROGRAM } from '../../software/helpers';
import type { DataDirectory, SoftwareFacts } from '../../software/software';
import { text } from '../values/json';

/** Volumes there hold no settings that could move the data. */
const NO_SETTINGS =
  /^(\/docker-entrypoint-initdb\.d|\/tmp|\/dev|\/run|\/var\/run|\/var\/log|\/logs|\/etc\/(localtime|timezone|ssl))(\/|$)|(certs?|tls)(\/|$)|\/backups?(\/|$)/;
/** Arguments that name a file of settings. */
const SETTINGS = /\.(conf|cnf|cfg|ya?ml|json|xml|properties|toml|ini)\b|^--?(config|defaults)[\w.-]*=/;
const SETTINGS_OPTION = /^--?(config(?!svr)|defaults)[\w.-]*$/;
/** A setting in a file that may name a data directory. */
const DATA_SETTING = /dir|path/i;

/** Where the server of a container keeps its data, with what is known of the place. */
export interface DataPlace extends Omit<DataDirectory, 'directory'> {
  readonly software: SoftwareFacts;
  readonly directory: string;
  /** Whether a setting of the container says so. */
  readonly set: boolean;
  /** Whether it takes a script or another variable to tell. */
  readonly inferred: boolean;
  /** Whether it is a second directory, which a server needs as much. */
  readonly second: boolean;
  /** A variable that moves it. */
  readonly variable?: string;
}

/** Every directory that must be kept for a known server, as far as the rendering tells. */
export const dataPlaces = oncePerContainer((set, holder): readonly DataPlace[] =>
  placesOf(serverOf(text(holder.container.image) ?? ''), set, holder),
);

/** The same for another vendor's image of a known server. Less is known of these, so they are only a reason for a warning. */
export function vendorDataPlaces(set: SetView, holder: ContainerView): readonly DataPlace[] {
  const places = placesOf(vendorServerOf(text(holder.container.image) ?? ''), set, holder);
  return places.map((place) => ({ ...place, inferred: true }));
}

function placesOf(server: Server | undefined, set: SetView, holder: ContainerView): DataPlace[] {
  if (!server) return [];
  const config = containerConfig(set, holder);
  const { software } = server;
  return [software.data, software.changes].flatMap((facts, i) => {
    const fact =
      server.fact(facts?.filter((each) => each.special && meets(set, each))) ??
      server.fact(facts?.filter((each) => !each.special));
    if (!fact || !meets(set, fact)) return [];
    const setting = agreedValueOf(config, fact);
    const directory = setting ? setting.value : fact.directory;
    // A reference, or a list of several directories.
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
        second: i > 0,
        variable: fact.settings?.find((name) => !name.startsWith('-')),
      },
    ];
  });
}

/** Whether a script, or a file that cannot be read here, may give the server another directory. */
export function mayBeMoved(set: SetView, holder: ContainerView, place: DataPlace): boolean {
  const config = containerConfig(set, holder);
  // A backup beside the server often has its image and its variables.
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
 * Whether the settings that reach the server leave its data in this place. This trusts the list of files that the server reads, where
 * `mayBeMoved()` suspects every mount, so it is only a reason for a warning.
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

/** Names of the claim templates, and of the volumes that name a claim. */
export function lastingVolumes(set: SetView): ReadonlySet<string> {
  return new Set([
    ...claimNames(set),
    ...set.volumes.flatMap((volume) => (volume.persistentVolumeClaim ? (text(volume.name) ?? []) : [])),
  ]);
}
