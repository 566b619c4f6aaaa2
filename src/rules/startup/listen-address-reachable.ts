import { probesOf } from '../../model/objects/containers/probes';
import { most } from '../../model/objects/scale';
import { type Binding, bindingsOf, portNumber } from '../../model/objects/servers/listeners';
import { votingServer } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { list, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

export const listenAddressReachable: Rule = {
  id: 'listen-address-reachable',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a port that probes, Services or other members connect to is not bound to loopback only',
  source: 'googlecodelabs/feedback#435; settings: src/facts, each with its source',
  dependsOn: [SETTINGS],
  changesSettings: true,
  set: (set, report) => {
    for (const config of serverConfigs(set)) {
      // Report each fix once, because one setting may bind several ports.
      const reported = new Set<string>();
      const bindings = bindingsOf(config);
      for (const { port, loopback } of bindings) {
        if (!loopback || bindings.some((other) => other.port === port && !other.loopback)) continue;
        const caller = callerOf(config, port);
        const { reason, ...place } = causeOf(config, loopback);
        if (caller === undefined || reported.has(place.fix)) continue;
        reported.add(place.fix);
        report({
          ...place,
          message: explained(
            `${config.software.title} in container ${shown(config.holder.container.name)} listens on loopback only, because ${reason}`,
            `${caller} cannot connect to port ${port} at the pod's address`,
          ),
        });
      }
    }
  },
};

function causeOf(
  { set, holder }: ServerConfig,
  cause: NonNullable<Binding['loopback']>,
): Pick<Problem, 'object' | 'path' | 'fix'> & { reason: string } {
  if ('value' in cause) {
    const { object, path, name, value } = cause;
    return {
      object,
      path,
      reason: `${name} is ${shown(value)}`,
      fix: `use the pod's IP in ${name}, or 0.0.0.0 where the server allows it`,
    };
  }
  const at = (field: string) => ({ object: set.object, path: [...holder.path, field], fix: cause.fix });
  if (cause.withoutEntryPoint) {
    return { ...at('command'), reason: 'command skips the entry point of the image, which sets the listen address' };
  }
  if (cause.withoutFile) {
    return {
      ...at('volumeMounts'),
      reason: `a mount hides the image's ${cause.withoutFile}, and your file sets no address`,
    };
  }
  return { ...at(holder.container.args ? 'args' : 'command'), reason: 'no address is set and loopback is its default' };
}

/** Names who connects to the port from outside the pod; undefined if nobody does, or a sidecar may proxy the port. */
function callerOf({ set, holder, software, startup }: ServerConfig, port: number): string | undefined {
  const { container } = holder;
  const declares = (ports: unknown) => list(ports).some((each) => each?.containerPort === port);
  if (set.containers.some((other) => other !== holder && declares(other.container.ports))) return undefined;
  const probe = probesOf(holder).find(({ probe: { httpGet, tcpSocket, grpc } }) => {
    const target = map(httpGet ?? tcpSocket ?? grpc);
    return !target.host && portNumber(container, target.port) === port;
  });
  if (probe) return `its ${probe.kind}`;
  if (most(set) > 1 && software.peerPorts?.includes(port) && votingServer(set)) return 'the other members';
  // A single server has no use for a port that only members connect to.
  if (most(set) === 1 && software.peerPorts?.includes(port) && port !== startup.listeners?.[0].port) return undefined;
  const service = set.services.find(({ spec }) => {
    const ports = list(map(spec).ports).map(map);
    return ports.length === 0
      ? declares(container.ports)
      : ports.some((each) => portNumber(container, each.targetPort ?? each.port) === port);
  });
  return service && `clients of Service ${shown(map(service.metadata).name)}`;
}
