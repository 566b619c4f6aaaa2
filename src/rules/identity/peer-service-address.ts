import { serviceViews } from '../../model/objects/network/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';
import { BY_RECREATING_SERVICE } from '../safe-fixes';

export const peerServiceAddress: Rule = {
  id: 'peer-service-address',
  severity: 'warning',
  title: 'a Service named `<set>-<ordinal>-peer` has a cluster IP',
  source:
    'run of kubernetes v1.28.15 with CoreDNS 1.11.1: a headless name keeps the address of a replaced pod until the cache forgets it',
  all: (all, report) => {
    for (const { service, spec, name, headless, externalName, peerOf } of serviceViews(all)) {
      if (!peerOf || !(headless || externalName)) continue;
      report({
        object: service,
        path: ['spec', headless ? 'clusterIP' : 'type'],
        set: peerOf.set,
        message: explained(
          `${shown(name)} ${headless ? 'is headless' : `has type ${shown(spec.type)}`}, so its name resolves to the address of the pod`,
          'after a pod is replaced, its peers use the old address for as long as any DNS cache holds it',
        ),
        fix: headless
          ? `leave out clusterIP, so that the API server assigns the Service an address; ${BY_RECREATING_SERVICE}`
          : 'write type: ClusterIP and a selector',
      });
    }
  },
};
