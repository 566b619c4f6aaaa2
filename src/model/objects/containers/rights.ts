// The user and the capabilities that a container starts with.
import { softwareWithUser, startUserOf } from '../../../facts/catalogs/image-users';
import { DEFAULT_CAPABILITIES } from '../../../facts/privileges';
import { type Json, list, map, text } from '../../values/json';
import { type Platform, assignsUsers } from '../completion/platform';
import type { ContainerView, SetView } from '../set-view';
import { securityField } from '../storage/file-access';

export const LOW_PORTS_SYSCTL = 'net.ipv4.ip_unprivileged_port_start';
const FIRST_OPEN_PORT = 1024;

export interface StartUser {
  readonly isRoot: boolean;
  /** Undefined if the image names its user, or if only `runAsNonRoot` shows that it is not root. */
  readonly id?: number;
}

/** Undefined if the user is unknown, or if the kubelet refuses to start the container because it would be root. */
export function startUserIn(set: SetView, holder: ContainerView, platform?: Platform): StartUser | undefined {
  const forbidsRoot = securityField(set, holder, 'runAsNonRoot') === true;
  const given = securityField(set, holder, 'runAsUser');
  if (given === undefined ? assignsUsers(set, platform) : !Number.isInteger(given)) return undefined;
  const user = given ?? userOfImage(set, holder);
  if (user === 0 || user === 'root') return forbidsRoot ? undefined : { isRoot: true, id: 0 };
  if (user === undefined && !forbidsRoot) return undefined;
  return { isRoot: false, id: typeof user === 'number' ? user : undefined };
}

function userOfImage({ all }: SetView, { container }: ContainerView): number | string | undefined {
  const image = text(container.image) ?? '';
  return softwareWithUser(image, all.imagesFor(container))?.user?.start ?? startUserOf(all.knownImageIn(container));
}

/** The names in `capabilities.add`, without the prefix that some runtimes accept. */
export function addedCapabilities(container: Json): string[] {
  return listed(container, 'add').map((name) => name.replace(/^CAP_/, ''));
}

export function droppedCapabilities(container: Json): string[] {
  return listed(container, 'drop');
}

function listed({ securityContext }: Json, field: 'add' | 'drop'): string[] {
  return list(map(map(securityContext).capabilities)[field]).flatMap((name) => text(name)?.toUpperCase() ?? []);
}

/** Whether no process of a container can have a capability. One that is both added and dropped counts as present. */
export function lacksCapability(container: Json, name: string): boolean {
  const covers = (names: readonly string[]): boolean => names.includes(name) || names.includes('ALL');
  if (map(container.securityContext).privileged === true || covers(addedCapabilities(container))) return false;
  return covers(droppedCapabilities(container)) || !DEFAULT_CAPABILITIES.includes(name);
}

/** The index of the first port of a container that the kernel may reserve for root; undefined if it has none. */
export function lowPortIndex({ pod }: SetView, { container }: ContainerView): number | undefined {
  const sysctls = list(map(pod.securityContext).sysctls).map(map);
  const stated = sysctls.find(({ name }) => text(name)?.replaceAll('/', '.') === LOW_PORTS_SYSCTL);
  const firstOpen = Number(stated?.value ?? FIRST_OPEN_PORT);
  const numbers = list(container.ports).map((port) => map(port).containerPort);
  const index = numbers.findIndex((number) => Number.isInteger(number) && number > 0 && number < firstOpen);
  return index < 0 ? undefined : index;
}
