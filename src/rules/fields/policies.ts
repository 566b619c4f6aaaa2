import { anyOf, cidr, exactWords, port, range } from './allow';
import { ANY_FINALIZER, CHECKED_SELECTOR, COUNTED, metadata } from './metadata';
import type { Allow } from './shape';
import { typed } from './typed';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { isWithin } from '../../model/values/addresses';
import { list as listOf, map } from '../../model/values/json';

/** The name of a PodDisruptionBudget only has to be a valid URL path segment, not a DNS name. */
export const BUDGET = typed('policy/v1/PodDisruptionBudget', {
  metadata: metadata((name) => /^[^/%]+$/.test(name), 'a name without "/" and "%"', { ...COUNTED, ...ANY_FINALIZER }),
});

/** Requires each `except` range of an ipBlock to lie within its `cidr`. Invalid ranges are reported separately. */
const within: Allow = (value, minor) => {
  const outer = map(value).cidr;
  if (typeof outer !== 'string' || cidr(outer, minor) !== undefined) return undefined;
  const outside = listOf(map(value).except).some(
    (inner) => typeof inner === 'string' && cidr(inner, minor) === undefined && !isWithin(inner, outer),
  );
  return outside ? 'exceptions that are smaller ranges within cidr' : undefined;
};

const peer: Allow = (value, minor) => {
  const { ipBlock, podSelector, namespaceSelector } = map(value);
  if ((ipBlock ?? undefined) !== undefined && (podSelector ?? namespaceSelector ?? undefined) !== undefined) {
    return 'ipBlock and selectors in separate peers';
  }
  return anyOf('podSelector', 'namespaceSelector', 'ipBlock')(value, minor);
};
const PEERS = {
  each: typed(
    'NetworkPolicyPeer',
    {
      podSelector: CHECKED_SELECTOR,
      namespaceSelector: CHECKED_SELECTOR,
      ipBlock: typed('IPBlock', { cidr, except: { each: cidr } }, ['cidr'], within),
    },
    [],
    peer,
  ),
};

const portRange: Allow = (value) => {
  const { port: from, endPort } = map(value);
  if ((endPort ?? undefined) === undefined) return undefined;
  return typeof from === 'number' && endPort >= from
    ? undefined
    : 'port as a number, and an endPort that is not less than port';
};
const PORTS = {
  each: typed(
    'NetworkPolicyPort',
    { port, protocol: exactWords('TCP', 'UDP', 'SCTP'), endPort: range(1, 65535) },
    [],
    portRange,
  ),
};

/** The shape of a NetworkPolicy. Its name is checked by `object-name-valid`. */
export const NETWORK_POLICY = typed('networking.k8s.io/v1/NetworkPolicy', {
  metadata: metadata(isDnsSubdomain, 'a DNS name in lower case', COUNTED),
  spec: typed('NetworkPolicySpec', {
    podSelector: CHECKED_SELECTOR,
    policyTypes: {
      each: exactWords('Ingress', 'Egress'),
      all: (value) => (value.length <= 2 ? undefined : 'Ingress and Egress at most once each'),
    },
    ingress: { each: typed('NetworkPolicyIngressRule', { from: PEERS, ports: PORTS }) },
    egress: { each: typed('NetworkPolicyEgressRule', { to: PEERS, ports: PORTS }) },
  }),
});
