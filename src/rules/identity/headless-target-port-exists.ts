import { namedPort } from '../../model/objects/containers/container-ports';
import { serviceViews } from '../../model/objects/network/services';
import { governedBy } from '../../model/objects/purpose/purpose';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Rule } from '../rule';

export const headlessTargetPortExists: Rule = {
  id: 'headless-target-port-exists',
  severity: 'warning',
  title: 'a named targetPort is declared by a container',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/utils.go (findPort)',
  dependsOn: [`${CONTAINER}.ports[].{name,containerPort,protocol}`, 'Service.spec.ports[].protocol'],
  all: (all, report) => {
    for (const view of serviceViews(all)) {
      const { service, ports, headless, governs, selects } = view;
      const governed = governedBy(view);
      // The Service has been taken over by a workload of another kind.
      if (governs.length > 0 && governed.length + selects.length === 0) continue;
      const sets = [governed, selects].find((candidates) => candidates.length > 0) ?? [view.set];
      const [set] = sets;
      ports.forEach((port, i) => {
        if (
          typeof port.targetPort !== 'string' ||
          port.targetPort === '' ||
          [...sets, ...selects].some((candidate) => namedPort(candidate, port))
        ) {
          return;
        }
        report({
          object: service,
          path: ['spec', 'ports', i, 'targetPort'],
          set,
          message: explained(
            `targetPort ${shown(port.targetPort)} does not name any ${port.protocol ?? 'TCP'} port in the containers of StatefulSet ${shown(set.name)}`,
            headless ? 'the port gets no SRV record' : 'the port has no backend, so connections are refused',
          ),
          fix: `declare a containerPort with name: ${port.targetPort} in the pod template, or write the port's number here`,
        });
      });
    }
  },
};
