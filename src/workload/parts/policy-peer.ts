import * as kplus from 'cdk8s-plus-28';
import type * as kube from '../renderers/kubernetes';

/** Converts a cdk8s-plus peer to NetworkPolicy peers, one for each namespace that it names. */
export function policyPeer(peer: kplus.INetworkPolicyPeer): kube.NetworkPolicyPeer[] {
  const { ipBlock, podSelector } = peer.toNetworkPolicyPeerConfig();
  if (ipBlock) return [{ ipBlock: kplus.k8s.toJson_IpBlock(ipBlock._toKube()) as kube.IpBlock }];
  if (!podSelector) return [];
  const pods: kube.NetworkPolicyPeer = {
    podSelector: kplus.k8s.toJson_LabelSelector(podSelector.labelSelector._toKube()) ?? {},
  };
  const { labelSelector, names } = podSelector.namespaces ?? {};
  if (names) {
    return names.map((name): kube.NetworkPolicyPeer => ({
      ...pods,
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
    }));
  }
  return [
    labelSelector
      ? { ...pods, namespaceSelector: kplus.k8s.toJson_LabelSelector(labelSelector._toKube()) ?? {} }
      : pods,
  ];
}
