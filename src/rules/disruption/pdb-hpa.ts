import { verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbHpa: Rule = {
  id: 'pdb-hpa',
  severity: 'warning',
  title: 'minAvailable is less than the minimum of the autoscaler',
  source: 'inferred from kubernetes v1.28.15 pkg/controller/disruption/disruption.go L975',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      if (verdict?.outcome !== 'minimum') continue;
      const { title, minField } = verdict.set.scaler!;
      report({
        object: budget.object,
        path: verdict.path,
        message: causing(
          `${verdict.written} and ${title} can scale down to ${verdict.pods} pods`,
          'at that scale no pod can be evicted and node drains hang',
        ),
        fix: `write maxUnavailable: 1 instead, or raise ${minField}`,
        correction: { set: { maxUnavailable: 1 }, instead: true },
        set: verdict.set,
      });
    }
  },
};
