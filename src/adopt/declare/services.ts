import { portsOf } from './containers';
import { StringLabels, SetContext, labelsBeyond } from './context';
import { each, ownEnum, plusEnum } from './values';
import { isSame } from '../../diff/changes/differences';
import { Json, list } from '../../model/values/json';
import { ServicePort, publishedPorts } from '../../workload/pod/ports';
import { compact } from '../../workload/values/compact';

/** Generates the `headlessService` prop. */
export function headlessOptions(service: Json, commonLabels: StringLabels, context: SetContext): object | undefined {
  const {
    metadata,
    spec: { serviceName },
  } = context.set;
  if (service === undefined) return { name: serviceName, create: false };
  const followsContainers = isSame(
    list(service.spec.ports),
    containerPorts(context.set).map((port) => asPublished(port, undefined)),
  );
  return compact({
    name: serviceName === metadata.name ? undefined : serviceName,
    ...sharedOptions(service, commonLabels, context),
    servicePorts: followsContainers ? undefined : servicePorts(service),
  });
}

/** The options of `addClientService()`. */
export function clientOptions(service: Json, commonLabels: StringLabels, context: SetContext): object {
  const { metadata, spec } = service;
  return {
    name: metadata.name,
    type: plusEnum('ServiceType', spec.type),
    headless: spec.clusterIP === 'None' || undefined,
    ...sharedOptions(service, commonLabels, context),
    sticky: spec.sessionAffinity === 'ClientIP' || undefined,
    sourceRanges: spec.loadBalancerSourceRanges,
    loadBalancerClass: spec.loadBalancerClass,
    externalTrafficPolicy: spec.type && ownEnum('ExternalTrafficPolicy', spec.externalTrafficPolicy),
    ...clientPorts(service, context.set),
  };
}

function sharedOptions({ metadata, spec }: Json, commonLabels: StringLabels, context: SetContext): object {
  return {
    labels: context.labels(labelsBeyond(metadata.labels, commonLabels)),
    annotations: metadata.annotations,
    selector: isSame(spec.selector, context.set.spec.selector.matchLabels) ? undefined : context.labels(spec.selector),
    publishNotReadyAddresses: spec.publishNotReadyAddresses,
    ipFamilies: each(spec.ipFamilies, (family) => ownEnum('IpFamily', family)),
    ipFamilyPolicy: ownEnum('IpFamilyPolicy', spec.ipFamilyPolicy),
  };
}

/** Lists a Service's ports by container port name if that renders the same ports, and otherwise in full. */
function clientPorts(service: Json, set: Json): object {
  const ports = list(service.spec.ports);
  const published = containerPorts(set).map((port) => asPublished(port, port.targetable ? port.name : undefined));
  const followsContainers = ports.length > 0 && ports.every((port) => published.some((known) => isSame(known, port)));
  return followsContainers ? { ports: ports.map(({ name }) => name) } : { servicePorts: servicePorts(service) };
}

function servicePorts({ spec }: Json): object[] {
  return list(spec.ports).map(({ name, port, targetPort, protocol, appProtocol, nodePort }) => ({
    name,
    port,
    [typeof targetPort === 'string' ? 'targetPortName' : 'targetPort']: targetPort,
    protocol: plusEnum('Protocol', protocol),
    appProtocol,
    nodePort,
  }));
}

function containerPorts(set: Json): ServicePort[] {
  const { containers, initContainers } = set.spec.template.spec;
  const ports = [
    ...list(containers),
    ...list(initContainers).filter(({ restartPolicy }) => restartPolicy === 'Always'),
  ].flatMap(portsOf);
  return publishedPorts(
    ports.map(({ name, containerPort, protocol }) => ({ name, number: containerPort, protocol })),
    {},
  );
}

function asPublished({ name, number, protocol }: ServicePort, targetPort: string | undefined): Json {
  return compact({ name, port: number, targetPort, protocol: protocol === 'TCP' ? undefined : protocol });
}
