import { closedPort } from './closed-port';
import { probesOf } from '../../model/objects/containers/probes';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type FieldPath, type Json, list, map, shown, text } from '../../model/values/json';
import { isPortName, isPortNumber, portNames } from '../../model/values/ports';
import { causing, explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Problem, Rule, Severity } from '../rule';

/** The port that a probe or lifecycle hook connects to. */
interface ProbedPort {
  readonly kind: string;
  readonly port: unknown;
  readonly path: FieldPath;
  readonly toOtherHost: boolean;
}

/**
 * The effect of an unknown port name. Such a probe has no result, so the container keeps its initial state: not ready,
 * not started, or alive.
 */
const OUTCOME: Readonly<Record<string, readonly [severity: Severity, outcome: string]>> = {
  livenessProbe: ['warning', 'it has no result, so a container that hangs is not restarted'],
  readinessProbe: ['error', 'it never succeeds, so the pod never becomes ready'],
  startupProbe: ['error', 'it never succeeds, so the pod never becomes ready'],
  postStart: ['error', 'it fails, so the container is killed and restarted again and again'],
  preStop: ['warning', 'it fails, so the container is stopped without running the hook'],
};

/** Unlike an unknown port name, a closed port number makes a liveness probe fail, because the connection is refused. */
const LIVENESS_REFUSED = 'it fails, so the container is restarted again and again';

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];

export const probePortExists: Rule = {
  id: 'probe-port-exists',
  severity: 'error',
  proof: 'no-start',
  title: 'a port that a probe or a lifecycle hook uses belongs to the same container',
  source:
    'kubernetes v1.28.15 pkg/probe/util.go (ResolveContainerPort), pkg/kubelet/prober/worker.go L288: a probe that cannot be made counts as none; ' +
    'pkg/kubelet/lifecycle/handlers.go (resolvePort); accepted by 1.28.15 and 1.36.3',
  dependsOn: [`${CONTAINER}.ports[].{name,containerPort}`],
  set: (set, report) => {
    const holders = set.containers.filter(({ init, sidecar }) => !init || sidecar);
    const declaring = new Map<unknown, unknown>(
      holders.flatMap(({ container }) =>
        list(container.ports).map((port) => [map(port).containerPort, container.name]),
      ),
    );
    for (const holder of holders) {
      const reported = new Set<unknown>();
      for (const asking of askingOf(holder)) {
        const problem = isPortNumber(asking.port)
          ? !reported.has(asking.port) && undeclaredNumber(set, holder, asking, declaring)
          : unknownName(holder, asking);
        if (!problem) continue;
        reported.add(asking.port);
        report({
          object: set.object,
          path: asking.path,
          ...problem,
          ...(asking.kind === 'preStop' && { failsStart: false }),
        });
      }
    }
  },
};

type PortProblem = Omit<Problem, 'object' | 'path'>;

function unknownName({ container }: ContainerView, { kind, port }: ProbedPort): PortProblem | undefined {
  const name = text(port) ?? '';
  const names = portNames(container);
  // Skip invalid names, such as a quoted number, which other rules report.
  if (!isPortName(name) || names.includes(name)) return undefined;
  const [severity, outcome] = OUTCOME[kind];
  return {
    severity,
    failsStart: severity === 'error',
    message: explained(
      `${kind} of container ${shown(container.name)} uses port ${shown(port)}, which this container does not have`,
      outcome,
    ),
    fix:
      names.length > 0
        ? `name one of ${names.join(', ')}, or add a port named ${name}`
        : `add a port named ${name} to this container`,
  };
}

/**
 * Reports a port number that the container does not declare. Servers often listen on undeclared ports for health
 * checks, so this is only info unless there is evidence that the port is closed.
 *
 * @param declaring maps each declared port to the name of its container
 */
function undeclaredNumber(
  set: SetView,
  holder: ContainerView,
  { kind, port, toOtherHost }: ProbedPort,
  declaring: ReadonlyMap<unknown, unknown>,
): PortProblem | undefined {
  const { container } = holder;
  const numbers = list(container.ports)
    .map((each) => map(each).containerPort)
    .filter(isPortNumber);
  if (numbers.includes(port) || mentionsPort(container, Number(port))) return undefined;
  const uses = `${kind} of container ${shown(container.name)} uses port ${String(port)}`;
  if (declaring.has(port)) {
    return {
      severity: 'info',
      message: causing(
        `${uses}, which container ${shown(declaring.get(port))} declares`,
        `the answer of that container counts as the answer of ${shown(container.name)}`,
      ),
      fix: `use a port of ${shown(container.name)}${numbers.length > 0 ? `, which declares ${numbers.join(', ')}` : ''}; keep this port if one container is meant to answer for the other`,
    };
  }
  const outcome = kind === 'livenessProbe' ? LIVENESS_REFUSED : OUTCOME[kind][1];
  const closed = toOtherHost ? undefined : closedPort(set, holder, Number(port));
  if (closed) {
    return {
      severity: 'warning',
      message: explained(`${uses}, which no container declares: ${closed.reason}`, outcome),
      fix: `write port: ${closed.intended}`,
      correction: { value: String(closed.intended) },
    };
  }
  if (numbers.length === 0) return undefined;
  return {
    severity: 'info',
    message: explained(
      `${uses}, but the container declares ${numbers.join(', ')}, so this works only if the server also listens on that port`,
      `otherwise ${outcome}`,
    ),
    fix: `check the server's settings, and declare port ${String(port)} if the server listens on it`,
  };
}

function askingOf(holder: ContainerView): ProbedPort[] {
  const hooks = ['postStart', 'preStop'].map((kind) => ({
    kind,
    handler: map(map(holder.container.lifecycle)[kind]),
    path: [...holder.path, 'lifecycle', kind],
  }));
  const probes = probesOf(holder).map(({ kind, probe, path }) => ({ kind, handler: map(probe), path }));
  // Skip probes and hooks with several handlers, because it is unclear which port would be used.
  return (
    [...probes, ...hooks]
      .filter(({ handler }) => HANDLERS.filter((action) => handler[action] !== undefined).length === 1)
      .flatMap(({ kind, handler, path }) =>
        ['httpGet', 'tcpSocket', 'grpc'].map((action) => ({
          kind,
          port: map(handler[action]).port,
          path: [...path, action, 'port'],
          toOtherHost: Boolean(map(handler[action]).host),
        })),
      )
      // A gRPC probe cannot name its port.
      .filter(({ port, path }) => path.at(-2) !== 'grpc' || isPortNumber(port))
  );
}

/** Whether the container's command, arguments or variables mention the port. */
function mentionsPort({ command, args, env }: Json, port: number): boolean {
  return new RegExp(`(?<!\\d)${port}(?!\\d)`).test(JSON.stringify([command, args, env]));
}
