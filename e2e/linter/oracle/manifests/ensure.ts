import { ApiClient } from '../../../harness/control-plane/api-client';
import { ApiError } from '../../../harness/control-plane/api-error';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';

/** Creates a namespace and its default ServiceAccount, without which no pod is admitted. Either may exist already. */
export async function ensureNamespace(client: ApiClient, name: string): Promise<void> {
  await unlessThere(client, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  await ensureAccount(client, name);
}

export function ensureAccount(client: ApiClient, namespace: string): Promise<void> {
  return unlessThere(client, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace } });
}

async function unlessThere(client: ApiClient, object: KubernetesObject): Promise<void> {
  await client.create(object).catch((error) => {
    if (!(error instanceof ApiError && error.reason === 'AlreadyExists')) throw error;
  });
}
