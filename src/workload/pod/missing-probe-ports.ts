import * as kplus from 'cdk8s-plus-28';
import { DeclarationProblem } from '../stages/problem';
import { attempt } from '../values/plain';

/** The port that cdk8s-plus probes if neither the probe nor the container has one. */
const ASSUMED = 80;
/** A port that no real probe has. If a probe is rendered with it, the probe does not set its own. */
const MARK = Number.MAX_SAFE_INTEGER;

/** Reports probes and hooks without a port, in a container that only has `ports`: they would use port 80. */
export function missingProbePorts(
  call: string,
  props: kplus.ContainerProps,
  container: kplus.Container,
): DeclarationProblem[] {
  const numbers = container.ports.map(({ number }) => number);
  // A port without a number is reported separately, and the probe usually lacks the same number.
  if (container.portNumber !== undefined || numbers.includes(ASSUMED) || numbers.some((number) => !number)) return [];
  const { readiness, liveness, startup, lifecycle } = props;
  const probesAndHooks = {
    readiness,
    liveness,
    startup,
    'lifecycle.postStart': lifecycle?.postStart,
    'lifecycle.preStop': lifecycle?.preStop,
  };
  return Object.entries(probesAndHooks)
    .filter(([, handler]) => asksContainer(handler))
    .map(([field]) => ({
      ruleId: 'probe-port-exists',
      severity: numbers.length > 0 ? ('error' as const) : ('warning' as const),
      acknowledgeable: true,
      field: `${call}.${field}`,
      message: `the probe has no port, so cdk8s-plus uses port ${ASSUMED}, which the container does not declare${numbers.length > 0 ? `: it has ${numbers.join(', ')}` : ''}`,
      fix: `write the port that the server answers on, for example { port: ${numbers[0] ?? ASSUMED} }`,
    }));
}

/** Whether a probe or a hook takes its port from the container. */
function asksContainer(handler: kplus.Probe | kplus.Handler | undefined): boolean {
  // Errors are reported when the pod is rendered.
  const { httpGet, tcpSocket } = attempt(() => (handler as any)?._toKube({ portNumber: MARK, port: MARK })) ?? {};
  return [httpGet, tcpSocket].some((action) => action?.port?.value === MARK);
}
