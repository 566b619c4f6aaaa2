import { betterBudget, copiesLostBy, verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { isWorker } from '../../model/objects/purpose/purpose';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbNoProtection: Rule = {
  id: 'pdb-no-protection',
  severity: 'warning',
  title: 'a PodDisruptionBudget keeps at least one pod running',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      if (verdict?.outcome !== 'nothing' || copiesLostBy(budget).length > 0) continue;
      report({
        object: budget.object,
        path: verdict.path,
        severity: budget.sets.every(isWorker) ? 'info' : 'warning',
        message: causing(
          verdict.written,
          `all ${verdict.pods} pods may be evicted at once, so the PodDisruptionBudget protects nothing`,
        ),
        ...betterBudget(verdict),
        set: verdict.set,
      });
    }
  },
};
