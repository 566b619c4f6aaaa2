import { serviceViews } from '../../model/objects/network/services';
import { governedBy, isPodNameUnused } from '../../model/objects/purpose/purpose';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { arePodNamesUsed, proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';
import { noteOnUsersOfService } from '../safe-fixes';

export const governingServiceNotExternalname: Rule = {
  id: 'governing-service-not-externalname',
  severity: 'error',
  title: 'the governing Service is of type ClusterIP, not ExternalName',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5175; pkg/controller/endpointslice',
  all: (all, report) => {
    for (const view of serviceViews(all)) {
      const { service, spec, name, externalName } = view;
      const [set] = governedBy(view);
      if (!set || !externalName) continue;
      report({
        object: service,
        path: ['spec', 'type'],
        set,
        severity: spec.clusterIP !== 'None' && isPodNameUnused(set) ? 'info' : 'error',
        proof: proofOfUse(arePodNamesUsed(set)),
        rejected: spec.clusterIP === 'None',
        message: explained(
          `${shown(name)} is of type "ExternalName"`,
          'it is an alias without endpoints, so no pod of the StatefulSet has a DNS name',
        ),
        fix: `set type: ClusterIP and clusterIP: None, and give the alias another name${noteOnUsersOfService(all, service)}`,
      });
    }
  },
};
