import { budgetViews } from '../../model/objects/budget-view';
import { isDeclared } from '../../model/objects/declared';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbNamespace: Rule = {
  id: 'pdb-namespace',
  severity: 'error',
  title: 'a PodDisruptionBudget is in the same namespace as its StatefulSet',
  source: 'kubernetes v1.36.3 pkg/registry/core/pod/storage/eviction.go L487',
  dependsOn: ['StatefulSet.metadata.namespace'],
  all: (all, report) => {
    for (const { object, namespace, elsewhere: set } of budgetViews(all)) {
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
        fix:
          set.namespace === ''
            ? 'leave the namespace out, as the StatefulSet does'
            : `write namespace: ${set.namespace}`,
        correction: set.namespace === '' ? undefined : { set: { namespace: set.namespace } },
        set,
      });
    }
  },
};

function where(namespace: string): string {
  return namespace === '' ? 'the namespace that is chosen when you apply' : `namespace ${shown(namespace)}`;
}
