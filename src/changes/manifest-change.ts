/** A changed field, and its effect on the running pods. */
export interface ManifestChange {
  /** Id of the kind of change, for example `diff-service-name`. */
  readonly ruleId: string;
  /** Severity: `error`, `warning` or `info`. */
  readonly severity: string;
  /**
   * Effect of the change, one of the following.
   *
   * - `none`: nothing happens to the running pods;
   * - `in-place`: it takes effect without a restart;
   * - `rolling-restart`: pods are replaced;
   * - `rejected`: the API server rejects it;
   * - `hazard`: data, names of members or their majority are at risk.
   */
  readonly effect: string;
  /** Kind of the object, for example `StatefulSet`. */
  readonly kind: string;
  /** Namespace of the object. Empty if the manifest has none. */
  readonly namespace: string;
  /** Name of the object. */
  readonly name: string;
  /** Path of the field in the new manifest. Empty for the whole object. */
  readonly path: string;
  /**
   * Old value, with `[hidden]` in place of each secret.
   *
   * @default - the field was not set and has no default
   */
  readonly from?: any;
  /**
   * New value, with `[hidden]` in place of each secret. If only a secret changes, it equals the old one.
   *
   * @default - the field is removed
   */
  readonly to?: any;
  /** What the change does. If it is rejected, the message of the API server. */
  readonly message: string;
  /** Commands that make the change and keep the data, in order. Empty if none is known. */
  readonly procedure: string[];
  /**
   * Reason with which somebody has accepted this hazard.
   *
   * @default - it is no hazard, or not accepted
   */
  readonly accepted?: string;
  /**
   * Line for `metadata.annotations` of the object that accepts this hazard.
   *
   * @default - it is no hazard, is accepted already, or its object is no longer rendered
   */
  readonly acceptAnnotation?: string;
  /**
   * Line of the field in its file, from 1 on.
   *
   * @default - the object was not read from a file or text
   */
  readonly line?: number;
  /**
   * Column of the field in its line, from 1 on.
   *
   * @default - the object was not read from a file or text
   */
  readonly column?: number;
}

/** Which pods of a changed set restart, and in which order. */
export interface RestartForecast {
  /** Namespace of the set. Empty if the manifest has none. */
  readonly namespace: string;
  /** Name of the set. */
  readonly name: string;
  /** Numbers of the pods in the order of their restart, for example `2, 1, 0`. Pods that restart together are joined by `+`. `none` if no pod restarts. */
  readonly restarts: string;
  /**
   * Pods that a partition or `OnDelete` no longer holds, in the same form. They restart if they still run an earlier template.
   *
   * @default - there are none
   */
  readonly mayRestart?: string;
}

/** What an update does to the running sets. */
export interface ManifestComparison {
  /** All changed fields of StatefulSets and their Services, claims and disruption budgets. */
  readonly changes: ManifestChange[];
  /** The restarts of each changed set. */
  readonly forecasts: RestartForecast[];
  /** Notes about the comparison itself, for example that manifests are incomplete or that some objects were not compared. */
  readonly notices: string[];
  /**
   * Changes to review, which are neither known hazards nor known to be harmless. Each names its set, the field or key, and what could go wrong.
   *
   * @default - there are none
   */
  readonly notJudged?: string[];
}
