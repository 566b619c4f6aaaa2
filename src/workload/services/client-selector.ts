import type * as kplus from 'cdk8s-plus-28';
import type { ClientServiceOptions } from './service-options';
import { APP_COMPONENT, APP_NAME, APP_PART_OF, POD_NAME_LABEL } from '../../model/identity/labels';
import { mapSelects } from '../../model/values/selector';
import { CLIENT_SELECTOR_REPLACED } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';

/** The options that choose the pods of a client Service, and the call that has them. */
export interface ClientSelector extends Pick<ClientServiceOptions, 'selector' | 'podLabels' | 'ordinal'> {
  readonly field: string;
}

/** Two clusters of the same software have the same values for these labels, even if one is named after the software. */
const SHARED: readonly string[] = [APP_NAME, APP_COMPONENT, APP_PART_OF];

/** Reports a client Service that could select the pods of another workload, or none of its own. */
export function clientSelectorProblems(service: ClientSelector, workload: kplus.Workload): DeclarationProblem[] {
  const { field, selector, podLabels = {} } = service;
  const narrowed = selector ?? workload.matchLabels;
  const changed = Object.keys(podLabels).filter((key) => key in narrowed && narrowed[key] !== podLabels[key]);
  if (changed.length > 0) {
    return [
      {
        field: `${field}.podLabels`,
        message: `the selector already has another value for ${changed.join(' and ')}, so the Service would select no pod of this workload`,
        fix: 'leave that label out',
      },
    ];
  }
  if (selector === undefined || isSpecificToWorkload(service, workload)) return [];
  return [
    {
      ruleId: CLIENT_SELECTOR_REPLACED,
      severity: 'warning',
      acknowledgeable: true,
      field: `${field}.selector`,
      message: `${JSON.stringify(selector)} replaces the selector of the workload, and no label in it belongs to this workload alone, so the Service also selects other pods in the namespace that have these labels, such as those of a second cluster`,
      fix: `write podLabels instead of selector, which keeps the labels of the workload; or, if the Service is for several workloads, acknowledge('${CLIENT_SELECTOR_REPLACED}', '<which>')`,
    },
  ];
}

/** Whether the selector has the workload's whole selector, names one pod, or has a label with the workload's name. */
function isSpecificToWorkload({ selector, podLabels, ordinal }: ClientSelector, workload: kplus.Workload): boolean {
  const labels = { ...selector, ...podLabels };
  if (ordinal !== undefined || POD_NAME_LABEL in labels || mapSelects(workload.matchLabels, labels)) return true;
  const ofPods: Record<string, string> = workload.podMetadata.toJson()?.labels ?? {};
  return Object.entries(labels).some(
    ([key, value]) => ofPods[key] === value && value === workload.name && !SHARED.includes(key),
  );
}
