import { CONTROLLER_LABELS } from '../../model/identity/labels';
import { serviceViews } from '../../model/objects/network/services';
import { shown } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { mayBeSetAtRunTime } from '../readers/role-labels';
import { isPodServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';
import { keepingRoleLabels } from '../safe-fixes';

export const perPodServiceSelector: Rule = {
  id: 'per-pod-service-selector',
  severity: 'error',
  title: 'a per-pod Service selects only labels that the pod has',
  source:
    'kubernetes v1.28.15 pkg/controller/endpointslice/endpointslice_controller.go (AsSelectorPreValidated: every pair must match)',
  dependsOn: [`${SPEC}.template.metadata.labels`],
  all: (all, report) => {
    for (const { service, selector, member } of serviceViews(all)) {
      if (!member) continue;
      const missing = Object.entries(selector).filter(
        ([key, value]) => !CONTROLLER_LABELS.includes(key) && !mapSelects({ [key]: value }, member.set.templateLabels),
      );
      if (missing.length === 0) continue;
      const mayMatchLater = missing.every((label) => mayBeSetAtRunTime(label, member.set));
      report({
        object: service,
        path: ['spec', 'selector', missing[0][0]],
        set: member.set,
        proof: proofOfUse(!mayMatchLater && isPodServiceUsed(member.set, service)),
        message: explained(
          `the selector requires ${shown(Object.fromEntries(missing))}, which the pod template of StatefulSet ${shown(member.set.name)} does not have`,
          mayMatchLater
            ? 'the Service has an endpoint only while the running pod has that label'
            : 'the Service never has an endpoint, so every connection to it is refused',
        ),
        fix:
          keepingRoleLabels({ matchLabels: Object.fromEntries(missing) }, member.set) ??
          'leave the label out, or copy the selector of the StatefulSet and add the name of the pod',
      });
    }
  },
};
