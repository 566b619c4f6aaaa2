// A server class renders its namespace into host names, which Kustomize and other tools leave behind when they move it.
import { isOfServerClass } from '../declared';
import { type ObjectSet, hasAssumedNamespace } from '../object-set';
import { type Literal, namedTexts } from './peer-names';
import { type ServiceHost, serviceHostsIn } from './service-hosts';
import { CLASS_ANNOTATION, SET_LABEL } from '../../identity/labels';
import { type Json, list, map, text, valueAt } from '../../values/json';
import type { SetView } from '../set-view';

/** The variables by which members reach each other. A single member connects to none of these hosts. */
const MEMBER_VARIABLES: ReadonlySet<unknown> = new Set(['PRIMARY_HOST', 'FIRST_HOST', 'MEMBER_DOMAIN', 'DOMAIN']);
/** The variables with hosts that a single member uses too. */
const OTHER_VARIABLES: ReadonlySet<unknown> = new Set(['CONTROLLERS', 'ETCDCTL_ENDPOINTS', 'READY_MEMBERS']);
/** The words that come before a host in a command: for a backup of Redis, and for the download of a restore. */
const WORDS_BEFORE_HOST: ReadonlySet<unknown> = new Set(['/scripts/backup.sh', 'fetch']);
/** A trial restore has the variables of a member, but does not connect to the server. */
const TRIAL_SCRIPT = '/scripts/verify.sh';

/** A host name that a server class has rendered for another namespace than its pods are in. */
export interface StaleHost {
  readonly literal: Literal;
  readonly host: ServiceHost;
  /** The StatefulSet of the server. */
  readonly server: SetView;
  /** Whether the pods certainly connect to the host. */
  readonly isUsed: boolean;
}

/** Finds the pods of server classes that were moved to another namespace after the synth. */
export class MovedServers {
  /**
   * All pods of a server mount its scripts, so their ConfigMap tells which server they belong to. Labels would not,
   * because overlays often replace them.
   */
  private readonly byScripts = new Map<string, SetView>();

  constructor(all: ObjectSet) {
    for (const set of all.sets.filter(isOfServerClass)) {
      const scripts = scriptsOf(set);
      if (scripts !== undefined) this.byScripts.set(scripts, set).set(`${set.namespace}/${scripts}`, set);
    }
  }

  /** Leaves out what the user has added, such as the source of a copy, which may be in any namespace. */
  staleHostsOf(pods: SetView): StaleHost[] {
    const server = this.serverOf(pods);
    if (server === undefined || pods.namespace === '' || hasAssumedNamespace(pods.object)) return [];
    return namedTexts(pods).flatMap((literal) =>
      renderedHostsIn(literal, pods)
        .filter(({ namespace, service }) => namespace !== pods.namespace && isServiceOf(server, service))
        .map((host) => ({ literal, host, server, isUsed: usesHosts(pods, literal) })),
    );
  }

  private serverOf(pods: SetView): SetView | undefined {
    if (pods.object.kind === 'StatefulSet') return isOfServerClass(pods) ? pods : undefined;
    const scripts = this.byScripts.size > 0 ? scriptsOf(pods) : undefined;
    if (scripts === undefined) return undefined;
    return this.byScripts.get(`${pods.namespace}/${scripts}`) ?? this.byScripts.get(scripts);
  }
}

/** A manifest without the variables of a server's only member that hold hosts to which it never connects. */
export function withoutUnusedHosts(object: Json): Json {
  const { replicas, template } = map(object?.spec);
  const isSingleServer = replicas <= 1 && CLASS_ANNOTATION in map(object.metadata?.annotations);
  if (object?.kind !== 'StatefulSet' || !isSingleServer) return object;
  const { containers, initContainers } = map(template?.spec);
  const used = [...list(initContainers), ...list(containers)].map((container) => ({
    ...container,
    env: list(container?.env).filter((variable) => !MEMBER_VARIABLES.has(variable?.name)),
  }));
  return {
    ...object,
    spec: { template: { ...template, spec: { ...template?.spec, initContainers: [], containers: used } } },
  };
}

function scriptsOf({ volumes }: SetView): string | undefined {
  const volume = volumes.find((each) => each?.name === 'scripts');
  return text(valueAt(volume, ['configMap', 'name']));
}

function programOf(container: Json): string {
  return text(valueAt(container, ['command', 0])) ?? '';
}

function usesHosts(pods: SetView, { called }: Literal): boolean {
  if (pods.object.kind === 'StatefulSet') return pods.replicas > 1 || !MEMBER_VARIABLES.has(called);
  return !pods.containers.some(({ container }) => programOf(container) === TRIAL_SCRIPT);
}

/** An overlay may have added a prefix or a suffix to the names of the objects, but not to the label or the host. */
function isServiceOf({ name, serviceName = '', templateLabels }: SetView, service: string): boolean {
  const renderedName = text(templateLabels[SET_LABEL]) ?? name;
  return service === renderedName || service.startsWith(`${renderedName}-`) || serviceName.includes(service);
}

function renderedHostsIn(literal: Literal, pods: SetView): ServiceHost[] {
  if (literal.object !== pods.object) return ownRecordIn(literal, pods);
  const isRendered = [MEMBER_VARIABLES, OTHER_VARIABLES, WORDS_BEFORE_HOST].some((names) => names.has(literal.called));
  return isRendered && !isInSidecarOfUser(literal, pods) ? serviceHostsIn(literal.literal) : [];
}

/** The containers that a class adds to its members run its scripts. */
function isInSidecarOfUser({ path }: Literal, { object, containers }: SetView): boolean {
  if (object.kind !== 'StatefulSet') return false;
  const { container } = containers.find((each) => each.path.every((key, index) => path[index] === key))!;
  return !programOf(container).startsWith('/scripts/');
}

/** The first job of Prometheus has the SRV record of its own pods. Further records are the user's. */
function ownRecordIn({ literal }: Literal, { serviceName = '' }: SetView): ServiceHost[] {
  const isRecord = ({ name, service }: ServiceHost) =>
    serviceName.includes(service) && literal.includes(`._tcp.${name}`);
  return serviceHostsIn(literal).filter(isRecord).slice(0, 1);
}
