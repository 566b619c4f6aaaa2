import type { ServicePort } from '../pod/ports';
import { nonEmpty, withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

/** A port that is written out for the Service, not taken from a container. */
export interface ExplicitPort {
  readonly port: number;
  readonly name?: string;
  readonly targetPort?: number;
  readonly targetPortName?: string;
  readonly protocol?: string;
  readonly appProtocol?: string;
  readonly nodePort?: number;
}

export interface HeadlessServiceModel {
  /** Replaces `ports` if it is set. */
  readonly explicitPorts?: readonly ExplicitPort[];
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly ServicePort[];
  readonly publishNotReadyAddresses: boolean;
  readonly ipFamilies?: readonly string[];
  readonly ipFamilyPolicy?: string;
}

/** A headless Service cannot translate ports, so by default it publishes each container port under the same number. */
export function headlessServiceSpec(model: HeadlessServiceModel): kube.ServiceSpec {
  return withoutUndefined<kube.ServiceSpec>({
    clusterIP: 'None',
    ipFamilies: model.ipFamilies,
    ipFamilyPolicy: model.ipFamilyPolicy,
    ports: nonEmpty(
      model.explicitPorts?.map(explicitPortSpec) ?? model.ports.map((port) => portSpec(port, port.number)),
    ),
    publishNotReadyAddresses: model.publishNotReadyAddresses || undefined,
    selector: model.selector,
    type: 'ClusterIP',
  });
}

export interface ClientServiceModel extends Readonly<Omit<kube.ServiceSpec, 'ports'>> {
  readonly type: string;
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly ServicePort[];
  /** Replaces `ports` if it is set. */
  readonly explicitPorts?: readonly ExplicitPort[];
}

export function clientServiceSpec(model: ClientServiceModel): kube.ServiceSpec {
  const { ports, explicitPorts, ...rest } = model;
  if (explicitPorts) {
    return withoutUndefined<kube.ServiceSpec>({ ...rest, ports: nonEmpty(explicitPorts.map(explicitPortSpec)) });
  }
  return withoutUndefined<kube.ServiceSpec>({
    ...rest,
    ports: nonEmpty(ports.map((port) => portSpec(port, port.targetable ? port.name : port.number))),
  });
}

export interface PeerServiceModel extends Readonly<Pick<kube.ServiceSpec, 'ipFamilies' | 'ipFamilyPolicy'>> {
  /** The labels of the StatefulSet's pods, plus the pod-name label that selects one of them. */
  readonly selector: Readonly<Record<string, string>>;
  readonly ports: readonly ServicePort[];
}

/**
 * The Service of one pod, whose address exists before the pod does. It uses the pod's own port numbers, so the two DNS
 * names are interchangeable. It includes a pod that is not ready, because members connect to each other before they are
 * ready.
 */
export function peerServiceSpec(model: PeerServiceModel): kube.ServiceSpec {
  const { ports, ...rest } = model;
  return withoutUndefined<kube.ServiceSpec>({
    ...rest,
    ports: nonEmpty(ports.map((port) => portSpec(port, port.number))),
    publishNotReadyAddresses: true,
    type: 'ClusterIP',
  });
}

function explicitPortSpec({
  name,
  port,
  targetPort,
  targetPortName,
  protocol = 'TCP',
  appProtocol,
  nodePort,
}: ExplicitPort): kube.ServiceSpecPort {
  return withoutUndefined<kube.ServiceSpecPort>({
    name,
    port,
    targetPort: targetPortName ?? targetPort ?? port,
    protocol,
    appProtocol,
    nodePort,
  });
}

function portSpec(port: ServicePort, targetPort: number | string): kube.ServiceSpecPort {
  return withoutUndefined<kube.ServiceSpecPort>({
    name: port.name,
    port: port.number,
    targetPort,
    protocol: port.protocol ?? 'TCP',
    appProtocol: port.appProtocol,
  });
}
