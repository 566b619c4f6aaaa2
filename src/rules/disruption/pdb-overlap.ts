import { type BudgetView, budgetViews } from '../../model/objects/disruption/budget-view';
import { runsPods } from '../../model/objects/purpose/purpose';
import { distinctOrdinals, labelsOfPod, namesPods } from '../../model/objects/selected-pods';
import type { SetView } from '../../model/objects/set-view';
import { append, uniqueBy } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { selects } from '../../model/values/selector';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbOverlap: Rule = {
  id: 'pdb-overlap',
  severity: 'error',
  proof: 'blocked-drain',
  title: 'at most one PodDisruptionBudget selects a pod',
  source:
    'kubernetes v1.28.15 pkg/registry/core/pod/storage/eviction.go L218, pkg/controller/disruption/disruption.go L587; kubernetes#75957',
  all: (all, report) => {
    const bySet = new Map<SetView, BudgetView[][]>();
    for (const [sets, budgets] of Map.groupBy(budgetViews(all), (budget) => budget.sets)) {
      // Two copies of one PodDisruptionBudget become a single object in the cluster.
      const alike = uniqueBy(budgets, ({ name }) => name);
      for (const set of sets) append(bySet, set, alike);
    }
    // Report each StatefulSet name once. Duplicate StatefulSets get a separate finding.
    const reported = new Set<string>();
    for (const [set, written] of bySet) {
      const budgets = ofOnePod(set, written);
      const key = `${set.namespace}/${set.name}`;
      if (budgets.length < 2 || reported.has(key)) continue;
      reported.add(key);
      const more = budgets.length > 3 ? ` and ${budgets.length - 3} more` : '';
      report({
        object: budgets[1].object,
        path: ['spec', 'selector'],
        severity: runsPods(set) ? 'error' : 'info',
        message: causing(
          `PodDisruptionBudgets ${budgets
            .slice(0, 3)
            .map(({ name }) => shown(name))
            .join(
              ', ',
            )}${more} all select ${budgets.some(({ selector }) => namesPods(selector)) ? 'a pod' : 'the pods'} of StatefulSet ${shown(set.name)}`,
          `${runsPods(set) ? '' : 'once it is scaled up from 0, '}the API server fails every eviction of these pods with an internal error, so node drains hang`,
        ),
        fix: `keep only one PodDisruptionBudget for StatefulSet ${shown(set.name)}`,
        set,
      });
    }
  },
};

/**
 * The budgets that select the same pod. There are fewer than two if no pod has several.
 *
 * @param groups the budgets of the StatefulSet, in groups with the same selector
 */
function ofOnePod(set: SetView, groups: ReadonlyArray<readonly BudgetView[]>): readonly BudgetView[] {
  if (groups.length === 1) return groups[0];
  const selectors = groups.map(([{ selector }]) => selector);
  const ofEachPod = distinctOrdinals(set, selectors).map((ordinal) => {
    const selecting = groups.filter(([{ selector }]) => selects(selector, labelsOfPod(set, ordinal)));
    return uniqueBy(selecting.flat(), ({ name }) => name);
  });
  return ofEachPod.find(({ length }) => length > 1) ?? [];
}
