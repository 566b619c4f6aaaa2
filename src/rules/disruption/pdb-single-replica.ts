import { isDeclared } from '../../model/objects/declared';
import { verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const pdbSingleReplica: Rule = {
  id: 'pdb-single-replica',
  // Helm charts render a harmless PodDisruptionBudget for any number of replicas.
  severity: 'info',
  title: 'a StatefulSet with one replica has no PodDisruptionBudget that allows its only pod to be evicted',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go',
  dependsOn: [`${SPEC}.replicas`],
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      // Our constructs render this budget on purpose: it lets a drain pass, and is right once replicas are added.
      if (verdict?.outcome !== 'single' || isDeclared(verdict.set)) continue;
      report({
        object: budget.object,
        path: verdict.path,
        message: causing(
          `${verdict.written} for the only pod`,
          'the PodDisruptionBudget allows that pod to be evicted, so it does not prevent an outage during a node drain',
        ),
        fix: 'remove the PodDisruptionBudget, run more replicas, or acknowledge that you accept the outage',
        set: verdict.set,
      });
    }
  },
};
