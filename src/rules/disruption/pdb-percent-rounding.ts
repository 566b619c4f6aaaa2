import { isDeclared } from '../../model/objects/declared';
import { verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { fewest, most } from '../../model/objects/scale';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const pdbPercentRounding: Rule = {
  id: 'pdb-percent-rounding',
  severity: 'warning',
  title: 'the PodDisruptionBudget of a StatefulSet uses a number of pods, not a percentage',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L797, L816',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      if (verdict?.outcome !== 'fits' || typeof verdict.value !== 'string') continue;
      if (isMajority(budget.spec.minAvailable)) continue;
      const { pods, desired, allowed } = verdict;
      report({
        object: budget.object,
        path: verdict.path,
        // The result fits the number of replicas, so it matters only if that changes without a new check.
        severity: budget.sets.some((set) => isDeclared(set) || most(set) > fewest(set)) ? 'warning' : 'info',
        message: explained(
          `${verdict.written}: percentages are rounded up, so ${desired} of ${pods} pods must stay and ${allowed} may be evicted`,
          'the rounding changes with the number of replicas',
        ),
        // A fixed minAvailable would allow more evictions with every replica that is added.
        fix: `write maxUnavailable: ${allowed} instead`,
        correction: { set: { maxUnavailable: allowed }, instead: true },
        set: verdict.set,
      });
    }
  },
};

/** Whether minAvailable is above 50%. Unlike a fixed number, that keeps a majority at any number of replicas. */
function isMajority(minAvailable: unknown): boolean {
  return typeof minAvailable === 'string' && parseInt(minAvailable, 10) > 50;
}
