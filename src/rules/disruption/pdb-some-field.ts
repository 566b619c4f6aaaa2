import { budgetViews } from '../../model/objects/disruption/budget-view';
import { causing } from '../../text/message';
import { selectsOnlyStoppedWorkloads } from '../readers/blocked-drains';
import type { Rule } from '../rule';

const BLOCKS_NOW = 'the PodDisruptionBudget blocks every eviction';
const BLOCKS_LATER = 'once the PodDisruptionBudget selects pods, it blocks their eviction';
const BLOCKS_AFTER_SCALING = 'once the workload is scaled up from 0, the PodDisruptionBudget blocks every eviction';

export const pdbSomeField: Rule = {
  id: 'pdb-some-field',
  severity: 'error',
  title: 'a PodDisruptionBudget has minAvailable or maxUnavailable',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L784, L975',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const { object, spec, sets, others, everything } = budget;
      if ((spec.minAvailable ?? undefined) !== undefined || (spec.maxUnavailable ?? undefined) !== undefined) continue;
      const isDormant = selectsOnlyStoppedWorkloads(budget, all);
      const blocks = everything || (sets.length + others.length > 0 && !isDormant);
      // Reported even if the selector matches no pods, because both mistakes have to be fixed.
      const effect = blocks ? BLOCKS_NOW : isDormant ? BLOCKS_AFTER_SCALING : BLOCKS_LATER;
      report({
        object,
        path: ['spec'],
        severity: isDormant ? 'info' : 'error',
        proof: blocks ? 'blocked-drain' : 'none',
        message: causing('neither minAvailable nor maxUnavailable is set', `${effect}, so node drains hang`),
        fix: 'write maxUnavailable: 1',
        correction: { set: { maxUnavailable: 1 } },
        set: sets[0],
      });
    }
  },
};
