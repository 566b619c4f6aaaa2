import { isTypoOf } from './misspelt-names';
import { STATE } from './role-labels';
import { CONTROLLER_LABELS } from '../../model/identity/labels';
import type { ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import { map } from '../../model/values/json';
import type { Labels } from '../../model/values/selector';

/** Label keys that many workloads of an application share, so a match on them does not identify a workload. */
const SHARED =
  /(^|\/)(part-of|instance|managed-by|version|chart|release|heritage|env|environment|tier|team|owner|project|stack|stage|layer)$/;
/** Keys that are mistaken for each other. */
const NAME_KEYS = ['app', 'app.kubernetes.io/name', 'k8s-app', 'name'];
/** The most StatefulSets to consider for each label of a selector. */
const TRIED = 8;

/** The StatefulSet that a selector was probably written for, and the selector's labels that its pods lack. */
export interface IntendedSet {
  readonly set: SetView;
  readonly missing: Labels;
}

/**
 * Guesses which StatefulSet was meant by a selector that matches no pods.
 *
 * @param sameName the StatefulSet named like the selector's object, for which any differing label value is a mistake
 */
export function intendedSet(
  selector: Labels,
  all: ObjectSet,
  namespace: string,
  sameName?: SetView,
): IntendedSet | undefined {
  const candidates = sameName ? [sameName] : [];
  candidates.push(...setsSharingALabel(selector, all, namespace));
  if (all.sets.length === 1 && all.sets[0].namespace === namespace) candidates.push(all.sets[0]);
  for (const set of new Set(candidates)) {
    const missing = missingIn(set, selector, set === sameName);
    if (missing !== undefined) return { set, missing: Object.fromEntries(missing) };
  }
  return undefined;
}

/** The selector's labels that the pods lack. Undefined if none, or if the selector is not for this StatefulSet. */
function missingIn(
  { selector: own, templateLabels }: SetView,
  selector: Labels,
  sameName: boolean,
): Array<[string, unknown]> | undefined {
  const missing: Array<[string, unknown]> = [];
  let alike = sameName;
  for (const [key, wanted] of Object.entries(selector)) {
    if (CONTROLLER_LABELS.includes(key)) continue;
    const value = String(wanted);
    const carried = templateLabels[key];
    if (carried !== undefined && String(carried) === value) {
      alike ||= !SHARED.test(key);
      continue;
    }
    // Another rule reports labels of the StatefulSet's own selector that the pod template lacks.
    if (String(map(map(own).matchLabels)[key]) === value || STATE.test(value)) return undefined;
    const renamed =
      carried === undefined &&
      Object.keys(templateLabels).some(
        (other) => String(templateLabels[other]) === value && !SHARED.test(other) && !(other in selector),
      );
    const isTypo = carried !== undefined && isTypoOf(value, String(carried));
    if (carried !== undefined && !isTypo && !sameName) return undefined;
    alike ||= renamed || isTypo;
    missing.push([key, wanted]);
  }
  return alike && missing.length > 0 && Object.keys(templateLabels).length > 0 ? missing : undefined;
}

function setsSharingALabel(selector: Labels, all: ObjectSet, namespace: string): SetView[] {
  const distinctive = Object.entries(selector).filter(([key]) => !SHARED.test(key) && !CONTROLLER_LABELS.includes(key));
  return distinctive.flatMap(([key, value]) => {
    const synonyms = NAME_KEYS.includes(key) ? NAME_KEYS.filter((other) => other !== key) : [];
    return [key, ...synonyms].flatMap((label) => all.setsServedBy(namespace, { [label]: value }).slice(0, TRIED));
  });
}
