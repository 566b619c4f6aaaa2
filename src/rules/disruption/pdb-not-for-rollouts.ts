import { isDeclared } from '../../model/objects/declared';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { strategyOf } from '../../model/objects/disruption/update-order';
import { needsMajority } from '../../model/objects/servers/server-conditions';
import type { SetView } from '../../model/objects/set-view';
import { oncePerList } from '../../model/values/collections';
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
      if (others.length > 0 || !restartIndependently(sets)) continue;
      const ofRecreate = hasRecreate(sets) ? ', or all its pods with Recreate' : '';
      const more = sets.length > 3 ? ` and ${sets.length - 3} more` : '';
      report({
        object,
        path: ['spec', 'selector'],
        severity: mayHoldOneQuorum(sets) ? 'warning' : 'info',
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

/** StatefulSets are counted by name, so that a duplicated one counts once. */
const restartIndependently = oncePerList(
  (sets: readonly SetView[]) =>
    new Set(sets.map(({ name }) => name)).size > 1 && sets.some(({ spec }) => strategyOf(spec) !== 'OnDelete'),
);

const hasRecreate = oncePerList((sets: readonly SetView[]) => sets.some(({ spec }) => strategyOf(spec) === 'Recreate'));

/** Sharing is usually deliberate. It is a risk if the StatefulSets may hold the voters of one quorum. */
const mayHoldOneQuorum = oncePerList(
  (sets: readonly SetView[]) => sets.some(isDeclared) || sets.filter(needsMajority).length > 1,
);
