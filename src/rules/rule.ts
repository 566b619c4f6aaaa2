import type { Constraint } from './fields/constraint';
import type { ShapeMismatch } from './fields/walk';
import type { Platform } from '../model/objects/completion/platform';
import type { ObjectSet } from '../model/objects/object-set';
import type { SetView } from '../model/objects/set-view';
import type { Correction } from '../model/values/correction';
import type { FieldPath, Json } from '../model/values/json';
import type { Subjects } from '../model/values/subjects';
import type { Message } from '../text/message';

export type Severity = 'error' | 'warning' | 'info';

/** Ordered from the most to the least severe. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info'];

/**
 * What proves that a problem does harm. Outside our constructs, an error without proof becomes a warning.
 *
 * - `rejected`: the API server rejects the object, its pods or its next release.
 * - `no-start`: a pod cannot start, or never becomes ready.
 * - `data-loss`: data is lost.
 * - `blocked-drain`: a node drain hangs.
 * - `in-use`: the input shows something that uses what is broken. What we know about an image counts as input.
 * - `none`: the harm rests on an assumption.
 */
export type Proof = 'rejected' | 'no-start' | 'data-loss' | 'blocked-drain' | 'in-use' | 'none';

/** One problem, before it becomes a finding. */
export interface Problem {
  readonly object: Json;
  readonly path: FieldPath;
  /** The word within the field's value that the problem is about, to locate it in a multi-line string. */
  readonly word?: string;
  /** What was given and what breaks at run time: `explained(what, why)`. */
  readonly message: Message;
  /** What to write instead. */
  readonly fix: string;
  /** The fix as data, if it changes one line. */
  readonly correction?: Correction;
  readonly subjects?: Subjects;
  /** The environment variable that the fix changes, if `object` and `path` do not lead to its value. */
  readonly variable?: string;
  /** The position inside the field's value with which the message begins. A report shows it even if it hides values. */
  readonly place?: string;
  /** Overrides the rule's severity for this problem. */
  readonly severity?: Severity;
  /** Overrides the rule's proof for this problem. */
  readonly proof?: Proof;
  /** Whether this problem keeps a pod down, in a rule with `failsStart`. The default is true, except for an info. */
  readonly failsStart?: boolean;
  /** Overrides the rule's `rejected` for this problem. Set it to true only for input that a real API server of the target version has refused. */
  readonly rejected?: boolean;
  /** Whether the API server rejects the pods or PVCs that the controller creates, even if it accepts the StatefulSet. */
  readonly rejectsPods?: boolean;
  /**
   * Whether the problem is a missing object that may exist in the cluster. That is a warning, or an error with `closedWorld`. Replaces
   * `severity`.
   */
  readonly outside?: boolean;
  /**
   * A short name of the subject, for usually harmless problems that occur many times in a run. Only the first is reported, with the
   * names of the others.
   */
  readonly oneOf?: string;
  /**
   * The StatefulSet that the problem is about, if that is not `object`: its annotations can acknowledge it. A rule's `set` function
   * need not pass it.
   */
  readonly set?: SetView;
  /** Whether the problem is a token, which may get its value after a synth. */
  readonly isToken?: boolean;
  /** Whether the value has the wrong type, so that nothing below it can be read either. */
  readonly unreadable?: boolean;
  /** A second object that causes the problem together with `object`. The finding names both declarations. */
  readonly related?: Json;
}

/** The target that manifests are checked for. */
export interface Target {
  /** Minor version of Kubernetes 1.x. */
  readonly minor: number;
  /**
   * Older minor versions to check as well, oldest first, if the user stated no version.
   *
   * @default - none
   */
  readonly older?: readonly number[];
  /** Cluster domain, for example `cluster.local`. */
  readonly clusterDomain: string;
  /**
   * Whether every object that the workloads need is among those that are checked.
   *
   * @default false
   */
  readonly closedWorld?: boolean;
  /**
   * The distribution that the user has stated.
   *
   * @default - the one that the manifests show
   */
  readonly platform?: Platform;
}

export type Report = (problem: Problem) => void;

/** A check of manifests. A rule has no side effects, takes linear time, and reports nothing for valid objects. */
export interface Rule {
  readonly id: string;
  readonly severity: Severity;
  /**
   * What proves the errors of the rule.
   *
   * @default - `rejected` for a constraint and for what an API server rejects, and otherwise `none`
   */
  readonly proof?: Proof;
  /**
   * The harm for which `diff` stops a change that brings a new warning of this rule, as it does for a new error.
   *
   * @default false
   */
  readonly stopsChange?: Extract<Proof, 'no-start' | 'data-loss' | 'rejected'> | false;
  /**
   * Whether the rule says that a pod does not start or become ready, and the fix may change the pod template. The runner
   * then adds that a failing pod has to be deleted.
   *
   * @default - whether `proof` or `stopsChange` is `no-start`
   */
  readonly failsStart?: boolean;
  /** One sentence that is true of valid manifests. */
  readonly title: string;
  /** Source line, issue or run that backs the claim. */
  readonly source: string;
  /**
   * The URL of the rule's page.
   *
   * @default - the page in docs/rules, or none for a custom rule
   */
  readonly docsUrl?: string;
  /** Whether the API server of this minor version rejects a violation at apply: then nothing can acknowledge it. */
  readonly rejected?: (minor: number) => boolean;
  /** Rows that each constrain one field. A rule has these, or `mismatch`, or is a relation with `set` and `all`. */
  readonly constraints?: readonly Constraint[];
  /** Describes a value that does not fit its shape in `fields/`; undefined if this rule does not cover it. */
  readonly mismatch?: (mismatch: ShapeMismatch, object: Json, minor: number, all: ObjectSet) => Problem | undefined;
  /**
   * Fields that a relation draws its conclusion from, written like the `field` of a row. Where a constraint has refused one of them,
   * its value is unknown, and the relation has no verdict on that set or object.
   *
   * @default - only the field that it reports
   */
  readonly dependsOn?: readonly string[];
  /** Whether a fix changes a setting to a value that is right only for this container, although others may share it. */
  readonly changesSettings?: boolean;
  /** Called once for every StatefulSet. */
  readonly set?: (set: SetView, report: Report, target: Target) => void;
  /** Called once, for rules that compare StatefulSets or start from other objects. */
  readonly all?: (all: ObjectSet, report: Report, target: Target) => void;
}

/** Whether a rule is checked in the walk over the fields, which runs before the relations. */
export const isConstraint = (rule: Rule) => rule.constraints !== undefined || rule.mismatch !== undefined;

/** A value for `Rule.rejected`: every known version of the API server rejects the mistake. */
export const ALWAYS = () => true;

/** A value for `Rule.rejected`: the API server rejects the mistake from this minor version on. */
export const since = (minor: number) => (actual: number) => actual >= minor;

/** Whether this is the id of a custom rule. Those have an organisation as prefix, so they never collide with ours. */
export const isForeign = (id: string) => id.includes('/');

/** Reported for an acknowledgement that cannot take effect. */
export const ACKNOWLEDGEMENT = 'acknowledgement';

/** Ids of findings about a declaration, which cannot be detected in its manifests. */
export const RANGE_UNSTATED = 'bootstrap-range-unstated';
export const AUTOSCALER_DERIVED = 'autoscaler-derived';
export const AUTOSCALER_MISSING = 'autoscaler-missing';
export const PEER_SERVICES_UNUSED = 'peer-services-unused';
/** Reported for containers with the defaults of cdk8s-plus; it can be acknowledged if the values are intended. */
export const PLUS_DEFAULTS = 'plus-defaults';

/** The ServiceAccount of the pods has a role, but our default leaves them without a token. */
export const TOKEN_NOT_MOUNTED = 'token-not-mounted';

/** A container runs as root, and our default has dropped all its capabilities. */
export const ROOT_WITHOUT_CAPABILITIES = 'root-without-capabilities';

/** A prop or an option has no effect. */
export const PROP_IGNORED = 'prop-ignored';

/** A `Disruption` holds for `autoscale.min` pods, but not for more. */
export const AUTOSCALER_BUDGET = 'autoscaler-budget';

/** Reported for labels, annotations and variables without a value. */
export const ENTRY_WITHOUT_VALUE = 'entry-without-value';

/** The `selector` of a client Service has no label that only its workload has. */
export const CLIENT_SELECTOR_REPLACED = 'client-selector-replaced';

/** An entry of `clientGroups` has no `ports`, which JavaScript allows. */
export const CLIENT_GROUP_PORTS = 'client-group-ports';

/** A ConfigMap or Secret that a Job of `addJob()` reads has to be applied after that Job. */
export const JOB_BEFORE_SOURCE = 'job-before-source';

/** The result of `self()` is in a place where the kubelet does not expand it. */
export const SELF_UNEXPANDED = 'self-unexpanded';
/** `addPodFile()` has an override for a pod that does not exist. */
export const POD_FILE_UNUSED = 'pod-file-unused';
/** A template of `addPodFile()` has a mistyped placeholder. */
export const POD_FILE_PLACEHOLDER = 'pod-file-placeholder';
/** A template of `addPodFile()` has a placeholder that is an ordinary word, which may be meant for its program. */
export const POD_FILE_LITERALS = 'pod-file-literals';
/** The ConfigMap of `addPodFile()` is too large. */
export const POD_FILES_SIZE = 'pod-files-size';

/** The result of `selfShell()` is in a place where no shell expands it. */
export const SELF_SHELL_UNEXPANDED = 'self-shell-unexpanded';

/** A field of `podMetadata` that is not rendered. */
export const POD_METADATA_IGNORED = 'pod-metadata-ignored';

/** A placeholder in the source of a claim template, where nothing fills it in. */
export const SOURCE_PLACEHOLDER = 'claim-source-placeholder';

/** `growTo` renders PVCs for pods that an autoscaler may never start. */
export const GROWTH_AUTOSCALED = 'claim-growth-autoscaled';

/** A NetworkPolicy lacks `mesh`, although its pods ask for the proxy of Linkerd. */
export const MESH_UNSTATED = 'mesh-unstated';

/** A Namespace or a PVC with the data of a workload lacks the annotations that keep it. */
export const KEEP_MISSING = 'keep-missing';
/** A Namespace is kept, although its workloads delete their PVCs. */
export const KEEP_DISPOSABLE = 'keep-disposable';

/** Nothing says who may connect to a load balancer. */
export const SERVICE_PUBLIC = 'service-public';

/** A JSON patch has moved a workload out of the zones of a `CoreDnsPatch`. */
export const DNS_ZONE_MISSED = 'dns-zone-missed';

/** A default pod label alone puts the pods under a NetworkPolicy. */
export const DEFAULTS_POLICY = 'defaults-policy-selects';

/** Ids for declarations of a server class that Kubernetes accepts but that do not work. */
export const METRICS_BLOCKED = 'server-metrics-blocked';
export const PEER_PORT_OPEN = 'server-peer-port-open';
export const PORT_OPEN = 'server-port-open';
export const EGRESS_BLOCKED = 'server-egress-blocked';
export const IMAGE_MISMATCH = 'server-image-mismatch';
export const IMAGE_NOT_FOUND = 'server-image-not-found';
export const IMAGE_DISTRIBUTION = 'server-image-distribution';
export const IMAGE_LIMITED = 'server-image-limited';
export const VERSION_UNTESTED = 'server-version-untested';
export const CLIENT_ADMINISTRATOR = 'server-client-administrator';
export const CLIENT_UNVERIFIED = 'server-client-unverified';
export const CLIENT_VARIABLE = 'server-client-variable';
export const CLIENT_PASSWORD = 'server-client-password';
export const CLIENT_PULL_SECRET = 'server-client-pull-secret';
export const CLIENT_SHARED = 'server-client-shared';
export const DISRUPTION_TWICE = 'server-disruption-twice';
export const TOKEN_UNUSABLE = 'server-token-unusable';
export const COPY_DATABASE = 'server-copy-database';
export const COPY_VERSION = 'server-copy-version';
export const NAMESPACE_MISSING = 'server-namespace-missing';
export const VOLUME_MISSING = 'server-volume-missing';
export const SETTING_INVALID = 'server-setting-invalid';
export const SETTING_OVERRIDES = 'server-setting-overrides';
export const BACKUP_UNTESTED = 'server-backup-untested';
/** No finding has this id. Acknowledging it lets the Job of a backup with empty tables succeed. */
export const BACKUP_EMPTY_TABLES = 'server-backup-empty-tables';
/** No finding has this id either. Acknowledging it lets a backup or a copy of MySQL or MariaDB change values. */
export const BACKUP_CHANGED_VALUES = 'server-backup-changed-values';
export const BACKUP_MEMORY = 'server-backup-memory';
export const MEMORY_LIMIT = 'server-memory-limit';
export const WAL_SIZE = 'server-wal-size';
export const BINARY_LOGS_KEPT = 'server-binary-logs-kept';
export const STARTS_EMPTY = 'server-starts-empty';
export const BUCKET_IDENTITY_SHARED = 'server-bucket-identity-shared';
export const SCRIPT_LINE_ENDINGS = 'server-script-line-endings';
export const CONFIG_MAP_SIZE = 'server-config-map-size';

/** Ids that can be acknowledged although they are not manifest rules. */
export const OF_DECLARATIONS: readonly string[] = [
  RANGE_UNSTATED,
  AUTOSCALER_DERIVED,
  AUTOSCALER_MISSING,
  PEER_SERVICES_UNUSED,
  PLUS_DEFAULTS,
  TOKEN_NOT_MOUNTED,
  ROOT_WITHOUT_CAPABILITIES,
  ENTRY_WITHOUT_VALUE,
  CLIENT_SELECTOR_REPLACED,
  CLIENT_GROUP_PORTS,
  MESH_UNSTATED,
  KEEP_MISSING,
  KEEP_DISPOSABLE,
  SERVICE_PUBLIC,
  JOB_BEFORE_SOURCE,
  SELF_SHELL_UNEXPANDED,
  SELF_UNEXPANDED,
  POD_FILE_UNUSED,
  POD_FILE_PLACEHOLDER,
  POD_FILE_LITERALS,
  POD_FILES_SIZE,
  POD_METADATA_IGNORED,
  PROP_IGNORED,
  AUTOSCALER_BUDGET,
  SOURCE_PLACEHOLDER,
  GROWTH_AUTOSCALED,
  METRICS_BLOCKED,
  PEER_PORT_OPEN,
  PORT_OPEN,
  EGRESS_BLOCKED,
  IMAGE_MISMATCH,
  IMAGE_NOT_FOUND,
  IMAGE_DISTRIBUTION,
  IMAGE_LIMITED,
  VERSION_UNTESTED,
  CLIENT_ADMINISTRATOR,
  CLIENT_UNVERIFIED,
  CLIENT_VARIABLE,
  CLIENT_PASSWORD,
  CLIENT_PULL_SECRET,
  CLIENT_SHARED,
  DISRUPTION_TWICE,
  TOKEN_UNUSABLE,
  DEFAULTS_POLICY,
  DNS_ZONE_MISSED,
  COPY_DATABASE,
  COPY_VERSION,
  NAMESPACE_MISSING,
  VOLUME_MISSING,
  SETTING_INVALID,
  SETTING_OVERRIDES,
  SCRIPT_LINE_ENDINGS,
  CONFIG_MAP_SIZE,
  BACKUP_UNTESTED,
  BACKUP_EMPTY_TABLES,
  BACKUP_CHANGED_VALUES,
  BACKUP_MEMORY,
  MEMORY_LIMIT,
  WAL_SIZE,
  BINARY_LOGS_KEPT,
  STARTS_EMPTY,
  BUCKET_IDENTITY_SHARED,
];
