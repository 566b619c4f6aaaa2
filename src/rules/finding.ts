/** A problem that a rule found in a manifest. */
export interface Finding {
  /** ID of the rule, for example `sts-name-max-52`. */
  readonly ruleId: string;
  /** Severity: `error`, `warning` or `info`. */
  readonly severity: string;
  /** What is wrong, and what breaks. */
  readonly message: string;
  /** What to write instead. */
  readonly fix: string;
  /** API version of the object, for example `apps/v1`. */
  readonly apiVersion: string;
  /** Kind of the object, for example `StatefulSet`. */
  readonly kind: string;
  /** Namespace of the object. Empty if the manifest has none. */
  readonly namespace: string;
  /** Name of the object. */
  readonly name: string;
  /** Path of the field, for example `spec.template.spec.containers[0].image`. */
  readonly path: string;
  /**
   * Whether you can accept the finding with a reason. False if the API server of your Kubernetes version rejects the object.
   */
  readonly acknowledgeable: boolean;
  /**
   * Path of the construct that created the object.
   *
   * @default - the object was not created by a construct
   */
  readonly constructPath?: string;
  /**
   * The file that contains the object, with the path that you passed. `-` stands for standard input.
   *
   * @default - the object was not read from a file or a YAML string
   */
  readonly file?: string;
  /**
   * Line number of the field in the file, starting at 1. If the field is missing, this is the line of its parent.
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
  /**
   * URL of the rule's documentation, which includes examples.
   *
   * @default - the finding is about your code and not about a manifest
   */
  readonly docsUrl?: string;
}
