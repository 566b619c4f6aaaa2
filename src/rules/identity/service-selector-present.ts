import { namesNeeded } from '../../model/objects/hosts/names-used';
import { getsBothFamilies, serviceViews } from '../../model/objects/network/services';
import { namespaceOf } from '../../model/objects/object-set';
import { governedBy } from '../../model/objects/purpose/purpose';
import { map, shown, stated, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { isGoverningServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';
import { labelsToPaste } from '../safe-fixes';

const ALSO_SINGLE_STACK =
  '; if the Service already exists in a cluster with one IP family, also set ipFamilyPolicy: SingleStack and leave out ipFamilies';

export const serviceSelectorPresent: Rule = {
  id: 'service-selector-present',
  severity: 'error',
  title: 'the governing Service has a selector',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go',
  all: (all, report) => {
    const manual = new Set(
      all
        .ofKind('EndpointSlice')
        .map((slice) => `${namespaceOf(slice)}/${text(map(map(slice.metadata).labels)['kubernetes.io/service-name'])}`),
    );
    for (const view of serviceViews(all)) {
      const { service, spec, name, namespace, selector, externalName } = view;
      const [set] = governedBy(view);
      if (!set || externalName || Object.keys(selector).length > 0) continue;
      if (manual.has(`${namespace}/${name}`) || all.find('Endpoints', namespace, name)) continue;
      const needed = namesNeeded(set, name);
      const labels = labelsToPaste(set);
      report({
        object: service,
        path: ['spec', 'selector'],
        set,
        // Only a warning if nothing uses per-pod DNS names, because the endpoints may be managed elsewhere.
        severity: needed === undefined ? 'warning' : 'error',
        proof: proofOfUse(isGoverningServiceUsed(set)),
        message: explained(
          `the selector of ${shown(name)} is ${stated(spec.selector)}`,
          `it selects no pod, so the Service has no endpoints and no pod has a DNS name${needed === undefined ? '' : `, although ${needed}`}`,
        ),
        fix: `copy the labels of the StatefulSet: selector: ${labels}${getsBothFamilies(spec) ? ALSO_SINGLE_STACK : ''}`,
      });
    }
  },
};
