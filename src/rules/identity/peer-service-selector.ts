import { POD_NAME_LABEL } from '../../model/identity/labels';
import { serviceViews } from '../../model/objects/network/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { isPodServiceUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';

export const peerServiceSelector: Rule = {
  id: 'peer-service-selector',
  severity: 'error',
  title: 'a Service named `<set>-<ordinal>-peer` selects the pod of that ordinal',
  source:
    'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go (StatefulSetPodNameLabel): the label that one pod alone has',
  all: (all, report) => {
    for (const { service, selector, name, peerOf } of serviceViews(all)) {
      if (!peerOf) continue;
      const { set, ordinal } = peerOf;
      const pod = set.podName(ordinal);
      if (selector[POD_NAME_LABEL] === pod) continue;
      report({
        object: service,
        path: ['spec', 'selector', POD_NAME_LABEL],
        set,
        proof: proofOfUse(isPodServiceUsed(set, service)),
        message: explained(
          `${shown(name)} is the peer Service of ${pod}, but its selector ${shown(selector)} does not name that pod`,
          `members that connect to ${pod} reach ${selector[POD_NAME_LABEL] === undefined ? 'any pod it selects, or none' : shown(selector[POD_NAME_LABEL])}`,
        ),
        fix: `write ${POD_NAME_LABEL}: ${pod} in the selector, or give the Service another name`,
      });
    }
  },
};
