import { peerServiceName } from '../../model/identity/names';
import { PeerServiceName, peerServiceNames } from '../../model/objects/hosts/peer-names';
import { serviceViews } from '../../model/objects/network/services';
import type { ObjectSet } from '../../model/objects/object-set';
import { ordinalRange } from '../../model/objects/ordinal-range';
import type { SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const peerServiceExists: Rule = {
  id: 'peer-service-exists',
  severity: 'warning',
  proof: 'in-use',
  title: 'a peer Service that a container refers to is in the manifests',
  source: 'kubernetes/dns docs/specification.md 2.3.1, 2.4.1: a name below the namespace is that of a Service',
  all: (all, report) => {
    const withPeerServices = new Set(serviceViews(all).flatMap(({ peerOf }) => (peerOf ? [peerOf.set] : [])));
    for (const set of all.sets) {
      const some = withPeerServices.has(set);
      const reported = new Set<string>();
      for (const named of peerServiceNames(set)) {
        // If the StatefulSet has no peer Services at all, a bare name may be a file name or a label.
        if (!some && !named.host) continue;
        const missing = missingOf(named, set, all);
        const place = named.path.join('/');
        if (missing === undefined || reported.has(place)) continue;
        reported.add(place);
        report({
          object: set.object,
          path: named.path,
          word: named.name,
          set,
          severity: 'error',
          outside: !some,
          message: explained(
            `${shown(named.name)} needs the Service ${shown(missing)}, which is not in the manifests`,
            'the name never resolves, so the member is never found',
          ),
          fix: some
            ? `add ${missing} like the other peer Services, or refer only to members that have one`
            : `add a Service for each pod (addPeerServices), or use the DNS names of the pods under ${shown(set.serviceName)}`,
        });
      }
    }
  },
};

/** The first missing peer Service that a name needs. `peer-list-domain` reports names in other namespaces. */
function missingOf({ ordinal, rest: [namespace] }: PeerServiceName, set: SetView, all: ObjectSet): string | undefined {
  if (namespace !== undefined && set.namespace !== '' && namespace !== set.namespace) return undefined;
  const absent = (o: number) => all.find('Service', set.namespace, peerServiceName(set.podName(o))) === undefined;
  if (ordinal !== undefined) return absent(ordinal) ? peerServiceName(set.podName(ordinal)) : undefined;
  const range = ordinalRange(set);
  // The loop stops at the first missing Service, so it is short even for huge replica counts.
  for (let o = range?.first ?? 0; range && o <= range.last; o++) if (absent(o)) return peerServiceName(set.podName(o));
  return undefined;
}
