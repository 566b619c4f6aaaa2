// The rules that a NetworkPolicy needs in addition if its pods are in a service mesh.
import type * as kube from '../values/kubernetes';

type IpFamily = 'IPv4' | 'IPv6';

interface Mesh {
  /** The TCP port that replaces the port of every connection between two pods of the mesh. */
  readonly tunnelPort: number;
  /** The addresses from which the probes of the kubelet seem to come, if that is not the node. */
  readonly probeSources?: Readonly<Record<IpFamily, string>>;
  /** The connections that the proxy in each pod needs before the pod's containers can start. */
  readonly controlPlane: readonly kube.NetworkPolicyEgressRule[];
}

function toLinkerd(component: string, ...ports: number[]): kube.NetworkPolicyEgressRule {
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'linkerd' } };
  const podSelector = { matchLabels: { 'linkerd.io/control-plane-component': component } };
  return { to: [{ namespaceSelector, podSelector }], ports: ports.map(tcpPort) };
}

const MESHES = {
  /**
   * @see linkerd/linkerd2 b24cd4059 charts/linkerd-control-plane/values.yaml (proxy.ports.inbound, outboundTransportMode)
   * @see linkerd/linkerd2 b24cd4059 charts/partials/templates/_proxy.tpl (the variables that end in _SVC_ADDR)
   */
  'linkerd': {
    tunnelPort: 4143,
    controlPlane: [toLinkerd('identity', 8080), toLinkerd('destination', 8086, 8090)],
  },
  /**
   * The proxy runs on the node, so the pods do not connect to the control plane.
   *
   * @see istio/istio 86c9f01fd73 cni/pkg/config/config.go (ZtunnelInboundPort)
   * @see istio/istio 86c9f01fd73 cni/pkg/nodeagent/options.go (DefaultHostProbeSNATIP, DefaultHostProbeSNATIPV6)
   */
  'istio-ambient': {
    tunnelPort: 15008,
    probeSources: { IPv4: '169.254.7.127/32', IPv6: 'fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128' },
    controlPlane: [],
  },
} satisfies Record<string, Mesh>;

export type MeshName = keyof typeof MESHES;

export function isMeshName(value: unknown): value is MeshName {
  return typeof value === 'string' && Object.hasOwn(MESHES, value);
}

export function tcpPort(port: number): kube.NetworkPolicyPort {
  return { port, protocol: 'TCP' };
}

/** Adds the port of the mesh to those of a rule. A mesh carries only TCP, and a rule without ports allows all of them. */
export function withTunnel<Rule extends { readonly ports?: readonly kube.NetworkPolicyPort[] }>(
  rule: Rule,
  mesh: MeshName | undefined,
): Rule {
  const tcpPorts = rule.ports?.filter(({ protocol }) => protocol === 'TCP') ?? [];
  if (mesh === undefined || tcpPorts.length === 0) return rule;
  const { tunnelPort } = MESHES[mesh];
  if (tcpPorts.some(({ port }) => port === tunnelPort)) return rule;
  return { ...rule, ports: [...rule.ports!, tcpPort(tunnelPort)] };
}

/** A NetworkPolicy always admits the node, but not the addresses that a mesh puts in its place. */
export function probeIngress(name: MeshName | undefined, family: IpFamily): kube.NetworkPolicyIngressRule[] {
  const mesh: Mesh | undefined = name && MESHES[name];
  const cidr = mesh?.probeSources?.[family];
  return cidr === undefined ? [] : [{ from: [{ ipBlock: { cidr } }] }];
}

export function controlPlaneEgress(mesh: MeshName | undefined): readonly kube.NetworkPolicyEgressRule[] {
  return mesh === undefined ? [] : MESHES[mesh].controlPlane;
}
