// The kubelet evicts a pod whose logs, container file systems and `emptyDir` volumes together exceed the pod's limit for
// ephemeral storage. A limit of a single container is enough to give the whole pod one.
// See podEphemeralStorageLimitEviction in kubernetes pkg/kubelet/eviction/eviction_manager.go
import { type Json, list } from '../../values/json';
import { parseQuantity } from '../../values/quantity';

export const EPHEMERAL_STORAGE = 'ephemeral-storage';

/** The container's limit in KiB, or 0 if it has none. */
export function storageLimitOf(container: Json): number {
  return Math.ceil((parseQuantity(container?.resources?.limits?.[EPHEMERAL_STORAGE]) ?? 0) / 1024);
}

/** The pod's limit in KiB, or 0 if it has none. Sidecars add up with the main containers, and other init containers run alone. */
export function podStorageLimitOf({ containers, initContainers }: Json): number {
  const sidecars = list(initContainers).filter((container) => container?.restartPolicy === 'Always');
  const together = [...list(containers), ...sidecars].reduce((sum, container) => sum + storageLimitOf(container), 0);
  return Math.max(together, ...list(initContainers).map(storageLimitOf));
}
