import { ALLOW_DELETION_ANNOTATION } from '../../model/identity/labels';
import { PROTECTION_CONDITION, protectionName } from '../../model/identity/names';
import type * as kube from '../values/kubernetes-beta';

/** The StatefulSet to protect from deletion. */
export interface Protected {
  readonly set: string;
  readonly namespace: string;
  /** Names of the volume claim templates. */
  readonly claims: readonly string[];
  /** The name of the PVC with the backups of a server. */
  readonly backupClaim?: string;
}

/** The first Kubernetes minor version in which ValidatingAdmissionPolicy is enabled by default. */
export const PROTECTION_MINOR = 30;

const allowedBy = (object: string) =>
  `has(${object}.metadata.annotations) && '${ALLOW_DELETION_ANNOTATION}' in ${object}.metadata.annotations` +
  ` && ${object}.metadata.annotations['${ALLOW_DELETION_ANNOTATION}'] == 'true'`;

/** Escapes a Kubernetes name for a regular expression. Only its dots are special. */
const literal = (name: string) => name.replaceAll('.', '[.]');

/** Names are read from `oldObject`, because a request to delete a collection has no name. */
const [RESOURCE, NAME] = ['request.resource.resource', 'oldObject.metadata.name'];
const IS_CLAIM = `${RESOURCE} == 'persistentvolumeclaims'`;
const IS_NAMESPACE = `${RESOURCE} == 'namespaces'`;

/** The users under which the garbage collector deletes the PVCs of `whenDeleted: Delete` and `whenScaled: Delete`. */
const COLLECTORS = "['system:serviceaccount:kube-system:generic-garbage-collector', 'system:kube-controller-manager']";

/** Flux removes the annotations that kubectl has written under any other field manager. */
const UNDER_FLUX = 'If Flux manages the object, add --field-manager=flux-client-side-apply to the command.';

/**
 * The policy of `preventDeletion`, which denies deleting the StatefulSet, its PVCs and its namespace.
 *
 * It has no parameter, because an API server stops watching a kind of parameter once its last binding is deleted. It
 * uses only the CEL of Kubernetes 1.30.
 *
 * @see https://github.com/kubernetes/kubernetes/issues/130887
 */
export function protectionPolicySpec(subject: Protected): kube.ValidatingAdmissionPolicySpec {
  const { set, namespace } = subject;
  const exceptions = [
    allowedBy('oldObject'),
    `${RESOURCE} != 'namespaces' && ${allowedBy('namespaceObject')}`,
    `${IS_CLAIM} && request.userInfo.username in ${COLLECTORS}`,
  ];
  const messageParts = [
    `'StatefulSet ${set} is protected from deletion, with its PVCs and its namespace. To delete '`,
    `(${IS_NAMESPACE} ? 'the namespace with all data in it' : 'this object')`,
    `' anyway, annotate it first. ${UNDER_FLUX} Run: kubectl -n ${namespace} annotate --overwrite '`,
    RESOURCE,
    "' '",
    NAME,
    `' ${ALLOW_DELETION_ANNOTATION}=true'`,
  ];
  return {
    failurePolicy: 'Fail',
    ...matchedDeletions(subject),
    validations: [
      {
        expression: exceptions.map((exception) => `(${exception})`).join(' || '),
        reason: 'Forbidden',
        messageExpression: messageParts.join(' + '),
      },
    ],
  };
}

export function protectionBindingSpec({ set, namespace }: Protected): kube.ValidatingAdmissionPolicyBindingSpec {
  return { policyName: protectionName(set, namespace), validationActions: ['Deny'] };
}

/** The requests that a policy judges. `check` and `diff` read the StatefulSet and its namespace back from these fields. */
function matchedDeletions({ set, namespace, claims, backupClaim }: Protected): kube.ValidatingAdmissionPolicySpec {
  const ofMembers = `${NAME}.matches('^(${claims.map(literal).join('|')})-${literal(set)}-[0-9]+$')`;
  const claimTests = [
    ...(claims.length > 0 ? [ofMembers] : []),
    ...(backupClaim ? [`${NAME} == '${backupClaim}'`] : []),
  ];
  const isProtectedClaim = claimTests.join(' || ') || 'false';
  const deletionOf = (group: string, resources: string[]): kube.NamedRuleWithOperations => ({
    apiGroups: [group],
    apiVersions: ['v1'],
    operations: ['DELETE'],
    resources,
  });
  return {
    matchConstraints: {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
      resourceRules: [deletionOf('apps', ['statefulsets']), deletionOf('', ['namespaces', 'persistentvolumeclaims'])],
    },
    matchConditions: [
      {
        name: PROTECTION_CONDITION,
        expression: `${IS_NAMESPACE} || (${IS_CLAIM} ? ${isProtectedClaim} : ${NAME} == '${set}')`,
      },
    ],
  };
}
