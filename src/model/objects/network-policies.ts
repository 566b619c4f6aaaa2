import { namespaceOf, type ObjectSet } from './object-set';
import { SelectorIndex } from './selector-index';
import type { SetView } from './set-view';
import { workloadsOf } from './workloads';
import { type Json, list, map, text } from '../values/json';
import { selects } from '../values/selector';

export type Direction = 'ingress' | 'egress';

const known = new WeakMap<ObjectSet, SelectorIndex<Json>>();

/** The NetworkPolicies that isolate a set's pods in a direction. */
export function closing(set: SetView, direction: Direction): readonly Json[] {
  const index =
    known.get(set.all) ??
    new SelectorIndex(set.all.ofKind('NetworkPolicy'), (policy) => map(policy.spec).podSelector, namespaceOf);
  known.set(set.all, index);
  return index
    .candidates(set.namespace, set.templateLabels)
    .filter(({ spec }) => restricts(map(spec), direction) && selects(map(map(spec).podSelector), set.templateLabels));
}

function restricts({ policyTypes, egress }: Json, direction: Direction): boolean {
  const types = list(policyTypes);
  if (types.length > 0) return types.includes(direction === 'ingress' ? 'Ingress' : 'Egress');
  // Without types every policy is one for ingress, and one for egress too if it has rules for it.
  return direction === 'ingress' || list(egress).length > 0;
}

/** A listening port; TCP by default. */
export interface Listening {
  readonly port: number;
  readonly protocol?: string;
}

/** Whether some rule of the policies lets the members of a set through to each other, on a port or on any. */
export function letsMembersThrough(
  set: SetView,
  policies: readonly Json[],
  direction: Direction,
  port?: Listening,
): boolean {
  return letsThrough(set, set, policies, direction, port);
}

/** Whether some rule of a set's policies lets the pods of another set in, or its own pods out to them. */
export function letsThrough(
  set: SetView,
  other: SetView,
  policies: readonly Json[],
  direction: Direction,
  port?: Listening,
): boolean {
  const listening = direction === 'ingress' ? set : other;
  const reaches = ({ ipBlock, namespaceSelector }: Json) =>
    other.namespace === set.namespace || ipBlock || namespaceSelector;
  return rulesOf(policies, direction).some((rule) => {
    const peers = list(rule[direction === 'ingress' ? 'from' : 'to']).map(map);
    return (
      opens(rule, listening, port) &&
      (peers.length === 0 || peers.some((peer) => reaches(peer) && isMember(peer, other)))
    );
  });
}

/** Whether the policies name the members of a set as those who may come in, and so were written for it. */
export function nameMembers(set: SetView, policies: readonly Json[]): boolean {
  return rulesOf(policies, 'ingress').some(
    ({ from }) =>
      list(from).length > 0 &&
      list(from)
        .map(map)
        .every((peer) => isOnlyMembers(peer, set)),
  );
}

/** Whether some rule lets anybody in on a port who is no member of the set. */
export function letsOthersIn(set: SetView, policies: readonly Json[], port: Listening): boolean {
  return rulesOf(policies, 'ingress').some((rule) => {
    const peers = list(rule.from).map(map);
    return opens(rule, set, port) && (peers.length === 0 || !peers.every((peer) => isOnlyMembers(peer, set)));
  });
}

/** Whether some rule lets the pods of a set ask for names: on port 53, or where a platform has moved its DNS servers. */
export function letsNamesResolve(set: SetView, policies: readonly Json[]): boolean {
  return rulesOf(policies, 'egress').some((rule) => {
    const peers = list(rule.to).map(map);
    const outside = peers.length === 0 || peers.some(({ namespaceSelector, ipBlock }) => namespaceSelector || ipBlock);
    return outside && DNS_PORTS.some((port) => opens(rule, set, { port, protocol: 'UDP' }));
  });
}

/** 5353 is where the DNS pods of OpenShift listen, 8053 those of some others. */
const DNS_PORTS = [53, 5353, 8053];

function rulesOf(policies: readonly Json[], direction: Direction): Json[] {
  return policies.flatMap((policy) => list(map(policy.spec)[direction]).map(map));
}

function opens({ ports }: Json, set: SetView, wanted: Listening | undefined): boolean {
  const open = list(ports).map(map);
  if (open.length === 0 || wanted === undefined) return true;
  return open.some(({ port, endPort, protocol }) => {
    if ((protocol ?? 'TCP') !== (wanted.protocol ?? 'TCP')) return false;
    const first = typeof port === 'string' ? numberOf(set, port) : port;
    return (
      (port ?? undefined) === undefined ||
      (endPort ? first <= wanted.port && wanted.port <= endPort : first === wanted.port)
    );
  });
}

/** The number of a port by its name; a name that no container has opens nothing. */
function numberOf(set: SetView, name: string): number | undefined {
  return set.containers.flatMap(({ container }) => list(container.ports).map(map)).find((port) => port.name === name)
    ?.containerPort;
}

/** Whether a peer includes the set's pods. Assumed for IP blocks, and for namespaces whose labels are unknown. */
function isMember({ podSelector, namespaceSelector, ipBlock }: Json, set: SetView): boolean {
  if (ipBlock) return true;
  if (namespaceSelector && !mayBeOf(namespaceSelector, set)) return false;
  return !podSelector || selects(map(podSelector), set.templateLabels);
}

/** Whether a peer selects only the set's pods: it requires every label of the set's selector. */
function isOnlyMembers({ podSelector, namespaceSelector, ipBlock }: Json, set: SetView): boolean {
  if (ipBlock || namespaceSelector || !podSelector) return false;
  const { matchLabels } = map(podSelector);
  const own = Object.entries(map(map(set.selector).matchLabels));
  return (
    own.length > 0 &&
    own.every(([key, value]) => map(matchLabels)[key] === value) &&
    workloadsOf(set.all)
      .selectedBy(set.namespace, podSelector)
      .every((workload) => workload.set === set)
  );
}

function mayBeOf(selector: Json, { all, namespace }: SetView): boolean {
  if (namespace === '') return true;
  const object = all.find('Namespace', '', namespace);
  const labels = { 'kubernetes.io/metadata.name': namespace, ...map(map(object?.metadata).labels) };
  const { matchLabels, matchExpressions } = map(selector);
  const named =
    Object.keys(map(matchLabels)).every((key) => key in labels) &&
    list(matchExpressions).every((expression) => (text(map(expression).key) ?? '') in labels);
  return !named && object === undefined ? true : selects(selector, labels);
}
