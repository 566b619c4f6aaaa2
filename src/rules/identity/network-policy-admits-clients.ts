import { isDeclared } from '../../model/objects/declared';
import { namesOfUsers } from '../../model/objects/hosts/host-users';
import { textsOf } from '../../model/objects/hosts/peer-names';
import { connectionsTo } from '../../model/objects/network/client-connections';
import { closing, letsOthersIn, type Listening, nameMembers } from '../../model/objects/network/network-policies';
import { type ServiceView, serviceViews } from '../../model/objects/network/services';
import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import { peerConnections } from '../readers/peer-connections';
import { PEER_PORT_NAME, peerPortsOf } from '../readers/peer-ports';
import type { Rule } from '../rule';

const FIX = 'add the clients to ingress, for example - from: [{ podSelector: { matchLabels: { app: shop } } }]';

export const networkPolicyAdmitsClients: Rule = {
  id: 'network-policy-admits-clients',
  severity: 'warning',
  title: 'the NetworkPolicies of a StatefulSet allow the clients of its Services',
  source:
    'kubernetes.io/docs/concepts/services-networking/network-policies (a pod that a policy selects is closed but for what some policy allows)',
  dependsOn: [
    `${CONTAINER}.ports[].{name,containerPort,protocol}`,
    'Service.spec.ports[].{port,protocol,targetPort}',
    'NetworkPolicy.spec.ingress',
  ],
  all: (all, report) => {
    if (all.ofKind('NetworkPolicy').length === 0) return;
    const reported = new Set<SetView>();
    for (const view of serviceViews(all)) {
      const set = servedTo(view);
      if (set === undefined || reported.has(set) || set.pod.hostNetwork === true) continue;
      const policies = closing(set, 'ingress');
      if (!nameMembers(set, policies)) continue;
      const ports = clientPorts(set, view.ports);
      // One open port shows that the policy was written with clients in mind.
      if (
        ports.length === 0 ||
        ports.some((port) => letsOthersIn(set, policies, port)) ||
        isForMembers(set, view.name)
      ) {
        continue;
      }
      reported.add(set);
      report({
        object: policies.find((policy) => nameMembers(set, [policy]))!,
        set,
        path: ['spec', 'ingress'],
        message: explained(
          `the NetworkPolicies allow only the members of StatefulSet ${shown(set.name)} to connect to port ${ports[0].port}`,
          `clients of Service ${shown(view.name)} cannot connect`,
        ),
        fix: FIX,
      });
    }
    for (const set of all.sets.filter((each) => !reported.has(each) && closing(each, 'ingress').length > 0)) {
      const closed = connectionsTo(set).flatMap(({ client, closedFor }) => (closedFor === 'ingress' ? client : []));
      const refused = closed.filter((client) => !isPeerOf(set, client));
      if (refused.length === 0) continue;
      const what = `no NetworkPolicy lets ${namesOfUsers(refused)} connect to StatefulSet ${shown(set.name)}`;
      const message = explained(what, 'those pods name one of its Services, and their connections time out');
      report({ object: closing(set, 'ingress')[0], set, path: ['spec', 'ingress'], message, fix: FIX });
    }
  },
};

/** The rule `network-policy-admits-peers` judges these connections, and knows their ports. */
function isPeerOf(set: SetView, client: SetView): boolean {
  return client.object.kind === 'StatefulSet' && peerConnections(client).some(({ to }) => to === set);
}

/** The one StatefulSet that a client Service leads to; undefined if it selects several, or may be meant for peers. */
function servedTo({ headless, externalName, governs, selects, member, peerOf }: ServiceView): SetView | undefined {
  if (headless || externalName || governs.length > 0 || peerOf) return undefined;
  // A hand-written per-pod Service is often for peers. In a construct, peer Services are recognized by their names.
  if (member) return isDeclared(member.set) ? member.set : undefined;
  return selects.length === 1 ? selects[0] : undefined;
}

/** The container ports that a Service targets, excluding ports for traffic between members. */
function clientPorts(set: SetView, ports: readonly Json[]): readonly Listening[] {
  const open = set.containers.flatMap(({ container }) => list(container.ports).map(map));
  const known = peerPortsOf(set);
  // Exclude peer ports only if there is another port: MongoDB uses the same port for peers and clients.
  const apart = open.some(({ containerPort }) => !known.includes(containerPort));
  return ports.flatMap(({ name, port, targetPort = port, protocol }) => {
    const number =
      typeof targetPort === 'string' ? open.find((each) => each.name === targetPort)?.containerPort : targetPort;
    const between =
      PEER_PORT_NAME.test(`${text(name) ?? ''} ${text(targetPort) ?? ''}`) || (apart && known.includes(number));
    return Number.isInteger(number) && !between ? [{ port: number, protocol }] : [];
  });
}

/** Whether the pods' own settings mention the Service, which suggests that the members use it. */
function isForMembers(set: SetView, name: string): boolean {
  return textsOf(set).some((one) => one.split(/[^\w-]+/).includes(name));
}
