import { type BudgetView, budgetViews } from '../../model/objects/disruption/budget-view';
import { shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** Whether the disruption controller needs the scale of the pods' owners. With an integer minAvailable it does not. */
export function dependsOnOwners({ spec }: BudgetView): boolean {
  return (spec.maxUnavailable ?? undefined) !== undefined || typeof spec.minAvailable === 'string';
}

export const pdbUnmanagedPods: Rule = {
  id: 'pdb-unmanaged-pods',
  severity: 'warning',
  title: 'a PodDisruptionBudget with maxUnavailable or a percentage selects no pod without a controller',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L721, L876',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const pod = dependsOnOwners(budget) ? budget.others.find(({ bare }) => bare) : undefined;
      if (!pod) continue;
      report({
        object: budget.object,
        path: ['spec', 'selector'],
        message: causing(
          `the selector ${shown(budget.selector)} matches Pod ${shown(text(pod.object.metadata?.name) ?? '')}, which no controller owns`,
          'maxUnavailable and percentages are calculated from the replicas of the controllers that own the pods, so the result is wrong',
        ),
        fix: 'select a label that this pod does not have, or write minAvailable as an integer',
        set: budget.sets[0],
      });
    }
  },
};
