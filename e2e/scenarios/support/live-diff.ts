import { ManifestChange, ManifestDiff } from '../../../src';
import { Context, Rendered } from '../runner/context';

/** What `diff` says about the rendered objects, given the live objects of the namespace. */
export async function liveDiff(context: Context, { objects }: Rendered<unknown>): Promise<ManifestChange[]> {
  const get = [`--namespace=${context.namespace}`, 'get', 'statefulsets,services,pvc', '--output=json'];
  const items = await context.forManifests([...objects], async () => JSON.parse(await context.kubectl.run(get)).items);
  return new ManifestDiff().compareObjects(items, [...objects]).changes;
}
