import { CONTROLLER_LABELS } from '../../model/identity/labels';
import { cleaned } from '../../model/objects/workloads';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { map, shown } from '../../model/values/json';
import { moves } from '../../model/values/moving-labels';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const selectorLabelsStable: Rule = {
  id: 'selector-labels-stable',
  severity: 'error',
  title: 'the labels in a selector do not change from release to release',
  source:
    'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L171 (ValidateStatefulSetUpdate): spec.selector cannot be changed; helm/charts#7803',
  set: (set, report) => {
    const { matchLabels } = cleaned(set.selector);
    for (const [key, value] of Object.entries(matchLabels).filter(moves)) {
      // The controller overwrites these labels on every pod; `selector-reserved-labels` reports them.
      if (CONTROLLER_LABELS.includes(key)) continue;
      report({
        object: set.object,
        path: ['spec', 'selector', 'matchLabels', key],
        message: explained(
          `the selector requires ${key}: ${shown(value)}`,
          'when a release changes this value, the API server rejects the whole update, because the selector is immutable',
        ),
        fix:
          `select by labels that never change, such as app.kubernetes.io/name and app.kubernetes.io/instance, and keep ${key} on the pods only; ` +
          `if the StatefulSet already exists, you have to delete and recreate it; ${BEFORE_DELETING}`,
      });
    }
    for (const [key, value] of Object.entries(map(map(set.service?.spec).selector)).filter(moves)) {
      // A label that is also in the StatefulSet's immutable selector cannot change during a rollout.
      if (key in matchLabels) continue;
      report({
        object: set.service,
        path: ['spec', 'selector', key],
        severity: 'warning',
        message: explained(
          `the selector of the governing Service requires ${key}: ${shown(value)}`,
          'during a rollout, the pods of one revision drop out of the Service and lose their DNS names',
        ),
        fix: `leave ${key} out of the selector`,
      });
    }
  },
};
