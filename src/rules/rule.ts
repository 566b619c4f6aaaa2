import type { Constraint } from './fields/constraint';
import type { Misfit } from './fields/walk';
import type { ObjectSet } from './objects/object-set';
import type { SetView } from './objects/set-view';
import type { FieldPath, Json } from './values/json';

export type { FieldPath, Json };

export type Severity = 'error' | 'warning' | 'info';

/** The worst first. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info'];

/** One problem, before it becomes a finding. */
export interface Problem {
  readonly object: Json;
  readonly path: FieldPath;
  /** The name in the text of the field that the problem is about: a text may have many lines. */
  readonly word?: string;
  /** What was given and what breaks at run time. */
  readonly message: string;
  /** What to write instead. */
  readonly fix: string;
  /** Overrides the rule's severity for this problem. */
  readonly severity?: Severity;
  /**
   * True or false where the API server's verdict differs from the rule's own `rejected` for this problem.
   * Say true only of text that a real server of the target version has refused.
   */
  readonly rejected?: boolean;
  /**
   * Whether the problem is that an object is missing which may be in the cluster all the same: a warning, and an error
   * in a closed world. Takes the place of `severity`.
   */
  readonly outside?: boolean;
  /**
   * What the problem is about, in a word, where a run tells the same of many things that are all right as a rule: the first
   * is told, and names the others.
   */
  readonly oneOf?: string;
  /**
   * The StatefulSet that the problem is about, where `object` is another one: its annotations can acknowledge it.
   * Rules of the `set` form need not say it.
   */
  readonly set?: SetView;
  /** Whether the value has the wrong type, so that nothing below it can be read either. */
  readonly unreadable?: boolean;
  /** Another object that is as much to blame, so that both declarations can be named. */
  readonly related?: Json;
}

/** The target that manifests are checked for. */
export interface Target {
  /** Minor version of Kubernetes 1.x. */
  readonly minor: number;
  /**
   * Older minor versions that are judged for beside it, the oldest first, where nobody said a version.
   *
   * @default - none
   */
  readonly older?: readonly number[];
  /** Cluster domain, for example `cluster.local`. */
  readonly clusterDomain: string;
  /**
   * Whether every object that the workloads need is among those that are judged.
   *
   * @default false
   */
  readonly closedWorld?: boolean;
}

export type Report = (problem: Problem) => void;

/** An invariant of rendered manifests: pure, linear in what it reads, silent when all is well. */
export interface Rule {
  readonly id: string;
  readonly severity: Severity;
  /**
   * `set` where it is enough to see one StatefulSet with what belongs to it: what selects its pods, what names it, what it
   * names, and other sets that share any of this. The same for a rule that looks at each object by itself.
   *
   * @default - the rule sees every object, and so can hold sets against each other that have nothing in common
   */
  readonly scope?: 'set';
  /** One sentence: the invariant. */
  readonly title: string;
  /** Source line, issue or run that backs the claim. */
  readonly source: string;
  /**
   * Address of its page.
   *
   * @default - the page of that id; none for a rule of somebody else
   */
  readonly docsUrl?: string;
  /** Whether the API server of this minor version rejects a violation at apply: then nothing can acknowledge it. */
  readonly rejected?: (minor: number) => boolean;
  /** Rows that each constrain one field. A rule has these, or `misfit`, or is a relation with `set` and `all`. */
  readonly constraints?: readonly Constraint[];
  /** Words a value that does not fit its shape in `fields/`; undefined where that is not this rule's subject. */
  readonly misfit?: (misfit: Misfit, object: Json, minor: number, all: ObjectSet) => Problem | undefined;
  /**
   * Fields that a relation draws its conclusion from, written like the `field` of a row. Where a constraint has refused one of them,
   * its value is unknown, and the relation has no verdict on that set or object.
   *
   * @default - only the field that it reports
   */
  readonly dependsOn?: readonly string[];
  /** Called once for every StatefulSet. */
  readonly set?: (set: SetView, report: Report, target: Target) => void;
  /** Called once, for rules that start from other objects; with `scope: 'set'` once for every StatefulSet and what belongs to it. */
  readonly all?: (all: ObjectSet, report: Report, target: Target) => void;
}

/** Whether a rule is checked in the walk over the fields, which runs before the relations. */
export const isConstraint = (rule: Rule) => rule.constraints !== undefined || rule.misfit !== undefined;

/** The API server rejects it in every version we know. */
export const ALWAYS = () => true;

/** The API server rejects it from this minor version on. */
export const since = (minor: number) => (actual: number) => actual >= minor;

/** Whether a rule of this id is somebody else's: the name of who wrote it stands in front, so that no rule of ours ever takes it. */
export const isForeign = (id: string) => id.includes('/');

/** Reported where somebody acknowledges what no reason makes work. */
export const ACKNOWLEDGEMENT = 'acknowledgement';

/** Ids of findings about what never reaches a manifest. */
export const RANGE_UNSTATED = 'bootstrap-range-unstated';
export const AUTOSCALER_DERIVED = 'autoscaler-derived';
export const AUTOSCALER_MISSING = 'autoscaler-missing';
export const PEER_SERVICES_UNUSED = 'peer-services-unused';
/** Of containers that carry what cdk8s-plus assumes; acknowledged with a reason where the values are meant. */
export const PLUS_DEFAULTS = 'plus-defaults';

/** Of labels, annotations and variables that are named without a value. */
export const ENTRY_WITHOUT_VALUE = 'entry-without-value';

/** What can be acknowledged and is no rule of manifests. */
export const OF_DECLARATIONS: readonly string[] = [RANGE_UNSTATED, AUTOSCALER_DERIVED, AUTOSCALER_MISSING, PEER_SERVICES_UNUSED, PLUS_DEFAULTS,
  ENTRY_WITHOUT_VALUE];
