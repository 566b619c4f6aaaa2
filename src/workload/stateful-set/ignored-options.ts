import type { ApiObjectMetadataDefinition } from 'cdk8s';
import { POD_METADATA_IGNORED } from '../../rules/rule';
import { servicePortProblems } from '../services/ignored-service-options';
import type { DeclarationProblem } from '../stages/problem';
import { PROP_HAS_NO_EFFECT } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { givenExcept } from '../values/compact';
import { attempt } from '../values/plain';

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
    problems.push({
      ...PROP_HAS_NO_EFFECT,
      field: 'unhealthyPodEviction',
      message:
        'Disruption.none() creates no PodDisruptionBudget, so the option has no effect and a drain may evict any pod',
      fix: 'leave it out, or choose another Disruption',
    });
  }
  return [...problems, ...ignoredAppLabels(props), ...servicePortProblems('headlessService', headlessService ?? {})];
}

function ignoredAppLabels({ app, commonLabels, podDefaults, selector }: StatefulWorkloadProps): DeclarationProblem[] {
  if (!commonLabels || podDefaults?._level !== 'none') return [];
  const inSelector = selector ? [] : ['name', 'instance'];
  return givenExcept(app, inSelector).map((key) => ({
    ...PROP_HAS_NO_EFFECT,
    field: `app.${key}`,
    message:
      'commonLabels replaces the labels of the objects, and PodDefaults.none() adds none to the pods, so the option has no effect',
    fix: 'leave it out, and write the label in commonLabels',
  }));
}

/** Reports the fields of the pods' metadata that are not rendered, whether a prop or a later call has set them. */
export function ignoredPodMetadata(podMetadata: ApiObjectMetadataDefinition): DeclarationProblem[] {
  const fields = attempt(() => podMetadata.toJson());
  return givenExcept(fields, ['labels', 'annotations']).map((key): DeclarationProblem => ({
    ruleId: POD_METADATA_IGNORED,
    severity: 'warning',
    acknowledgeable: true,
    field: `podMetadata.${key}`,
    message: 'this field is not rendered, because podMetadata sets only the labels and annotations of the pods',
    fix: `leave it out; if the pod template of a running StatefulSet has it, keep it with ${key === 'name' ? 'podTemplateName' : 'a JSON patch'}`,
  }));
}
