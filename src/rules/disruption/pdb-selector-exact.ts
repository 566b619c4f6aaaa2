import { dependsOnOwners } from './pdb-unmanaged-pods';
import { budgetViews } from '../../model/objects/budget-view';
import { isHook, isParked, title } from '../../model/objects/other-workloads';
import type { Workload } from '../../model/objects/workloads';
import { shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule, Severity } from '../rule';

export const pdbSelectorExact: Rule = {
  id: 'pdb-selector-exact',
  severity: 'error',
  title: 'a PodDisruptionBudget that selects the pods of a StatefulSet selects no other pods',
  source: 'kubernetes v1.36.3 pkg/controller/disruption/disruption.go L855',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const {
        object,
        selector,
        sets: [set],
        others,
      } = budget;
      const foreign = dependsOnOwners(budget) ? others.filter(({ bare }) => !bare) : others;
      if (!set || foreign.length === 0) continue;
      report({
        object,
        path: ['spec', 'selector'],
        severity: severityOf(foreign),
        message: causing(
          `the selector ${shown(selector)} matches the pods of StatefulSet ${shown(set.name)} and of ${named(foreign)}`,
          'the PodDisruptionBudget counts them together, so healthy pods of one workload allow the eviction of pods of the other',
        ),
        fix: 'select a label that only the pods of the StatefulSet have, and give the other workload its own PodDisruptionBudget',
        set,
        subjects: { workloads: foreign.slice(0, 3).map(title) },
      });
    }
  },
};

function named(workloads: readonly Workload[]): string {
  const names = workloads
    .slice(0, 3)
    .map(({ object }) => `${object.kind} ${shown(text(object.metadata?.name) ?? '')}`)
    .join(', ');
  return workloads.length > 3 ? `${names} and ${workloads.length - 3} more` : names;
}

function severityOf(others: readonly Workload[]): Severity {
  if (others.every(isParked)) return 'info';
  return others.every((other) => isParked(other) || isHook(other)) ? 'warning' : 'error';
}
