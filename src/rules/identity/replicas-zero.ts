import { isDeclared } from '../../model/objects/declared';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const replicasZero: Rule = {
  id: 'replicas-zero',
  severity: 'warning',
  title: 'a StatefulSet runs at least one pod, unless it is scaled to zero on purpose',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go: replicas may be 0',
  set: (set, report) => {
    const { object, spec } = set;
    if (spec.replicas !== 0) return;
    report({
      object,
      path: ['spec', 'replicas'],
      // Published manifests often have 0 replicas on purpose. A construct should acknowledge it explicitly.
      severity: isDeclared(set) ? 'warning' : 'info',
      message: explained('replicas is 0, so no pod runs and no DNS name resolves', 'existing PVCs are kept'),
      fix: 'write the number of replicas, or acknowledge that the StatefulSet is scaled to zero on purpose',
    });
  },
};
