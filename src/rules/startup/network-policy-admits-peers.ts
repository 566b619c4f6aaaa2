import { closing, letsThrough } from '../../model/objects/network/network-policies';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { type Connection, peerConnections } from '../readers/peer-connections';
import type { Problem, Rule } from '../rule';

export const networkPolicyAdmitsPeers: Rule = {
  id: 'network-policy-admits-peers',
  severity: 'warning',
  // The cluster may have objects that the manifests do not show, and that make the warning wrong.
  stopsChange: false,
  title: 'NetworkPolicies let a StatefulSet reach the other StatefulSets that it names as peers',
  source:
    'kubernetes.io/docs/concepts/services-networking/network-policies (a pod that a policy selects is closed but for what some policy allows)',
  dependsOn: ['NetworkPolicy.spec.{ingress,egress}', 'StatefulSet.spec.template.metadata.labels'],
  all: (all, report) => {
    if (all.sets.length < 2 || all.ofKind('NetworkPolicy').length === 0) return;
    const reported = new Set<string>();
    for (const connection of all.sets.flatMap((set) => peerConnections(set))) {
      const { from, to } = connection;
      const pair = [from.namespace, from.name, to.namespace, to.name].join('/');
      if (reported.has(pair) || [from, to].some(({ pod, replicas }) => pod.hostNetwork === true || replicas === 0)) {
        continue;
      }
      for (const problem of [...blocked(connection, 'ingress'), ...blocked(connection, 'egress')]) {
        reported.add(pair);
        report(problem);
      }
    }
  },
};

function blocked({ from, to, port, naming }: Connection, direction: 'ingress' | 'egress'): Problem[] {
  const [set, peer, field] = direction === 'ingress' ? ([to, from, 'from'] as const) : ([from, to, 'to'] as const);
  const policies = closing(set, direction);
  if (policies.length === 0 || letsThrough(set, peer, policies, direction, { port })) return [];
  const pods = `podSelector: { matchLabels: ${JSON.stringify(map(peer.selector).matchLabels ?? peer.templateLabels)} }`;
  const namespace =
    peer.namespace === set.namespace
      ? ''
      : `, namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ${peer.namespace} } }`;
  return [
    {
      object: policies[0],
      path: ['spec', direction],
      set,
      related: peer.object,
      message: explained(
        `no NetworkPolicy allows ${direction} from StatefulSet ${shown(from.name)} to ${shown(to.name)} on port ${port}`,
        `${shown(naming.name)} names the other StatefulSet as its peer, but can never join it`,
      ),
      fix: `add to ${direction}: - { ${field}: [{ ${pods}${namespace} }], ports: [{ port: ${port} }] }`,
    },
  ];
}
