import { ApiObject, JsonPatch } from 'cdk8s';
import {
  PROTECTION_MINOR,
  Protected,
  protectionBindingSpec,
  protectionName,
  protectionPolicySpec,
} from '../renderers/deletion-protection';
import type { Make } from '../synth/plain-object';
import { DeclarationProblem } from '../validation/problem';

const FIELD = 'deletionProtection';
const API = 'admissionregistration.k8s.io/v1';

/**
 * Adds the policy that keeps a set from being deleted, and its binding.
 *
 * @param make makes an object of the set
 * @param place the set, whose namespace must be known: the policy belongs to the whole cluster
 * @param minor minor version of Kubernetes
 * @param claims names of the claim templates as they are in the end
 * @returns what keeps it from being added
 */
export function protect(
  make: Make,
  place: { readonly set: string; readonly namespace?: string },
  minor: number,
  claims: () => readonly string[],
): DeclarationProblem[] {
  const { set, namespace } = place;
  const problems: DeclarationProblem[] = [];
  if (namespace === undefined) {
    problems.push({
      field: FIELD,
      message:
        'the StatefulSet has no namespace: the policy is cluster-scoped, so it would also protect StatefulSets with the same name in other namespaces',
      fix: 'set namespace in the props of the chart, or set metadata.namespace',
    });
  }
  if (minor < PROTECTION_MINOR) {
    problems.push({
      field: FIELD,
      message: `Kubernetes 1.${minor} has no v1 ValidatingAdmissionPolicy, so nothing would protect the StatefulSet`,
      fix: `leave ${FIELD} out before Kubernetes 1.${PROTECTION_MINOR}`,
    });
  }
  if (namespace === undefined || problems.length > 0) return problems;
  const protectedSet = (): Protected => ({ set, namespace, claims: claims() });
  const name = protectionName(set, namespace);
  withoutNamespace(
    make('DeletionProtection', API, 'ValidatingAdmissionPolicy', { name }, () => protectionPolicySpec(protectedSet())),
  );
  withoutNamespace(
    make('DeletionProtectionBinding', API, 'ValidatingAdmissionPolicyBinding', { name }, () =>
      protectionBindingSpec(protectedSet()),
    ),
  );
  return [];
}

/** cdk8s gives every object the namespace of its chart. */
function withoutNamespace(object: ApiObject): void {
  object.addJsonPatch(JsonPatch.remove('/metadata/namespace'));
}
