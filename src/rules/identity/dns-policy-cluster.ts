import { literalsOf } from '../../model/objects/hosts/peer-names';
import { hasNamedMembers, isWorker } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import { list, map, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const dnsPolicyCluster: Rule = {
  id: 'dns-policy-cluster',
  severity: 'warning',
  title: 'pods that have peers can resolve names in the cluster',
  source: 'kubernetes v1.36.3 pkg/kubelet/network/dns/dns.go L305',
  set: (set, report, { clusterDomain }) => {
    const { dnsPolicy, dnsConfig, hostNetwork } = set.pod;
    const searched = list(map(dnsConfig).searches).some((domain) =>
      text(domain)?.replace(/\.$/, '').endsWith(`svc.${clusterDomain}`),
    );
    if (dnsPolicy !== 'Default' && (dnsPolicy !== 'None' || searched)) return;
    const isSingle = set.replicas < 2;
    if (isSingle && (dnsPolicy !== 'Default' || !usesClusterNames(set))) return;
    report({
      object: set.object,
      path: set.podPath('dnsPolicy'),
      severity: isWorker(set) && !hasNamedMembers(set) && !usesClusterNames(set) ? 'info' : 'warning',
      message:
        dnsPolicy === 'Default'
          ? causing(
              'dnsPolicy "Default" uses the DNS servers of the node, which cannot resolve names in the cluster',
              isSingle ? 'the pod cannot reach the Services that it names' : 'the members cannot find each other',
            )
          : causing(
              `dnsPolicy is "None" and there is no search domain under svc.${clusterDomain}`,
              `names such as ${set.podName(set.start)}.${set.serviceName} do not resolve`,
            ),
      fix:
        hostNetwork === true
          ? 'set dnsPolicy: ClusterFirstWithHostNet'
          : 'set dnsPolicy: ClusterFirst, or remove the field',
      correction: { set: { dnsPolicy: hostNetwork === true ? 'ClusterFirstWithHostNet' : 'ClusterFirst' } },
    });
  },
};

/** Whether the settings of a pod contain a name such as `db.prod.svc`, which only the cluster's DNS server knows. */
function usesClusterNames(set: SetView): boolean {
  return literalsOf(set).some(({ literal }) => /[\w)}]\.svc(?![\w-])/.test(literal));
}
