import { hasProbe } from '../../model/objects/containers/probes';
import { isDeclared } from '../../model/objects/declared';
import { type ServiceView, serviceViews } from '../../model/objects/network/services';
import { isMonitoringPort, isSinglePod, otherBackendOf } from '../../model/objects/purpose/purpose';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const clientServiceHidesNotReady: Rule = {
  id: 'client-service-hides-not-ready',
  severity: 'warning',
  title: 'a client Service does not publish pods that are not ready',
  source: 'kubernetes v1.28.15 staging/src/k8s.io/endpointslice/utils.go L42; hashicorp/vault#8162',
  all: (all, report) => {
    for (const view of serviceViews(all)) {
      const { service, spec, name, ports, set, headless, governs, externalName, member } = view;
      // A governing Service should be headless, where this setting is right. A per-pod Service has no other ready pod
      // to choose, and members use it to reach each other (such as announce-0 in Argo CD's Redis).
      if (headless || externalName || governs.length > 0 || member || spec.publishNotReadyAddresses !== true) continue;
      // Metrics are wanted from pods that are not ready, too.
      if (ports.length > 0 && ports.every(isMonitoringPort)) continue;
      report({
        object: service,
        severity: hasReadyPodToPrefer(view) ? 'warning' : 'info',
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

/** Without a second pod or without a probe, the setting does not change which pod a client reaches. */
function hasReadyPodToPrefer({ service, set }: ServiceView): boolean {
  if (isDeclared(set) || otherBackendOf(service, set)) return true;
  const isProbed = set.containers.some(
    (holder) => hasProbe(holder, 'readinessProbe') || hasProbe(holder, 'startupProbe'),
  );
  return isProbed && !isSinglePod(set);
}
