import { probesOf } from '../../model/objects/containers/probes';
import { portNumber } from '../../model/objects/servers/listeners';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { runningContainers } from '../../model/paths/server-role';
import { type FieldPath, type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, POD } from '../constraints/rows';
import type { Rule } from '../rule';

/** Hosts that lead to the machine that connects. On Linux, the unspecified addresses do so too. */
const OWN_MACHINE = /^(localhost(\.localdomain)?\.?|127(\.\d+){3}|0\.0\.0\.0|::1?)$/i;

const OUTCOMES = {
  startupProbe: 'the container is restarted again and again',
  livenessProbe: 'the container is restarted again and again',
  readinessProbe: 'the pod never becomes ready',
  postStart: 'the container is restarted again and again',
  preStop: 'the container is stopped without the effect of the hook',
};

/** The `httpGet` or `tcpSocket` of a probe or a hook. */
interface Connection {
  readonly kind: keyof typeof OUTCOMES;
  readonly target: Json;
  readonly path: FieldPath;
}

export const probeHostLoopback: Rule = {
  id: 'probe-host-loopback',
  severity: 'warning',
  failsStart: true,
  title: 'a probe or a lifecycle hook connects to the pod, not to the loopback address of the node',
  source:
    'kubernetes pkg/kubelet/prober/prober.go (runProbe), pkg/kubelet/lifecycle/handlers.go (runHTTPHandler): ' +
    "the kubelet uses the pod's IP address only if host is empty",
  dependsOn: [`${CONTAINER}.ports`, `${POD}.hostNetwork`],
  set: (set, report) => {
    if (set.pod.hostNetwork === true) return;
    for (const holder of runningContainers(set)) {
      const { container } = holder;
      for (const { kind, target, path } of connectionsOf(holder)) {
        if (!OWN_MACHINE.test(text(target.host) ?? '') || isHostPort(set, portNumber(container, target.port))) continue;
        const header = path.at(-1) === 'httpGet' ? '; if it checks the Host header, set that in httpHeaders' : '';
        report({
          object: set.object,
          path: [...path, 'host'],
          failsStart: kind !== 'preStop',
          message: explained(
            `${kind} of container ${shown(container.name)} connects to ${shown(target.host)}, which for the kubelet is the node and not the pod`,
            `unless something on the node answers at that port, ${OUTCOMES[kind]}`,
          ),
          fix: `remove host, so that the kubelet uses the pod's IP address; if the server listens only on loopback, use exec instead${header}`,
        });
      }
    }
  },
};

function connectionsOf(holder: ContainerView): Connection[] {
  const ofProbes = probesOf(holder).flatMap(({ kind, probe, path }) =>
    ['httpGet', 'tcpSocket'].map((action) => ({ kind, target: map(probe[action]), path: [...path, action] })),
  );
  const ofHooks = (['postStart', 'preStop'] as const).map((kind) => ({
    kind,
    target: map(holder.container.lifecycle?.[kind]?.httpGet),
    path: [...holder.path, 'lifecycle', kind, 'httpGet'],
  }));
  return [...ofProbes, ...ofHooks];
}

/** Whether the node forwards this TCP port of its loopback address to the pod. */
function isHostPort(set: SetView, port: unknown): boolean {
  const declared = runningContainers(set).flatMap(({ container }) => list(container.ports).map(map));
  return declared
    .filter(({ hostPort, protocol }) => hostPort && hostPort === port && (protocol || 'TCP') === 'TCP')
    .some(({ hostIP }) => OWN_MACHINE.test(text(hostIP) || '0.0.0.0'));
}
