import { serviceViews } from '../../model/objects/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const clientServiceHidesNotReady: Rule = {
  id: 'client-service-hides-not-ready',
  severity: 'warning',
  title: 'a client Service does not publish pods that are not ready',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/utils.go L42; hashicorp/vault#8162',
  all: (all, report) => {
    for (const { service, spec, name, set, headless, governs, externalName, member } of serviceViews(all)) {
      // A governing Service should be headless, where this setting is right. A per-pod Service has no other ready pod
      // to choose, and members use it to reach each other (such as announce-0 in Argo CD's Redis).
      if (headless || externalName || governs.length > 0 || member || spec.publishNotReadyAddresses !== true) continue;
      report({
        object: service,
        path: ['spec', 'publishNotReadyAddresses'],
        set,
        message: explained(
          `${shown(name)} is a Service for clients with publishNotReadyAddresses: true`,
          'connections reach pods that are not ready',
        ),
        fix: 'remove publishNotReadyAddresses here, and set it on the headless Service',
      });
    }
  },
};
