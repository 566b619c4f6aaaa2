import { RELAX_LIMIT } from './blocking-budget';
import { dependsOnOwners } from './pdb-unmanaged-pods';
import { JOB_NAME_LABEL } from '../../model/objects/added-labels';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { isHook, isJob, isScaledToZero, title } from '../../model/objects/other-workloads';
import type { Workload } from '../../model/objects/workloads';
import { shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import { type Blockage, BlockedDrains } from '../readers/blocked-drains';
import type { Rule, Severity } from '../rule';

export const pdbSelectorExact: Rule = {
  id: 'pdb-selector-exact',
  severity: 'error',
  title: 'a PodDisruptionBudget that selects the pods of a StatefulSet selects no other pods',
  source: 'kubernetes v1.36.3 pkg/controller/disruption/disruption.go L855',
  all: (all, report) => {
    let drains: BlockedDrains | undefined;
    for (const budget of budgetViews(all)) {
      const {
        object,
        selector,
        sets: [set],
        others,
      } = budget;
      const foreign = dependsOnOwners(budget) ? others.filter(({ bare }) => !bare) : others;
      if (!set || foreign.length === 0) continue;
      const blockage = (drains ??= new BlockedDrains(all)).of(budget);
      const unscaled = dependsOnOwners(budget) ? foreign.find(hasNoScale) : undefined;
      report({
        object,
        path: ['spec', 'selector'],
        severity: severityOf(foreign),
        proof: blockage ? 'blocked-drain' : 'none',
        message: causing(
          `the selector ${shown(selector)} matches the pods of StatefulSet ${shown(set.name)} and of ${named(foreign)}`,
          blockage?.consequence ??
            (unscaled && withoutScale(unscaled)) ??
            'the PodDisruptionBudget counts them together, so healthy pods of one workload allow the eviction of pods of the other',
        ),
        fix: fixFor(blockage, foreign),
        set,
        subjects: { workloads: foreign.slice(0, 3).map(title) },
      });
    }
  },
};

/** Whether a workload has no number of replicas that the disruption controller could read. */
function hasNoScale(workload: Workload): boolean {
  return isJob(workload) || workload.object.kind === 'DaemonSet';
}

function withoutScale({ object: { kind } }: Workload): string {
  return `maxUnavailable and percentages are calculated from replicas, which a ${kind} does not have, so while one of its pods exists, the PodDisruptionBudget allows no eviction, and node drains hang`;
}

function fixFor(blockage: Blockage | undefined, others: readonly Workload[]): string {
  const narrow = 'select a label that only the pods of the StatefulSet have';
  if (others.every(({ podLabels }) => JOB_NAME_LABEL in podLabels)) {
    const exclude = `add { key: ${JOB_NAME_LABEL}, operator: DoesNotExist } to matchExpressions`;
    return `${narrow}, or ${exclude}${blockage?.isOfLimit ? RELAX_LIMIT : ''}`;
  }
  // The other workload already has a budget of its own.
  if (blockage && !blockage.isOfLimit) return narrow;
  return `${narrow}, and give the other workload its own PodDisruptionBudget${blockage ? RELAX_LIMIT : ''}`;
}

function named(workloads: readonly Workload[]): string {
  const names = workloads
    .slice(0, 3)
    .map(({ object }) => `${object.kind} ${shown(text(object.metadata?.name) ?? '')}`)
    .join(', ');
  return workloads.length > 3 ? `${names} and ${workloads.length - 3} more` : names;
}

function severityOf(others: readonly Workload[]): Severity {
  if (others.every(isScaledToZero)) return 'info';
  return others.every((other) => isScaledToZero(other) || isHook(other)) ? 'warning' : 'error';
}
