import { betterBudget, verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const pdbNeverEvictable: Rule = {
  id: 'pdb-never-evictable',
  severity: 'error',
  proof: 'blocked-drain',
  title: 'a PodDisruptionBudget allows at least one eviction when all pods are healthy',
  source:
    'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L797-L816, L975; pkg/registry/core/pod/storage/eviction.go L429',
  dependsOn: [`${SPEC}.replicas`],
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      if (verdict?.outcome !== 'never') continue;
      report({
        object: budget.object,
        path: verdict.path,
        message: explained(
          verdict.isPartial
            ? `${verdict.written}: the number of pods that must stay healthy is ${verdict.desired}, and the selector matches only ${verdict.pods}, so none can ever be evicted`
            : `${verdict.written}: ${verdict.desired} of ${verdict.pods} pods must stay healthy, so no pod can ever be evicted`,
          'node drains and cluster autoscalers hang',
        ),
        ...betterBudget(verdict),
        set: verdict.set,
      });
    }
  },
};
