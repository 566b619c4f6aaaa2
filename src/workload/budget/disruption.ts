import { BudgetIntent } from './budget-spec';
import { resolvedValue } from '../values/tokens';

/** Whether a node drain can evict a pod that is not ready. */
export enum UnhealthyPodEviction {
  /**
   * Evicts the pod only if enough other pods are healthy. Use this if the pod might hold the last good copy of your
   * data.
   */
  IF_HEALTHY_BUDGET = 'IfHealthyBudget',
  /** Always evicts the pod, so that a broken pod never blocks a drain. */
  ALWAYS_ALLOW = 'AlwaysAllow',
  /** Leaves the field out, which Kubernetes treats as `IfHealthyBudget`. */
  UNSET = 'Unset',
}

/** Options for the PodDisruptionBudget of a StatefulSet. To set how many pods it protects, use `disruption`. */
export interface BudgetOptions {
  /**
   * Name of the PodDisruptionBudget.
   *
   * @default - the name of the StatefulSet
   */
  readonly name?: string;

  /**
   * Labels of the PodDisruptionBudget, in addition to the labels that all objects of the workload share.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of the PodDisruptionBudget.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };

  /**
   * Labels of the pods that it protects (`spec.selector.matchLabels`).
   *
   * @default - the selector of the StatefulSet
   */
  readonly selector?: { [key: string]: string };
}

/**
 * How many pods can be unavailable at the same time during node drains. It is rendered as a PodDisruptionBudget (PDB).
 *
 * A PDB limits only evictions. Rolling updates, scaling and node failures ignore it. The PDB always contains integers,
 * never percentages. For an autoscaled workload they are computed for the fewest pods, so use `oneAtATime()` or
 * `atMost()`, which hold at every size.
 *
 * @see https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export class Disruption {
  /**
   * Allows one pod at a time to be unavailable (`maxUnavailable: 1`). With three or more members, this always keeps a
   * majority.
   */
  public static oneAtATime(): Disruption {
    return new Disruption({ maxUnavailable: 1 });
  }

  /**
   * Keeps a majority of the pods available (`minAvailable: ⌊n/2⌋+1`). With five or more members, this makes drains
   * faster.
   *
   * For `Kafka`, it keeps a majority of the controllers available.
   */
  public static keepMajority(): Disruption {
    return new Disruption({ majority: true });
  }

  /**
   * Keeps at least this many pods available (`minAvailable`).
   *
   * @param members number of pods, from 0 to replicas − 1. Keeping all replicas would block every drain of their nodes
   */
  public static keepAtLeast(members: number): Disruption {
    return new Disruption({ minAvailable: resolvedValue(members) });
  }

  /**
   * Keeps at least this percentage of the pods available, rounded up to whole pods.
   *
   * @param percent from 0 to 99
   */
  public static keepAtLeastPercent(percent: number): Disruption {
    return new Disruption({ minAvailable: `${resolvedValue(percent)}%` });
  }

  /**
   * Allows at most this many pods to be unavailable (`maxUnavailable`).
   *
   * @param members number of pods, at least 1
   */
  public static atMost(members: number): Disruption {
    return new Disruption({ maxUnavailable: resolvedValue(members) });
  }

  /**
   * Allows at most this percentage of the pods to be unavailable, rounded up to whole pods as in Kubernetes.
   *
   * @param percent from 1 to 100
   */
  public static atMostPercent(percent: number): Disruption {
    return new Disruption({ maxUnavailable: `${resolvedValue(percent)}%` });
  }

  /**
   * Allows a drain to cause an outage. Use this for a quorum of two members. For a single pod, it is the default.
   *
   * @param reason why you accept the outage. A single pod needs no reason
   */
  public static allowOutage(reason?: string): Disruption {
    return new Disruption({ maxUnavailable: 1 }, reason, ['pdb-single-replica', 'pdb-quorum', 'pdb-no-protection']);
  }

  /**
   * Blocks a drain until someone deletes the pod manually (`minAvailable` equals the number of replicas).
   *
   * @param reason who deletes the pod, and when. A single pod needs no reason
   */
  public static blockDrains(reason?: string): Disruption {
    return new Disruption({ everyMember: true }, reason, ['pdb-never-evictable', 'pdb-single-replica']);
  }

  /**
   * Creates no PodDisruptionBudget. A drain may then evict all pods at once.
   *
   * @param reason why you accept that, or what else protects the pods. A single pod needs no reason
   */
  public static none(reason?: string): Disruption {
    return new Disruption(undefined, reason, ['pdb-present']);
  }

  private constructor(
    /** @internal */ public readonly _intent: BudgetIntent | undefined,
    /** @internal */ public readonly _reason?: string,
    /** IDs of the rules that this choice acknowledges. @internal */ public readonly _acknowledges: readonly string[] = [],
  ) {}
}
