import { dirname, join } from 'path';
import { ClusterState } from '../../harness/cluster/cluster-state';

/** The environment variable that passes the cluster's state to the process inside the cluster's network. */
export const INSIDE = 'CDK8S_STATEFUL_E2E_CLUSTER';

/** The state of our own test cluster, or undefined if the scenarios run on a user's cluster. */
export function ourCluster(): ClusterState | undefined {
  const stateJson = process.env[INSIDE];
  return stateJson ? (JSON.parse(stateJson) as ClusterState) : undefined;
}

/** Where a node of our own cluster keeps its files. */
export function nodeFolder(node: string): string {
  return join(dirname(ourCluster()!.kubeconfig), node);
}

/** The socket of the containerd of a node of our own cluster. */
export function containerdOf(node: string): string {
  return join(nodeFolder(node), 'containerd.sock');
}
