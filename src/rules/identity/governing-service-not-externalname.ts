import { serviceViews } from '../../model/objects/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const governingServiceNotExternalname: Rule = {
  id: 'governing-service-not-externalname',
  severity: 'error',
  title: 'the governing Service is of type ClusterIP, not ExternalName',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5175; pkg/controller/endpointslice',
  all: (all, report) => {
    for (const {
      service,
      spec,
      name,
      governs: [set],
      externalName,
    } of serviceViews(all)) {
      if (!set || !externalName) continue;
      report({
        object: service,
        path: ['spec', 'type'],
        set,
        rejected: spec.clusterIP === 'None',
        message: explained(
          `${shown(name)} is of type "ExternalName"`,
          'it is an alias without endpoints, so no pod of the StatefulSet has a DNS name',
        ),
        fix: 'set type: ClusterIP and clusterIP: None, and give the alias another name',
      });
    }
  },
};
