import type * as kube from './kubernetes';
import { ALLOW_DELETION_ANNOTATION } from '../../model/identity/labels';

/** The set that is protected. */
export interface Protected {
  readonly set: string;
  readonly namespace: string;
  /** Names of the claim templates. */
  readonly claims: readonly string[];
}

/** The first minor version whose API server has these policies without being asked to. */
export const PROTECTION_MINOR = 30;

/** Name of the policy and of its binding. Both belong to the whole cluster, and no namespace has a dot. */
export function protectionName(set: string, namespace: string): string {
  return `${set}.${namespace}.deletion-protection`;
}

const allowedBy = (object: string) =>
  `has(${object}.metadata.annotations) && '${ALLOW_DELETION_ANNOTATION}' in ${object}.metadata.annotations` +
  ` && ${object}.metadata.annotations['${ALLOW_DELETION_ANNOTATION}'] == 'true'`;

/** A name in a regular expression: of its signs a dot alone means something there. */
const literal = (name: string) => name.replaceAll('.', '[.]');

/**
 * `spec` of a ValidatingAdmissionPolicy that refuses to delete the set, its namespace, and the claims of pods that it has. What is asked for
 * is read from the set itself, so that a scale-down frees its claims, and a set that is gone all of them.
 *
 * A deletion of many objects at once has no name in its request: names are read from the objects.
 */
export function protectionPolicySpec({ set, namespace, claims }: Protected): kube.ValidatingAdmissionPolicySpec {
  const [resource, name] = ['request.resource.resource', 'oldObject.metadata.name'];
  const isClaim = `${resource} == 'persistentvolumeclaims'`;
  const ofTheSet =
    claims.length === 0 ? 'false' : `${name}.matches('^(${claims.map(literal).join('|')})-${literal(set)}-[0-9]+$')`;
  const deletionOf = (group: string, resources: string[]): kube.NamedRuleWithOperations => ({
    apiGroups: [group],
    apiVersions: ['v1'],
    operations: ['DELETE'],
    resources,
  });
  return {
    failurePolicy: 'Fail',
    paramKind: { apiVersion: 'apps/v1', kind: 'StatefulSet' },
    matchConstraints: {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
      resourceRules: [deletionOf('apps', ['statefulsets']), deletionOf('', ['namespaces', 'persistentvolumeclaims'])],
    },
    matchConditions: [
      {
        name: 'the-set-and-what-holds-its-data',
        expression: `${resource} == 'namespaces' || (${isClaim} ? ${ofTheSet} : ${name} == '${set}')`,
      },
    ],
    variables: [
      // The object of the request has an annotation that was written a moment ago; the parameter may not have it yet.
      {
        name: 'allowed',
        expression: `(${resource} != 'namespaces' && ${allowedBy('oldObject')}) || (${allowedBy('params')})`,
      },
      {
        name: 'start',
        expression:
          'has(params.spec.ordinals) && has(params.spec.ordinals.start) ? int(params.spec.ordinals.start) : 0',
      },
      { name: 'ordinal', expression: `int(${name}.substring(${name}.lastIndexOf('-') + 1))` },
    ],
    validations: [
      {
        expression: `${isClaim} || variables.allowed`,
        reason: 'Forbidden',
        message:
          `StatefulSet ${set} is protected from deletion. To delete it nevertheless, run this first: ` +
          `kubectl -n ${namespace} annotate statefulset ${set} ${ALLOW_DELETION_ANNOTATION}=true`,
      },
      {
        expression: `!(${isClaim}) || variables.allowed || variables.ordinal < variables.start || variables.ordinal >= variables.start + int(params.spec.replicas)`,
        reason: 'Forbidden',
        messageExpression:
          `'pod ${set}-' + string(variables.ordinal) + ' keeps its data in this claim. To delete it nevertheless, run this first: ` +
          `kubectl -n ${namespace} annotate pvc ' + ${name} + ' ${ALLOW_DELETION_ANNOTATION}=true'`,
      },
    ],
  };
}

/** `spec` of the binding that puts the policy into force, with the set as its parameter. */
export function protectionBindingSpec({ set, namespace }: Protected): kube.ValidatingAdmissionPolicyBindingSpec {
  return {
    policyName: protectionName(set, namespace),
    paramRef: { name: set, namespace, parameterNotFoundAction: 'Allow' },
    validationActions: ['Deny'],
  };
}
