import { deepStrictEqual } from 'assert';
import { LiveSet } from './live-set';
import { Context } from '../runner/context';

/** Seconds for all pods to stop or to start on a busy machine. */
const PATIENCE = 900;

export interface StopAllSteps {
  /** Runs after the StatefulSet was scaled up again, before its pods have to be ready. */
  readonly whileStarting?: () => Promise<unknown>;
}

/** Stops all pods and starts them again. Asserts that they return with their volumes, and with other IP addresses. */
export async function showStopOfAll(context: Context, set: LiveSet, steps: StopAllSteps = {}): Promise<void> {
  const [before, volumes] = [await set.pods(), await set.volumes()];
  context.step('stopping all pods');
  await set.scale(0);
  await context.until('all pods to be gone', PATIENCE, async () => (await set.pods()).length === 0, 1000);
  await set.scale(before.length);
  await steps.whileStarting?.();
  const after = await set.whenComplete(PATIENCE);
  deepStrictEqual(await set.volumes(), volumes);
  const keptAddresses = after.filter(({ address }, index) => address === before[index].address);
  deepStrictEqual(keptAddresses, []);
}
