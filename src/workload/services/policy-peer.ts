import * as kplus from 'cdk8s-plus-28';
import { namespaceNamed } from './network-policy-spec';
import type * as kube from '../values/kubernetes';

/**
 * Converts a cdk8s-plus peer to NetworkPolicy peers, one for each namespace that it names. The result is empty for an
 * empty list of names. A rule without peers allows everyone, so callers must leave such a rule out.
 */
export function policyPeer(peer: kplus.INetworkPolicyPeer): kube.NetworkPolicyPeer[] {
  const { ipBlock, podSelector } = peer.toNetworkPolicyPeerConfig();
  if (ipBlock) return [{ ipBlock: kplus.k8s.toJson_IpBlock(ipBlock._toKube()) as kube.IpBlock }];
  if (!podSelector) return [];
  const pods: kube.NetworkPolicyPeer = { podSelector: selectorOf(podSelector.labelSelector) };
  const { labelSelector, names } = podSelector.namespaces ?? {};
  const namespaceSelector = labelSelector && selectorOf(labelSelector);
  if (names) return names.map((name) => ({ ...pods, namespaceSelector: namespaceNamed(name, namespaceSelector) }));
  return [namespaceSelector ? { ...pods, namespaceSelector } : pods];
}

function selectorOf(selector: kplus.LabelSelector): kube.LabelSelector {
  return kplus.k8s.toJson_LabelSelector(selector._toKube()) ?? {};
}
