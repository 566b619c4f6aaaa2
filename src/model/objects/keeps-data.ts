import { claimNames, devicesOf, mountsOf } from './mounts';
import type { ContainerView, SetView } from './set-view';

/** Whether a container has a claim of the member: what it writes is there when the pod is made again. */
export function keepsData(set: SetView, holder: ContainerView): boolean {
  const claims = claimNames(set);
  return claims.size > 0 && [...mountsOf(holder), ...devicesOf(holder)].some(({ name }) => claims.has(name));
}
