// Stops all pods, as a shutdown of their nodes does, and starts them again when the last one is gone.
import type { StepRun } from './step-run';
import { pause } from './waiting';
import type { Json } from '../../model/values/json';
import { absentPods, remainingPods, unreadChanges, unreadyPods } from '../../rehearse/checks/pending';
import { type ObjectName, enumerated, titleOf } from '../../rehearse/names';
import type { ExpectedPod, ExpectedSet } from '../../rehearse/plan/expected-set';

/** The longest time for which a primary waits for its replicas to stop, or to start. */
const HEAD_START_SECONDS = 15;
/** How long a primary gets words without its replicas. */
const ALONE_SECONDS = 2;

interface Primary {
  readonly set: ExpectedSet;
  readonly pod: ExpectedPod;
}

/**
 * The nodes of a real cluster do not stop and start in the same second, but those of a test cluster do, so that a server
 * would keep its last writes by luck. A primary therefore stops last, and starts last.
 *
 * @param soleWriters the pods that accept words while their peers refuse them
 */
export async function stopAndStartAll(run: StepRun, soleWriters: readonly ObjectName[]): Promise<void> {
  const { sets } = run.version;
  const primaries = sets.flatMap((set) => primaryOf(set, soleWriters) ?? []);
  for (const set of sets.filter(deletesSurplusClaims)) {
    run.notes.push(`${titleOf(set)} deletes its PVCs when it is scaled down, so they were retained for this stop.`);
  }

  if (soleWriters.length > primaries.length) {
    run.notes.push('The pods were stopped together, because of their partition.');
  }

  for (const primary of primaries) await stopReplicas(run, primary);
  for (const set of sets) await scaleTo(run, set, []);
  await run.until((live) => unreadChanges(sets, live));
  // On its own, the controller would stop one pod at a time, and wait forever for those that have lost their quorum.
  await run.cluster.delete(sets.flatMap(({ pods }) => pods));
  await run.until((live) => remainingPods(sets, live));

  const late = primaries.filter(({ set }) => !set.startsOneAtATime);
  const usual = sets.filter((set) => late.every((primary) => primary.set !== set));
  for (const set of usual) await scaleTo(run, set, set.pods);
  for (const primary of late) await startPrimaryLast(run, primary);
}

function primaryOf(set: ExpectedSet, soleWriters: readonly ObjectName[]): Primary | undefined {
  // A partition counts from the first ordinal, so moving that would give the pods other revisions.
  const hasPartition = !set.isOnDelete && set.updatedPods.length < set.pods.length;
  const pod = set.pods.find((each) => soleWriters.includes(each));
  return pod && !hasPartition ? { set, pod } : undefined;
}

async function stopReplicas(run: StepRun, { set, pod }: Primary): Promise<void> {
  run.notes.push(`Only ${pod.name} accepted writes, so it was stopped after the other pods.`);
  await scaleTo(run, set, [pod]);
  await run.until((live) => unreadChanges([set], live));
  await run.cluster.delete(set.pods.filter((other) => other !== pod));
  await run.atMost(HEAD_START_SECONDS, (live) =>
    remainingPods([set], live).filter(({ object }) => object.name !== pod.name),
  );
  await pause(ALONE_SECONDS, run.cluster.signal);
}

async function startPrimaryLast(run: StepRun, { set, pod }: Primary): Promise<void> {
  const index = set.pods.indexOf(pod);
  const [below, above] = [set.pods.slice(0, index), set.pods.slice(index + 1)];
  const pods = below.length >= above.length ? below : above;
  run.notes.push(`${pod.name} was started after ${enumerated(pods.map(({ name }) => name))}.`);
  await scaleTo(run, set, pods);
  await run.atMost(HEAD_START_SECONDS, (live) => [...unreadyPods({ pods }, live), ...absentPods({ pods }, live)]);
  await scaleTo(run, set, set.pods);
}

/** @param pods neighbours, because the ordinals of a StatefulSet have no gaps */
function scaleTo({ cluster }: StepRun, set: ExpectedSet, pods: readonly ExpectedPod[]): Promise<void> {
  const offset = pods.length > 0 ? set.pods.indexOf(pods[0]) : 0;
  const start = set.view.start + offset;
  const ordinals = start > 0 ? { start } : null;
  const whenScaled = pods.length === set.pods.length ? 'Delete' : 'Retain';
  return cluster.patch(set, { replicas: pods.length, ordinals, ...retention(set, whenScaled) });
}

/** A stop is not a scale-down, so a StatefulSet that deletes the PVCs of surplus pods must keep them meanwhile. */
function retention(set: ExpectedSet, whenScaled: 'Retain' | 'Delete'): Json {
  return deletesSurplusClaims(set) ? { persistentVolumeClaimRetentionPolicy: { whenScaled } } : {};
}

function deletesSurplusClaims({ view }: ExpectedSet): boolean {
  return view.spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete';
}
