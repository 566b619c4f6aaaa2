import { CONTROLLER_LABELS } from '../../model/identity/labels';
import { cleaned } from '../../model/objects/workloads';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { type FieldPath, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const selectorReservedLabels: Rule = {
  id: 'selector-reserved-labels',
  severity: 'error',
  proof: 'no-start',
  // No pod of the StatefulSet exists that could be deleted.
  failsStart: false,
  title: 'spec.selector uses no label that the controller writes itself',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L448',
  set: ({ object, selector }, report) => {
    const { matchLabels, matchExpressions } = cleaned(selector);
    const used: Array<[string, FieldPath]> = [
      ...Object.keys(matchLabels).map((key): [string, FieldPath] => [key, ['matchLabels', key]]),
      ...matchExpressions.map(({ key }, i): [string, FieldPath] => [key, ['matchExpressions', i]]),
    ];
    for (const [key, path] of used) {
      if (!CONTROLLER_LABELS.includes(key)) continue;
      report({
        object,
        path: ['spec', 'selector', ...path],
        message: explained(
          `the selector uses ${shown(key)}`,
          'the controller overwrites this label, so the pod stops matching, is orphaned without an event, and keeps the controller from creating a pod of that name',
        ),
        fix: `remove ${shown(key)} from the selector and the template; if the StatefulSet already exists, you have to delete and recreate it, because spec.selector is immutable; ${BEFORE_DELETING}`,
      });
    }
  },
};
