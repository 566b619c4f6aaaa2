/** The highest ordinal that the controller can name: it parses ordinals as int32. */
export const MAX_ORDINAL = 2147483647;

/** Keeps lists of pod names from exhausting memory. Kubernetes itself supports 150,000 pods in a cluster. */
const MOST_PODS = 1_000_000;

/**
 * `count` ascending ordinals from `start`, the order in which OrderedReady creates pods. Empty if `count` is invalid,
 * which the rules report.
 */
export function ordinals(start: number, count: number): number[] {
  if (!Number.isFinite(Number(count)) || count < 1) return [];
  if (count > MOST_PODS) {
    throw new Error(
      `the names of ${count} pods were requested, but a cluster runs at most 150000 pods; write a smaller number of replicas`,
    );
  }
  return Array.from({ length: Math.trunc(count) }, (_, i) => start + i);
}

/**
 * The API's `partition` for "update from this ordinal on".
 *
 * The API counts from `ordinals.start` although its documentation says ordinal.
 *
 * @see kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L679; kubernetes#128529
 */
export function partitionOffset(fromOrdinal: number, start: number): number {
  return fromOrdinal - start;
}
