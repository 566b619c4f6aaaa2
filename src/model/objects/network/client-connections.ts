import { type Direction, type Listening, closing, letsThrough } from './network-policies';
import { serviceViews } from './services';
import { unreadPolicies } from './unread-policies';
import { APP_PART_OF, CLASS_ANNOTATION } from '../../identity/labels';
import { type Json, list } from '../../values/json';
import { namedPort } from '../containers/container-ports';
import { usersOfHost } from '../hosts/host-users';
import { oncePerInput } from '../per-container';
import { referencesOf } from '../references';
import type { SetView } from '../set-view';
import { otherPodTemplates } from '../workloads';

const METRICS = /metric|export/;

/** The workloads whose settings name a Service of a server, each with the direction that NetworkPolicies close, if any. */
export function connectionsTo(server: SetView): Array<{ client: SetView; closedFor?: Direction }> {
  if (server.pod.hostNetwork === true || hasUnreadPolicies(server.all)) return [];
  const ofOnePod = servicesOfOnePod(server.all).get(server) ?? [];
  return [...server.services, ...ofOnePod.map(({ service }) => service)].flatMap(({ metadata, spec }) =>
    usersOfHost(server.all, server.namespace, metadata?.name).flatMap(({ object, port, isGuess, called }) => {
      const ports = isGuess ? [] : portsBehind(server, spec, port);
      const readers = podsUsing(server.all).get(object) ?? [];
      const clients = readers.flatMap(({ pods, keys }) => (keys.length === 0 || keys.includes(called!) ? pods : []));
      const running = clients.filter((client) => ports.length > 0 && isClient(client, server));
      return running.map((client) => {
        const mayJoin = spec.clusterIP === 'None' && port === undefined && client.object.kind === 'StatefulSet';
        return {
          client,
          closedFor: closedDirection(client, server, mayJoin ? [...ports, ...podPorts(server)] : ports),
        };
      });
    }),
  );
}

const servicesOfOnePod = oncePerInput((all) => Map.groupBy(serviceViews(all), ({ member }) => member?.set));

/** A policy of Cilium or Calico may allow any connection. */
const hasUnreadPolicies = oncePerInput((all) => unreadPolicies(all.objects).length > 0);

/** The pods of each workload, and those that read each ConfigMap or Secret. Without `keys`, they read all of it. */
const podsUsing = oncePerInput((all) => {
  const index = new Map<Json, Array<{ pods: SetView; keys: readonly string[] }>>();
  for (const pods of [...all.sets, ...otherPodTemplates(all)]) {
    index.set(pods.object, [{ pods, keys: [] }]);
    for (const { kind, name, keys } of referencesOf(pods)) {
      index.getOrInsert(all.find(kind, pods.namespace, name), []).push({ pods, keys });
    }
  }
  return index;
});

/** The members, and the helpers of a server class, have rules of their own. */
function isClient({ object, name, spec, pod, templateLabels }: SetView, server: SetView): boolean {
  const isHelper = CLASS_ANNOTATION in server.annotations && templateLabels[APP_PART_OF] === server.name;
  const isMember = object.kind === server.object.kind && name === server.name;
  return !isHelper && !isMember && spec.replicas !== 0 && pod.hostNetwork !== true;
}

/** The ports of the pods on which a connection may arrive. A client that names no port does not mean the metrics. */
function portsBehind(server: SetView, { clusterIP, ports }: Json, named?: number | string): Listening[] {
  if (clusterIP === 'None' && typeof named === 'number') return [{ port: named }];
  const meant = list(ports).filter((each) => each && (named ? each.port === named : !METRICS.test(each.name)));
  return meant.flatMap((each) => {
    const target = clusterIP === 'None' ? each.port : (each.targetPort ?? each.port);
    const port = typeof target === 'string' ? namedPort(server, each)?.containerPort : target;
    return Number.isInteger(port) ? { port, protocol: each.protocol } : [];
  });
}

/** A headless Service leads to every port of the pods, so it need not list the one on which another StatefulSet joins them. */
function podPorts({ containers, all }: SetView): Listening[] {
  return containers.flatMap(({ container }) => {
    const declared = list(container.ports).filter((each) => each && !METRICS.test(each.name));
    const ofPeers = all.serverIn(container)?.software.peerPorts ?? [];
    return [
      ...declared.map(({ containerPort, protocol }) => ({ port: containerPort, protocol })),
      ...ofPeers.map((port) => ({ port })),
    ];
  });
}

function closedDirection(client: SetView, server: SetView, ports: readonly Listening[]): Direction | undefined {
  return (['ingress', 'egress'] as const).find((direction) => {
    const [own, other] = direction === 'ingress' ? [server, client] : [client, server];
    const policies = closing(own, direction);
    return policies.length > 0 && !ports.some((port) => letsThrough(own, other, policies, direction, port));
  });
}
