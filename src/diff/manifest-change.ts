/** A changed field, and its effect on the running pods. */
export interface ManifestChange {
  /** ID of the kind of change, for example `diff-service-name`. */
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
   * - `hazard`: data, pod names or a quorum are at risk.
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
   * New value, with `[hidden]` in place of each secret. If only a secret changes, this equals the old value.
   *
   * @default - the field is removed
   */
  readonly to?: any;
  /** What the change does. For a rejected change, this is the error message of the API server. */
  readonly message: string;
  /**
   * The simplest way around a change that the API server rejects.
   *
   * @default - the change is not rejected, or the message says what to do
   */
  readonly fix?: string;
  /**
   * The manual steps that make the change without losing data, as commands in order. Empty if there are no known steps.
   *
   * If other hazards must be settled first, the list begins with a shell comment that names them.
   */
  readonly procedure: string[];
  /**
   * The reason that was given when this hazard or rejection was accepted.
   *
   * @default - the change has not been accepted
   */
  readonly accepted?: string;
  /**
   * The line to add to the object's `metadata.annotations` to accept this hazard.
   *
   * Accept a rejected change only if the cluster already has the new value, because the old one was never applied.
   *
   * @default - the change cannot be accepted, is already accepted, or belongs to an object that is no longer rendered
   */
  readonly acceptAnnotation?: string;
  /**
   * Line number of the field in its file, starting at 1.
   *
   * @default - the object was not read from a file or a YAML string
   */
  readonly line?: number;
  /**
   * Column number of the field, starting at 1.
   *
   * @default - the object was not read from a file or a YAML string
   */
  readonly column?: number;
}

/** Which pods of a changed StatefulSet restart, and in which order. */
export interface RestartForecast {
  /** Namespace of the StatefulSet. Empty if the manifest has none. */
  readonly namespace: string;
  /** Name of the StatefulSet. */
  readonly name: string;
  /**
   * Ordinals of the pods in the order in which they restart, for example `2, 1, 0`.
   *
   * Pods that restart together are joined by `+`. The value is `none` if no pod restarts.
   */
  readonly restarts: string;
  /**
   * Pods that a partition or `OnDelete` no longer holds back, in the same format as `restarts`.
   *
   * They restart if they still run an earlier pod template.
   *
   * @default - there are none
   */
  readonly mayRestart?: string;
  /**
   * Whether the update strategy `Recreate` stops several pods together, so that none of them serves for a while.
   *
   * @default false
   */
  readonly allAtOnce?: boolean;
}

/** What an update does to the running StatefulSets. */
export interface ManifestComparison {
  /** All changed fields of the StatefulSets and their Services, PVCs and PodDisruptionBudgets. */
  readonly changes: ManifestChange[];
  /** The restarts of each changed StatefulSet. */
  readonly forecasts: RestartForecast[];
  /** Notes about the comparison itself, for example that manifests are incomplete or that some objects were not compared. */
  readonly notices: string[];
  /**
   * Changes that you should review, because they are neither known hazards nor known to be harmless.
   *
   * Each entry names the StatefulSet, the field or key, and what could go wrong.
   *
   * @default - there are none
   */
  readonly notJudged?: string[];
}
