import { serviceViews } from '../../model/objects/network/services';
import { isPodNameUnused } from '../../model/objects/purpose/purpose';
import { workloadsOf } from '../../model/objects/workloads';
import { map, shown, stated } from '../../model/values/json';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

export const headlessServiceUnreferenced: Rule = {
  id: 'headless-service-unreferenced',
  severity: 'warning',
  title: 'a headless Service that selects the pods of a StatefulSet is named in its spec.serviceName',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/util/controller_utils.go L115 (ShouldSetHostname)',
  dependsOn: [`${SPEC}.serviceName`],
  all: (all, report) => {
    for (const {
      service,
      name,
      namespace,
      selector,
      headless,
      governs,
      selects: [set],
    } of serviceViews(all)) {
      // `service-name-set` reports a StatefulSet without a serviceName.
      if (!headless || governs.length > 0 || !set || set.serviceName === undefined) continue;
      // Next to a headless governing Service, a second one is usually there to discover all members by one name.
      const beside = set.service !== undefined && map(set.service.spec).clusterIP === 'None';
      report({
        object: service,
        path: ['metadata', 'name'],
        set,
        // A Service that spans several workloads was probably not meant as this StatefulSet's governing Service.
        severity:
          beside || isPodNameUnused(set) || workloadsOf(all).selectedBy(namespace, { matchLabels: selector }).length > 1
            ? 'info'
            : 'warning',
        message: explained(
          `${shown(name)} is headless and selects the pods of StatefulSet ${shown(set.name)}, whose serviceName is ${stated(set.spec.serviceName)}`,
          `no pod gets a DNS name under ${shown(name)}`,
        ),
        fix: beside
          ? `use the names of the pods under ${shown(set.serviceName)}; a Service that only lists their addresses needs no change`
          : `set spec.serviceName: ${name} on the StatefulSet; ${BY_RECREATING}`,
      });
    }
  },
};
