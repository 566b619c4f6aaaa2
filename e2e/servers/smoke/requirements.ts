import { statSync } from 'fs';
import { THIS_MACHINE } from '../../harness/cluster/requirements';
import { ApiClient } from '../../harness/control-plane/api-client';
import { hasDefaultStorageClass } from '../../scenarios/runner/foreign';
import { Kubectl } from '../../scenarios/runner/kubectl';
import { schedulableNodes } from '../../scenarios/support/nodes';

export function checkPrograms(): void {
  const missing = ['kubectl', 'openssl', 'bash'].filter((program) => !THIS_MACHINE.has(program));
  if (missing.length > 0) throw new Error(`the smoke suite needs ${missing.join(' and ')} on the PATH`);
}

/**
 * The API server of the kubeconfig's current context. This function makes no connection.
 *
 * @throws if the file names no server, because kubectl would then use localhost or the cluster that it runs in
 */
export async function serverOf(kubeconfig: string, kubectl: Pick<Kubectl, 'run'>): Promise<string> {
  if (!statSync(kubeconfig, { throwIfNoEntry: false })?.isFile()) throw new Error(`${kubeconfig} is not a file`);
  const server = await kubectl.run(['config', 'view', '--minify', '--output=jsonpath={.clusters[0].cluster.server}']);
  if (server === '') throw new Error(`the current context of ${kubeconfig} names no server`);
  return server;
}

export async function checkCluster(client: ApiClient, nodeSelector?: string): Promise<void> {
  const nodes = await schedulableNodes({ client, nodes: nodeSelector });
  if (nodes.length === 0) throw new Error('the smoke suite needs a schedulable node without taints');
  const { items } = await client.get('/apis/storage.k8s.io/v1/storageclasses');
  if (!hasDefaultStorageClass(items)) throw new Error('the smoke suite needs a default StorageClass');
}
