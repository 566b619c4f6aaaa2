import { nonEmpty, withoutUndefined } from './json';
import type * as kube from './kubernetes';
import { ServicePort } from './service';

export interface NetworkPolicyModel {
  /** Labels of the set's pods. */
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly ServicePort[];
  /** Rendered NetworkPolicy peers that may reach the ports. */
  readonly clients: readonly kube.NetworkPolicyPeer[];
  /** Ports for the clients; all when absent. */
  readonly clientPorts?: readonly ServicePort[];
  /** Further clients, each with ports of its own. Without `from`, everybody. */
  readonly admitted?: ReadonlyArray<{
    readonly from?: readonly kube.NetworkPolicyPeer[];
    readonly ports: readonly ServicePort[];
  }>;
  /** Rendered NetworkPolicy peers that the pods may reach, on any port. */
  readonly upstreams: readonly kube.NetworkPolicyPeer[];
  /** Close egress as well, save to peers, DNS and upstreams. */
  readonly restrictEgress: boolean;
}

/**
 * Members always reach each other, and DNS stays open: a policy that forgets port 53 makes every peer name
 * unresolvable, over TCP as soon as an answer is long.
 */
export function networkPolicySpec(model: NetworkPolicyModel): kube.NetworkPolicySpec {
  const self: kube.NetworkPolicyPeer = { podSelector: { matchLabels: model.selector } };
  return withoutUndefined<kube.NetworkPolicySpec>({
    podSelector: { matchLabels: model.selector },
    policyTypes: model.restrictEgress ? ['Ingress', 'Egress'] : ['Ingress'],
    ingress: ingressRules(model, self),
    egress: model.restrictEgress ? egressRules(model, self) : undefined,
  });
}

function ingressRules(model: NetworkPolicyModel, self: kube.NetworkPolicyPeer): kube.NetworkPolicyIngressRule[] {
  const rules: kube.NetworkPolicyIngressRule[] = [{ from: [self] }];
  if (model.clients.length > 0) {
    rules.push({ from: model.clients, ports: nonEmpty((model.clientPorts ?? model.ports).map(policyPort)) });
  }
  for (const { from, ports } of model.admitted ?? []) rules.push({ from, ports: ports.map(policyPort) });
  return rules.map(withoutUndefined);
}

function egressRules(model: NetworkPolicyModel, self: kube.NetworkPolicyPeer): kube.NetworkPolicyEgressRule[] {
  const rules: kube.NetworkPolicyEgressRule[] = [
    { to: [self] },
    // Node-local caches answer on a host address, which no pod selector covers: port 53 to anywhere.
    {
      ports: [
        { port: 53, protocol: 'UDP' },
        { port: 53, protocol: 'TCP' },
      ],
    },
  ];
  if (model.upstreams.length > 0) rules.push({ to: model.upstreams });
  return rules;
}

function policyPort(port: ServicePort): kube.NetworkPolicyPort {
  return { port: port.number, protocol: port.protocol ?? 'TCP' };
}
