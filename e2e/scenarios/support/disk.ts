import { notStrictEqual } from 'assert';
import { LiveSet } from './live-set';
import { Pod } from './pod';
import { Context } from '../runner/context';

/** Deletes a pod and its PVC, and waits until the new pod is ready on a new volume. */
export async function loseDisk(context: Context, set: LiveSet, pod: Pod): Promise<void> {
  const [claim] = set.identity.pod(pod.ordinal).claims;
  const before = (await set.volumes())[claim];
  await context.client.delete(context.path(`persistentvolumeclaims/${claim}`));
  await set.remove(pod);
  await set.whenReplaced(pod, 300);
  notStrictEqual((await set.volumes())[claim], before);
}
