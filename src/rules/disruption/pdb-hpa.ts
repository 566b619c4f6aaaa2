import { verdictOn } from '../../model/objects/budget-verdict';
import { budgetViews } from '../../model/objects/budget-view';
import { shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbHpa: Rule = {
  id: 'pdb-hpa',
  severity: 'warning',
  title: 'minAvailable is less than minReplicas of the HorizontalPodAutoscaler',
  source: 'inferred from kubernetes v1.28.15 pkg/controller/disruption/disruption.go L975',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      if (verdict?.outcome !== 'minimum') continue;
      report({
        object: budget.object,
        path: verdict.path,
        message: causing(
          `${verdict.written} and HorizontalPodAutoscaler ${shown(text(verdict.set.autoscaler.metadata?.name) ?? '')} can scale down to ${verdict.pods} pods`,
          'at that scale no pod can be evicted and node drains hang',
        ),
        fix: 'write maxUnavailable: 1 instead, or raise minReplicas',
        correction: { set: { maxUnavailable: 1 }, instead: true },
        set: verdict.set,
      });
    }
  },
};
