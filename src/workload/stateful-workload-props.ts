import { ApiObjectMetadata, Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
/** @ts-ignore: missing before cdk8s-plus-28 2.5. As a doc comment this reaches the declarations, so that apps with older peers compile. */
import type { SeccompProfile } from 'cdk8s-plus-28';
import { BudgetOptions, Disruption, UnhealthyPodEviction } from './budget/disruption';
import { ClaimRetentionOptions } from './claims/claim-template';
import { Members } from './identity/members';
import { PodDefaults } from './pod/pod-defaults';
import { Spread } from './pod/spread';
import type { ServerTraits } from './props/server-traits';
import { HeadlessServiceOptions } from './services/service-options';
import { UpdatePolicy } from './stateful-set/update-policy';
import type { ImageFacts } from '../facts/stated/image-facts';

/** The smallest and the largest number of replicas that an autoscaler may choose. */
export interface ReplicaRange {
  /**
   * Minimum number of pods. PodDisruptionBudgets and peer lists are computed from it.
   *
   * It can be 0 if KEDA scales a workload whose pods are independent. They are then computed for one pod.
   */
  readonly min: number;
  /** Maximum number of pods, an integer of at least `min`. You can get the names of all pods up to this number. */
  readonly max: number;
}

/** The recommended Kubernetes labels (`app.kubernetes.io/…`) for all objects of the workload. */
export interface AppLabels {
  /**
   * Label `app.kubernetes.io/name`. It is part of the selector, so you cannot change it once applied.
   *
   * @default - the name of the StatefulSet
   */
  readonly name?: string;
  /**
   * Label `app.kubernetes.io/instance`. It is part of the selector, so you cannot change it once applied.
   *
   * @default - the name of the StatefulSet
   */
  readonly instance?: string;
  /**
   * Label `app.kubernetes.io/component`, for example `database`.
   *
   * @default - none
   */
  readonly component?: string;
  /**
   * Label `app.kubernetes.io/part-of`: the application that the workload belongs to.
   *
   * @default - none
   */
  readonly partOf?: string;
}

/**
 * Properties for `StatefulWorkload`.
 *
 * Pod properties such as volumes, the ServiceAccount, DNS and host aliases are the same as in cdk8s-plus.
 */
export interface StatefulWorkloadProps extends kplus.AbstractPodProps {
  /**
   * Number of pods (`spec.replicas`). Must be an integer of at least 0.
   *
   * For a single pod, also set `disruption`, because a drain of its node either causes an outage or never finishes.
   *
   * @default 1
   */
  readonly replicas?: number;

  /**
   * Lets an autoscaler choose the number of pods.
   *
   * `spec.replicas` is then omitted, so you must add a HorizontalPodAutoscaler or a ScaledObject of KEDA. Without
   * one, the StatefulSet runs a single pod.
   *
   * @default - a fixed number
   */
  readonly autoscale?: ReplicaRange;

  /**
   * Ordinal of the first pod (`spec.ordinals.start`). Must be at least 0.
   *
   * @default 0
   */
  readonly ordinalsStart?: number;

  /**
   * How the pods work together: as a quorum, as a primary with replicas, as shards, or independently.
   *
   * @default Members.independent()
   */
  readonly members?: Members;

  /**
   * The recommended Kubernetes labels, `app.kubernetes.io/name` and others.
   *
   * @default - name and instance are the name of the StatefulSet
   */
  readonly app?: AppLabels;

  /**
   * Labels for the StatefulSet, its Services and its PodDisruptionBudget, instead of the recommended labels.
   *
   * `metadata.labels` then applies only to the StatefulSet. The pods and the selector are not affected.
   *
   * @default - the labels of `app`, `app.kubernetes.io/managed-by: cdk8s` and `metadata.labels`
   */
  readonly commonLabels?: { [key: string]: string };

  /**
   * Labels that select the pods (`spec.selector.matchLabels`). Set them to adopt an existing StatefulSet. You cannot change them once applied.
   *
   * @default - `app.kubernetes.io/name` and `app.kubernetes.io/instance`
   */
  readonly selector?: { [key: string]: string };

  /**
   * Keeps the immutable fields of a StatefulSet that was deployed with version 0.14.0 or earlier. A new one does not need it.
   *
   * Argo CD 2.x tracks objects by the label `app.kubernetes.io/instance`, which the PVCs get from the selector, and would
   * delete them when the StatefulSet is gone. `true` selects the pods by the label `cdk8s-stateful.dev/set` instead.
   * `false` keeps the label, and does not protect the PVCs. Never add, change or remove this prop once the StatefulSet is
   * deployed: the API server rejects that, and without `true` the Services lose their endpoints.
   *
   * @default - unless you set `selector`, the volume claim templates get annotations by which Argo CD keeps the PVCs
   */
  readonly untracked?: boolean;

  /**
   * Labels and annotations of the pods. Other fields are not rendered; for a name, see `podTemplateName`.
   *
   * @default - the labels of the selector
   */
  readonly podMetadata?: ApiObjectMetadata;

  /**
   * Name in the pod template (`spec.template.metadata.name`).
   *
   * Kubernetes always names the pods after the StatefulSet, but removing this field from an existing StatefulSet
   * restarts them.
   *
   * @default - none
   */
  readonly podTemplateName?: string;

  /**
   * Options of the headless Service, which gives each pod its DNS name.
   *
   * @default - a Service that has the name of the StatefulSet and exposes every container port
   */
  readonly headlessService?: HeadlessServiceOptions;

  /**
   * Whether pods start one after another, each once the previous one is ready (`OrderedReady`), or all at once (`Parallel`). You cannot change
   * it once applied.
   *
   * @default - `Parallel` with `bootstrapTogether`, otherwise `OrderedReady`
   */
  readonly podManagementPolicy?: kplus.PodManagementPolicy;

  /**
   * How pods are replaced when their template changes.
   *
   * @default UpdatePolicy.rolling()
   */
  readonly updatePolicy?: UpdatePolicy;

  /**
   * How long a pod must be ready before it counts as available (`minReadySeconds`).
   *
   * Be careful if you use `Parallel`. In Kubernetes 1.37 and later, an update deletes all pods that have been ready for
   * less than this time at once (see the rule `parallel-update-at-once`). Before 1.34, updates with `Parallel` ignore
   * this value. A PodDisruptionBudget always ignores it.
   *
   * @default - zero
   */
  readonly minReady?: Duration;

  /**
   * Number of old revisions to keep for `kubectl rollout undo`. Must be at least 0.
   *
   * @default - 10, the default of Kubernetes
   */
  readonly revisionHistoryLimit?: number;

  /**
   * Whether Kubernetes deletes the PVCs when the StatefulSet is deleted or scaled down
   * (`persistentVolumeClaimRetentionPolicy`).
   *
   * @default - the PVCs are never deleted
   */
  readonly claimRetention?: ClaimRetentionOptions;

  /**
   * Protects the StatefulSet, its PVCs and its namespace from deletion.
   *
   * The API server refuses to delete each of them until you annotate it with `cdk8s-stateful.dev/allow-deletion=true`.
   * Argo CD, Flux and Helm do not prune the StatefulSet, or its Namespace if your app declares it. To delete on
   * purpose, deploy without this prop first. See docs/guides/volumes.md#protect-a-statefulset-from-deletion for what is
   * not protected.
   *
   * Requires Kubernetes 1.30 or later, a namespace that is set in your code, and permission to create a
   * ValidatingAdmissionPolicy and its binding, which are cluster-scoped.
   *
   * @default false
   */
  readonly preventDeletion?: boolean;

  /**
   * How many pods can be unavailable at the same time during node drains.
   *
   * @default - Disruption.oneAtATime(); with one replica, you must choose a value
   */
  readonly disruption?: Disruption;

  /**
   * Name, labels and selector of the PodDisruptionBudget.
   *
   * @default - the name, labels and selector of the StatefulSet
   */
  readonly budget?: BudgetOptions;

  /**
   * Whether a node drain can evict a pod that is not ready (`unhealthyPodEvictionPolicy`).
   *
   * @default - `IfHealthyBudget` for a quorum or a primary, unless there is only one pod and `disruption` lets a drain
   *   evict it. Otherwise `AlwaysAllow`
   */
  readonly unhealthyPodEviction?: UnhealthyPodEviction;

  /**
   * The user ID that the containers run as.
   *
   * It is also used as their group ID and as `fsGroup`, so that they can write to their volumes. The image must support
   * this user. For an image that must start as root, use `PodDefaults.baseline()` instead, because `runAs: 0` leaves
   * root without capabilities.
   *
   * @default - the image's user, which `PodDefaults.recommended()` requires to be numeric and not 0
   */
  readonly runAs?: number;

  /**
   * Additional groups of the processes (`securityContext.supplementalGroups`).
   *
   * @default - none
   */
  readonly supplementalGroups?: number[];

  /**
   * Seccomp profile of the pod.
   *
   * @default - `RuntimeDefault`; none with PodDefaults.none()
   */
  readonly seccompProfile?: SeccompProfile;

  /**
   * How the pods are spread across nodes and zones (`topologySpreadConstraints`).
   *
   * A workload with PVCs and two or more `copies` must state this, unless `scheduling.spread()` requires a node for
   * each pod.
   *
   * @default - Spread.soft() for more than one pod; none with PodDefaults.none()
   */
  readonly spread?: Spread;

  /**
   * Name of the PriorityClass of the pods (`priorityClassName`).
   *
   * @default - the cluster's default priority
   */
  readonly priorityClassName?: string;

  /**
   * Labels that a node must have to run the pods (`nodeSelector`).
   *
   * @default - any node
   */
  readonly nodeSelector?: { [key: string]: string };

  /**
   * Name of the RuntimeClass of the pods (`runtimeClassName`).
   *
   * @default - the default runtime of the node
   */
  readonly runtimeClassName?: string;

  /**
   * Name of the scheduler that places the pods (`schedulerName`).
   *
   * @default - the default scheduler
   */
  readonly schedulerName?: string;

  /**
   * Whether to add environment variables with the addresses of all Services in the namespace (`enableServiceLinks`).
   *
   * Some images mistake these variables for settings. For example, a Service named `kafka` produces
   * `KAFKA_PORT=tcp://…`.
   *
   * @default - false; the default of Kubernetes (true) with PodDefaults.none()
   */
  readonly enableServiceLinks?: boolean;

  /**
   * Whether the containers of a pod see each other's processes (`shareProcessNamespace`), for example to send a signal.
   *
   * @default false
   */
  readonly shareProcessNamespace?: boolean;

  /**
   * Which defaults the library adds to the pod template.
   *
   * @default PodDefaults.recommended()
   */
  readonly podDefaults?: PodDefaults;

  /**
   * Findings that you accept, as a map from rule ID to your reason, for example `{ 'pdb-present': 'a cache' }`.
   *
   * They are recorded in an annotation on the StatefulSet. You cannot accept a finding about something that the API
   * server rejects.
   *
   * @default - none
   */
  readonly acknowledge?: { [ruleId: string]: string };

  /**
   * Facts about the images of this workload, by repository or `repository:tag`, for a construct that others use.
   *
   * They are recorded in an annotation of the StatefulSet, where `check` and `diff` read them, and apply only to it.
   * They are ignored for an image that this library knows, or that the settings describe.
   *
   * @default - none
   */
  readonly imageFacts?: { [image: string]: ImageFacts };

  /**
   * Kubernetes version of your cluster, for example `1.33`.
   *
   * The rules were tested with the API servers of Kubernetes 1.28 to 1.38. For older and newer versions, they assume
   * the behavior of the nearest tested version.
   *
   * @default - the context value ClusterContext.KUBERNETES_VERSION, or else `kubernetesVersion` in the nearest
   * `.cdk8s-stateful.yaml` at or above the working directory. Without these, all versions that are supported upstream;
   * anything that only some of them reject is a warning
   */
  readonly kubernetesVersion?: string;

  /**
   * DNS domain of your cluster (`--cluster-domain` of the kubelet).
   *
   * @default - the context value ClusterContext.CLUSTER_DOMAIN, otherwise cluster.local
   */
  readonly clusterDomain?: string;

  /** What the server class that owns the workload knows about it. @internal */
  readonly _ofServer?: ServerTraits;
}
