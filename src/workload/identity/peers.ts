/** The implementation of a `PeerSelection`, with the information needed to validate it. */
interface Choice {
  readonly pick: (all: number[], bootstrap: number[]) => number[];
  /** Ordinals that the user named, which must exist in the StatefulSet. */
  readonly named?: readonly number[];
  /** The consequence of naming an unknown ordinal, as a clause for the message. */
  readonly otherwise?: string;
  readonly bootstrap?: boolean;
  /** An error in the selection's own arguments, which does not depend on the StatefulSet. */
  readonly problem?: string;
}

/** The members that a peer list contains. */
export class PeerSelection {
  /** All members. If the workload is autoscaled, this is the minimum number of replicas. */
  public static all(): PeerSelection {
    return new PeerSelection({ pick: (all) => all });
  }

  /** The members that existed when the cluster was first started. The list stays the same when you scale up. */
  public static bootstrap(): PeerSelection {
    return new PeerSelection({ pick: (_, bootstrap) => bootstrap, bootstrap: true });
  }

  /**
   * The first members, by ordinal.
   *
   * @param count number of members, an integer of at least 1; 1 by default. If the StatefulSet has fewer pods, all of
   * them are listed
   */
  public static first(count: number = 1): PeerSelection {
    return new PeerSelection({
      pick: (all) => all.slice(0, count),
      problem:
        Number.isInteger(count) && count >= 1
          ? undefined
          : `PeerSelection.first(${count}) needs an integer of at least 1`,
    });
  }

  /**
   * All members except one. To leave out each pod from its own list, use `StatefulWorkload.otherPeers` instead.
   *
   * @param ordinal ordinal of the pod to leave out
   */
  public static others(ordinal: number): PeerSelection {
    return new PeerSelection({
      pick: (all) => all.filter((o) => o !== ordinal),
      named: [ordinal],
      otherwise: 'so no member would be left out',
    });
  }

  /**
   * Only the members that you name. They are listed in ascending order.
   *
   * @param ordinals ordinals of the pods; at least one is required
   */
  public static only(...ordinals: number[]): PeerSelection {
    return new PeerSelection({
      pick: () => [...new Set(ordinals)].sort((a, b) => a - b),
      named: ordinals,
      problem: ordinals.length > 0 ? undefined : 'PeerSelection.only() was called without ordinals',
    });
  }

  private constructor(/** @internal */ public readonly _choice: Choice) {}
}

/** Options for a peer list. */
export interface PeersOptions {
  /**
   * The string between two members, for example `,` for etcd and Kafka, a space for Redis Cluster, or a newline for
   * zoo.cfg.
   *
   * @default ','
   */
  readonly separator?: string;

  /**
   * Which members the list contains.
   *
   * @default - the initial members if `bootstrapTogether` is set, otherwise all members
   */
  readonly members?: PeerSelection;
}
