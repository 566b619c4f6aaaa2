import { placeOf } from '../../model/objects/hosts/peer-names';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS, SPEC } from '../constraints/rows';
import { type MemberHost, memberHosts } from '../readers/member-hosts';
import type { Rule } from '../rule';

export const peerNameLevels: Rule = {
  id: 'peer-name-levels',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'the DNS name of a member has the form <pod>.<service>.<namespace>.svc, with no missing or extra parts',
  source: 'coredns plugin/kubernetes/parse.go (parseRequest)',
  dependsOn: [SETTINGS, `${SPEC}.serviceName`, 'StatefulSet.metadata.{name,namespace}'],
  set: (set, report, { clusterDomain }) => {
    if (set.serviceName === undefined) return;
    const reported = new Set<string>();
    for (const host of memberHosts(set)) {
      const fault = faultOf(set, host, clusterDomain);
      if (fault === undefined || reported.has(placeOf(host))) continue;
      reported.add(placeOf(host));
      report({
        object: host.object,
        path: host.path,
        word: host.pod,
        message: explained(
          `${shown([host.pod, ...host.labels].join('.'))} ${fault}`,
          `the name does not resolve, so ${most(set) > 1 ? 'the other members never reach this one' : 'nothing reaches the pod by it'}`,
        ),
        fix: `use ${host.pod}.${set.serviceName}.${set.namespace || '<namespace>'}.svc.${clusterDomain}`,
      });
    }
  },
};

function faultOf(set: SetView, { labels }: MemberHost, clusterDomain: string): string | undefined {
  const { serviceName, namespace } = set;
  if (labels.includes('')) return 'has an empty part';
  const svc = labels.indexOf('svc');
  // Skip ambiguous names, and multi-cluster (clusterset) names, which have an extra label for the cluster.
  if (serviceName === 'svc' || namespace === 'svc' || labels.includes('clusterset')) return undefined;
  if (svc === 0) return 'lacks the Service and the namespace';
  if (svc > 2) return 'has an extra part before svc';
  if (
    svc === 2 &&
    labels
      .slice(svc + 1)
      .join('.')
      .startsWith(`${clusterDomain}.`)
  ) {
    return 'has extra parts after the cluster domain';
  }
  if (svc === 2) {
    return labels[0] === namespace && labels[1] === serviceName && namespace !== serviceName
      ? 'has the namespace before the Service'
      : undefined;
  }
  if (
    svc === 1 &&
    labels[0] === serviceName &&
    namespace !== serviceName &&
    (namespace !== '' || !mayHaveOwnServices(set))
  ) {
    return 'lacks the namespace';
  }
  if (svc === 1 || labels.length === 0) {
    const isHere = labels.length === 0 || namespace === '' || labels[0] === namespace;
    return isHere && !mayHaveOwnServices(set) ? 'lacks the governing Service' : undefined;
  }
  if (labels[0] !== serviceName) return undefined;
  if (labels.length > 1 && labels[1] === serviceName && namespace !== '' && namespace !== serviceName) {
    return 'has the Service twice';
  }
  return labels.join('.').endsWith(`.${clusterDomain}`) ? 'lacks svc before the cluster domain' : undefined;
}

/** Whether a shorter name may still resolve, through a Service named after the pod, a search domain or a host alias. */
function mayHaveOwnServices(set: SetView): boolean {
  return (
    set.all.findAnywhere('Service', set.podName(set.start)).length > 0 ||
    Boolean(map(set.pod.dnsConfig).searches ?? set.pod.hostAliases)
  );
}
