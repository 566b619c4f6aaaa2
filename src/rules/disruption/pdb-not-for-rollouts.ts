import { isDeclared } from '../../model/objects/declared';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { strategyOf } from '../../model/objects/disruption/update-order';
import { needsMajority } from '../../model/objects/servers/server-conditions';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbNotForRollouts: Rule = {
  id: 'pdb-not-for-rollouts',
  severity: 'warning',
  title: 'a PodDisruptionBudget selects the pods of only one StatefulSet',
  source: 'kubernetes#89820, kubernetes#91808, kubernetes#58146',
  all: (all, report) => {
    for (const { object, sets, others } of budgetViews(all)) {
      // Count by name, so that a duplicated StatefulSet counts once.
      if (new Set(sets.map(({ name }) => name)).size < 2 || others.length > 0) continue;
      if (sets.every(({ spec }) => spec.updateStrategy?.type === 'OnDelete')) continue;
      const ofRecreate = sets.some(({ spec }) => strategyOf(spec) === 'Recreate')
        ? ', or all its pods with Recreate'
        : '';
      const more = sets.length > 3 ? ` and ${sets.length - 3} more` : '';
      report({
        object,
        path: ['spec', 'selector'],
        // Sharing is usually deliberate. It is a risk if the StatefulSets may hold the voters of one quorum.
        severity: sets.some(isDeclared) || sets.filter(needsMajority).length > 1 ? 'warning' : 'info',
        message: causing(
          `one PodDisruptionBudget selects the pods of StatefulSets ${sets
            .slice(0, 3)
            .map(({ name }) => shown(name))
            .join(', ')}${more}`,
          `it limits only evictions, so the StatefulSets can be updated at the same time, and each takes a pod down${ofRecreate}`,
        ),
        fix: 'if their pods form one cluster, update one StatefulSet at a time; otherwise replace this PodDisruptionBudget with one for each StatefulSet, with maxUnavailable: 1',
        set: sets[0],
      });
    }
  },
};
