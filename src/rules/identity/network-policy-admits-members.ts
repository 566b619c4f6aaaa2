import { NAME, namedTexts, peerNames } from '../../model/objects/hosts/peer-names';
import {
  closing,
  letsMembersThrough,
  letsNamesResolve,
  type Listening,
} from '../../model/objects/network/network-policies';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { type Message, explained } from '../../text/message';
import { ownNames } from '../readers/own-names';
import { PEER_PORT_NAME, peerPortsOf } from '../readers/peer-ports';
import type { Rule } from '../rule';
import { labelsToPaste } from '../safe-fixes';

export const networkPolicyAdmitsMembers: Rule = {
  id: 'network-policy-admits-members',
  severity: 'warning',
  title: 'NetworkPolicies let members reach their peers and DNS',
  source:
    'kubernetes.io/docs/concepts/services-networking/network-policies (a pod that a policy selects is closed but for what some policy allows)',
  dependsOn: ['NetworkPolicy.spec.{ingress,egress}'],
  all: (all, report) => {
    if (all.ofKind('NetworkPolicy').length === 0) return;
    for (const set of all.sets) {
      const [ingress, egress] = [closing(set, 'ingress'), closing(set, 'egress')];
      if (ingress.length + egress.length === 0 || most(set) < 2 || !talkToEachOther(set)) continue;
      const reportAt = (policies: readonly Json[], field: string, message: Message, fix: string) =>
        // A NetworkPolicy outside these manifests may allow the traffic.
        report({ object: policies[0], set, outside: true, path: ['spec', field], message, fix });
      const labels = labelsToPaste(set);
      const members = `the members of StatefulSet ${shown(set.name)}`;
      const ingressPort = ingress.length > 0 ? closedPort(set, ingress, 'ingress') : undefined;
      if (ingressPort !== undefined) {
        const message = explained(
          `no NetworkPolicy allows ingress between ${members}${ingressPort}`,
          'they cannot reach each other',
        );
        reportAt(ingress, 'ingress', message, `add to ingress: - from: [{ podSelector: { matchLabels: ${labels} } }]`);
      }
      if (egress.length === 0) continue;
      const egressPort = closedPort(set, egress, 'egress');
      if (egressPort !== undefined) {
        const message = explained(
          `no NetworkPolicy allows egress between ${members}${egressPort}`,
          'they cannot reach each other',
        );
        reportAt(egress, 'egress', message, `add to egress: - to: [{ podSelector: { matchLabels: ${labels} } }]`);
      } else if (!letsNamesResolve(set, egress)) {
        const message = `no NetworkPolicy allows egress from ${members} to port 53, so they cannot resolve any DNS name, including those of their peers`;
        reportAt(
          egress,
          'egress',
          message,
          'add to egress: - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]',
        );
      }
    }
  },
};

/** Whether the members connect to each other, judging by their settings, their Service or the server that they run. */
function talkToEachOther(set: SetView): boolean {
  if (set.quorum || set.bootstrapTogether || map(set.service?.spec).publishNotReadyAddresses === true) return true;
  const advertisesItself = ownNames(set).some(({ service }) => service === set.serviceName);
  return advertisesItself || peerNames(set).length > 0 || peerPortsOf(set).length > 0;
}

/**
 * Describes blocked peer traffic for a message: ` on port 2380` for the first blocked peer port, '' if all traffic is
 * blocked, and undefined if all peer ports are open.
 */
function closedPort(set: SetView, policies: readonly Json[], direction: 'ingress' | 'egress'): string | undefined {
  if (!letsMembersThrough(set, policies, direction)) return '';
  const named: Listening[] = set.containers
    .flatMap(({ container }) => list(container.ports).map(map))
    .filter(({ name, containerPort }) => PEER_PORT_NAME.test(text(name) ?? '') && Number.isInteger(containerPort))
    .map(({ containerPort, protocol }) => ({ port: containerPort, protocol }));
  const wanted = named.length > 0 ? named : peerPortsOf(set).map((port) => ({ port }));
  if (wanted.length === 0) return closedAddress(set, policies, direction);
  const closed = wanted.find((port) => !letsMembersThrough(set, policies, direction, port));
  return closed && ` on port ${closed.port}`;
}

const ADDRESS = new RegExp(`${NAME.source}:(\\d+)`, 'g');

/**
 * Like `closedPort()`, for the ports in addresses such as `db-0.db:5432`. Addresses name no protocol, and some may be
 * meant for clients, so one open port is enough.
 */
function closedAddress(set: SetView, policies: readonly Json[], direction: 'ingress' | 'egress'): string | undefined {
  const ports = [
    ...new Set(
      namedTexts(set)
        .flatMap(({ literal }) => [...literal.matchAll(ADDRESS)])
        .filter(([, owner, , service]) => owner === set.name && service === set.serviceName)
        .map((match) => Number(match.at(-1))),
    ),
  ];
  const open = ports.some((port) =>
    ['TCP', 'UDP'].some((protocol) => letsMembersThrough(set, policies, direction, { port, protocol })),
  );
  return open || ports.length === 0 ? undefined : ` on port ${ports[0]}`;
}
