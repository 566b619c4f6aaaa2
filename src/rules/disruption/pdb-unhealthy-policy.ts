import { isDeclared } from '../../model/objects/declared';
import { blocksOnlyUnreadyPod } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { beginsEmpty } from '../../model/objects/purpose/purpose';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

const FIELD = ['spec', 'unhealthyPodEvictionPolicy'];
const ALWAYS_ALLOW = { set: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } };

export const pdbUnhealthyPolicy: Rule = {
  id: 'pdb-unhealthy-policy',
  // Only info: the default policy is the right one if a pod that is not ready may hold the last copy of some data.
  severity: 'info',
  title: 'a PodDisruptionBudget sets unhealthyPodEvictionPolicy',
  source: 'kubernetes v1.28.15 pkg/registry/core/pod/storage/eviction.go L234-L241; Azure/azure-service-operator#5677',
  dependsOn: [`${SPEC}.replicas`],
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const { object, name, spec, sets } = budget;
      const [set] = sets;
      const isSet = (spec.unhealthyPodEvictionPolicy ?? undefined) !== undefined;
      if (blocksOnlyUnreadyPod(budget)) {
        // A cache has no stored data that could keep it from starting.
        const severity = beginsEmpty(set) && !isDeclared(set) ? 'info' : 'warning';
        report({ object, set, severity, ...ofSinglePod(isSet) });
        continue;
      }
      if (!set || isSet) continue;
      report({
        object,
        path: FIELD,
        message: causing(
          'unhealthyPodEvictionPolicy is not set, which means IfHealthyBudget',
          'while too few pods are healthy, a broken pod cannot be evicted, so its node cannot be drained',
        ),
        fix: 'write unhealthyPodEvictionPolicy: AlwaysAllow, or IfHealthyBudget if a pod that is not ready may hold the only copy of some data',
        correction: ALWAYS_ALLOW,
        set,
        // The message is the same for every PodDisruptionBudget, so merge the findings into one.
        oneOf: shown(name),
      });
    }
  },
};

/** Here `IfHealthyBudget` protects nothing: a drain could already evict the pod while it is ready. */
function ofSinglePod(isSet: boolean): Omit<Problem, 'object'> {
  return {
    path: FIELD,
    message: causing(
      `unhealthyPodEvictionPolicy ${isSet ? 'is' : 'is not set, which means'} IfHealthyBudget, and there is only one pod`,
      'a drain can evict that pod while it is ready, but not while it is broken, so a crash loop blocks the drain of its node',
    ),
    fix: 'write unhealthyPodEvictionPolicy: AlwaysAllow',
    correction: ALWAYS_ALLOW,
  };
}
