import { isGone } from '../../harness/control-plane/api-error';
import { Context } from '../runner/context';

/** Seconds until a namespace is empty and gone on a busy machine. */
const LIMIT = 300;

/** Creates `<namespace>-<suffix>` with the labels and the nodes of the scenario's own namespace. It is removed at the end. */
export async function otherNamespace(context: Context, suffix: string): Promise<Context> {
  const other = context.inNamespace(`${context.namespace}-${suffix}`);
  const { labels, annotations } = await metadataOf(context);
  // A killed run may have left the namespace behind.
  await remove(other, labels);
  context.atEnd(async () => {
    other.halt();
    await other.end();
    await startRemoval(other);
  });
  await create(other, labels, annotations);
  return other;
}

/** Deletes the scenario's namespace with all its objects, and creates the namespace again. */
export async function recreateNamespace(context: Context): Promise<void> {
  context.step(`deleting the namespace ${context.namespace}`);
  const { labels, annotations } = await metadataOf(context);
  await remove(context, labels);
  await create(context, labels, annotations);
}

type Texts = Readonly<Record<string, string>>;

async function metadataOf({ client, namespace }: Context): Promise<{ labels: Texts; annotations?: Texts }> {
  const { labels, annotations } = (await client.get(`/api/v1/namespaces/${namespace}`)).metadata;
  const { 'kubernetes.io/metadata.name': _name, ...own } = labels;
  return { labels: own, annotations };
}

async function create(context: Context, labels: Texts, annotations?: Texts): Promise<void> {
  const { client, namespace } = context;
  await client.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels, annotations } });
  // A pod is refused until its namespace has this account.
  await context.until(`the ServiceAccount of ${namespace}`, 60, () =>
    client.get(context.path('serviceaccounts/default')),
  );
}

/** Deletes the namespace only if it has these labels, which show that a scenario created it. */
async function remove(context: Context, labels: Texts): Promise<void> {
  const { client, namespace } = context;
  const find = () => client.get(`/api/v1/namespaces/${namespace}`).catch(ignoreGone);
  const found = await find();
  if (!found) return;
  if (Object.keys(labels).some((key) => found.metadata.labels?.[key] === undefined)) {
    throw new Error(`the namespace ${namespace} was not made by a scenario, so it stays as it is`);
  }
  await startRemoval(context);
  await context.until(`the namespace ${namespace} to be gone`, LIMIT, async () => !(await find()), 500);
}

async function startRemoval(context: Context): Promise<void> {
  await context.client.delete(`/api/v1/namespaces/${context.namespace}`).catch(ignoreGone);
  await context.client.delete(context.path('pods'), { gracePeriodSeconds: 2 }).catch(ignoreGone);
}

function ignoreGone(error: unknown): undefined {
  if (!isGone(error)) throw error;
  return undefined;
}
