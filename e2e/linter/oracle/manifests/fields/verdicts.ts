import { madeByController } from './made-by-controller';
import { text } from '../../../../../src/model/values/json';
import { ApiClient } from '../../../../harness/control-plane/api-client';
import { ApiError } from '../../../../harness/control-plane/api-error';
import { KubernetesObject } from '../../../../harness/control-plane/resource-paths';
import { refusal } from '../bench';

/**
 * In 1.28, an admission plugin looks up an object that a pod refers to before the name is validated, and its client
 * fails with this error.
 */
const NO_ADDRESS = /invalid resource name/;

/** The API server's error for an object, or undefined if it accepts the object. */
export async function refusalOf(client: ApiClient, object: KubernetesObject): Promise<string | undefined> {
  if (!text(object.apiVersion) || !text(object.kind)) return 'no matches for kind: there is no address to send it to';
  return (await sent(client, object)).refused;
}

/** The API server's error for the pod or the PVCs that the controller would create for a StatefulSet. */
export async function refusalOfPods(client: ApiClient, set: KubernetesObject): Promise<string | undefined> {
  // Use the StatefulSet as the server returns it, with defaults added and unsupported fields dropped.
  const { object } = await sent(client, set);
  for (const made of object ? madeByController(object) : []) {
    const { refused } = await sent(client, made);
    if (refused !== undefined) return `${made.kind} ${made.metadata.name}: ${refused}`;
  }
  return undefined;
}

async function sent(
  client: ApiClient,
  object: KubernetesObject,
): Promise<{ object?: KubernetesObject; refused?: string }> {
  try {
    return { object: await client.create(object, { dryRun: true }) };
  } catch (error) {
    if (error instanceof ApiError && (error.code >= 500 || error.code === 429) && !NO_ADDRESS.test(error.message)) {
      throw error;
    }
    // The server validates an object before it checks whether it exists, so AlreadyExists means that it is valid.
    if (error instanceof ApiError && error.reason === 'AlreadyExists') return { object };
    return { refused: refusal(error) };
  }
}
