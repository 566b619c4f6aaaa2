// Which pods of a StatefulSet a selector matches. They differ only in the labels with their name and their index, so
// the pods that a selector names and one other pod stand for all of them, however many there are.
import { type Scale, most } from './scale';
import { POD_INDEX_LABEL, POD_NAME_LABEL } from '../identity/labels';
import { type Json, list, map } from '../values/json';
import { type Labels, selects } from '../values/selector';

/** The part of a `SetView` that tells its pods apart. */
interface Pods extends Scale {
  readonly object: Json;
  readonly podLabels: Labels;
  readonly start: number;
  podName(ordinal: number): string;
}

/** Whether a label has another value on each pod of a StatefulSet. */
export function isOwnLabel(key: unknown): boolean {
  return key === POD_NAME_LABEL || key === POD_INDEX_LABEL;
}

/** Whether a label selector may tell the pods of one StatefulSet apart. */
export function namesPods(selector: Json): boolean {
  const labels = map(selector?.matchLabels);
  return (
    POD_NAME_LABEL in labels ||
    POD_INDEX_LABEL in labels ||
    list(selector?.matchExpressions).some((each) => isOwnLabel(each?.key))
  );
}

export function labelsOfPod(set: Pods, ordinal: number): Labels {
  if (set.object.kind !== 'StatefulSet') return set.podLabels;
  return { ...set.podLabels, [POD_NAME_LABEL]: set.podName(ordinal), [POD_INDEX_LABEL]: String(ordinal) };
}

/** Whether a label selector matches at least one pod of a workload. */
export function selectsSomePod(selector: Json, set: Pods): boolean {
  if (!namesPods(selector)) return selects(selector, set.podLabels);
  return distinctOrdinals(set, [selector]).some((ordinal) => selects(selector, labelsOfPod(set, ordinal)));
}

/** How many pods at least one of the selectors matches while the StatefulSet has this size. */
export function countSelected(selectors: readonly Json[], set: Pods, size: number): number {
  const named = new Set(namedOrdinals(selectors).filter((ordinal) => isAmong(ordinal, set, size)));
  const isSelected = (ordinal: number): boolean => selectors.some((each) => selects(each, labelsOfPod(set, ordinal)));
  const [other] = otherOrdinals(set, size, named);
  const others = other !== undefined && isSelected(other) ? size - named.size : 0;
  return [...named].filter(isSelected).length + others;
}

/** The ordinals of the pods that the selectors name, and of up to two others, so that those can also be paired. */
export function distinctOrdinals(set: Pods, selectors: readonly Json[]): number[] {
  const size = possibleSizeOf(set);
  const named = new Set(namedOrdinals(selectors).filter((ordinal) => isAmong(ordinal, set, size)));
  return [...named, ...otherOrdinals(set, size, named)].sort((a, b) => a - b);
}

/** A StatefulSet that is scaled to zero gets its pods back, and their number is not known. */
function possibleSizeOf(set: Pods): number {
  return most(set) > 0 ? most(set) : Infinity;
}

function isAmong(ordinal: number, { start }: Pods, size: number): boolean {
  return ordinal >= start && ordinal < start + size;
}

function otherOrdinals(set: Pods, size: number, named: ReadonlySet<number>): number[] {
  const others: number[] = [];
  for (let ordinal = set.start; isAmong(ordinal, set, size) && others.length < 2; ordinal++) {
    if (!named.has(ordinal)) others.push(ordinal);
  }
  return others;
}

function namedOrdinals(selectors: readonly Json[]): number[] {
  const values = selectors.flatMap((selector) => [
    ...Object.entries(map(selector?.matchLabels)).flatMap(([key, value]) => (isOwnLabel(key) ? [value] : [])),
    ...list(selector?.matchExpressions).flatMap((each) => (isOwnLabel(each?.key) ? list(each.values) : [])),
  ]);
  return values.flatMap((value) => /(?<!\d)\d{1,10}$/.exec(String(value))?.[0] ?? []).map(Number);
}
