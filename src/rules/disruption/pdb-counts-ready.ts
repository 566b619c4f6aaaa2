import { setsWithBudget } from '../../model/objects/disruption/budget-view';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbCountsReady: Rule = {
  id: 'pdb-counts-ready',
  // Only info: minReadySeconds and the PodDisruptionBudget are both correct; the rule explains how they interact.
  severity: 'info',
  title: 'a StatefulSet does not rely on minReadySeconds to slow down a node drain',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L900',
  all: (all, report) => {
    for (const set of setsWithBudget(all)) {
      const seconds = set.spec.minReadySeconds;
      if (typeof seconds !== 'number' || seconds <= 0) continue;
      report({
        object: set.object,
        path: ['spec', 'minReadySeconds'],
        message: causing(
          `minReadySeconds is ${seconds}, but a PodDisruptionBudget counts a pod as soon as it is ready`,
          'a node drain evicts the next pod without waiting for that time',
        ),
        fix: 'make the readiness probe fail until the member has caught up',
        set,
      });
    }
  },
};
