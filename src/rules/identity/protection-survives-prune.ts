import { NEVER_PRUNED } from '../../model/identity/labels';
import {
  type DeletionPolicy,
  deletionPolicyOf,
  missingKeepAnnotations,
} from '../../model/objects/storage/deletion-policies';
import { addNew } from '../../model/values/collections';
import { type Json, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

export const protectionSurvivesPrune: Rule = {
  id: 'protection-survives-prune',
  severity: 'warning',
  title: 'a protected StatefulSet and its Namespace have the annotations by which Argo CD, Flux and Helm keep them',
  source: 'e2e/workload/gitops/run.ts',
  dependsOn: ['StatefulSet.metadata.annotations', 'Namespace.metadata.annotations'],
  all: (all, report) => {
    if (all.ofKind('ValidatingAdmissionPolicy').length === 0) return;
    const seen = new Set<Json>();
    for (const set of all.sets) {
      const policy = deletionPolicyOf(all, set.namespace, set.name);
      if (policy === undefined) continue;
      // A StatefulSet that was rendered with `deletionProtection` never has the annotations.
      const ownObjects = policy.prop === 'preventDeletion' ? [set.object] : [];
      for (const object of [...ownObjects, all.find('Namespace', '', set.namespace)]) {
        const problem = object !== undefined && addNew(seen, object) && prunable(object, policy);
        if (problem) report({ ...problem, object, set, path: ['metadata'] });
      }
    }
  },
};

/** Describes a protected StatefulSet or its Namespace that a tool would prune. Undefined if every tool keeps it. */
export function prunable(
  object: Json,
  { prop, set }: Pick<DeletionPolicy, 'prop' | 'set'>,
): Pick<Problem, 'message' | 'fix'> | undefined {
  const missing = missingKeepAnnotations(object).map((key) => `"${key}: ${NEVER_PRUNED[key]}"`);
  if (missing.length === 0) return undefined;
  const [subject, loss] =
    object.kind === 'Namespace'
      ? [`the Namespace of the protected StatefulSet ${shown(set)}`, 'the namespace with all its data']
      : ['this protected StatefulSet', 'the StatefulSet'];
  const annotate = `annotate the ${object.kind} with ${missing.join(', ')}`;
  return {
    message: explained(
      `${subject} lacks annotations that keep it from being pruned`,
      `a tool that prunes it can prune the policy too, and then deletes ${loss}`,
    ),
    fix:
      prop === 'preventDeletion'
        ? `${annotate}, and let no patch or overlay replace these values`
        : `write preventDeletion in place of deletionProtection, and ${annotate}`,
  };
}
