/**
 * A custom rule that checks manifests together with the built-in rules.
 *
 * Export one or more rules from a file, and list that file under `rules` in `.cdk8s-stateful.yaml` or in the props of a
 * `ManifestChecker`.
 *
 * @jsii ignore
 */
export interface ManifestRule {
  /**
   * Your organization and a name, for example `acme/storage-class`. IDs without `/` are reserved for built-in rules.
   */
  readonly id: string;
  readonly severity: 'error' | 'warning' | 'info';
  /** What must be true, in one sentence. */
  readonly title: string;
  /**
   * Explanation in Markdown, which `check --explain` prints: why the rule exists, and what to write.
   *
   * @default - only the title
   */
  readonly help?: string;
  /**
   * Where the rule comes from, such as a decision or a policy.
   *
   * @default - the file that exports the rule
   */
  readonly source?: string;
  /**
   * URL of the rule's documentation.
   *
   * @default - none
   */
  readonly docsUrl?: string;
  /**
   * Whether your cluster rejects such a manifest in this minor version, for example because of an admission policy.
   *
   * Findings about rejected manifests cannot be acknowledged.
   *
   * @default - every finding can be acknowledged
   */
  readonly rejected?: (minor: number) => boolean;
  /** Called for every StatefulSet. */
  readonly set?: (set: StatefulSetView, report: (problem: ManifestProblem) => void, target: ManifestTarget) => void;
  /** Called once, with every object. */
  readonly all?: (all: ManifestObjects, report: (problem: ManifestProblem) => void, target: ManifestTarget) => void;
}

/**
 * A problem that your rule reports.
 *
 * @jsii ignore
 */
export interface ManifestProblem {
  /** The object with the problem, as it was passed to the rule. */
  readonly object: any;
  /** Path of the field, as keys and indices, for example `['spec', 'replicas']`. */
  readonly path: ReadonlyArray<string | number>;
  /** What is wrong and, after a semicolon, what breaks. */
  readonly message: string;
  /** What to write instead. */
  readonly fix: string;
  /**
   * The severity of this problem.
   *
   * @default - the severity of the rule
   */
  readonly severity?: 'error' | 'warning' | 'info';
}

/**
 * The cluster that the manifests are for.
 *
 * @jsii ignore
 */
export interface ManifestTarget {
  /** Minor version of Kubernetes 1.x. */
  readonly minor: number;
  /** For example `cluster.local`. */
  readonly clusterDomain: string;
}

/**
 * A StatefulSet with the objects that belong to it.
 *
 * Fields that are missing from the manifest are empty. Any field inside `object`, `spec`, `pod` and `container` can be
 * missing.
 *
 * @jsii ignore
 */
export interface StatefulSetView {
  /** The whole manifest. */
  readonly object: any;
  readonly name: string;
  readonly namespace: string;
  /** `metadata.labels`. */
  readonly labels: Readonly<Record<string, unknown>>;
  /** `metadata.annotations`. */
  readonly annotations: Readonly<Record<string, unknown>>;
  /** `spec`. */
  readonly spec: any;
  /** `spec.template.spec`. */
  readonly pod: any;
  /** Main containers first, then init containers, each with its path. */
  readonly containers: ReadonlyArray<{
    readonly container: any;
    readonly path: ReadonlyArray<string | number>;
    readonly init: boolean;
  }>;
  /** `spec.volumeClaimTemplates`. */
  readonly claims: readonly any[];
  /** Number of pods. This is 1 if the manifest does not set it, or the minimum if the StatefulSet has an autoscaler. */
  readonly replicas: number;
  /** The Service that `serviceName` refers to, if it is in the manifests. */
  readonly service: any;
  /** Every Service that selects the pods. */
  readonly services: readonly any[];
  /** Every PodDisruptionBudget that selects the pods. */
  readonly budgets: readonly any[];
  /** The HorizontalPodAutoscaler of the StatefulSet, if it is in the manifests. */
  readonly autoscaler: any;
}

/**
 * All objects that are checked together.
 *
 * @jsii ignore
 */
export interface ManifestObjects {
  readonly objects: readonly any[];
  readonly sets: readonly StatefulSetView[];
  /**
   * Returns the objects of a kind, such as `Service`.
   *
   * For a custom kind that has the same name as a built-in one, append its API group: `Service.serving.knative.dev`.
   */
  ofKind(kind: string): readonly any[];
  /** Returns the object with that kind, namespace and name, if it is in the manifests. */
  find(kind: string, namespace: string, name: string): any;
}
