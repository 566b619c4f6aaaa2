import { copiesOfEachItem, mostPodsDown } from '../../model/identity/copies';
import { copiesLostBy, verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbCopies: Rule = {
  id: 'pdb-copies',
  severity: 'error',
  proof: 'in-use',
  title: 'a PodDisruptionBudget leaves a copy of each item if the pods hold shards',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L797-L816',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      for (const { set, copies, evicted, pods } of copiesLostBy(budget)) {
        const { path, written } = verdictOn(budget)!;
        report({
          object: budget.object,
          path,
          message: causing(
            `${written}: ${evicted} of ${pods} pods may be evicted at once, but StatefulSet ${shown(set.name)} keeps ${copiesOfEachItem(copies)}`,
            'a node drain can take all copies of some items',
          ),
          // A higher number might suit the copies, but not a quorum or another StatefulSet that is selected.
          fix: `write maxUnavailable: 1 instead${copies > 2 ? `; the copies allow at most ${mostPodsDown(copies)}` : ''}`,
          correction: { set: { maxUnavailable: 1 }, instead: true },
          set,
        });
      }
    }
  },
};
