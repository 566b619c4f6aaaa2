/** What `--explain`, the manual and a report with hidden values say about one id. */
export interface CatalogueEntry {
  readonly title: string;
  /** Holds for every change with this id, and quotes no value, so a report may print it in place of the message. */
  readonly sentence: string;
  /** A path below docs. */
  readonly page: string;
  /** Set if a change with this id can be a hazard. */
  readonly isHazard?: true;
}

function other(title: string, sentence: string, page: string): CatalogueEntry {
  return { title, sentence, page };
}

function mayBeHazard(title: string, sentence: string, page: string): CatalogueEntry & { readonly isHazard: true } {
  return { title, sentence, page, isHazard: true };
}

const HAZARDS = 'reference/hazards.md';
const REFERENCE = 'reference/diff.md';
const CHANGES = 'guides/changes.md';
const APPLY = `${REFERENCE}#what-an-apply-does-differently`;
const IMMUTABLE = `${REFERENCE}#jobs-deployments-and-immutable-objects`;
const RECREATED = `${REFERENCE}#objects-that-your-tool-recreates`;
const STEPS = `${REFERENCE}#changes-that-have-manual-steps`;
const REPORT = `${CHANGES}#read-the-report`;
const DNS = 'guides/cluster-dns.md#review-a-change';
const BACKUPS = 'guides/backups.md';
const DATABASES = 'guides/databases-and-users.md';
const GENERATED_PASSWORDS = 'guides/passwords.md#generate-a-password-with-external-secrets';
const SCALING = 'guides/scaling.md';
const UPDATES = 'guides/updates.md';
const VOLUMES = 'guides/volumes.md';

/**
 * Every id that `diff` reports. Users store the ids of accepted hazards, so an id never changes. After an edit, run
 * scripts/docs/diff-ids.ts.
 */
export const CATALOGUE = {
  // StatefulSets
  'diff-sts-removed': mayBeHazard(
    'Removed StatefulSet',
    'the StatefulSet is removed',
    `${CHANGES}#accept-the-removal-of-an-object`,
  ),
  'diff-sts-rename': mayBeHazard(
    'Renamed StatefulSet',
    'the StatefulSet gets a new name, and starts with empty volumes',
    STEPS,
  ),
  'diff-namespace': mayBeHazard(
    'Moved StatefulSet',
    'a StatefulSet or a PVC moves to another namespace, and starts with empty volumes',
    STEPS,
  ),
  'diff-kind-changed': mayBeHazard(
    'Another kind of workload',
    'a workload changes between StatefulSet and another kind',
    `${CHANGES}#if-you-have-moved-a-deployment`,
  ),
  'diff-replicas-down': mayBeHazard('Scale-down', 'the number of pods goes down', `${HAZARDS}#change-the-members`),
  'diff-replicas-with-list': mayBeHazard(
    'Scale-down that needs two merges',
    'pods with shards leave a peer list and stop in the same change',
    `${SCALING}#remove-pods-that-hold-shards`,
  ),
  'diff-replicas-up': mayBeHazard('Scale-up', 'the number of pods goes up', `${HAZARDS}#change-the-members`),
  'diff-replicas-removed': mayBeHazard('Removed replicas', 'replicas is removed, so one pod remains', SCALING),
  'diff-ordinals-start': mayBeHazard(
    'Other ordinals',
    'ordinals.start changes, so pods are replaced by empty ones',
    'guides/identities.md#start-at-another-ordinal',
  ),
  'diff-template': mayBeHazard('New pod template', 'the pod template changes', UPDATES),
  'diff-quorum-restart': mayBeHazard(
    'Restart of a shared quorum',
    'StatefulSets that form one quorum restart together',
    `${UPDATES}#update-several-statefulsets-in-order`,
  ),
  'diff-retention-to-delete': mayBeHazard(
    'PVCs no longer retained',
    'PVCs will be deleted with the StatefulSet, or on a scale-down',
    `${VOLUMES}#delete-pvcs-with-their-pods`,
  ),
  'diff-retention': other(
    'PVC retention policy',
    'the policy that retains or deletes the PVCs changes',
    `${VOLUMES}#delete-pvcs-with-their-pods`,
  ),
  'diff-update-strategy': other(
    'Update strategy',
    'the update strategy changes, which may release pods that it held back',
    UPDATES,
  ),
  'diff-partition-left': other('Partial rollout', 'the partition keeps some pods on the old template', UPDATES),
  'diff-held-pod-file': other(
    'File of a pod that is held back',
    'a pod that the update strategy holds back loses its own file, or gets a new text',
    'guides/containers.md#a-configuration-file-for-each-pod',
  ),
  'diff-update-waits': other(
    'Blocked update',
    'the update waits for a pod that is not ready, until you delete that pod',
    `${UPDATES}#if-an-update-does-not-go-on`,
  ),
  'diff-min-ready-seconds': other(
    'Time until a pod is available',
    'minReadySeconds changes, and no pod restarts',
    UPDATES,
  ),
  'diff-revision-history-limit': other(
    'Number of kept revisions',
    'revisionHistoryLimit changes, which older API servers reject',
    STEPS,
  ),
  'diff-field': other('Other field of a StatefulSet', 'a field changes that takes effect without a restart', REPORT),
  'diff-selector': other(
    'Selector of a StatefulSet',
    'the API server rejects a new selector',
    `${CHANGES}#change-a-selector`,
  ),
  'diff-template-labels': other(
    'Pod labels that the selector requires',
    'the API server rejects a pod template that the selector does not match',
    `${CHANGES}#change-a-selector`,
  ),
  'diff-service-name': other('Name of the governing Service', 'the API server rejects a new serviceName', STEPS),
  'diff-pod-management-policy': other(
    'Pod management policy',
    'the API server rejects a new podManagementPolicy',
    STEPS,
  ),
  'diff-sts-immutable': other(
    'Immutable field of a StatefulSet',
    'the API server rejects a change to this field of a StatefulSet',
    STEPS,
  ),
  'diff-vct-add': other(
    'Added volume claim template',
    'the API server rejects an additional volume claim template',
    STEPS,
  ),
  'diff-vct-remove': other(
    'Removed volume claim template',
    'the API server rejects the removal of a volume claim template',
    STEPS,
  ),
  'diff-vct-rename': other(
    'Renamed volume claim template',
    'the API server rejects a new name for a volume claim template',
    STEPS,
  ),
  'diff-vct-size': other(
    'Size of a volume claim template',
    'the API server rejects a new size in a volume claim template',
    'guides/growing-a-volume.md',
  ),
  'diff-vct-metadata': other(
    'Metadata of a volume claim template',
    'the API server rejects new labels or annotations in a volume claim template',
    STEPS,
  ),
  'diff-vct-class-or-mode': other(
    'Spec of a volume claim template',
    'the API server rejects a new class, mode or source in a volume claim template',
    STEPS,
  ),

  // The data of a server
  'diff-data-moved': mayBeHazard(
    'Moved data',
    'the data directory, its mount or its volume changes',
    `${HAZARDS}#data-that-moves`,
  ),
  'diff-data-deleted': mayBeHazard(
    'Command that deletes data',
    'a command that deletes the data is new, or one of its conditions changes',
    `${HAZARDS}#commands-that-delete-the-data`,
  ),
  'diff-data-format': mayBeHazard(
    'Incompatible version',
    'the new version or image cannot open the existing data',
    `${HAZARDS}#servers`,
  ),
  'diff-data-owner': mayBeHazard(
    'Owner of the data',
    'the server runs as a user who does not own the data, or a new fsGroup opens its private files',
    `${HAZARDS}#a-new-fsgroup`,
  ),
  'diff-data-zone': mayBeHazard(
    'Pods away from their volumes',
    'the pods can no longer run where their volumes are',
    `${VOLUMES}#a-pod-and-its-disk-in-each-zone`,
  ),
  'diff-data-ephemeral': mayBeHazard(
    'Data on no lasting volume',
    'a restart erases the only copy of the data',
    `${HAZARDS}#data-that-a-restart-deletes`,
  ),
  'diff-stored-setting': mayBeHazard(
    'Stored setting',
    'a setting changes that is stored with the data, shared by all members, or limits retention',
    `${HAZARDS}#servers`,
  ),
  'diff-setting-removed': mayBeHazard(
    'Setting that a version lacks',
    'the new version no longer starts with one of the settings',
    `${HAZARDS}#servers`,
  ),
  'diff-destructive-setting': mayBeHazard(
    'Destructive setting',
    'a setting endangers the data',
    'rules/destructive-setting.md',
  ),
  'diff-program-missing': mayBeHazard(
    'Missing program',
    'a command, probe or hook calls a program that the image does not have',
    `${HAZARDS}#programs-that-an-image-does-not-have`,
  ),
  'diff-memory-lowered': mayBeHazard(
    'Lower memory limit',
    'the new memory limit may be too low for the data that the server loads at its start',
    'software/redis.md#lower-the-memory-limit',
  ),
  'diff-pods-overlap': mayBeHazard(
    'Two pods on the same data',
    'a new pod starts while the old one still uses the same data',
    `${HAZARDS}#a-database-in-a-deployment`,
  ),

  // PVCs and other objects that pods need
  'diff-claim': mayBeHazard('Immutable field of a PVC', 'an immutable field of a PVC changes', IMMUTABLE),
  'diff-claim-removed': mayBeHazard(
    'Removed PVC',
    'a PVC is renamed or removed, or loses the object that applies it',
    `${HAZARDS}#applications-and-flux-kustomizations`,
  ),
  'diff-claim-exists': mayBeHazard(
    'PVC that is not filled',
    'a PVC that should be filled from a snapshot, a backup or another server already exists',
    `${REFERENCE}#going-back-and-trying-again`,
  ),
  'diff-claim-reused': other(
    'PVC with old data',
    'a pod may start with the old data of a PVC that was left behind',
    `${REFERENCE}#going-back-and-trying-again`,
  ),
  'diff-claim-size': other('Size of a PVC', 'a PVC requests another size', 'guides/growing-a-volume.md'),
  'diff-claim-attributes': other('Attributes of a volume', 'a PVC gets another VolumeAttributesClass', VOLUMES),
  'diff-claim-rendered': other(
    'PVC that enters the manifests',
    'a PVC of a StatefulSet enters the manifests, so a tool may prune it later',
    'guides/growing-a-volume.md',
  ),
  'diff-volume-removed': mayBeHazard(
    'Removed PersistentVolume',
    'a PersistentVolume is removed',
    `${VOLUMES}#volumes-made-by-hand`,
  ),
  'diff-namespace-removed': mayBeHazard(
    'Removed Namespace',
    'a Namespace is removed, and its PVCs with it',
    `${CHANGES}#accept-the-removal-of-an-object`,
  ),
  'diff-namespace-unkept': mayBeHazard(
    'Namespace no longer kept',
    'a Namespace loses the annotations that keep it and its PVCs from being deleted',
    `${VOLUMES}#remove-an-app`,
  ),
  'diff-password-regenerated': mayBeHazard(
    'Regenerated password',
    'External Secrets replaces the password of a running server',
    GENERATED_PASSWORDS,
  ),
  'diff-secret-key-missing': mayBeHazard(
    'Key that never comes',
    'pods need a key that External Secrets will not write',
    GENERATED_PASSWORDS,
  ),
  'diff-object-removed': mayBeHazard(
    'Removed dependency',
    'an object that pods still need is removed',
    `${CHANGES}#accept-the-removal-of-an-object`,
  ),

  // Services and NetworkPolicies
  'diff-service-selector': mayBeHazard(
    'Selector of a Service',
    'a Service selects other pods, or none',
    `${CHANGES}#change-a-selector`,
  ),
  'diff-service-type': mayBeHazard(
    'Type of a Service',
    "the type of a Service changes, which can remove the pods' DNS names",
    IMMUTABLE,
  ),
  'diff-service-cluster-ip': mayBeHazard(
    'Cluster IP',
    'the clusterIP of a Service changes, which the API server may reject',
    IMMUTABLE,
  ),
  'diff-service-health-port': mayBeHazard(
    'Health check port',
    'healthCheckNodePort changes, which the API server may reject',
    IMMUTABLE,
  ),
  'diff-service-ip-families': mayBeHazard(
    'IP families',
    'the API server may reject a Service because of its IP families',
    IMMUTABLE,
  ),
  'diff-prune-order': mayBeHazard(
    'Removed governing Service',
    'the Service that gives the pods their DNS names is removed',
    `${CHANGES}#accept-the-removal-of-an-object`,
  ),
  'diff-service-load-balancer-class': other(
    'Class of a load balancer',
    'the API server rejects a new loadBalancerClass',
    IMMUTABLE,
  ),
  'diff-service-none-removed': other(
    'Service that stays headless',
    'clusterIP: None is removed, but the existing Service keeps it',
    APPLY,
  ),
  'diff-service-publish-not-ready': other(
    'DNS names of pods that are not ready',
    'publishNotReadyAddresses changes',
    'guides/identities.md',
  ),
  'diff-service': other(
    'Other field of a Service',
    'a field of a Service changes, which takes effect immediately',
    REPORT,
  ),
  'diff-node-port': other('Node port in use', 'another Service still has this node port', APPLY),
  'diff-client-locked-out': mayBeHazard(
    'Locked-out client',
    'the NetworkPolicies no longer let a client connect to a server whose Service it names',
    `${HAZARDS}#locked-out-clients`,
  ),
  'diff-old-pods-cut-off': mayBeHazard(
    'Old pods without traffic',
    'the old pods lose traffic during the rollout',
    'guides/clients-and-configuration.md#choose-who-may-connect',
  ),

  // PodDisruptionBudgets
  'diff-pdb-removed': mayBeHazard(
    'Removed PodDisruptionBudget',
    'no PodDisruptionBudget protects the pods any longer',
    UPDATES,
  ),
  'diff-pdb-selector': mayBeHazard(
    'Selector of a PodDisruptionBudget',
    'a PodDisruptionBudget no longer selects the running pods',
    UPDATES,
  ),
  'diff-pdb-quorum': mayBeHazard(
    'Too many evictions',
    'the PodDisruptionBudget allows so many evictions that the quorum is lost',
    UPDATES,
  ),
  'diff-pdb-mutable': other(
    'Other field of a PodDisruptionBudget',
    'a PodDisruptionBudget changes, which applies from the next eviction on',
    UPDATES,
  ),

  // What an apply does
  'diff-merge-key': mayBeHazard(
    'Entries with the same key',
    'an apply cannot tell two entries of this list apart',
    APPLY,
  ),
  'diff-account-stays': mayBeHazard(
    'ServiceAccount that stays',
    'the pods keep a ServiceAccount that is removed from the manifests',
    APPLY,
  ),
  'diff-field-stays': mayBeHazard('Field that stays', 'the existing object keeps the old value of this field', APPLY),
  'diff-strategy': other(
    'Strategy with leftover options',
    'the API server does not allow rollingUpdate with the new strategy',
    APPLY,
  ),
  'diff-volume-source': mayBeHazard(
    'Volume with two sources',
    'the volume keeps its default emptyDir beside the new source',
    APPLY,
  ),
  'diff-immutable': other(
    'Immutable object or field',
    'the API server rejects a change to an immutable object or field',
    IMMUTABLE,
  ),
  'diff-immutable-encrypted': other(
    'Encrypted immutable value',
    'an encrypted value of an immutable object may change',
    IMMUTABLE,
  ),
  'diff-job-exists': other(
    'Changed Job',
    'the API server rejects the changed Job until the old one has been deleted',
    `${REFERENCE}#run-a-changed-job`,
  ),
  'diff-not-updated': other(
    'Object that is not updated',
    'an immutable object or field changes, but the old object stays in place',
    RECREATED,
  ),
  'diff-recreated': other(
    'Recreated object',
    'an immutable object or field changes, so the object is deleted and created again',
    RECREATED,
  ),
  'diff-old-invalid': other(
    'Repaired object',
    'the old object lacks a required field, so the API server has probably never accepted it',
    IMMUTABLE,
  ),

  // Server classes, operators and charts
  'diff-rollback': mayBeHazard('Rollback', 'the data is replaced with a backup', 'guides/recovery.md#roll-back'),
  'diff-database-removed': mayBeHazard(
    'Removed database',
    'a database is no longer deployed, or no longer keeps its data on a PVC',
    `${HAZARDS}#operators-and-charts`,
  ),
  'diff-database-added': other('Added database or rights', 'a Job sets up databases or changes rights', DATABASES),
  'diff-init-scripts': other(
    'Init scripts',
    'the init scripts change, but they only run on an empty volume',
    DATABASES,
  ),
  'diff-backups-moved': other('Moved backups', 'the backups go to another place', BACKUPS),
  'diff-backups-removed': other('Removed backups', 'the server is no longer backed up', BACKUPS),
  'diff-backups-suspended': other('Suspended backups', 'the backups are suspended', BACKUPS),
  'diff-restore-not-loaded': other(
    'Backup that is not loaded',
    'the backup to restore is not loaded into a server that has data',
    'guides/backups.md#if-the-server-has-started-empty',
  ),

  // The cluster's DNS
  'diff-dns-block-removed': mayBeHazard(
    'Removed server block',
    "a server block is removed from the Corefile of the cluster's DNS",
    DNS,
  ),
  'diff-dns-key-removed': mayBeHazard(
    'Removed key of someone else',
    "the apply removes what someone else has added to the cluster's DNS",
    DNS,
  ),
  'diff-dns-removed': mayBeHazard(
    'Removed DNS configuration',
    "an object of the cluster's DNS is removed from the manifests",
    DNS,
  ),
  'diff-dns-invalid': mayBeHazard('Invalid Corefile', 'CoreDNS rejects the new Corefile', DNS),
  'diff-dns-cache': other(
    'Caching of names',
    'only comments, spacing or the caching of names in the cluster change',
    DNS,
  ),

  // Any object
  'diff-new-error': mayBeHazard(
    'New error of check',
    'check finds a new error, or a new reason why a pod cannot start',
    'guides/checking.md',
  ),
  'diff-unknown-field': mayBeHazard(
    'Unknown field',
    'the API server does not know this field, so kubectl refuses it and other tools may drop it',
    'rules/unknown-field.md',
  ),
  'diff-build-broken': mayBeHazard(
    'Broken kustomization',
    'Kustomize can no longer build a kustomization',
    'reference/kustomize.md#if-a-build-fails',
  ),
  'diff-added': other('Added object', 'the object is new', REPORT),
  'diff-removed': other('Removed object', 'the object is removed from the manifests', REPORT),
  'diff-renamed': other('Renamed object', 'the object is renamed together with its StatefulSet', REPORT),
  'diff-metadata': other(
    'Labels and annotations',
    'labels or annotations change',
    `${REFERENCE}#what-is-known-to-be-harmless`,
  ),
  'diff-not-rendered': other(
    'Object that is only in the cluster',
    'the object exists in the cluster, but not in the new manifests',
    `${CHANGES}#compare-with-your-cluster`,
  ),
  'diff-duplicate': other(
    'Duplicate object',
    'the new manifests contain the object more than once',
    `${REFERENCE}#objects-that-are-in-several-files`,
  ),
} satisfies Record<string, CatalogueEntry>;

export type DiffId = keyof typeof CATALOGUE;

/** The ids that can be hazards. The manual's table of hazards lists exactly these. */
export type HazardId = { [Id in DiffId]: (typeof CATALOGUE)[Id] extends { isHazard: true } ? Id : never }[DiffId];

export function isDiffId(id: string): id is DiffId {
  return Object.hasOwn(CATALOGUE, id);
}

/** The suffix that turns an id into that of one acceptance. */
const HASH = /-[0-9a-f]{8}$/;

/** The id in a name such as `diff-data-moved-9134e5d4`; undefined if `diff` has no such id. */
export function diffIdIn(name: string): DiffId | undefined {
  const id = name.replace(HASH, '');
  return isDiffId(id) ? id : undefined;
}
