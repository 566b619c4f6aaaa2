import { caching } from '../../model/corefile/caching';
import { DEFAULT_NAMESPACE, hostFqdn } from '../../model/identity/names';
import { peerNames } from '../../model/objects/hosts/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import { corefileViews } from '../readers/corefiles';
import type { Rule } from '../rule';

/** The minimum number of seconds for which CoreDNS caches an answer, unless caching is disabled for the name. */
const LEAST = 5;

export const dnsNegativeCache: Rule = {
  id: 'dns-negative-cache',
  severity: 'warning',
  title: 'cluster DNS does not cache NXDOMAIN for members that look each other up before all exist',
  source:
    'coredns v1.15.0 plugin/cache (denial TTL); coredns/coredns#2434; kubernetes#92559; measured with CoreDNS 1.15.0',
  dependsOn: [`${SPEC}.serviceName`],
  all: (all, report, { clusterDomain }) => {
    for (const { object, path, role, file } of corefileViews(all)) {
      const set = role === 'main' ? all.sets.find(resolvesPeersAtStartup) : undefined;
      if (set === undefined) continue;
      const name = hostFqdn(
        { service: set.serviceName!, namespace: set.namespace || DEFAULT_NAMESPACE, domain: clusterDomain },
        set.podName(set.start),
      );
      const { seconds, because } = caching(file, name, 'denial');
      if (seconds === undefined || seconds <= LEAST) continue;
      report({
        object,
        path,
        set,
        message: explained(
          `if a pod of StatefulSet ${shown(set.name)} is looked up before it exists, DNS answers NXDOMAIN for ${seconds} more seconds (${because})`,
          'a member that looks up its peers only once at startup gives up or starts a separate cluster',
        ),
        fix: `write disable denial and disable success for svc.${clusterDomain} in cache, each on a separate line (cdk8s-stateful corefile patch does this), or make the members retry`,
      });
    }
  },
};

/** Whether the pods of a StatefulSet look each other up in DNS at startup, before all of them exist. */
export function resolvesPeersAtStartup(set: SetView): boolean {
  if (set.serviceName === undefined || set.replicas < 2) return false;
  return set.bootstrapTogether || (set.parallel && (set.quorum || peerNames(set).length > 0));
}
