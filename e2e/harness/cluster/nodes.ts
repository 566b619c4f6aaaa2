/** The settings of one node. All nodes share a network namespace, but each has its own mount namespace. */
export interface NodePlan {
  readonly name: string;
  /** The IP address on which the kubelet listens. */
  readonly address: string;
  readonly podCidr: string;
  /** The bridge that the node's pods are connected to. */
  readonly bridge: string;
  /** The value of the label `topology.kubernetes.io/zone`. */
  readonly zone: string;
  /** The value of `GROUP_LABEL`. The nodes of a group run one scenario at a time. */
  readonly group: string;
}

export const ZONE_LABEL = 'topology.kubernetes.io/zone';
/** The node label that holds the name of the node's group. */
export const GROUP_LABEL = 'cdk8s-stateful.dev/group';
/** The namespace annotation with which the PodNodeSelector admission plugin restricts pods to certain nodes. */
export const NODE_SELECTOR = 'scheduler.alpha.kubernetes.io/node-selector';
/** The group of the node that runs only CoreDNS and is never drained. */
export const SYSTEM = 'system';
/** Each group has one node per zone, enough for a quorum of three members. */
const ZONES = ['zone-a', 'zone-b', 'zone-c'];
/** The default number of node groups. */
export const GROUPS = 4;
/** Nine groups make 28 nodes, which is more than enough for one machine. */
export const MOST_GROUPS = 9;

/** Nodes and pods get addresses in 198.18.0.0/15: see `control-plane/addresses.ts`. */
function plan(number: number, zone: string, group: string): NodePlan {
  return {
    name: `node-${number}`,
    address: `198.18.255.${10 + number}`,
    podCidr: `198.18.${number}.0/24`,
    bridge: `pods${number}`,
    zone,
    group,
  };
}

/**
 * The nodes of a cluster: one for CoreDNS, and three in each group.
 *
 * @param groups how many scenarios can run at once, from 1 to `MOST_GROUPS`
 */
export function nodePlans(groups: number): readonly NodePlan[] {
  const numbers = Array.from({ length: groups * ZONES.length }, (_, index) => index);
  return [
    plan(0, ZONES[0], SYSTEM),
    ...numbers.map((index) => plan(index + 1, ZONES[index % ZONES.length], `${Math.floor(index / ZONES.length) + 1}`)),
  ];
}
