import type { SetView } from '../../model/objects/set-view';
import { map, shown } from '../../model/values/json';
import { isResourceOfContainer } from '../../model/values/resource-names';
import { amountOf, type ReportResourceFault, holder } from '../../model/values/resource-pairs';
import { explained } from '../../text/message';
import { ofPod, POD_RESOURCES } from '../readers/pod-resources';
import { type Rule, since } from '../rule';

export const resourcesValid: Rule = {
  id: 'resources-valid',
  severity: 'error',
  title:
    'resources have valid names, requests for devices and huge pages equal their limits, and containers fit the pod-level resources',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L7935 (validateResourceRequirements), L4780 (validatePodResourceConsistency); ' +
    'plugin/pkg/admission/runtimeclass/admission.go (validateOverhead)',
  rejected: since(34),
  set: (set, report, { minor }) => {
    const fault: ReportResourceFault = (path, message, fix, onlyPods) =>
      report({
        object: set.object,
        path,
        message: explained(message, 'the pod cannot be created'),
        fix,
        rejected: onlyPods ? false : undefined,
        rejectsPods: onlyPods,
      });
    for (const { container, path } of set.containers) {
      if (container.resources) {
        holder(
          container.resources,
          [...path, 'resources'],
          `container ${shown(container.name)}`,
          isResourceOfContainer,
          fault,
        );
      }
    }
    const { overhead, resources, runtimeClassName } = set.pod;
    if (overhead && Object.keys(overhead).length > 0) {
      holder({ limits: overhead }, set.podPath('overhead'), 'overhead', isResourceOfContainer, fault);
      for (const [name, amount] of Object.entries(map(overhead))) {
        if ((amountOf(amount) ?? 0) < 0) {
          fault(
            set.podPath('overhead', name),
            `overhead of ${shown(amount)} for ${name} is negative`,
            'write zero or more',
          );
        }
      }
      if (!runtimeClassName || has(set, runtimeClassName, overhead) === false) {
        fault(
          set.podPath('overhead'),
          'overhead is set without a RuntimeClass that has the same overhead',
          'remove it, because the RuntimeClass sets the overhead',
          true,
        );
      }
    }
    if (resources && minor >= POD_RESOURCES) ofPod(set, fault, minor);
  },
};

/** Whether the RuntimeClass defines exactly this overhead; undefined if it is not in the manifests. */
function has(set: SetView, name: string, overhead: unknown): boolean | undefined {
  const found = set.all.find('RuntimeClass', '', name);
  if (!found) return undefined;
  const fixed = map(map(found.overhead).podFixed);
  const podOverhead = map(overhead);
  return [...Object.keys(fixed), ...Object.keys(podOverhead)].every(
    (key) => key in fixed && key in podOverhead && amountOf(fixed[key]) === amountOf(podOverhead[key]),
  );
}
