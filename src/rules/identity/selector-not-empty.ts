import { isBeta } from './api-version-served';
import { cleaned } from '../../model/objects/workloads';
import { inFull, stated, text } from '../../model/values/json';
import { isEmptySelector } from '../../model/values/selector';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { IF_KUSTOMIZED, isUnlabelled } from '../readers/unlabelled';
import { ALWAYS, type Rule } from '../rule';

export const selectorNotEmpty: Rule = {
  id: 'selector-not-empty',
  severity: 'error',
  title: 'spec.selector is present and not empty',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L142',
  rejected: ALWAYS,
  dependsOn: [`${SPEC}.selector`],
  set: (set, report) => {
    const { object, spec, templateLabels } = set;
    // For a beta version, the fix of `api-version-served` includes the selector.
    if (isBeta(object) || !isEmptySelector(cleaned(spec.selector))) return;
    report({
      object,
      path: ['spec', 'selector'],
      message: explained(
        `spec.selector is ${stated(spec.selector)}`,
        'the API server rejects a StatefulSet without a selector for its pods',
      ),
      fix:
        Object.keys(templateLabels).length > 0
          ? `write labels that only the pods of this StatefulSet have: selector: ${inFull({ matchLabels: templateLabels })}`
          : `write labels that only the pods of this StatefulSet have, here and in template.metadata.labels: selector: ${inFull({ matchLabels: { app: text(object.metadata?.name) || '<name>' } })}` +
            (isUnlabelled(set) ? IF_KUSTOMIZED : ''),
    });
  },
};
