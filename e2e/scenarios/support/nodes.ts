import { join } from 'path';
import { LostNode } from '../../harness/cluster/node/lost-node';
import { GROUP_LABEL, MOST_GROUPS, ZONE_LABEL, nodePlans } from '../../harness/cluster/nodes';
import { ApiClient } from '../../harness/control-plane/api-client';
import { isReady } from '../../harness/control-plane/pod-status';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';
import { Context } from '../runner/context';

/** Seconds that a drain may take. A PodDisruptionBudget can force it to evict the pods one at a time. */
const LIMIT = 180;
/** The taint with which an administrator confirms that a node is shut down. */
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** The sorted names of the scenario's schedulable nodes. */
export function nodeNames(context: Context): Promise<readonly string[]> {
  return context.forManifests(['node-1', 'node-2', 'node-3'], async () =>
    (await schedulableNodes(context)).map(({ metadata }) => metadata.name).sort(),
  );
}

/** The scenario's nodes that are neither cordoned nor tainted. */
export async function schedulableNodes({
  client,
  nodes,
}: Pick<Context, 'client' | 'nodes'>): Promise<KubernetesObject[]> {
  const { items } = await client.get(
    `/api/v1/nodes${nodes === undefined ? '' : `?labelSelector=${encodeURIComponent(nodes)}`}`,
  );
  return items.filter(({ spec }: any) => !spec.unschedulable && !spec.taints);
}

/** Cordons a node until the scenario ends. */
export async function cordon(context: Context, node: string): Promise<void> {
  context.atEnd(() => uncordon(context, node));
  await context.kubectl.run(['cordon', node]);
}

/** Drains a node, and uncordons it when the scenario ends. */
export async function drain(context: Context, node: string): Promise<void> {
  context.atEnd(() => uncordon(context, node));
  await context.kubectl.run(
    ['drain', node, '--ignore-daemonsets', '--delete-emptydir-data', `--timeout=${LIMIT}s`],
    LIMIT + 10,
  );
}

/** Removes the zone label of a node until the scenario ends. */
export async function removeZone(context: Context, node: string): Promise<void> {
  context.atEnd(() => restoreZone(context.client, node));
  await context.client.patch(`/api/v1/nodes/${node}`, { metadata: { labels: { [ZONE_LABEL]: null } } });
}

/** Gives a node of our cluster its zone label again, and returns the zone. */
export async function restoreZone(client: ApiClient, node: string): Promise<string> {
  const { zone } = nodePlans(MOST_GROUPS).find(({ name }) => name === node)!;
  await client.patch(`/api/v1/nodes/${node}`, { metadata: { labels: { [ZONE_LABEL]: zone } } });
  return zone;
}

export async function uncordon({ kubectl }: Context, node: string): Promise<void> {
  await kubectl.run(['uncordon', node]);
}

/**
 * Restores the nodes of our own cluster. A killed run may have left nodes cordoned, out of service or frozen,
 * and the next run would then have too few nodes.
 *
 * @param folder the cluster's folder, which has a subfolder for each node
 */
export async function freeNodes(
  client: ApiClient,
  folder: string,
  tell: (line: string) => void,
  group?: number,
): Promise<void> {
  const { items } = await client.get(
    group === undefined ? '/api/v1/nodes' : `/api/v1/nodes?labelSelector=${GROUP_LABEL}%3D${group}`,
  );
  for (const node of items as KubernetesObject[]) {
    const {
      metadata: { name, labels },
      spec,
    } = node;
    if (labels?.[ZONE_LABEL] === undefined) await restoreZone(client, name);
    const taints = (spec.taints ?? []).filter(({ key }: any) => key !== OUT_OF_SERVICE);
    if (!spec.unschedulable && taints.length === (spec.taints ?? []).length && isReady(node)) continue;
    tell(`${name} is not as it should be, after a run that was killed: it is brought back`);
    if (!isReady(node)) new LostNode(join(folder, name)).bringBack();
    await client.patch(`/api/v1/nodes/${name}`, {
      spec: { unschedulable: null, ...(taints.length < spec.taints?.length && { taints }) },
    });
    await waitFor(
      `${name} to be ready`,
      LIMIT,
      async () => {
        const now = await client.get(`/api/v1/nodes/${name}`);
        return isReady(now) && !now.spec.unschedulable && !now.spec.taints;
      },
      250,
    );
  }
}
