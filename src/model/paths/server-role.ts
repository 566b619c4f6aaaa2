// Tells from a container's image, command and settings whether it runs a server whose data matters.
import { SOFTWARE } from '../../facts';
import { NO_SERVER, NO_SERVER_PROGRAM, TOOL, TOOL_PROGRAM } from '../../facts/helpers';
import { parseImage } from '../../facts/image';
import type { Condition, SoftwareFacts } from '../../facts/software';
import { upgradesOf } from '../../facts/upgrades/built';
import type { Configured, Sign } from '../../facts/upgrades/upgrades';
import { type ContainerConfig, containerConfig } from '../objects/containers/container-config';
import { commandLine } from '../objects/containers/container-inputs';
import type { ContainerView, SetView } from '../objects/set-view';
import { mountsOf } from '../objects/storage/mounts';
import { type Json, list, map, text } from '../values/json';

const ROLES = [...new Set(SOFTWARE.flatMap(({ roles }) => roles ?? []))];

/** The containers that keep running: the main containers and the sidecars. */
export function runningContainers(set: SetView): ContainerView[] {
  return set.containers.filter(({ init, sidecar }) => !init || sidecar);
}

/** Whether a container runs the server of its image, and not one of the clients and tools that the image also has. */
export function runsServer(set: SetView, holder: ContainerView, software: SoftwareFacts): boolean {
  const { start, commandLine: wholeLine } = containerConfig(set, holder);
  const lines =
    start.by === 'unknown' ? [wholeLine] : start.lines.map((words) => words.map(({ word }) => word).join(' '));
  if (lines.some((line) => TOOL_PROGRAM.test(line) || NO_SERVER_PROGRAM.test(line))) return false;
  if (start.by !== 'unknown') return true;

  const knowsPrograms = set.all.startupIn(holder.container) && (software.programs ?? software.startup?.programs);
  if (!knowsPrograms) return holder === set.containers[0];
  const ownPorts = Object.values(software.ports ?? {}).map(String);
  return portsOf(holder.container).some((port) => ownPorts.includes(port) || software.words.test(port));
}

/** Whether a container runs a server whose data has to outlive the pod, unlike that of a cache or a replica. */
export function mustKeepData(set: SetView, holder: ContainerView, software: SoftwareFacts): boolean {
  if (software.oftenDisposable || keepsNothing(set, holder) || !runsServer(set, holder, software)) return false;
  const { disposable = [], copiedElsewhere = [] } = upgradesOf(software);
  return ![...disposable, ...copiedElsewhere].some((signs) => isConfiguredAs(set, holder, signs));
}

/** Whether a container's settings, or those that its init containers may write, show these signs. */
export function isConfiguredAs(set: SetView, holder: ContainerView, signs: Configured | Condition): boolean {
  const containers = [holder, ...set.containers.filter(({ init, sidecar }) => init && !sidecar)];
  const configs = containers.map((each) => containerConfig(set, each));
  return showSigns(configs, signs);
}

/** Whether these settings, taken together, show the signs. */
export function showSigns(
  configs: readonly ContainerConfig[],
  { matches, unless }: Configured | Condition,
  isOfClass = false,
): boolean {
  const shows = (sign: Sign) =>
    sign === 'server class' ? isOfClass : sign.test(configs.map((each) => each.text).join('\n'));
  return (matches === undefined || shows(matches)) && (unless === undefined || !shows(unless));
}

/** Whether a container is a proxy, an exporter or a member whose role stores no data. */
export function keepsNothing(set: SetView, holder: ContainerView): boolean {
  if (set.all.statedFor(holder.container)?.dataDirectories?.length === 0) return true;
  return (
    isProxyOrExporter(set, holder.container) ||
    commandLine(holder).some(({ word }) => NO_SERVER_PROGRAM.test(word)) ||
    coordinates(holder.container) ||
    isNamedWithoutData(set, holder.container)
  );
}

/** Whether the image, the program or a port of any container identifies it as the server that uses a directory. */
export function isRecognizedAs(holder: ContainerView, server: RegExp, directory: string): boolean {
  const { container } = holder;
  const words = commandLine(holder).map(({ word }) => word);
  const mayHaveRoles = mountsOf(holder).some(({ at = '' }) => ROLES.some(({ file }) => file?.test(at)));
  if (mayHaveRoles || TOOL.test(imageName(container)) || TOOL_PROGRAM.test(words.join(' '))) return false;
  // Ignore addresses and data paths, which clients and log readers may have as arguments.
  const programs = words.filter((word) => !/[=:@]/.test(word) && !word.includes(directory));
  return [repositoryOf(container), ...programs, ...portsOf(container)].some((word) => server.test(word));
}

/** Judges by the name of the image, unless the user has stated that it has data. */
export function isProxyOrExporter(set: SetView, container: Json): boolean {
  return NO_SERVER.test(imageName(container)) && !set.all.statedFor(container)?.dataDirectories?.length;
}

/** Whether the StatefulSet or the container is named after a role without data, such as MongoDB's arbiter. */
function isNamedWithoutData(set: SetView, container: Json): boolean {
  const named = set.all.startupIn(container)?.software.roles?.named;
  return [set.name, text(container.name) ?? ''].some((name) => named?.test(name));
}

/** Whether the container's variables give it only roles that store no data, such as forwarding requests. */
function coordinates(container: Json): boolean {
  const env = new Map(
    list(container.env)
      .map(map)
      .map(({ name, value }) => [String(name), text(value)] as const),
  );
  return ROLES.flatMap(({ diskless }) => diskless).some((variables) =>
    Object.entries(variables).every(([name, value]) => env.get(name) !== undefined && value.test(env.get(name)!)),
  );
}

function portsOf(container: Json): string[] {
  return list(container.ports).map((port) => String(map(port).containerPort));
}

function repositoryOf(container: Json): string {
  return parseImage(text(container.image) ?? '').repository;
}

function imageName(container: Json): string {
  return repositoryOf(container).split('/').at(-1)!;
}
