import { budgetViews, setsWithBudget } from '../../model/objects/disruption/budget-view';
import { beginsEmpty, isForLocalCluster, isWorker } from '../../model/objects/purpose/purpose';
import { fewest } from '../../model/objects/scale';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { splitsWork } from '../readers/shards';
import { strayBudgetOf } from '../readers/stray-budgets';
import type { Rule } from '../rule';

export const pdbPresent: Rule = {
  id: 'pdb-present',
  severity: 'warning',
  title: 'a StatefulSet with more than one replica has a PodDisruptionBudget',
  source:
    'kubernetes v1.28.15 pkg/registry/core/pod/storage/eviction.go; kube-score statefulset-has-poddisruptionbudget',
  dependsOn: [`${SPEC}.replicas`],
  all: (all, report) => {
    const budgets = budgetViews(all);
    const covered = new Set([...setsWithBudget(all), ...budgets.flatMap(({ meant }) => meant ?? [])]);
    const namespaces = new Set(budgets.filter(({ everything }) => everything).map(({ namespace }) => namespace));
    for (const set of all.sets) {
      const replicas = fewest(set);
      if (replicas < 2 || covered.has(set) || namespaces.has(set.namespace)) continue;
      const stray = strayBudgetOf(set);
      const unless = stray ? `, unless you point the PodDisruptionBudget ${shown(stray.name)} at these pods` : '';
      report({
        object: set.object,
        path: ['spec', 'replicas'],
        // Only info if nobody waits for the pods, or if no other pod could take over from an evicted one.
        severity: isWorker(set) || splitsWork(set) || beginsEmpty(set) || isForLocalCluster(set) ? 'info' : undefined,
        message: causing(
          `no PodDisruptionBudget selects the ${replicas} pods`,
          'draining several nodes may evict all of them at once',
        ),
        fix: `add a PodDisruptionBudget in this namespace with the selector of the StatefulSet and maxUnavailable: 1${unless}`,
        set,
      });
    }
  },
};
