import { unlessItBlocks } from './blocking-budget';
import { isDeclared } from '../../model/objects/declared';
import { type BudgetView, budgetViews } from '../../model/objects/disruption/budget-view';
import type { SetView } from '../../model/objects/set-view';
import { workloadsOf } from '../../model/objects/workloads';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { secondBudgetFix } from '../readers/stray-budgets';
import type { Problem, Rule } from '../rule';

export const pdbNamespace: Rule = {
  id: 'pdb-namespace',
  severity: 'error',
  title: 'a PodDisruptionBudget is in the same namespace as its StatefulSet',
  source: 'kubernetes v1.36.3 pkg/registry/core/pod/storage/eviction.go L487',
  dependsOn: ['StatefulSet.metadata.namespace'],
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const { object, namespace, elsewhere: set } = budget;
      if (!set) continue;
      report({
        object,
        path: ['metadata', 'namespace'],
        // An omitted namespace is chosen at apply time, so the two objects may still end up in the same one.
        severity: (namespace === '' || set.namespace === '') && !isDeclared(set) ? 'warning' : 'error',
        message: causing(
          `the PodDisruptionBudget is in ${where(namespace)}, but the pods of StatefulSet ${shown(set.name)}, which it is meant to select, are in ${where(set.namespace)}`,
          'it protects nothing',
        ),
        ...remedy(budget, set),
        set,
      });
    }
  },
};

function remedy(budget: BudgetView, set: SetView): Pick<Problem, 'fix' | 'correction'> {
  const { all, namespace } = set;
  const { spec } = budget;
  const rival = workloadsOf(all).firstSelectedBy(undefined, spec.selector, (other) => other.namespace !== namespace);
  // A second PodDisruptionBudget for the same pods would block their eviction.
  if (rival || secondBudgetFix(budget, set) !== undefined) {
    return { fix: 'move it to the namespace of the pods that it is meant for, or remove it if they already have one' };
  }
  const caveat = unlessItBlocks(spec, set);
  if (namespace === '') return { fix: `leave the namespace out, as the StatefulSet does${caveat}` };
  return { fix: `write namespace: ${namespace}${caveat}`, correction: caveat ? undefined : { set: { namespace } } };
}

function where(namespace: string): string {
  return namespace === '' ? 'the namespace that is chosen when you apply' : `namespace ${shown(namespace)}`;
}
