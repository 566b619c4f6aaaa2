import { type MeshName, controlPlaneEgress, probeIngress, withTunnel } from './mesh-spec';
import { DNS_PODS_ON_OTHER_PORTS, DNS_PORT } from '../../model/identity/dns-pods';
import { ServicePort } from '../pod/ports';
import { nonEmpty, withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

export interface NetworkPolicyModel {
  /** The labels of the StatefulSet's pods. */
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly ServicePort[];
  /** Rendered NetworkPolicy peers that may reach the ports. */
  readonly clients: readonly kube.NetworkPolicyPeer[];
  /** Ports for the clients; all when absent. */
  readonly clientPorts?: readonly ServicePort[];
  /** Extra clients, each with its own ports. An entry without `from` admits everyone, and an empty list nobody. */
  readonly admitted?: ReadonlyArray<{
    readonly from?: readonly kube.NetworkPolicyPeer[];
    readonly ports: readonly ServicePort[];
  }>;
  /** The labels of the pods of the workload's Jobs, which may use every port, as the members may. */
  readonly jobs?: Readonly<Record<string, string>>;
  /** Rendered NetworkPolicy peers that the pods may reach, on any port. */
  readonly upstreams: readonly kube.NetworkPolicyPeer[];
  /** Whether to block egress, except to the other members, DNS and `upstreams`. */
  readonly restrictEgress: boolean;
  readonly mesh?: MeshName;
}

type Egress = Pick<NetworkPolicyModel, 'selector' | 'upstreams' | 'mesh'>;

/** Allows DNS to any address, because a node-local DNS cache has a host address, which no pod selector matches. */
export const DNS_EGRESS: kube.NetworkPolicyEgressRule = { ports: dnsPorts(DNS_PORT) };

/**
 * A policy sees the port of the DNS pods, not that of their Service. These rules and those of a mesh come last in a
 * policy, because users' JSON patches refer to the other rules by their positions.
 */
export const OTHER_DNS_EGRESS: readonly kube.NetworkPolicyEgressRule[] = Object.values(DNS_PODS_ON_OTHER_PORTS).map(
  ({ namespace, port }) => ({ to: [{ namespaceSelector: namespaceNamed(namespace) }], ports: dnsPorts(port) }),
);

/** Long answers need TCP. */
function dnsPorts(port: number): kube.NetworkPolicyPort[] {
  return [
    { port, protocol: 'UDP' },
    { port, protocol: 'TCP' },
  ];
}

/** Selects the namespace with this name, provided that it also matches `selector`. */
export function namespaceNamed(name: string, selector: kube.LabelSelector = {}): kube.LabelSelector {
  return { ...selector, matchLabels: { ...selector.matchLabels, 'kubernetes.io/metadata.name': name } };
}

/** Always allows traffic between members, and DNS, without which no peer name resolves. */
export function networkPolicySpec(model: NetworkPolicyModel): kube.NetworkPolicySpec {
  const self: kube.NetworkPolicyPeer = { podSelector: { matchLabels: model.selector } };
  return withoutUndefined<kube.NetworkPolicySpec>({
    podSelector: { matchLabels: model.selector },
    policyTypes: model.restrictEgress ? ['Ingress', 'Egress'] : ['Ingress'],
    ingress: ingressRules(model, self),
    egress: model.restrictEgress ? egressRules(model, self) : undefined,
  });
}

/** Lets the pods with the labels `jobs` make the same connections as the members, also under a default-deny policy. */
export function jobPolicySpec(jobs: Readonly<Record<string, string>>, members: Egress): kube.NetworkPolicySpec {
  return {
    podSelector: { matchLabels: jobs },
    policyTypes: ['Egress'],
    egress: egressRules(members, { podSelector: { matchLabels: members.selector } }),
  };
}

/**
 * Admits the probes of a mesh over IPv6. This is a policy of its own, because Azure's Network Policy Manager ignores
 * every policy that has an IPv6 address.
 */
export function ipv6ProbePolicySpec(selector: NetworkPolicyModel['selector'], mesh?: MeshName): kube.NetworkPolicySpec {
  return { podSelector: { matchLabels: selector }, policyTypes: ['Ingress'], ingress: probeIngress(mesh, 'IPv6') };
}

function ingressRules(model: NetworkPolicyModel, self: kube.NetworkPolicyPeer): kube.NetworkPolicyIngressRule[] {
  const rules: kube.NetworkPolicyIngressRule[] = [{ from: [self] }];
  // Kubernetes reads an empty list as every source or every port, so a rule with such a list is left out.
  if (model.clients.length > 0 && model.clientPorts?.length !== 0) {
    rules.push({ from: model.clients, ports: nonEmpty((model.clientPorts ?? model.ports).map(policyPort)) });
  }
  for (const { from, ports } of model.admitted ?? []) {
    if (from?.length !== 0) rules.push({ from, ports: ports.map(policyPort) });
  }
  if (model.jobs) rules.push({ from: [{ podSelector: { matchLabels: model.jobs } }] });
  // Traffic from outside does not pass through the mesh, and the mesh's port would open all other ports to everyone.
  const inMesh = rules.map((rule) => (rule.from ? withTunnel(rule, model.mesh) : rule));
  return [...inMesh, ...probeIngress(model.mesh, 'IPv4')].map(withoutUndefined);
}

function egressRules(model: Egress, self: kube.NetworkPolicyPeer): kube.NetworkPolicyEgressRule[] {
  const rules: kube.NetworkPolicyEgressRule[] = [{ to: [self] }, DNS_EGRESS];
  if (model.upstreams.length > 0) rules.push({ to: model.upstreams });
  return [...rules, ...OTHER_DNS_EGRESS, ...controlPlaneEgress(model.mesh)];
}

function policyPort(port: ServicePort): kube.NetworkPolicyPort {
  return { port: port.number, protocol: port.protocol ?? 'TCP' };
}
