import { resolvedValue } from '../values/tokens';

/** Options for `Members.independent`, which `Members.quorum` and `Members.sharded` take too. */
export interface MembersOptions {
  /**
   * Set this if members must find each other before any of them can become ready, as in etcd, Kafka (KRaft) and
   * Elasticsearch masters.
   *
   * It sets `podManagementPolicy: Parallel` and `publishNotReadyAddresses: true`. A three-member etcd cluster never
   * starts without both.
   *
   * `Parallel` makes updates less safe. In Kubernetes 1.36 and earlier, an update does not wait for a member that is
   * not ready for an unrelated reason. This option acknowledges the rule that reports this,
   * `parallel-update-drops-quorum`. In 1.37 and later, an update deletes all unavailable members at once, so do not
   * combine this option with `minReady` (see the rule `parallel-update-at-once`).
   *
   * @default false - pod 0 becomes ready alone, and the others follow in order
   * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies
   */
  readonly bootstrapTogether?: boolean;

  /**
   * Number of members when the cluster was first started. Must be between 1 and `replicas`.
   *
   * With `bootstrapTogether` or `PeerSelection.bootstrap()`, `peers()` lists only these members, even if you add more
   * later. The list must stay the same when you scale up,
   * because a changed list restarts all pods, and members that start with different lists can form two separate
   * clusters. For Elasticsearch, remove the list after the cluster has formed.
   *
   * That is wrong for a server whose list is its membership, such as the masters of SeaweedFS, because a new member
   * must find itself in the list. Give such a server `PeerSelection.all()`.
   *
   * @default - 3 for three replicas, and 1 for one replica. For any other number you must set it, because five members
   * might have started as five or been scaled up from three
   */
  readonly bootstrapSize?: number;
}

/** Options for `Members.quorum`. */
export interface QuorumOptions extends MembersOptions {
  /**
   * How many pods have a copy of an item when the server acknowledges its write, if the members also hold shards, as
   * in Elasticsearch and Garage.
   *
   * Count them as for `Members.sharded`, whose limits then apply in addition to those of the quorum.
   *
   * @default - every member has all the data
   */
  readonly copies?: number;
}

/** Options for `Members.sharded`. */
export interface ShardedOptions extends MembersOptions {
  /**
   * How many pods have a copy of an item when the server acknowledges its write. Must be an integer of at least 1.
   *
   * This can be less than the replication factor: with a factor of 2, Thanos acknowledges the first copy, so write 1.
   * Count the original too. If some items have fewer copies than others, write the lowest number. This describes the
   * server, and does not change it. Test it with `rehearse --hard`.
   *
   * With PVCs and two or more copies, you must also choose whether the pods may share a node (see `spread`).
   */
  readonly copies: number;
}

type MembersKind = 'independent' | 'primary' | 'quorum' | 'sharded';

/**
 * How the pods of a StatefulSet work together: as a quorum, as a primary with replicas, as shards, or independently.
 *
 * Your choice sets safe defaults for start order, DNS and node drains. It is also recorded in an annotation on the
 * StatefulSet, which the rules read.
 */
export class Members {
  /**
   * The pods do not depend on each other, as with workers, caches, or Prometheus replicas that scrape the same targets.
   *
   * @param options how the members start
   */
  public static independent(options: MembersOptions = {}): Members {
    return new Members('independent', options);
  }

  /**
   * The first pod is the primary and the others replicate from it, as in Redis, MySQL and Postgres.
   *
   * The primary becomes ready before the other pods start. DNS also includes pods that are not ready, because replicas
   * look up the primary while it is still loading its data. While the primary is unavailable, replicas that are not
   * ready are not evicted (`unhealthyPodEvictionPolicy: IfHealthyBudget`), because they might hold the last good copy
   * of the data.
   *
   * Do not use this for a server that elects its primary, such as Patroni. After a stop of all pods, the first pod
   * would start alone, and might promote itself with older data. Use `Members.quorum({ bootstrapTogether: true })`.
   */
  public static primary(): Members {
    return new Members('primary', {});
  }

  /**
   * The pods need a majority to work, as in etcd, ZooKeeper, Kafka controllers, MongoDB and Elasticsearch masters.
   *
   * The rules check that the PodDisruptionBudget keeps a majority (⌊n/2⌋+1) available. A member that is not ready is
   * evicted only if enough other members are healthy (`unhealthyPodEvictionPolicy: IfHealthyBudget`), because it might
   * hold the last good copy of the data.
   *
   * This also fits a server that elects its primary, such as Patroni. Set `bootstrapTogether` for it, because after a
   * stop of all pods they must start together to elect the one with the newest data.
   *
   * @param options how the members start, and how many copies they keep if they hold shards
   */
  public static quorum(options: QuorumOptions = {}): Members {
    return new Members('quorum', options, options.copies);
  }

  /**
   * Each pod holds a part of the data, as in Redis Cluster, Cassandra and the volume servers of SeaweedFS.
   *
   * The rules check that drains and updates leave a copy of each item, and that nothing removes a pod before its data
   * has been moved. For a scale-down, `diff` prints steps that remove one pod at a time. A pod that is not ready is
   * evicted only if enough others are healthy (`unhealthyPodEvictionPolicy: IfHealthyBudget`), because it might hold
   * the last good copy of an item.
   *
   * If the members also need a majority, pass `copies` to `Members.quorum` instead.
   *
   * @param options how many copies the members keep, and how they start
   */
  public static sharded(options: ShardedOptions): Members {
    // JavaScript can leave out the argument. The synth reports that together with all other mistakes.
    return new Members('sharded', options ?? {}, options?.copies);
  }

  /** Whether the pods need a majority to work. */
  public readonly decidesByMajority: boolean;

  /** Whether the first pod is a primary from which the others replicate. */
  public readonly followPrimary: boolean;

  /** Whether the members must find each other before any of them is ready. */
  public readonly bootstrapTogether: boolean;

  /** Number of members at the first start, if you set it. */
  public readonly bootstrapSize?: number;

  /** Whether each pod holds only a part of the data. */
  public readonly holdShards: boolean;

  /** How many pods have a copy of each item, if the pods hold shards. */
  public readonly copies?: number;

  private constructor(kind: MembersKind, options: MembersOptions, copies?: number) {
    this.copies = resolvedValue(copies) ?? undefined;
    this.holdShards = kind === 'sharded' || this.copies !== undefined;
    this.decidesByMajority = kind === 'quorum';
    this.followPrimary = kind === 'primary';
    this.bootstrapTogether = options.bootstrapTogether ?? false;
    this.bootstrapSize = resolvedValue(options.bootstrapSize);
  }
}
