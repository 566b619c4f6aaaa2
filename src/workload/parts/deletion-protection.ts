import { ApiObject, JsonPatch } from 'cdk8s';
import { protectionName } from '../../model/identity/names';
import {
  PROTECTION_MINOR,
  Protected,
  protectionBindingSpec,
  protectionPolicySpec,
} from '../renderers/deletion-protection';
import type { ObjectFactory } from '../synth/plain-object';
import { DeclarationProblem } from '../validation/problem';

const FIELD = 'deletionProtection';
const API = 'admissionregistration.k8s.io/v1';

/**
 * Adds the ValidatingAdmissionPolicy that protects a StatefulSet from deletion, and its binding.
 *
 * @param place the StatefulSet; its namespace must be known, because the policy is cluster-scoped
 * @param minor the minor version of Kubernetes
 * @param claims returns the final names of the volume claim templates
 * @returns the problems that prevent adding the policy
 */
export function protect(
  make: ObjectFactory,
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

/** cdk8s gives every object the namespace of its chart, even a cluster-scoped one. */
function withoutNamespace(object: ApiObject): void {
  object.addJsonPatch(JsonPatch.remove('/metadata/namespace'));
}
