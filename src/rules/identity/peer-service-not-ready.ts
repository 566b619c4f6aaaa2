import { serviceViews } from '../../model/objects/network/services';
import { shown, stated } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const peerServiceNotReady: Rule = {
  id: 'peer-service-not-ready',
  severity: 'warning',
  proof: 'no-start',
  // The fix is in a Service, so it reaches a pod that already fails.
  failsStart: false,
  title: 'a peer Service routes to its pod before the pod is ready, when members have to find each other first',
  source:
    'kubernetes v1.28.15 pkg/proxy/iptables/proxier.go L1035 (no endpoints: REJECT); staging/src/k8s.io/endpointslice/utils.go L42',
  all: (all, report) => {
    for (const { service, spec, name, peerOf } of serviceViews(all)) {
      if (!peerOf || spec.publishNotReadyAddresses === true) continue;
      const { bootstrapTogether, quorum, parallel, replicas } = peerOf.set;
      if (!bootstrapTogether && !(quorum && parallel && replicas > 1)) continue;
      report({
        object: service,
        path: ['spec', 'publishNotReadyAddresses'],
        set: peerOf.set,
        severity: bootstrapTogether ? 'error' : 'warning',
        message: explained(
          `publishNotReadyAddresses of ${shown(name)} is ${stated(spec.publishNotReadyAddresses)}`,
          `connections are refused until the member is ready, ${
            bootstrapTogether
              ? 'but the members are declared to need each other before that, so each waits for the others forever'
              : 'but members of a quorum that start in parallel usually need each other before that'
          }`,
        ),
        fix: 'set publishNotReadyAddresses: true on the peer Service',
        correction: { set: { publishNotReadyAddresses: true } },
      });
    }
  },
};
