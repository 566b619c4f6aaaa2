import type { ClientServiceOptions, PeerNetworkPolicyOptions } from './service-options';
import { type DeclarationProblem, PROP_HAS_NO_EFFECT } from '../stages/problem';
import { givenExcept } from '../values/compact';

/** Warns about the options of a NetworkPolicy that work only together with another one. */
export function ignoredPolicyOptions(call: string, options: PeerNetworkPolicyOptions): DeclarationProblem[] {
  const problems: DeclarationProblem[] = [];
  if (options.upstreams?.length && !options.restrictEgress) {
    problems.push({
      ...PROP_HAS_NO_EFFECT,
      severity: 'error',
      field: `${call}.upstreams`,
      message:
        'upstreams has no effect without restrictEgress in the same call, so these destinations stay blocked if isolate or another policy blocks them',
      fix: 'write restrictEgress: true in this call, which replaces isolate and blocks all other destinations except the members and DNS; or leave upstreams out',
    });
  }
  if (options.clientPorts?.length && options.clients === undefined) {
    problems.push({
      ...PROP_HAS_NO_EFFECT,
      field: `${call}.clientPorts`,
      message: 'clientPorts has no effect without clients in the same call, so it neither opens nor closes a port',
      fix: 'list those who may use these ports in clients, or leave clientPorts out',
    });
  }
  return problems;
}

/** Reports conflicting options for the ports of a Service, such as `servicePorts` together with `ports`. */
export function servicePortProblems(
  field: string,
  { servicePorts, ports, appProtocols }: ClientServiceOptions,
): DeclarationProblem[] {
  if (!servicePorts) return [];
  const problems = givenExcept({ ports, appProtocols }, []).map((key): DeclarationProblem => ({
    field: `${field}.${key}`,
    message: 'servicePorts lists all ports of the Service, so the option has no effect',
    fix: 'keep one of the two',
  }));
  for (const [i, { targetPort, targetPortName }] of servicePorts.entries()) {
    if (targetPort === undefined || targetPortName === undefined) continue;
    problems.push({
      field: `${field}.servicePorts[${i}]`,
      message: 'targetPort and targetPortName are both set, but a port can have only one target',
      fix: 'keep one of the two',
    });
  }
  return problems;
}
