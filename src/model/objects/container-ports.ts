import type { SetView } from './set-view';
import { type Json, list, map } from '../values/json';

/** The container port that a Service's named target port means; undefined when no container that keeps running declares it. */
export function namedPort(set: SetView, port: Json): Json | undefined {
  return set.containers
    .filter(({ init, sidecar }) => !init || sidecar)
    .flatMap(({ container }) => list(container.ports))
    .find(
      (declared) => declared?.name === port.targetPort && (declared?.protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
    );
}

/**
 * Whether each pod takes a port of its node, which only one pod can have: the scheduler then never puts two on one node.
 * On the network of the node that is every port.
 *
 * @see kubernetes v1.28.15 pkg/scheduler/framework/plugins/nodeports/node_ports.go (getContainerPorts), pkg/apis/core/v1/defaults.go (defaultHostNetworkPorts)
 */
export function takesNodePort({ containers, pod }: SetView): boolean {
  const ports = containers.flatMap(({ container, init }) => (init ? [] : list(container.ports).map(map)));
  return ports.some(({ hostPort, containerPort }) => hostPort || (pod.hostNetwork === true && containerPort));
}
