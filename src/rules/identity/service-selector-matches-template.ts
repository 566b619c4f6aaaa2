import { serviceViews } from '../../model/objects/services';
import { map, shown } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const serviceSelectorMatchesTemplate: Rule = {
  id: 'service-selector-matches-template',
  severity: 'error',
  title: "every label in the governing Service's selector is in the pod template",
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go (ValidatedSetSelector)',
  all: (all, report) => {
    for (const { service, selector, governs } of serviceViews(all)) {
      const pairs = Object.entries(selector);
      for (const set of governs) {
        // Skip labels that the StatefulSet's own selector also requires: `selector-matches-template` reports those.
        const own = map(map(set.selector).matchLabels);
        const missing = pairs.filter(
          ([key, value]) => !mapSelects({ [key]: value }, set.templateLabels) && !mapSelects({ [key]: value }, own),
        );
        if (missing.length === 0) continue;
        report({
          object: service,
          path: ['spec', 'selector', missing[0][0]],
          set,
          message: explained(
            `the selector requires ${shown(Object.fromEntries(missing))}, which the pod template of StatefulSet ${shown(set.name)} does not have`,
            'its pods are not endpoints of the Service, so their DNS names never resolve',
          ),
          fix: `copy the labels of the StatefulSet: selector: ${shown(map(set.selector).matchLabels ?? set.templateLabels)}`,
        });
      }
    }
  },
};
