import { Context } from '../../scenarios/runner/context';
import { Scenario } from '../../scenarios/runner/scenario';
import { schedulableNodes } from '../../scenarios/support/nodes';

/** The test of one class. Only our own cluster uses `images` and `packages`, because other clusters pull the images. */
export type SmokeTest = Omit<Scenario, 'name'>;

/** The hostname label of the node for the client pod. In some clouds, the label differs from the node's name. */
export async function clientNode(context: Context): Promise<string> {
  const [node] = await schedulableNodes(context);
  return node.metadata.labels!['kubernetes.io/hostname'];
}
