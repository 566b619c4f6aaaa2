import { UpdateModel } from './stateful-set-spec';

/** Options for `UpdatePolicy.rolling`. */
export interface RollingUpdateOptions {
  /**
   * Updates only the pods with this ordinal or higher, so that you can try a change on a few pods first.
   *
   * Pods with lower ordinals keep the old revision, even if they are recreated.
   *
   * The value is converted to `partition`, which counts from `ordinals.start`. For example, if the first pod has the
   * ordinal 5, `fromOrdinal: 6` becomes `partition: 1`. Use a value between `ordinalsStart` and the highest ordinal. A
   * higher value updates no pods and causes a warning.
   *
   * Without this option, a pod that is deleted before the update has reached it can come back with the old revision.
   * State the first ordinal to prevent that, for example to repair a broken pod.
   *
   * @default - all pods are updated
   * @see https://github.com/kubernetes/kubernetes/issues/128529
   */
  readonly fromOrdinal?: number;

  /**
   * How many pods can be unavailable during the update (`maxUnavailable`). Must be at least 1.
   *
   * This works in Kubernetes 1.35.0 to 1.35.3, and in 1.37 and later. Other versions silently ignore it, unless the
   * MaxUnavailableStatefulSet feature gate is enabled.
   *
   * @default - one
   */
  readonly maxUnavailable?: number;
}

/** How pods are replaced when their template changes (`spec.updateStrategy`). */
export class UpdatePolicy {
  /**
   * Replaces the pods one after another, from the highest ordinal down. Each waits until the previous one is ready.
   *
   * @param options the lowest ordinal to update, and how many pods can be unavailable
   */
  public static rolling(options: RollingUpdateOptions = {}): UpdatePolicy {
    return new UpdatePolicy({ fromOrdinal: options.fromOrdinal, maxUnavailable: options.maxUnavailable });
  }

  /**
   * Replaces a pod only when you delete it.
   *
   * A pod that is lost for any other reason is also recreated from the new template, so old and new versions can run
   * side by side.
   */
  public static onDelete(): UpdatePolicy {
    return new UpdatePolicy({ type: 'OnDelete' });
  }

  /**
   * Stops all pods at once, and starts the new ones when the last old one is gone.
   *
   * Every update is then an outage, which a PodDisruptionBudget does not limit. Choose this if pods of different
   * versions must never run together, or for a single pod, which is then replaced even while it is not ready.
   *
   * You must set `kubernetesVersion` to 1.38 or later, because earlier versions reject this strategy.
   */
  public static recreate(): UpdatePolicy {
    return new UpdatePolicy({ type: 'Recreate' });
  }

  private constructor(/** @internal */ public readonly _model: UpdateModel) {}
}
