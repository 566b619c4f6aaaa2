import { isTypoOf } from './misspelt-names';
import type { ObjectSet } from './object-set';
import type { SetView } from './set-view';
import { CONTROLLER_LABELS } from '../../identity/labels';
import { map } from '../values/json';

/** Labels that many workloads of one application share: to have one in common tells nothing. */
const SHARED = /(^|\/)(part-of|instance|managed-by|version|chart|release|heritage|env|environment|tier|team|owner|project|stack|stage|layer)$/;
/** What a program writes on the running pods as their state changes, such as Patroni and Vault: no template has it. */
const STATE = /^(true|false|master|primary|main|leader|follower|replica|secondary|standby(_leader)?|sync_standby|slave|active|passive|rw|ro|voter)$/;
/** Keys that are mistaken for each other. */
const NAME_KEYS = ['app', 'app.kubernetes.io/name', 'k8s-app', 'name'];
/** How many sets are compared with one selector. */
const TRIED = 8;

type Labels = Readonly<Record<string, unknown>>;

/** A set that a selector was most likely written for, and the labels that keep it from its pods. */
export interface Meant {
  readonly set: SetView;
  readonly missing: Labels;
}

/**
 * The set of a namespace whose pods were most likely meant by a selector that selects nothing.
 *
 * @param called the set is called like the object of the selector, so that another value of a label is a slip as well
 */
export function intendedSet(selector: Labels, all: ObjectSet, namespace: string, called?: SetView): Meant | undefined {
  const telling = Object.entries(selector).filter(([key]) => !SHARED.test(key) && !CONTROLLER_LABELS.includes(key));
  const sharing = telling.flatMap(([key, value]) => [...new Set([key, ...NAME_KEYS.includes(key) ? NAME_KEYS : []])]
    .flatMap((one) => all.setsServedBy(namespace, { [one]: value }).slice(0, TRIED)));
  const tried = new Set([...called ? [called] : [], ...sharing, ...all.sets.length === 1 && all.sets[0].namespace === namespace ? all.sets : []]);
  for (const set of tried) {
    const missing = missingIn(set, selector, set === called);
    if (missing !== undefined) return { set, missing: Object.fromEntries(missing) };
  }
  return undefined;
}

/** Undefined if the pods have all the labels, or the selector is not meant for this set. */
function missingIn({ selector: own, templateLabels }: SetView, selector: Labels, called: boolean): Array<[string, unknown]> | undefined {
  const missing: Array<[string, unknown]> = [];
  let alike = called;
  for (const [key, wanted] of Object.entries(selector)) {
    if (CONTROLLER_LABELS.includes(key)) continue;
    const value = String(wanted);
    const carried = templateLabels[key];
    if (carried !== undefined && String(carried) === value) {
      alike ||= !SHARED.test(key);
      continue;
    }
    // Another rule reports labels of the set's own selector that the template lacks.
    if (String(map(map(own).matchLabels)[key]) === value || STATE.test(value)) return undefined;
    const renamed = carried === undefined && Object.keys(templateLabels)
      .some((other) => String(templateLabels[other]) === value && !SHARED.test(other) && !(other in selector));
    const slip = carried !== undefined && isTypoOf(value, String(carried));
    if (carried !== undefined && !slip && !called) return undefined;
    alike ||= renamed || slip;
    missing.push([key, wanted]);
  }
  return alike && missing.length > 0 && Object.keys(templateLabels).length > 0 ? missing : undefined;
}
