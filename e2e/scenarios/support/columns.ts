import { deepStrictEqual, strictEqual } from 'assert';
import { LiveSet } from './live-set';
import { drain, uncordon } from './nodes';
import { Pod } from './pod';
import { replacedInOrder } from './pod-history';
import { whenUpdated } from './rollout';
import { Context } from '../runner/context';

// The steps that docs/measured/scenarios.md describes. Each function asserts what Kubernetes must do; the scenario asserts that its
// system still has its data and its members.

type Proof = () => Promise<unknown>;

export interface KillProof {
  /**
   * Runs right after the pod was deleted.
   *
   * @default - no check
   */
  readonly away?: Proof;
  /** Asserts that the new pod has the data and is a member again. */
  readonly back: (after: Pod) => Promise<unknown>;
}

/** Deletes a pod, and asserts that its replacement has the same name and volume. */
export async function showKill(set: LiveSet, before: Pod, { away, back }: KillProof, seconds?: number): Promise<void> {
  const volumes = await set.volumes();
  await set.remove(before);
  await away?.();
  const after = await set.whenReplaced(before, seconds);
  deepStrictEqual([after.name, after.uid === before.uid], [before.name, false]);
  deepStrictEqual(await set.volumes(), volumes);
  await back(after);
}

export interface DrainProof {
  /** Asserts what must keep working while the node is drained. */
  readonly away: Proof;
  /** Asserts that the evicted members have returned with their data. */
  readonly back: Proof;
}

/** Drains a node whose members have a PodDisruptionBudget, and then uncordons the node. */
export async function showDrain(
  context: Context,
  set: LiveSet,
  node: string,
  { away, back }: DrainProof,
): Promise<void> {
  const [pods, volumes] = [await set.pods(), await set.volumes()];
  const there = pods.filter((pod) => pod.node === node);
  strictEqual(there.length > 0, true, `${node} holds no member`);
  const { items: budgets } = await context.client.get(context.path('policy/v1/poddisruptionbudgets'));
  strictEqual(
    budgets.some(({ status }: any) => status.expectedPods === pods.length),
    true,
    'no budget counts the members',
  );
  await drain(context, node);
  strictEqual(
    (await set.pods()).some((pod) => pod.node === node && !pod.ending),
    false,
    `${node} is drained, and holds a member`,
  );
  await away();
  await uncordon(context, node);
  const after = await set.whenComplete();
  strictEqual(
    after.some(({ uid }) => there.some((before) => before.uid === uid)),
    false,
    `a member of ${node} was not drained`,
  );
  deepStrictEqual(await set.volumes(), volumes);
  await back();
}

/** Applies a change, and asserts that the pods are replaced in order and keep their data. */
export async function showUpdate(
  context: Context,
  set: LiveSet,
  change: Proof,
  hasData: Proof,
  seconds: number,
): Promise<void> {
  const [before, volumes] = [await set.pods(), await set.volumes()];
  const history = await set.follow();
  await change();
  await whenUpdated(context, set, seconds);
  const order = replacedInOrder(before.map(({ ordinal }) => ordinal).reverse());
  deepStrictEqual(await history.whenRecorded(order.length), order);
  const after = await set.pods();
  strictEqual(new Set(after.map(({ revision }) => revision)).size, 1);
  strictEqual(after[0].revision === before[0].revision, false);
  deepStrictEqual(await set.volumes(), volumes);
  await hasData();
}

/** Scales up by one member, checks that the member has joined, and scales down again. */
export async function showScale(
  set: LiveSet,
  takesPart: (added: Pod) => Promise<unknown>,
  hasData: Proof,
  seconds?: number,
): Promise<void> {
  const before = await set.pods();
  await set.scale(before.length + 1);
  const more = await set.whenComplete(seconds);
  strictEqual(more.length, before.length + 1);
  await takesPart(more[before.length]);
  await showLess(set, hasData);
}

/** Scales down by one member, and asserts that its PVC stays. For servers that need their own steps to scale up. */
export async function showLess(set: LiveSet, hasData: Proof): Promise<void> {
  const [pods, volumes, history] = [await set.pods(), await set.volumes(), await set.follow()];
  await set.scale(pods.length - 1);
  await set.whenComplete();
  deepStrictEqual(await history.whenRecorded(1), [`deleted ${pods[pods.length - 1].ordinal}`]);
  strictEqual(Object.keys(volumes).length >= pods.length, true, 'a member has no claim');
  deepStrictEqual(await set.volumes(), volumes);
  await hasData();
}
