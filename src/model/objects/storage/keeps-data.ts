import { claimNames, devicesOf, mountsOf } from './mounts';
import type { ContainerView, SetView } from '../set-view';

/** Whether a container uses a volume claim template, so that its data survives when the pod is recreated. */
export function keepsData(set: SetView, holder: ContainerView): boolean {
  const claims = claimNames(set);
  return claims.size > 0 && [...mountsOf(holder), ...devicesOf(holder)].some(({ name }) => claims.has(name));
}
