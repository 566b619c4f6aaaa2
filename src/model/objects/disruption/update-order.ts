// The one model of the order in which an update replaces pods. The snapshots, the rules, `diff` and `rehearse` ask it.
import { type Json, integer, map } from '../../values/json';

/** The first minor version that honors `maxUnavailable` by default, and replaces unavailable `Parallel` pods first. */
export const MAX_UNAVAILABLE = 37;
/** The first minor version that enables the strategy `Recreate` by default (gate StatefulSetRecreateStrategy). */
export const RECREATE = 38;
/** The first minor version in which `maxUnavailable` counts only the pods that the partition does not hold back. */
const COUNTS_FROM_PARTITION = 38;

export type UpdateStrategy = 'RollingUpdate' | 'OnDelete' | 'Recreate';

/** The ordinals of a StatefulSet. The end is exclusive. */
export type OrdinalRange = readonly [first: number, end: number];

/** The strategy in the spec of a StatefulSet. A misspelt one counts as the default. */
export function strategyOf(spec: Json): UpdateStrategy {
  const { type } = map(spec.updateStrategy);
  return type === 'OnDelete' || type === 'Recreate' ? type : 'RollingUpdate';
}

/**
 * The ordinals of the pods that a new template replaces, in order. The pods of an inner list stop together. With
 * `Recreate`, that is all of them, and the new ones then start as those of a new StatefulSet do. Assumes that all pods
 * are available.
 *
 * @param minor the default is the version that stops the most pods at once
 * @param existing the pods that ran before, if the same change adds some
 * @see kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L679: the partition counts from the first
 * pod on; v1.38.0-rc.0 (updateStatefulSetAfterInvariantEstablished, recreateDeleteAndWait)
 */
export function updateBatches(
  spec: Json,
  [first, end]: OrdinalRange,
  minor = MAX_UNAVAILABLE,
  existing: OrdinalRange = [first, end],
): number[][] {
  if (strategyOf(spec) === 'OnDelete') return [];
  const lowest = Math.max(existing[0], first + partitionOf(spec));
  const together = batchSize(spec, end - first, minor);
  const batches: number[][] = [];
  for (let top = Math.min(end, existing[1]) - 1; top >= lowest; top -= together) {
    batches.push(Array.from({ length: Math.min(together, top - lowest + 1) }, (_, i) => top - i));
  }
  return batches;
}

/**
 * How many pods an update may stop at once.
 *
 * @see kubernetes v1.37.3 pkg/controller/statefulset/stateful_set_utils.go L695-711: percentages round down, and 1 is the least
 */
export function batchSize(spec: Json, replicas: number, minor = MAX_UNAVAILABLE): number {
  if (strategyOf(spec) === 'Recreate') return Math.max(1, replicas);
  if (minor < MAX_UNAVAILABLE) return 1;
  const { maxUnavailable } = parametersOf(spec);
  const percent = typeof maxUnavailable === 'string' ? /^([0-9]+)%$/.exec(maxUnavailable) : null;
  if (percent === null) return Math.max(1, integer(maxUnavailable) ?? 1);
  const counted = minor < COUNTS_FROM_PARTITION ? replicas : replicas - partitionOf(spec);
  return Math.max(1, Math.floor((Number(percent[1]) * counted) / 100));
}

function partitionOf(spec: Json): number {
  return Math.max(0, integer(parametersOf(spec).partition) ?? 0);
}

function parametersOf(spec: Json): Json {
  return strategyOf(spec) === 'RollingUpdate' ? map(map(spec.updateStrategy).rollingUpdate) : {};
}
