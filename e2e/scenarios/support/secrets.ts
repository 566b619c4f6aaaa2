import { Context } from '../runner/context';

/** 64 characters, including those that are special to a shell, SQL, a configuration file or the kubelet. */
export const AWKWARD_PASSWORD = `${'it\'s "a" \\n $HOME $(POD_NAME) `é` %s;'.padEnd(63, 'x')}\n`;

export async function createSecret(
  { client, namespace }: Context,
  name: string,
  stringData: Readonly<Record<string, string>>,
): Promise<void> {
  await client.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, stringData });
}

/** Changes these keys of a Secret, and keeps its other keys. */
export async function changeSecret(
  context: Context,
  name: string,
  stringData: Readonly<Record<string, string>>,
): Promise<void> {
  await context.client.patch(context.path(`secrets/${name}`), { stringData });
}

/** Reads one key of a Secret. */
export async function secretValue(context: Context, name: string, key: string): Promise<string> {
  const { data } = await context.client.get(context.path(`secrets/${name}`));
  return Buffer.from(data[key], 'base64').toString();
}
