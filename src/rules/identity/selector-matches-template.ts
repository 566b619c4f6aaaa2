import { cleaned } from '../../model/objects/workloads';
import { inFull, shown } from '../../model/values/json';
import { isEmptySelector, selects } from '../../model/values/selector';
import { selectorFaults } from '../../model/values/selector-faults';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { IF_KUSTOMIZED, isUnlabelled } from '../readers/unlabelled';
import { ALWAYS, type Rule } from '../rule';

export const selectorMatchesTemplate: Rule = {
  id: 'selector-matches-template',
  severity: 'error',
  title: 'spec.selector matches the labels of the pod template',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L56',
  rejected: ALWAYS,
  dependsOn: [`${SPEC}.selector`, `${SPEC}.template.metadata.labels`],
  set: (set, report) => {
    const { object, selector, templateLabels } = set;
    const readable = cleaned(selector);
    // Skip empty and invalid selectors, which other rules report.
    if (isEmptySelector(readable) || selects(readable, templateLabels) || selectorFaults(selector).length > 0) return;
    report({
      object,
      path: ['spec', 'selector'],
      message: explained(
        `${shown(selector)} does not match the template labels ${shown(templateLabels)}`,
        'the API server rejects the StatefulSet',
      ),
      fix: readable.matchExpressions.length
        ? 'write template labels that match every label and expression of the selector'
        : `add ${inFull(readable.matchLabels)} to spec.template.metadata.labels${isUnlabelled(set) ? IF_KUSTOMIZED : ''}`,
    });
  },
};
