import { unlessItBlocks } from './blocking-budget';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import type { SetView } from '../../model/objects/set-view';
import { type Json, inFull, map, shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { secondBudgetFix } from '../readers/stray-budgets';
import type { Rule } from '../rule';
import { selectorFix } from '../safe-fixes';

export const pdbSelectorNull: Rule = {
  id: 'pdb-selector-null',
  severity: 'error',
  title: 'a PodDisruptionBudget has a selector',
  source: 'kubernetes v0.36.3 api/policy/v1 types.go',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const { object, spec, selector, meant } = budget;
      if (selector !== undefined) continue;
      report({
        object,
        path: ['spec', 'selector'],
        message: causing(
          `the selector is ${spec.selector ? shown(spec.selector) : 'missing'}, which selects no pod`,
          'the PodDisruptionBudget protects nothing',
        ),
        fix: meant
          ? (secondBudgetFix(budget, meant) ?? selectorFix(object, undefined, meant, fixFor(spec, meant)))
          : 'copy the selector of the StatefulSet',
        set: meant,
      });
    }
  },
};

function fixFor(spec: Json, set: SetView): string {
  const { name, selector } = set;
  if (Object.keys(map(selector)).length > 0) {
    return `copy the selector of StatefulSet ${shown(name)}: ${inFull(selector)}${unlessItBlocks(spec, set)}`;
  }
  return `write matchLabels with the labels of the pods of StatefulSet ${shown(name)}, even if Kustomize adds those labels, because it does not add them to this selector`;
}
