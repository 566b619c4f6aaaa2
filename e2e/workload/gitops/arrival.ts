import { ApiClient } from '../../harness/control-plane/api-client';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

/** The API server normalizes quantities, and drops the namespace that cdk8s gives to a cluster-scoped object. */
const REWRITTEN = /\.(requests|limits|sizeLimit)$|^Cluster\w+\/.*\.metadata\.namespace$/;

/** The objects as Flux must apply them, with the user's variables substituted and nothing else changed. */
export function substituted(
  objects: readonly KubernetesObject[],
  variables: Readonly<Record<string, string>>,
): KubernetesObject[] {
  const text = JSON.stringify(objects).replace(/\$\{(\w+)\}/g, (whole, name) => variables[name] ?? whole);
  return JSON.parse(text);
}

/** The objects as the cluster has them, in the same order. */
export function liveObjects(client: ApiClient, objects: readonly KubernetesObject[]): Promise<KubernetesObject[]> {
  return Promise.all(objects.map(async (object) => client.get<KubernetesObject>(await client.pathOf(object))));
}

/** The path of each string that differs from the expected one. Fields that the API server has added are ignored. */
export function changedTexts(expected: unknown, live: any, path: string): string[] {
  if (REWRITTEN.test(path)) return [];
  if (typeof expected === 'string') return expected === (live ?? '') ? [] : [path];
  if (typeof expected !== 'object' || expected === null) return [];
  if (Array.isArray(expected) && expected.length !== (live?.length ?? 0)) return [path];
  return Object.entries(expected).flatMap(([key, value]) => changedTexts(value, live?.[key], `${path}.${key}`));
}
