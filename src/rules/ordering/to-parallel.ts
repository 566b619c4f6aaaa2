import type { SetView } from '../../model/objects/set-view';
import type { Correction } from '../../model/values/correction';
import { map } from '../../model/values/json';
import { BY_RECREATING } from '../safe-fixes';

export const WRITE_PARALLEL = `write podManagementPolicy: Parallel; ${BY_RECREATING}`;

/** Whether the governing Service gives a pod its DNS name only once the pod is ready. */
export function hidesUnreadyPods({ service }: SetView): boolean {
  return service !== undefined && map(service.spec).publishNotReadyAddresses !== true;
}

/** The line that lets pods which wait for each other start. There is none if the Service has to change too. */
export function toParallel(set: SetView): Correction | undefined {
  return hidesUnreadyPods(set) ? undefined : { set: { podManagementPolicy: 'Parallel' } };
}
