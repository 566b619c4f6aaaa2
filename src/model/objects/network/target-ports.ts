import { type Json, list, map } from '../../values/json';
import { type ObjectSet, namespaceOf } from '../object-set';
import { portNumber } from '../servers/listeners';
import { podTemplateOf, workloadsOf } from '../workloads';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** A Service that forwards connections to another port of its pods. NetworkPolicies see only that port. */
export interface Forwarding {
  readonly service: string;
  readonly port: number;
  readonly targetPort: number;
}

/**
 * Undefined unless the manifests show that a TCP connection to the address arrives on another port.
 *
 * @param namespace the namespace of the client
 */
export function forwardingAt(all: ObjectSet, namespace: string, { host, port }: Address): Forwarding | undefined {
  const service = serviceAt(all, namespace, host);
  const { clusterIP, type, selector, ports } = map(service?.spec);
  const usesTargetPorts = clusterIP !== 'None' && type !== 'ExternalName' && Object.keys(map(selector)).length > 0;
  if (!usesTargetPorts) return undefined;
  const target = list(ports).find((each) => each?.port === port && (each.protocol ?? 'TCP') === 'TCP')?.targetPort;
  const targetPort = typeof target === 'string' ? numberOfNamedPort(all, service, target) : target;
  const isOtherPort = typeof targetPort === 'number' && targetPort > 0 && targetPort !== port;
  return isOtherPort ? { service: service.metadata.name, port, targetPort } : undefined;
}

function serviceAt(all: ObjectSet, ownNamespace: string, host: string): Json | undefined {
  const [name, namespace = ownNamespace, svc = 'svc'] = host.toLowerCase().split('.');
  return svc === 'svc' ? all.find('Service', namespace, name) : undefined;
}

function numberOfNamedPort(all: ObjectSet, service: Json, name: string): unknown {
  return workloadsOf(all)
    .selectedBy(namespaceOf(service), { matchLabels: service.spec.selector })
    .flatMap((workload) => podTemplateOf(workload, all).containers)
    .map(({ container }) => portNumber(container, name))
    .find((port) => port !== undefined);
}
