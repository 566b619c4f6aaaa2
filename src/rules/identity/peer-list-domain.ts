import { isDeclared } from '../../model/objects/declared';
import { ownNames } from '../../model/objects/own-names';
import { peerNames, peerServiceNames, placeOf } from '../../model/objects/peer-names';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const peerListDomain: Rule = {
  id: 'peer-list-domain',
  severity: 'warning',
  title: 'a fully qualified peer name uses the namespace of the StatefulSet and the cluster domain',
  source: 'kubernetes pkg/kubelet/kubelet_pods.go, --cluster-domain',
  set: (set, report, { clusterDomain }) => {
    const reported = new Set<string>();
    const own = ownNames(set).filter(({ service }) => service === set.serviceName);
    for (const peer of [...peerNames(set), ...peerServiceNames(set), ...own]) {
      const {
        name,
        object,
        short,
        path,
        rest: [namespace, svc, ...labels],
      } = peer;
      const place = placeOf(peer);
      if (svc !== 'svc' || reported.has(place)) continue;
      const domain = labels.join('.');
      // Another namespace is fine if it has a StatefulSet of the same name, or if this one's namespace is omitted.
      const elsewhere =
        set.namespace !== '' && namespace !== set.namespace && !set.all.find('StatefulSet', namespace, set.name);
      const foreign = domain !== '' && domain !== clusterDomain;
      if (!elsewhere && !foreign) continue;
      reported.add(place);
      report({
        object,
        path,
        word: name,
        // A construct's members are all in its own namespace, but other manifests may join a cluster in another one.
        severity: elsewhere && isDeclared(set) ? 'error' : 'warning',
        message: explained(
          `${shown(name)} has ${
            elsewhere
              ? `namespace ${shown(namespace)}, but the StatefulSet is in ${shown(set.namespace)}`
              : `cluster domain ${shown(domain)}, but the cluster has ${shown(clusterDomain)}`
          }`,
          'the name does not resolve',
        ),
        fix: `write ${short}, which resolves in the pod's own namespace under any cluster domain`,
        correction: { word: name, by: short },
      });
    }
  },
};
