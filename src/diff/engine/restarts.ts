import { podName } from '../../model/identity/names';
import { map } from '../../model/values/json';
import type { Json } from '../../rules/rule';

/** From this minor version on `maxUnavailable` counts, and a Parallel set replaces first what is not available. */
export const UNAVAILABLE_COUNTS = 37;

/** The ordinals of a set that runs with this spec. */
function rangeOf({ replicas, ordinals }: Json): readonly [first: number, end: number] {
  const start = Number.isInteger(map(ordinals).start) ? ordinals.start : 0;
  return [start, start + (Number.isInteger(replicas) ? replicas : 1)];
}

/**
 * The pods that a new template replaces, by their ordinals and in order; those of one list go together. Both specs have their defaults, and all
 * pods are available. Pods that the change removes or adds are none of them, and with OnDelete none is replaced.
 *
 * @see kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L679: the partition counts from the first pod on;
 * v1.37.3 L819-934 (updateStatefulSetAfterInvariantEstablished); a run of 1.37.3 with `maxUnavailable: 2`: 4+3, 2+1, 0
 */
export function replacedPods(old: Json, next: Json, minor: number): number[][] {
  const { type, rollingUpdate } = map(next.updateStrategy);
  if (type === 'OnDelete') return [];
  const [first, end] = rangeOf(next);
  const [from, until] = rangeOf(old);
  const { partition = 0, maxUnavailable } = map(rollingUpdate);
  const lowest = Math.max(from, first + Number(partition));
  const together = minor < UNAVAILABLE_COUNTS ? 1 : atOnce(maxUnavailable, end - first);
  const found: number[][] = [];
  for (let top = Math.min(end, until) - 1; top >= lowest; top -= together) {
    found.push(Array.from({ length: Math.min(together, top - lowest + 1) }, (_, i) => top - i));
  }
  return found;
}

/** @see kubernetes v1.37.3 pkg/controller/statefulset/stateful_set_utils.go L695-711: percentages round down, and 1 is the least */
export function atOnce(maxUnavailable: unknown, replicas: number): number {
  const percent = /^([0-9]+)%$/.exec(String(maxUnavailable));
  const count = percent ? Math.floor((Number(percent[1]) * replicas) / 100) : Number(maxUnavailable ?? 1);
  return Number.isInteger(count) ? Math.max(1, count) : 1;
}

/** `2, 1, 0`, or `4+3, 2+1, 0` where pods go together. */
export function orderOf(pods: ReadonlyArray<readonly number[]>): string {
  return pods.map((together) => together.join('+')).join(', ') || 'none';
}

/** Of a longer order only the first steps and the last one are named. */
const NAMED_STEPS = 9;

/** An order of `orderOf` for a reader, to whom `0` would mean none: `db-2+db-1, db-0`. */
export function byPodName(set: string, order: string): string {
  const steps = order.split(', ');
  const named = steps.length > NAMED_STEPS ? [...steps.slice(0, 3), '…', steps.at(-1)] : steps;
  return named.join(', ').replace(/\d+/g, (ordinal) => podName(set, Number(ordinal)));
}

/** The ordinals that a set has with the one spec and not with the other, ascending. */
export function ordinalsOnlyIn(one: Json, other: Json): number[] {
  const [first, end] = rangeOf(one);
  const [from, until] = rangeOf(other);
  return Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i).filter(
    (ordinal) => ordinal < from || ordinal >= until,
  );
}
