// A server class renders its namespace into host names, which Kustomize and other tools leave behind when they move it.
import { isOfServerClass } from './declared';
import { type ObjectSet, hasAssumedNamespace } from './object-set';
import { type Literal, namedTexts } from './peer-names';
import { type ServiceHost, serviceHostsIn } from './service-hosts';
import type { SetView } from './set-view';
import { DATABASES_COMPONENT } from '../identity/added-databases';
import { APP_COMPONENT, APP_PART_OF, SET_LABEL } from '../identity/labels';
import { valueAt } from '../values/json';

/** The variables by which members reach each other. A single member connects to none of these hosts. */
const OF_OTHER_MEMBERS: ReadonlySet<unknown> = new Set(['PRIMARY_HOST', 'FIRST_HOST', 'MEMBER_DOMAIN', 'DOMAIN']);
/** The variables, and the words before the arguments, that have the other hosts of a server. */
const ALWAYS_USED: ReadonlySet<unknown> = new Set([
  'CONTROLLERS',
  'ETCDCTL_ENDPOINTS',
  'READY_MEMBERS',
  '/scripts/backup.sh',
  'fetch',
]);
/** The helper pods that connect to their server. A trial restore has the same variables, but does not use them. */
const CONNECTING_ROLES: ReadonlySet<unknown> = new Set(['backup', 'restore', DATABASES_COMPONENT]);

/** A host name that a server class has rendered for another namespace than its pods are in. */
export interface StaleHost {
  readonly literal: Literal;
  readonly host: ServiceHost;
  /** Whether the pods certainly connect to the host. */
  readonly isUsed: boolean;
}

/** Finds the pods of server classes that were moved to another namespace after the synth. */
export class MovedServers {
  /** The server classes, by their namespace and by the name in their labels, which a name prefix does not change. */
  private readonly servers = new Map<string, SetView>();

  constructor(all: ObjectSet) {
    for (const set of all.sets.filter(isOfServerClass)) {
      this.servers.set(`${set.namespace}/${set.templateLabels[SET_LABEL] ?? set.name}`, set);
    }
  }

  /** The StatefulSet of the server class that these pods are members of, or work for. */
  serverOf(pods: SetView): SetView | undefined {
    if (pods.object.kind === 'StatefulSet') return isOfServerClass(pods) ? pods : undefined;
    return this.servers.get(`${pods.namespace}/${pods.templateLabels[APP_PART_OF]}`);
  }

  /** Leaves out what the user has added, such as the source of a copy, which may be in any namespace. */
  staleHostsOf(pods: SetView): StaleHost[] {
    const server = this.serverOf(pods);
    if (server === undefined || pods.namespace === '' || hasAssumedNamespace(pods.object)) return [];
    const isMember = pods === server;
    if (!isMember && !CONNECTING_ROLES.has(pods.templateLabels[APP_COMPONENT])) return [];
    return namedTexts(pods).flatMap((literal) => {
      const isUsed = !isMember || server.replicas > 1 || !OF_OTHER_MEMBERS.has(literal.called);
      return renderedHostsIn(literal, pods)
        .filter(({ namespace }) => namespace !== pods.namespace)
        .map((host) => ({ literal, host, isUsed }));
    });
  }
}

function renderedHostsIn(literal: Literal, pods: SetView): ServiceHost[] {
  if (literal.object !== pods.object) return ownRecordsIn(literal, pods);
  const isRendered = OF_OTHER_MEMBERS.has(literal.called) || ALWAYS_USED.has(literal.called);
  return isRendered && !isInSidecarOfUser(literal, pods) ? serviceHostsIn(literal.literal) : [];
}

/** The containers that a class adds to its members run its scripts. */
function isInSidecarOfUser({ path }: Literal, { object, containers }: SetView): boolean {
  if (object.kind !== 'StatefulSet') return false;
  const { container } = containers.find((each) => each.path.every((key, index) => path[index] === key))!;
  return !String(valueAt(container, ['command', 0])).startsWith('/scripts/');
}

/** The configuration of Prometheus has the SRV record of its own pods. Further records are the user's. */
function ownRecordsIn({ literal }: Literal, { serviceName }: SetView): ServiceHost[] {
  const records = serviceHostsIn(literal).filter(
    ({ name, service }) => service === serviceName && literal.includes(`._tcp.${name}`),
  );
  return records.length === 1 ? records : [];
}
