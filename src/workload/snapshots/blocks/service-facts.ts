import { type Fact, fact, sortedBy } from './snapshot-block';
import { EXTERNAL_HOST_ANNOTATION, POD_NAME_LABEL } from '../../../model/identity/labels';
import { type Names, serviceFqdn } from '../../../model/identity/names';
import { serviceView } from '../../../model/objects/network/services';
import { type ObjectSet, namespaceOf } from '../../../model/objects/object-set';
import { SelectorIndex } from '../../../model/objects/selector-index';
import type { SetView } from '../../../model/objects/set-view';
import { append } from '../../../model/values/collections';
import { type Json, isSet, list, map } from '../../../model/values/json';
import { mapSelects, pairs, selects } from '../../../model/values/selector';

type Place = Pick<Names, 'namespace' | 'domain'>;

/** Fields of a Service that are shown if they are set, because they hold its address or cannot be changed. */
const ADDRESS_FIELDS = ['externalName', 'loadBalancerClass', 'loadBalancerIP', 'healthCheckNodePort', 'ipFamilies'];

/** The Services that lead to the pods of each StatefulSet, or to one of them. */
export function servicesBySet(all: ObjectSet): ReadonlyMap<SetView, readonly Json[]> {
  const setsBySelector = new SelectorIndex(
    all.sets,
    (set) => set.selector,
    (set) => set.namespace,
  );
  const found = new Map<SetView, Json[]>();
  for (const service of all.services) {
    const view = serviceView(all, service);
    const selector = map(service.spec?.selector);
    // A selector may add a label that the pods get only at run time, such as their role.
    const narrowed = setsBySelector
      .candidates(namespaceOf(service), selector)
      .filter((set) => selects(set.selector, selector));
    for (const set of new Set([...(view?.selects ?? []), ...narrowed, view?.member?.set, view?.peerOf?.set])) {
      if (set !== undefined) append(found, set, service);
    }
  }
  return found;
}

/** Describes the Service that `serviceName` names, and then the other Services of a StatefulSet. */
export function serviceFacts(set: SetView, services: readonly Json[], place: Place): Fact[] {
  const others = services.filter((service) => service !== set.service);
  return [
    governingFact(set, place),
    ...sortedBy(others, (service) => service.metadata?.name).map((service) =>
      fact('Service', ...described(service, set, place, isHeadless(service) ? ['headless'] : [])),
    ),
  ];
}

function governingFact(set: SetView, place: Place): Fact {
  const { service, serviceName } = set;
  if (serviceName === undefined) return fact('headless Service', 'none');
  if (service === undefined) {
    return fact('headless Service', `${serviceFqdn({ ...place, service: serviceName })} (not in this chart)`);
  }
  return isHeadless(service)
    ? fact('headless Service', ...described(service, set, place, []))
    : fact('Service', ...described(service, set, place, ['named by serviceName, but not headless']));
}

function isHeadless(service: Json): boolean {
  return service.spec?.clusterIP === 'None';
}

/** The DNS name with the settings that differ from the usual ones, the external name, the ports, and a special selector. */
function described(service: Json, set: SetView, place: Place, firstNotes: readonly string[]): string[] {
  const spec = map(service.spec);
  const addresses = new Set([spec.clusterIP, ...list(spec.clusterIPs)].filter((ip) => ip && ip !== 'None'));
  const notes = [
    ...firstNotes,
    ...(spec.type && spec.type !== 'ClusterIP' ? [spec.type] : []),
    ...[...addresses].map((address) => `clusterIP ${address}`),
    ...ADDRESS_FIELDS.filter((field) => isSet(spec[field])).map((field) => `${field} ${spec[field]}`),
    ...(spec.publishNotReadyAddresses === true ? ['not-ready addresses published'] : []),
  ];
  const name = serviceFqdn({ ...place, service: service.metadata?.name });
  const externalHost = map(service.metadata?.annotations)[EXTERNAL_HOST_ANNOTATION];
  const ports = list(spec.ports).map((port) => portText(map(port), set));
  return [
    notes.length > 0 ? `${name} (${notes.join(', ')})` : name,
    ...(externalHost ? [`external host name ${externalHost}`] : []),
    ...(ports.length > 0 ? [`${ports.length > 1 ? 'ports' : 'port'} ${ports.sort().join(', ')}`] : []),
    ...selection(map(spec.selector), set),
  ];
}

function portText({ name, port, protocol = 'TCP', targetPort = port, nodePort }: Json, set: SetView): string {
  return [
    ...(name ? [name] : []),
    protocol === 'TCP' ? port : `${port}/${protocol}`,
    ...(targetPort === port ? [] : [`(targetPort ${targetText(targetPort, port, set)})`]),
    ...(nodePort ? [`on node port ${nodePort}`] : []),
  ].join(' ');
}

function targetText(target: unknown, servicePort: unknown, set: SetView): string {
  if (typeof target !== 'string') return String(target);
  const port = set.containers.flatMap(({ container }) => list(container.ports)).find((each) => each?.name === target);
  if (port === undefined) return `${target}, which no container has`;
  return port.containerPort === servicePort ? target : `${target} = ${port.containerPort}`;
}

/** Says nothing about a Service that has the selector of the StatefulSet. */
function selection(selector: Record<string, unknown>, set: SetView): string[] {
  const { [POD_NAME_LABEL]: pod, ...labels } = selector;
  const wanted = pairs(labels).sort().join(', ');
  if (wanted === '') return [pod === undefined ? 'has no selector' : `selects the pod ${pod}`];
  const onePod = pod === undefined ? [] : [`selects only ${pod}`];
  if (!mapSelects(labels, set.templateLabels)) {
    return [`selects ${wanted}, which the pod template does not match`, ...onePod];
  }
  const isSelectorOfSet = wanted === pairs(set.selector?.matchLabels).sort().join(', ');
  return isSelectorOfSet ? onePod : [`selects ${wanted}`, ...onePod];
}
