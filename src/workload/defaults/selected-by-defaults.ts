// Default pod labels can put pods under a Service, a PodDisruptionBudget or a NetworkPolicy that is meant for an application.
import type { IConstruct } from 'constructs';
import type { Json } from '../../model/values/json';
import { DEFAULTS_POLICY } from '../../rules/rule';
import { isNetworkPolicy } from '../stages/app-view';
import type { DeclarationProblem, SynthCheck } from '../stages/problem';

type Labels = Record<string, string>;

interface Members extends IConstruct {
  readonly metadata: { readonly namespace?: string };
  readonly podMetadata: { toJson(): any };
}

/** Reports the objects whose selector matches the members and has only default labels. */
export function memberSelectorCheck(workload: Members, podLabels: Labels, ownLabels: Labels): SynthCheck {
  return (app) => {
    const selectorsOf = (labels: Labels) => app.selectorsOf(workload, workload.metadata.namespace, labels);
    const anyway = new Set(selectorsOf(ownLabels));
    const ofMembers = new Set(selectorsOf(workload.podMetadata.toJson()?.labels ?? {}));
    const added = selectorsOf(podLabels).filter((object) => ofMembers.has(object) && !anyway.has(object));
    return added.map((object) =>
      isNetworkPolicy(object) ? underOtherPolicy(object) : selectedByDefaults(object, 'the pods of this StatefulSet'),
    );
  };
}

/**
 * Reports Services and PodDisruptionBudgets that select a pod beside the members only because of its default labels.
 *
 * @param pods words for that pod in the message
 * @param own its labels without the defaults
 */
export function helperSelectorCheck(workload: Members, pods: string, own: Labels, all: Labels): SynthCheck {
  return (app) => {
    const anyway = new Set(app.selectorsOf(workload, workload.metadata.namespace, own));
    const added = app.selectorsOf(workload, workload.metadata.namespace, all).filter((object) => !anyway.has(object));
    // The warning about the members already names such a NetworkPolicy.
    return added.filter((object) => !isNetworkPolicy(object)).map((object) => selectedByDefaults(object, pods));
  };
}

/** Only a warning, because a platform may use a default label to apply one of its policies on purpose. */
function underOtherPolicy({ metadata: { name } }: Json): DeclarationProblem {
  return {
    ruleId: DEFAULTS_POLICY,
    severity: 'warning',
    acknowledgeable: true,
    field: 'PlatformDefaults.podLabels',
    message: `with these labels, the NetworkPolicy ${name} selects the pods of this StatefulSet, so it also decides which connections they accept and make`,
    fix: `add a label to its podSelector that only its own pods have, or leave the labels that it selects out of podLabels; if this is intended, acknowledge ${DEFAULTS_POLICY}`,
  };
}

/** @param pods the pods that the object would select, such as "the server's backup pods" */
function selectedByDefaults({ kind, metadata: { name } }: Json, pods: string): DeclarationProblem {
  return {
    field: 'PlatformDefaults.podLabels',
    message: `with these labels, the ${kind} ${name} would select ${pods}, and ${kind === 'Service' ? 'send traffic to them' : 'count them'}`,
    fix: `add a label to the selector of the ${kind} that only its own pods have, or leave the labels that it selects out of podLabels`,
  };
}
