export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
export const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';
export const REVISION_LABEL = 'controller-revision-hash';

/** Labels that the StatefulSet controller sets on every pod, overriding the pod template. */
export const CONTROLLER_LABELS: readonly string[] = [REVISION_LABEL, POD_NAME_LABEL, POD_INDEX_LABEL];

export const APP_NAME = 'app.kubernetes.io/name';
export const APP_INSTANCE = 'app.kubernetes.io/instance';
export const APP_COMPONENT = 'app.kubernetes.io/component';
export const APP_PART_OF = 'app.kubernetes.io/part-of';
export const APP_MANAGED_BY = 'app.kubernetes.io/managed-by';

/** The minor version from which every pod has `apps.kubernetes.io/pod-index` (beta and enabled in 1.28). */
export const POD_INDEX_MINOR = 28;

/** Identifies a StatefulSet's pods instead of `app.kubernetes.io/instance`, which GitOps tools set and track. */
export const SET_LABEL = 'cdk8s-stateful.dev/set';

/** On a Job of `addJob()` and its pod: the name of the StatefulSet. */
export const JOB_OF_LABEL = 'cdk8s-stateful.dev/job-of';

/** On the pod that is ready only while the backup PVC has no backup. Other Jobs that bind that PVC have no probe. */
export const CHECKS_BACKUPS = { 'cdk8s-stateful.dev/checks-backups': 'true' } as const;

/** On the namespaces that `rehearse` has created: the id of that run. */
export const REHEARSAL_LABEL = 'cdk8s-stateful.dev/rehearsal';

/** Labels that select one StatefulSet's pods. They exclude versions and other values that change with a release. */
export function selectorLabels(app: string, instance: string, key = APP_INSTANCE): Record<string, string> {
  return { [APP_NAME]: app, [key]: instance };
}

/** Annotations that record a construct's intent, so that checking the YAML gives the same findings as synth. */
export const MEMBERS_ANNOTATION = 'cdk8s-stateful.dev/members';
export const BOOTSTRAP_ANNOTATION = 'cdk8s-stateful.dev/bootstrap';
/** For pods that hold shards: how many of them have a copy of each item. */
export const COPIES_ANNOTATION = 'cdk8s-stateful.dev/copies';
/** The replica range of an autoscaled StatefulSet, such as `3-5`. */
export const REPLICAS_ANNOTATION = 'cdk8s-stateful.dev/replicas';
export const IGNORE_ANNOTATION = 'cdk8s-stateful.dev/ignore';
/** On the StatefulSet of a server class: the name of the class, such as `Postgres`. */
export const CLASS_ANNOTATION = 'cdk8s-stateful.dev/class';
/** On the StatefulSet of a server class: the server's `version`, which the image tag may not show. */
export const VERSION_ANNOTATION = 'cdk8s-stateful.dev/version';
/** Set to `true` on a protected StatefulSet or one of its PVCs to allow its deletion. */
export const ALLOW_DELETION_ANNOTATION = 'cdk8s-stateful.dev/allow-deletion';
/** A pod annotation with a hash of ConfigMaps and Secrets, so that the pods restart when their content changes. */
export const CONFIG_HASH_ANNOTATION = 'cdk8s-stateful.dev/config-hash';
export const QUORUM = 'quorum';

/** The value of the annotation that acknowledges rules, with one `rule-id: reason` per line. */
export function ignoreLines(reasons: Iterable<readonly [ruleId: string, reason: string]>): string {
  return [...reasons].map(([ruleId, reason]) => `${ruleId}: ${reason.replace(/\s+/g, ' ').trim()}`).join('\n');
}

/** Environment variables that hold a member's own identity. */
export const POD_NAME_ENV = 'POD_NAME';
export const POD_ORDINAL_ENV = 'POD_ORDINAL';

/** Marks PVCs that are restored from snapshots. The value is the name of the StatefulSet. */
export const RESTORED_LABEL = 'cdk8s-stateful.dev/restored';
/** The init container that keeps a restored pod from starting on an empty volume. */
export const RESTORE_GUARD = 'check-restore';

/** Marks PVCs that request more storage than their volume claim template. The value is the StatefulSet's name. */
export const GROWN_LABEL = 'cdk8s-stateful.dev/grown';

/** `app.kubernetes.io/component` of the pod that gets the PVC of a server's backups bound. */
export const BIND_BACKUP_COMPONENT = 'backup-bind';

/**
 * `app.kubernetes.io/component` of the PVC that records that a server with `restoreFrom` has had data. It holds no data
 * of the user.
 */
export const RESTORE_RECEIPT_COMPONENT = 'restore-receipt';

/**
 * The annotations by which Argo CD, Flux and Helm keep an object that is no longer rendered, or whose app is deleted.
 * kubectl has none.
 */
export const NEVER_PRUNED: Readonly<Record<string, string>> = {
  'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
  'helm.sh/resource-policy': 'keep',
};

/**
 * The annotations by which Argo CD keeps a PVC that it tracks but does not find in the manifests, and still calls the
 * app synced.
 */
export const KEPT_BY_ARGO_CD: Readonly<Record<string, string>> = {
  'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
  'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
};

/** The annotations of an object that outlives its app. Argo CD still calls the app synced once it has left the manifests. */
export const OUTLIVES_APP: Readonly<Record<string, string>> = { ...NEVER_PRUNED, ...KEPT_BY_ARGO_CD };

/** The facts that a construct states about the images of one StatefulSet, as JSON in the form of the setting `images`. */
export const IMAGES_ANNOTATION = 'cdk8s-stateful.dev/images';

/** Disables Flux's `postBuild` substitution for an object, which would replace `${NAME}` and turn `$$` into `$`. */
export const NEVER_SUBSTITUTED: Readonly<Record<string, string>> = {
  'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
};

/** The annotation from which ExternalDNS reads the public host name of a Service. */
export const EXTERNAL_HOST_ANNOTATION = 'external-dns.alpha.kubernetes.io/hostname';
