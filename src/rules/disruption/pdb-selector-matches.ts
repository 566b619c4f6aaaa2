import { unlessItBlocks } from './blocking-budget';
import { budgetViews, setsByNamespace } from '../../model/objects/disruption/budget-view';
import { isSinglePod } from '../../model/objects/purpose/purpose';
import { isOwnLabel } from '../../model/objects/selected-pods';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { type Json, inFull, shown } from '../../model/values/json';
import { selectorFaults } from '../../model/values/selector-faults';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { closestSet, differingLabels, secondBudgetFix } from '../readers/stray-budgets';
import type { Rule } from '../rule';
import { selectorFix } from '../safe-fixes';

export const pdbSelectorMatches: Rule = {
  id: 'pdb-selector-matches',
  severity: 'error',
  title: 'a PodDisruptionBudget selects at least one pod in its namespace',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L710',
  dependsOn: ['PodDisruptionBudget.spec.selector', `${SPEC}.template.metadata.labels`],
  all: (all, report, { closedWorld }) => {
    const sets = setsByNamespace(all);
    let copied: ReadonlySet<string> | undefined;
    for (const budget of budgetViews(all)) {
      const { object, name, namespace, selector, everything, sets: own, others, elsewhere, meant } = budget;
      const known = sets.get(namespace);
      if (
        !known ||
        selector === undefined ||
        everything ||
        elsewhere ||
        budget.isOfOperator ||
        own.length + others.length > 0 ||
        selectorFaults(selector).length > 0
      ) {
        continue;
      }
      // Skip a selector that is copied from a StatefulSet: the mismatch is already reported on that StatefulSet.
      copied ??= new Set(all.sets.map((set) => selectorKey(set.namespace, set.selector)));
      if (copied.has(selectorKey(namespace, selector))) continue;
      const closest = closestSet(budget, known);
      const likely = meant !== undefined && (meant.name === name || resembles(selector, meant));
      // Helm charts often render a PodDisruptionBudget for a component that is turned off.
      const isSpare = likely && closest.budgets.length > 0;
      report({
        object,
        path: ['spec', 'selector'],
        // Even the right selector could not keep a single pod available.
        severity: isSpare || (isSinglePod(closest) && !closedWorld) ? 'warning' : 'error',
        // A selector that resembles no StatefulSet here may be for a workload outside these manifests.
        outside: !likely,
        message: causing(
          mismatch(selector, closest),
          `the PodDisruptionBudget counts 0 pods and protects nothing${likely || closedWorld === true ? '' : ', unless its workload already exists in the cluster'}`,
        ),
        fix:
          secondBudgetFix(budget, closest) ??
          selectorFix(
            object,
            selector,
            closest,
            `copy the selector of the StatefulSet, which for ${shown(closest.name)} is ${inFull(closest.selector)}${unlessItBlocks(budget.spec, closest)}`,
          ),
        set: meant,
      });
    }
  },
};

function selectorKey(namespace: string, selector: Json): string {
  return `${namespace}/${JSON.stringify(selector)}`;
}

/** Whether a selector uses at least one label key of the StatefulSet's pod template. */
function resembles(selector: Json, { templateLabels }: SetView): boolean {
  const { matchLabels, matchExpressions } = cleaned(selector);
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)].some((key) => key in templateLabels);
}

/** Describes the mismatch. If some labels match, names one that differs, because a long selector would be truncated. */
function mismatch(selector: Json, set: SetView): string {
  const differing = differingLabels(selector, set);
  if (differing.length === 0 || differing.length === Object.keys(cleaned(selector).matchLabels).length) {
    return `the selector ${shown(selector)} matches no pod template in this namespace`;
  }
  const [[key, value]] = differing;
  const ofTemplate = key in set.templateLabels ? shown(set.templateLabels[key]) : 'no such label';
  const carried = isOwnLabel(key) ? 'other names and indexes' : ofTemplate;
  return `the selector matches no pod template in this namespace; it asks for ${key}: ${shown(value)}, but the pods of StatefulSet ${shown(set.name)} have ${carried}`;
}
