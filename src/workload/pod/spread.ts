import { SpreadConstraint } from './spread-spec';
import { copyInput } from '../../io/copy-input';

/** What the scheduler does with a pod that cannot satisfy a topology spread constraint. */
export enum WhenUnsatisfiable {
  /** Schedules the pod anyway, on the node that fits best. */
  SCHEDULE_ANYWAY = 'ScheduleAnyway',
  /** Leaves the pod Pending. With `OrderedReady`, all later pods wait as well. */
  DO_NOT_SCHEDULE = 'DoNotSchedule',
}

/** A constraint that spreads the pods, for example across zones (`topologySpreadConstraints`). */
export interface TopologySpread {
  /** The node label that defines the topology domains, for example `topology.kubernetes.io/zone`. */
  readonly topologyKey: string;
  /**
   * The maximum difference in the number of pods between two topology domains. Must be at least 1.
   *
   * @default 1
   */
  readonly maxSkew?: number;
  /**
   * What happens to a pod that cannot satisfy the constraint.
   *
   * @default WhenUnsatisfiable.SCHEDULE_ANYWAY
   */
  readonly whenUnsatisfiable?: WhenUnsatisfiable;
  /**
   * The minimum number of topology domains. Valid only with `DO_NOT_SCHEDULE`.
   *
   * @default - any number
   */
  readonly minDomains?: number;
  /**
   * Labels of the pods to count, for example to spread several StatefulSets together.
   *
   * @default - the selector of the StatefulSet
   */
  readonly selector?: { [key: string]: string };
}

/**
 * How the pods are spread across nodes and zones, so that one failure does not stop all of them.
 *
 * @see https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
 */
export class Spread {
  /** The node label that contains the host name. Use it to spread pods across nodes. */
  public static readonly HOSTNAME = 'kubernetes.io/hostname';
  /** The node label that contains the zone. Use it to spread pods across zones. */
  public static readonly ZONE = 'topology.kubernetes.io/zone';

  /**
   * Spreads the pods across nodes and zones where possible. All pods are still scheduled in a small cluster.
   *
   * The scheduler ignores spread constraints on nodes without a zone label, so this also adds a preferred anti-affinity
   * by host name, unless `scheduling` already says whether these pods share a node. If only some nodes have a zone
   * label, a pod may share one of those rather than go to a busier node without it.
   */
  public static soft(): Spread {
    const { _constraints } = Spread.of({ topologyKey: Spread.HOSTNAME }, { topologyKey: Spread.ZONE });
    return new Spread(_constraints, true);
  }

  /**
   * Spreads the pods evenly across nodes, so that no node has two more pods than another.
   *
   * A pod that would violate this constraint stays Pending. If there are at least as many nodes as replicas, each pod
   * gets its own node, and otherwise pods share nodes. To forbid that, use `scheduling.spread()`. The pods are also
   * spread across zones where possible.
   */
  public static perHost(): Spread {
    return Spread.of(
      { topologyKey: Spread.HOSTNAME, whenUnsatisfiable: WhenUnsatisfiable.DO_NOT_SCHEDULE },
      { topologyKey: Spread.ZONE },
    );
  }

  /**
   * Spreads the pods with your own constraints.
   *
   * @param constraints all topology spread constraints
   */
  public static of(...constraints: TopologySpread[]): Spread {
    return new Spread(
      constraints.map((c) => ({
        topologyKey: c.topologyKey,
        maxSkew: c.maxSkew ?? 1,
        whenUnsatisfiable: c.whenUnsatisfiable ?? WhenUnsatisfiable.SCHEDULE_ANYWAY,
        minDomains: c.minDomains,
        selector: copyInput(c.selector),
      })),
    );
  }

  /** Adds no constraints. To set affinity yourself, use `scheduling`. */
  public static none(): Spread {
    return new Spread([]);
  }

  private constructor(
    /** @internal */ public readonly _constraints: readonly SpreadConstraint[],
    /** @internal */ public readonly _prefersOwnNodes = false,
  ) {}
}
