import { type BudgetView, budgetViews } from '../../model/objects/disruption/budget-view';
import { runsPods } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { uniqueBy } from '../../model/values/collections';
import { shown } from '../../model/values/json';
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
    const bySet = new Map<SetView, BudgetView[]>();
    for (const budget of budgetViews(all)) {
      for (const set of budget.sets) {
        const found = bySet.get(set);
        if (found) found.push(budget);
        else bySet.set(set, [budget]);
      }
    }
    // Report each StatefulSet name once. Duplicate StatefulSets get a separate finding.
    const reported = new Set<string>();
    for (const [set, written] of bySet) {
      // Two copies of one PodDisruptionBudget become a single object in the cluster.
      const budgets = uniqueBy(written, ({ name }) => name);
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
            .join(', ')}${more} all select the pods of StatefulSet ${shown(set.name)}`,
          `${runsPods(set) ? '' : 'once it is scaled up from 0, '}the API server fails every eviction of these pods with an internal error, so node drains hang`,
        ),
        fix: `keep only one PodDisruptionBudget for StatefulSet ${shown(set.name)}`,
        set,
      });
    }
  },
};
