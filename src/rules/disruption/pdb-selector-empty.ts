import { unlessItBlocks } from './blocking-budget';
import { budgetViews, setsByNamespace } from '../../model/objects/disruption/budget-view';
import { inFull, map, shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { BlockedDrains } from '../readers/blocked-drains';
import { secondBudgetFix } from '../readers/stray-budgets';
import type { Rule } from '../rule';
import { selectorFix } from '../safe-fixes';

export const pdbSelectorEmpty: Rule = {
  id: 'pdb-selector-empty',
  severity: 'error',
  title: 'the selector of a PodDisruptionBudget is not empty',
  source: 'kubernetes v0.36.3 api/policy/v1 types.go',
  dependsOn: ['PodDisruptionBudget.spec.selector'],
  all: (all, report) => {
    const sets = setsByNamespace(all);
    let drains: BlockedDrains | undefined;
    for (const budget of budgetViews(all)) {
      const { object, namespace, everything, meant } = budget;
      const known = sets.get(namespace);
      if (!everything || !known) continue;
      const like = meant ?? known[0];
      const blockage = (drains ??= new BlockedDrains(all)).of(budget);
      report({
        object,
        path: ['spec', 'selector'],
        proof: blockage ? 'blocked-drain' : 'none',
        message: causing(
          'the selector is empty, which selects every pod of the namespace',
          blockage?.consequence ??
            'the PodDisruptionBudget counts all workloads and standalone pods together, so healthy pods of one workload allow the eviction of pods of another',
        ),
        fix:
          secondBudgetFix(budget, like) ??
          selectorFix(
            object,
            undefined,
            like,
            `copy the selector of the StatefulSet, which for ${shown(like.name)} is ${inFull(like.selector)}${unlessItBlocks(map(object.spec), like)}`,
          ),
        set: meant,
      });
    }
  },
};
