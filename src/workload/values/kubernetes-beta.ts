// The types of Kubernetes objects that are beta in cdk8s-plus-28. Later versions drop such types, so the declarations
// of our public classes must not import this file.
import type { k8s } from 'cdk8s-plus-28';
import type { InManifest } from './kubernetes';

// Kubernetes 1.28 has admission policies only up to v1beta1, which has all the fields of v1 that we use.
export type NamedRuleWithOperations = InManifest<k8s.NamedRuleWithOperationsV1Beta1>;
export type ValidatingAdmissionPolicyBindingSpec = InManifest<k8s.ValidatingAdmissionPolicyBindingSpecV1Beta1>;
export type ValidatingAdmissionPolicySpec = InManifest<k8s.ValidatingAdmissionPolicySpecV1Beta1>;
