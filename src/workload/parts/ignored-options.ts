import type { ApiObjectMetadataDefinition } from 'cdk8s';
import { POD_METADATA_IGNORED, PROP_IGNORED } from '../../rules/rule';
import type { ClientServiceOptions, PeerNetworkPolicyOptions } from '../service-options';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { attempt } from '../synth/plain';
import type { DeclarationProblem } from '../validation/problem';

/** Reports props that would not reach a manifest. */
export function ignoredOptions(props: StatefulWorkloadProps): DeclarationProblem[] {
  const { headlessService, budget, disruption, unhealthyPodEviction } = props;
  const problems: DeclarationProblem[] = [];
  if (headlessService?.create === false) {
    for (const key of givenExcept(headlessService, ['name', 'create'])) {
      problems.push({
        field: `headlessService.${key}`,
        message: 'create is false, so the option has no effect',
        fix: 'set it where the Service is declared',
      });
    }
  }
  if (budget && disruption && !disruption._intent) {
    problems.push({
      field: 'budget',
      message: 'Disruption.none() creates no PodDisruptionBudget, so these options have no effect',
      fix: 'leave them out, or choose another Disruption',
    });
  }
  if (unhealthyPodEviction && disruption && !disruption._intent) {
    problems.push(
      propIgnored({
        field: 'unhealthyPodEviction',
        message:
          'Disruption.none() creates no PodDisruptionBudget, so the option has no effect and a drain may evict any pod',
        fix: 'leave it out, or choose another Disruption',
      }),
    );
  }
  return [...problems, ...ignoredAppLabels(props), ...servicePortProblems('headlessService', headlessService ?? {})];
}

function ignoredAppLabels({ app, commonLabels, podDefaults, selector }: StatefulWorkloadProps): DeclarationProblem[] {
  if (!commonLabels || podDefaults?._level !== 'none') return [];
  const inSelector = selector ? [] : ['name', 'instance'];
  return givenExcept(app, inSelector).map((key) =>
    propIgnored({
      field: `app.${key}`,
      message:
        'commonLabels replaces the labels of the objects, and PodDefaults.none() adds none to the pods, so the option has no effect',
      fix: 'leave it out, and write the label in commonLabels',
    }),
  );
}

/** Warns about the options of a NetworkPolicy that work only together with another one. */
export function ignoredPolicyOptions(call: string, options: PeerNetworkPolicyOptions): DeclarationProblem[] {
  const problems: DeclarationProblem[] = [];
  if (options.upstreams?.length && !options.restrictEgress) {
    problems.push(
      propIgnored({
        field: `${call}.upstreams`,
        message:
          'upstreams has no effect without restrictEgress in the same call, so these destinations stay blocked if isolate or another policy blocks them',
        fix: 'write restrictEgress: true in this call, which replaces isolate and blocks all other destinations except the members and DNS; or leave upstreams out',
      }),
    );
  }
  if (options.clientPorts?.length && options.clients === undefined) {
    problems.push(
      propIgnored({
        field: `${call}.clientPorts`,
        message: 'clientPorts has no effect without clients in the same call, so it neither opens nor closes a port',
        fix: 'list those who may use these ports in clients, or leave clientPorts out',
      }),
    );
  }
  return problems;
}

/** It is only a warning, because earlier releases accepted the declaration. */
export function propIgnored({
  field,
  message,
  fix,
}: Pick<DeclarationProblem, 'field' | 'message' | 'fix'>): DeclarationProblem {
  return { ruleId: PROP_IGNORED, severity: 'warning', acknowledgeable: true, field, message, fix };
}

/** Reports the fields of the pods' metadata that are not rendered, whether a prop or a later call has set them. */
export function ignoredPodMetadata(podMetadata: ApiObjectMetadataDefinition): DeclarationProblem[] {
  const fields = attempt(() => podMetadata.toJson());
  // These fields stay unrendered, because rendering them now would restart existing pods.
  return givenExcept(fields, ['labels', 'annotations']).map((key): DeclarationProblem => ({
    ruleId: POD_METADATA_IGNORED,
    severity: 'warning',
    acknowledgeable: true,
    field: `podMetadata.${key}`,
    message: 'this field is not rendered, because podMetadata sets only the labels and annotations of the pods',
    fix: `leave it out; if the pod template of a running StatefulSet has it, keep it with ${key === 'name' ? 'podTemplateName' : 'a JSON patch'}`,
  }));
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

function givenExcept(options: object | undefined, keys: readonly string[]): string[] {
  return Object.entries(options ?? {})
    .filter(([key, value]) => value !== undefined && !keys.includes(key))
    .map(([key]) => key);
}
