import { type Judged, checkTogether } from './collector';
import { type Group, type CleanSets, checkWithShortcuts } from './shortcuts';
import { ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { abridged } from '../../model/values/up-to-three';
import { withReason } from '../../text/message';
import { messageFields, messageOf } from '../details';
import type { Json, Rule, Target } from '../rule';

export type { Judged, CleanSets };

/** An empty cache. */
export function emptyCache(): CleanSets {
  return { families: [] };
}

/**
 * The findings of the rules for these objects, without those that their annotations acknowledge.
 *
 * @param known what the same rules were silent on; grows by what this call finds
 * @param groups the same objects by the declaration that made them, where each declares one set and there are no other objects
 */
export function judge(
  objects: readonly Json[],
  rules: readonly Rule[],
  target: Target,
  known: CleanSets = emptyCache(),
  groups: readonly Group[] = [],
): Judged[] {
  return firstOfMany(checkWithShortcuts(new ObjectSet(objects), rules, target, known, groups), objects);
}

/** Every rule over everything at once: the reference that the shortcuts of `judge()` must agree with. */
export function judgeTogether(all: ObjectSet, rules: readonly Rule[], target: Target): Judged[] {
  return firstOfMany(checkTogether(all, rules, target), all.objects);
}

/** Returns a test of whether a PodDisruptionBudget selects the pods of a StatefulSet among the objects. */
export function budgetsOver(objects: readonly Json[]): (budget: Json) => boolean {
  const all = new ObjectSet(objects);
  return (budget) => all.setsSelectedBy(namespaceOf(budget), budget.spec?.selector).length > 0;
}

/** Merges the findings with `oneOf` into the first in object order, which then names the others. */
function firstOfMany(found: Judged[], objects: readonly Json[]): Judged[] {
  const many = found.filter(({ oneOf }) => oneOf !== undefined);
  if (many.length < 2) return found;
  const order = new Map(objects.map((object, i) => [object, i]));
  const firsts = new Map<string, Judged>();
  const others = new Map<string, Set<string>>();
  for (const each of [...many].sort((a, b) => order.get(a.object)! - order.get(b.object)!)) {
    const { ruleId } = each.finding;
    const first = firsts.get(ruleId);
    if (!first) firsts.set(ruleId, each);
    else if (each.oneOf !== first.oneOf) others.set(ruleId, (others.get(ruleId) ?? new Set()).add(each.oneOf!));
  }
  return found.flatMap((each) => {
    if (each.oneOf === undefined) return [each];
    const { finding } = each;
    if (firsts.get(finding.ruleId) !== each) return [];
    const names = others.get(finding.ruleId);
    if (!names) return [each];
    const message = withReason(messageOf(finding), `the same applies to ${names.size} more: ${abridged([...names])}`);
    return [{ ...each, finding: { ...finding, ...messageFields(message) } }];
  });
}
