import { ok } from 'assert';
import { tmpdir } from 'os';
import { containerStatuses, isReady } from '../../../src/rehearse/checks/live';
import { Context } from '../runner/context';
import { filledIn, pageBlock } from '../servers/faults/page-commands';

/** This outlasts a cached DNS answer, after which an empty pod and its peers have certainly found each other. */
const WAITING_SECONDS = 40;

/** Runs a marked block of an example's README, with these values and the namespace of the scenario in its lines `NAME=…`. */
export function followReadme(
  context: Context,
  example: string,
  block: string,
  values: Readonly<Record<string, string>> = {},
): Promise<string> {
  const { namespace, kubectl } = context;
  context.step(`following the README: ${block}`);
  return kubectl.shell(
    filledIn(pageBlock(`../../examples/${example}/README.md`, block), namespace, { ...values, NAMESPACE: namespace }),
    tmpdir(),
    300,
  );
}

/** Asserts that the successor of a pod runs for a while without becoming ready, as one that needs manual steps does. */
export async function whenWaiting(context: Context, name: string, oldUid?: string): Promise<void> {
  const read = () => context.client.get(context.path(`pods/${name}`));
  const hasStarted = async () => {
    const pod = await read();
    const hasRun = containerStatuses(pod).some(({ state, restartCount }) => state.running || restartCount > 0);
    return pod.metadata.uid !== oldUid && hasRun;
  };
  await context.until(`the next ${name} to start`, 600, hasStarted, 500);
  const end = Date.now() + WAITING_SECONDS * 1000;
  await context.until(`${name} to have waited`, 600, async () => isReady(await read()) || Date.now() > end, 500);
  ok(!isReady(await read()), `${name} has become ready without the manual steps`);
}
