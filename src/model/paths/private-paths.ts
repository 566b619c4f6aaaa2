/* eslint-disable no-bitwise -- file modes are bits */
import { scriptOf } from '../objects/containers/container-commands';
import { commandLine } from '../objects/containers/container-inputs';
import { dataPlaces, lastingVolumes } from '../objects/servers/data-place';
import { meets } from '../objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../objects/servers/server-config';
import type { ContainerView, SetView } from '../objects/set-view';
import { mountHolding, mountsOf } from '../objects/storage/mounts';
import { list, map, text } from '../values/json';

/** The permission bits that the kubelet adds to every file of a writable volume if `fsGroup` is set. */
const FS_GROUP_BITS = 0o060;
/** Matches commands that may restore a file's permissions or cause the file to be recreated. */
const RESTORES_MODE = /\bchmod\b|\binstall\b.* -m|\brm\b.*(cookie|key)/;
/** Matches a script that repeats its commands. */
const REPEATS = /\b(while|until|watch|inotify\w*|crond?)\b/;
/** Stolon starts Postgres without the entry point of its image. */
const STOLON = /(^|\/)stolon[:@]/;
/** The option and the variable that name the file in which Traefik keeps its certificates. */
const ACME_OPTION = /--certificatesresolvers\.[\w-]+\.acme\.storage[= ]([^\s"']+)/gi;
const ACME_VARIABLE = /^TRAEFIK_CERTIFICATESRESOLVERS_\w+_ACME_STORAGE$/i;

/** A path on a volume that the server rejects unless its permissions are restrictive. */
export interface PrivatePath {
  readonly server: string;
  /** Undefined for a data directory whose path is not known. */
  readonly path?: string;
  readonly volume: string;
  /** The container of the server. */
  readonly holder: ContainerView;
}

/** The private paths on PVCs whose mode the pod does not restore each time that the server starts. */
export function privatePaths(set: SetView): PrivatePath[] {
  const claims = lastingVolumes(set);
  const all = [...serverConfigs(set).flatMap(privatePathsOf), ...ofStolon(set), ...set.containers.flatMap(ofTraefik)];
  return all.filter(({ volume, holder }) => claims.has(volume) && !restoresModeAtEachStart(set, holder));
}

export function describePath({ path = 'the data directory' }: PrivatePath): string {
  return path;
}

/** Whether a container has a command that may restore the mode of a file. */
export function mayRestoreMode(set: SetView, holder: ContainerView): boolean {
  return RESTORES_MODE.test(commandsOf(set, holder));
}

function privatePathsOf(config: ServerConfig): PrivatePath[] {
  const { set, holder, software, startup } = config;
  const keyFiles = (startup.keyFiles ?? [])
    .filter((key) => key.refusedBits & FS_GROUP_BITS && meets(set, key))
    .flatMap((key) => config.pathOf(key) ?? []);
  const skipsEntryPoint = software.id === 'postgres' && config.official && config.startedBy === 'command';
  const directories = skipsEntryPoint ? dataPlaces(set, holder).map(({ directory }) => directory) : [];
  return [...keyFiles, ...directories].flatMap((path) => {
    const volume = mountHolding(holder, path)?.name;
    return volume === undefined ? [] : { server: software.title, path, volume, holder };
  });
}

function ofStolon(set: SetView): PrivatePath[] {
  return set.containers
    .filter(({ container, init }) => !init && STOLON.test(text(container.image) ?? ''))
    .flatMap((holder) => mountsOf(holder).map(({ name }) => ({ server: 'Postgres', volume: name, holder })));
}

function ofTraefik(holder: ContainerView): PrivatePath[] {
  const line = commandLine(holder)
    .map(({ word }) => word)
    .join(' ');
  const variables = list(holder.container.env)
    .map(map)
    .filter(({ name }) => ACME_VARIABLE.test(text(name) ?? ''));
  const files = [
    ...[...line.matchAll(ACME_OPTION)].map(([, file]) => file),
    ...variables.flatMap(({ value }) => text(value) ?? []),
  ];
  return files.flatMap((path) => {
    const volume = path.startsWith('/') ? mountHolding(holder, path)?.name : undefined;
    return volume === undefined ? [] : { server: 'Traefik', path, volume, holder };
  });
}

/**
 * A kubelet that restarts applies `fsGroup` again, but restarts no container. So the mode must be restored by the
 * server's own container, or again and again by one that keeps running.
 */
function restoresModeAtEachStart(set: SetView, server: ContainerView): boolean {
  return set.containers.some((holder) => {
    if (holder.init && !holder.sidecar) return false;
    const commands = commandsOf(set, holder);
    return RESTORES_MODE.test(commands) && (holder === server || REPEATS.test(commands));
  });
}

function commandsOf(set: SetView, holder: ContainerView): string {
  const line = commandLine(holder).map(({ word }) => word);
  return `${line.join(' ')}\n${scriptOf(set, holder)?.word ?? ''}`;
}
