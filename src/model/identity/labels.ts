export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
export const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';
export const REVISION_LABEL = 'controller-revision-hash';

/** Labels that the StatefulSet controller writes on every pod, over whatever the template says. */
export const CONTROLLER_LABELS: readonly string[] = [REVISION_LABEL, POD_NAME_LABEL, POD_INDEX_LABEL];

export const APP_NAME = 'app.kubernetes.io/name';
export const APP_INSTANCE = 'app.kubernetes.io/instance';
export const APP_COMPONENT = 'app.kubernetes.io/component';
export const APP_PART_OF = 'app.kubernetes.io/part-of';
export const APP_MANAGED_BY = 'app.kubernetes.io/managed-by';

/** The minor version from which `apps.kubernetes.io/pod-index` is on every pod (1.28, beta and on). */
export const POD_INDEX_MINOR = 28;

/** What tells the pods of one set apart in place of `app.kubernetes.io/instance`, which GitOps tools write and look for. */
export const SET_LABEL = 'cdk8s-stateful.dev/set';

/** Labels that select exactly one set's pods: never a version, chart or other value that moves with a release. */
export function selectorLabels(app: string, instance: string, key = APP_INSTANCE): Record<string, string> {
  return { [APP_NAME]: app, [key]: instance };
}

/** Annotations in which a declaration states its intent, so that a check of the YAML agrees with synth. */
export const MEMBERS_ANNOTATION = 'cdk8s-stateful.dev/members';
export const BOOTSTRAP_ANNOTATION = 'cdk8s-stateful.dev/bootstrap';
/** The range of an autoscaled set: `3-5`. */
export const REPLICAS_ANNOTATION = 'cdk8s-stateful.dev/replicas';
export const IGNORE_ANNOTATION = 'cdk8s-stateful.dev/ignore';
/** On the StatefulSet of a server class: the name of the class, such as `Postgres`. */
export const CLASS_ANNOTATION = 'cdk8s-stateful.dev/class';
/** On the same set: the `version` of the server, which the tag of an image need not show. */
export const VERSION_ANNOTATION = 'cdk8s-stateful.dev/version';
/** On a protected set, or on one of its claims: `true` lets it be deleted. */
export const ALLOW_DELETION_ANNOTATION = 'cdk8s-stateful.dev/allow-deletion';
/** On the pods: what the ConfigMaps and Secrets hold that they restart for. */
export const CONFIG_HASH_ANNOTATION = 'cdk8s-stateful.dev/config-hash';
export const QUORUM = 'quorum';

/** Value of the annotation that acknowledges rules: `rule-id: reason`, a line each. */
export function ignoreLines(reasons: Iterable<readonly [ruleId: string, reason: string]>): string {
  return [...reasons].map(([ruleId, reason]) => `${ruleId}: ${reason.replace(/\s+/g, ' ').trim()}`).join('\n');
}

/** Environment variables that hold a member's own identity. */
export const POD_NAME_ENV = 'POD_NAME';
export const POD_ORDINAL_ENV = 'POD_ORDINAL';

/** On claims that are filled from snapshots; its value is the name of the set. */
export const RESTORED_LABEL = 'cdk8s-stateful.dev/restored';

/** On claims that are rendered with a larger size than their template has; its value is the name of the set. */
export const GROWN_LABEL = 'cdk8s-stateful.dev/grown';

/** `app.kubernetes.io/component` of the pod that gets the PVC of a server's backups bound. */
export const BIND_BACKUP_COMPONENT = 'backup-bind';

/** `app.kubernetes.io/component` of the PVC that records that a server with `restoreFrom` has had data. It holds no data of the user. */
export const RESTORE_RECEIPT_COMPONENT = 'restore-receipt';

/** The annotations by which Argo CD, Flux and Helm keep an object that is no longer rendered, or whose app is deleted. kubectl has none. */
export const NEVER_PRUNED: Readonly<Record<string, string>> = {
  'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
  'helm.sh/resource-policy': 'keep',
};

/** Keeps the `postBuild` substitution of Flux away from an object. Elsewhere it replaces `${NAME}`, and turns `$$` into `$`. */
export const NEVER_SUBSTITUTED: Readonly<Record<string, string>> = {
  'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
};
