import { dirname, join } from 'path';
import { ClusterState } from '../cluster/cluster-state';

/** Set for the process that runs inside the network of our own cluster. */
export const INSIDE = 'CDK8S_STATEFUL_E2E_CLUSTER';

/** The cluster that was made for the scenarios; undefined on a foreign one. */
export function ourCluster(): ClusterState | undefined {
  const stateJson = process.env[INSIDE];
  return stateJson ? (JSON.parse(stateJson) as ClusterState) : undefined;
}

/** Where a node of our own cluster keeps its files. */
export function nodeFolder(node: string): string {
  return join(dirname(ourCluster()!.kubeconfig), node);
}
