import { type Json, list, map, shown } from './json';
import { CONTROLLER_LABELS } from '../identity/labels';

/** A problem with `matchLabelKeys` or `mismatchLabelKeys`. */
export interface KeysFault {
  readonly field: 'matchLabelKeys' | 'mismatchLabelKeys';
  readonly message: string;
  readonly fix: string;
  /** True if the API server accepts the pod template but rejects the pods. */
  readonly onlyPods?: boolean;
}

/**
 * Checks that a term with `matchLabelKeys` or `mismatchLabelKeys` has a `labelSelector` and repeats no key.
 *
 * @param unread whether this Kubernetes version rejects a repeated key even if the pod does not have that label
 */
export function labelKeysFault(term: Json, labels: Record<string, unknown>, unread = false): KeysFault | undefined {
  const { matchLabelKeys, mismatchLabelKeys, labelSelector } = term;
  const [keys, others] = [list(matchLabelKeys), list(mismatchLabelKeys)];
  if (keys.length + others.length === 0) return undefined;
  const field = keys.length > 0 ? 'matchLabelKeys' : 'mismatchLabelKeys';
  if ((labelSelector ?? undefined) === undefined) {
    return {
      field,
      message: `${field} is set without a labelSelector`,
      fix: 'add a labelSelector for the pods to count',
    };
  }
  const both = keys.find((key) => others.includes(key));
  if (both !== undefined) {
    return {
      field,
      message: `matchLabelKeys and mismatchLabelKeys both have ${shown(both)}`,
      fix: 'keep the key in only one of them',
    };
  }
  const known = new Set(Object.keys(map(map(labelSelector).matchLabels)));
  let twice: unknown;
  for (const { key } of list(map(labelSelector).matchExpressions).map(map)) {
    if (keys.includes(key) && known.has(key)) twice = key;
    known.add(key);
  }
  if (twice !== undefined) {
    return {
      field,
      message: `matchLabelKeys and labelSelector both have ${shown(twice)}`,
      fix: 'keep the key in only one of them',
    };
  }
  const added = (key: string) => unread || key in labels || CONTROLLER_LABELS.includes(key);
  const selected = keys.find((key, i) => added(key) && (known.has(key) || (!unread && keys.indexOf(key) < i)));
  if (selected === undefined) return undefined;
  return {
    field,
    message: `matchLabelKeys has ${shown(selected)} twice, or the labelSelector has it as well`,
    fix: 'write the key once',
    onlyPods: true,
  };
}
