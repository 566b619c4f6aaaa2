import { unreadSources } from '../../model/objects/containers/container-inputs';
import { bindingsOf, portNumber } from '../../model/objects/servers/listeners';
import { meets } from '../../model/objects/servers/server-conditions';
import { serverConfigs } from '../../model/objects/servers/server-config';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { list, map, shown } from '../../model/values/json';

/** The reason why nothing seems to listen on a port, and the port that was probably intended. */
export interface ClosedPort {
  readonly reason: string;
  readonly intended: number;
}

/** Looks for evidence that an undeclared port is closed. Undefined if the server may be listening on it. */
export function closedPort(set: SetView, holder: ContainerView, port: number): ClosedPort | undefined {
  if (meets(set, { matches: new RegExp(`(?<![\\d.])${port}(?![\\w.])`) })) return undefined;
  return portOfService(set, holder, port) ?? portOfNoListener(set, holder, port);
}

/** Detects a Service's `port` that is used where its `targetPort` was meant. */
function portOfService({ services }: SetView, { container }: ContainerView, port: number): ClosedPort | undefined {
  const declared = list(container.ports).map((each) => map(each).containerPort);
  const mappings = services.flatMap(({ metadata, spec }) =>
    list(map(spec).ports)
      .map(map)
      .map((each) => ({
        service: map(metadata).name,
        from: each.port,
        to: portNumber(container, each.targetPort ?? each.port),
      })),
  );
  if (mappings.some(({ to }) => to === port)) return undefined;
  const mapping = mappings.find(({ from, to }) => from === port && declared.includes(to));
  return (
    mapping && {
      reason: `that is the port of Service ${shown(mapping.service)}, which a probe does not go through`,
      intended: Number(mapping.to),
    }
  );
}

/** Detects a port that a known server does not bind, if all its settings are visible and it has the pod to itself. */
function portOfNoListener(set: SetView, holder: ContainerView, port: number): ClosedPort | undefined {
  const config = serverConfigs(set).find((each) => each.holder === holder);
  if (!config?.official || !config.isFullyKnown) return undefined;
  const hasNeighbour = set.containers.some((other) => other !== holder && (!other.init || other.sidecar));
  if (hasNeighbour || unreadSources(set, holder).some(({ kind }) => kind === 'ConfigMap')) return undefined;
  const bound = bindingsOf(config).map((binding) => binding.port);
  if (bound.length === 0 || [...bound, ...Object.values(config.software.ports ?? {})].includes(port)) return undefined;
  return { reason: `no setting makes ${config.software.title} listen there`, intended: bound[0] };
}
