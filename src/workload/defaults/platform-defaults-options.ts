import type { Size } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';

/** A toleration, with the fields that it has in a pod spec. */
export interface PodToleration {
  /**
   * The key of the taint.
   *
   * @default - all keys, which requires the operator `Exists`
   */
  readonly key?: string;

  /**
   * `Equal` or `Exists`.
   *
   * @default 'Equal'
   */
  readonly operator?: string;

  /**
   * The value of the taint.
   *
   * @default - none
   */
  readonly value?: string;

  /**
   * `NoSchedule`, `PreferNoSchedule` or `NoExecute`.
   *
   * @default - all effects
   */
  readonly effect?: string;

  /**
   * How long the pod stays on a node that has a `NoExecute` taint.
   *
   * @default - forever
   */
  readonly tolerationSeconds?: number;
}

/** Defaults for the workloads and servers in a scope. See docs/guides/platform-defaults.md. */
export interface PlatformDefaultsOptions {
  /**
   * Labels of every object, and of the Jobs that CronJobs create. They never replace a label that an object has.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of every object, such as an Argo CD sync wave. They never replace an annotation that an object has.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };

  /**
   * Labels of every pod. They never become part of a selector. Changing them restarts the pods.
   *
   * @default - none
   */
  readonly podLabels?: { [key: string]: string };

  /**
   * Annotations of every pod. Changing them restarts the pods.
   *
   * @default - none
   */
  readonly podAnnotations?: { [key: string]: string };

  /**
   * Labels of every volume claim template and PVC.
   *
   * Set them before the first apply: the API server rejects any change to the templates of an existing StatefulSet.
   * The label `app.kubernetes.io/instance` is refused, because it can make Argo CD delete the PVCs.
   *
   * @default - none
   */
  readonly claimLabels?: { [key: string]: string };

  /**
   * The StorageClass of every volume claim template and PVC that names none.
   *
   * Set it before the first apply: the API server rejects it for an existing StatefulSet or PVC.
   *
   * @default - the cluster's default StorageClass
   */
  readonly storageClassName?: string;

  /**
   * A registry mirror for the images that this library chooses, like the `registry` prop of a server.
   *
   * @default - the registries in which the images are published
   */
  readonly registry?: string;

  /**
   * The digest of each image, such as `{ 'docker.io/library/busybox:1.37.0': 'sha256:…' }`.
   *
   * The keys are the names under which the images are published. `ImageList` gives you these names.
   *
   * @default - images are pulled by their tags
   */
  readonly imageDigests?: { [image: string]: string };

  /**
   * Names of Secrets with which every pod pulls its images, in addition to the pod's own.
   *
   * @default - none
   */
  readonly imagePullSecrets?: string[];

  /**
   * Labels that the node of every pod must have. A workload's own `nodeSelector` wins for the keys that it has.
   *
   * @default - none
   */
  readonly nodeSelector?: { [key: string]: string };

  /**
   * Tolerations of every pod. A workload's own toleration wins if it has the same key and effect.
   *
   * @default - none
   */
  readonly tolerations?: PodToleration[];

  /**
   * Name of the PriorityClass of every pod.
   *
   * @default - the default priority of the cluster
   */
  readonly priorityClassName?: string;

  /**
   * Name of the PriorityClass of the pods for backups, trial restores, restores and `addDatabase()`.
   *
   * @default - `priorityClassName`
   */
  readonly helperPriorityClassName?: string;

  /**
   * Requests and limits of the containers that a server class adds besides the server, such as exporters, init
   * containers and the steps of a backup.
   *
   * A memory limit is raised where a container needs more. A dump gets at least the memory limit of the server, and a
   * trial restore keeps the resources of the server.
   *
   * @default - small requests, and no limits
   */
  readonly helperResources?: kplus.ContainerResources;

  /**
   * The `sizeLimit` of every `emptyDir` volume that has none.
   *
   * A volume in which a server class keeps a backup or temporary data gets a larger limit, which is derived from
   * `growTo` or `storage`.
   *
   * @default - no limit
   */
  readonly emptyDirSizeLimit?: Size;

  /**
   * Whether containers get a read-only root file system, and an `emptyDir` volume at `/tmp`.
   *
   * A container that sets `securityContext.readOnlyRootFilesystem` itself is left as it is.
   *
   * @default false
   */
  readonly readOnlyRootFilesystem?: boolean;
}
