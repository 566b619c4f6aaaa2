// In an upgrade or a rollback, Helm reads its resource policy from the object in the cluster, and not from the manifest.
// An object that Helm did not create lacks the annotation until an upgrade has succeeded in patching it.
import { namespaceOf } from './object-set';
import { isKept } from './pruning';
import { shellPath } from '../identity/shell-word';
import type { Json } from '../values/json';

export const HELM_POLICY_ANNOTATION = 'helm.sh/resource-policy';
/** In a Helm chart, this annotation holds the template that checks the resource policy or the release of the live object. */
export const HELM_GUARD_ANNOTATION = 'cdk8s-stateful.dev/helm-guard';

/** On a StatefulSet: the members' PVCs that its release renders, so that the next release can guard those that leave. */
export const RENDERED_CLAIMS_ANNOTATION = 'cdk8s-stateful.dev/rendered-claims';

/** What a report may say about an object if it has not seen the annotations in the cluster. */
export const HELM_CONDITION = `Helm keeps it only if the object in the cluster has the annotation ${HELM_POLICY_ANNOTATION}=keep`;

export function hasKeepPolicy(object: Json): boolean {
  return isKept(object, 'helm');
}

/** The command that makes Helm keep a PVC or a ConfigMap, and others of the same kind and namespace. */
export function keepCommand(object: Json, others: readonly Json[] = []): string {
  const namespace = namespaceOf(object);
  const names = [object, ...others].map(({ metadata }) => shellPath(String(metadata.name)));
  return keepCommandFor(object.kind, namespace && shellPath(namespace), names.join(' '));
}

/** The namespace, which may be empty, and the names must already be quoted for a shell. */
export function keepCommandFor(kind: string, namespace: string, names: string): string {
  const kubectl = namespace === '' ? 'kubectl' : `kubectl -n ${namespace}`;
  const resource = kind === 'PersistentVolumeClaim' ? 'pvc' : kind.toLowerCase();
  return `${kubectl} annotate --overwrite ${resource} ${names} ${HELM_POLICY_ANNOTATION}=keep`;
}
