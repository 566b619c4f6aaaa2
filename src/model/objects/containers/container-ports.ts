import { type Json, list, map } from '../../values/json';
import type { SetView } from '../set-view';

/** Resolves a Service's named `targetPort`. Undefined if no main container or sidecar declares the port. */
export function namedPort(set: SetView, port: Json): Json | undefined {
  return set.containers
    .filter(({ init, sidecar }) => !init || sidecar)
    .flatMap(({ container }) => list(container.ports))
    .find(
      (declared) => declared?.name === port.targetPort && (declared?.protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
    );
}

/**
 * Whether the pods use a host port, so that the scheduler never puts two of them on one node. With `hostNetwork`, every
 * container port is a host port.
 *
 * @see kubernetes v1.28.15 pkg/scheduler/framework/plugins/nodeports/node_ports.go (getContainerPorts), pkg/apis/core/v1/defaults.go (defaultHostNetworkPorts)
 */
export function takesNodePort({ containers, pod }: SetView): boolean {
  const ports = containers.flatMap(({ container, init }) => (init ? [] : list(container.ports).map(map)));
  return ports.some(({ hostPort, containerPort }) => hostPort || (pod.hostNetwork === true && containerPort));
}
