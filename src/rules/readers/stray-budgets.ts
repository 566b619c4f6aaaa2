// PodDisruptionBudgets that miss the pods they were written for. At most one of them may be pointed at a StatefulSet,
// because the API server refuses to evict a pod that two of them select.
import { type BudgetView, budgetViews, setsByNamespace } from '../../model/objects/disruption/budget-view';
import { oncePerInput } from '../../model/objects/per-container';
import { isOwnLabel, selectsSomePod } from '../../model/objects/selected-pods';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { type Json, map, shown } from '../../model/values/json';

/** The maximum number of StatefulSets to search for the closest match to a selector. */
const COMPARED = 20;

/** The labels of a selector that the pods lack, or have with another value. */
export function differingLabels(selector: Json, set: SetView): Array<[string, unknown]> {
  return Object.entries(cleaned(selector).matchLabels).filter(([key, value]) =>
    isOwnLabel(key) ? !selectsSomePod({ matchLabels: { [key]: value } }, set) : set.templateLabels[key] !== value,
  );
}

/** The StatefulSet that a stray budget was most likely written for, among those of its namespace. */
export function closestSet({ meant, selector }: BudgetView, sets: readonly SetView[]): SetView {
  const distance = (set: SetView): number => differingLabels(selector, set).length;
  return meant ?? sets.slice(0, COMPARED).reduce((best, set) => (distance(set) < distance(best) ? set : best));
}

/** The fix for a stray budget that must not be pointed at a StatefulSet. Undefined if it may be. */
export function secondBudgetFix(budget: BudgetView, set: SetView): string | undefined {
  const otherwise = 'remove this PodDisruptionBudget, or select the workload that it is meant for';
  const covering = set.budgets.find((object) => object !== budget.object);
  if (covering !== undefined) {
    return `${otherwise}; StatefulSet ${shown(set.name)} already has the PodDisruptionBudget ${shown(map(covering.metadata).name)}`;
  }
  const [best, second] = straysBySet(set.all).get(set) ?? [];
  if (second === undefined) return undefined;
  if (likeness(best, set) === likeness(second, set)) {
    const rival = best.object === budget.object ? second : best;
    return `keep only one of this PodDisruptionBudget and ${shown(rival.name)} for StatefulSet ${shown(set.name)}, because a pod that both select cannot be evicted`;
  }
  if (best.object === budget.object) return undefined;
  return `${otherwise}; the PodDisruptionBudget ${shown(best.name)} seems to be the one for StatefulSet ${shown(set.name)}`;
}

/** The stray budget whose fix may point it at this StatefulSet. */
export function strayBudgetOf(set: SetView): BudgetView | undefined {
  return straysBySet(set.all).get(set)?.[0];
}

/** The stray budgets of each StatefulSet, the most likely one first. */
const straysBySet = oncePerInput((all): ReadonlyMap<SetView, readonly BudgetView[]> => {
  const inNamespace = setsByNamespace(all);
  const strays = budgetViews(all).filter(
    ({ sets, others, isOfOperator, meant, namespace }) =>
      sets.length + others.length === 0 && !isOfOperator && (meant !== undefined || inNamespace.has(namespace)),
  );
  const bySet = Map.groupBy(strays, (budget) => closestSet(budget, inNamespace.get(budget.namespace) ?? []));
  for (const [set, budgets] of bySet) {
    budgets.sort((a, b) => likeness(b, set) - likeness(a, set) || a.name.localeCompare(b.name, 'en'));
  }
  return bySet;
});

/** The name of the StatefulSet outweighs any number of its labels. */
function likeness({ name, selector }: BudgetView, set: SetView): number {
  const matching = Object.keys(cleaned(selector).matchLabels).length - differingLabels(selector, set).length;
  return name === set.name ? Number.MAX_SAFE_INTEGER : matching;
}
