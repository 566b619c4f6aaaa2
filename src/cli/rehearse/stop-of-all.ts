// Stops all pods, as a shutdown of their nodes does, and starts them again when the last one is gone.
import type { StepRun } from './step-run';
import { pause } from './waiting';
import type { Writers } from './writers';
import type { Json } from '../../model/values/json';
import { containerStatuses, liveObject } from '../../rehearse/checks/live';
import { absentPods, remainingPods, unreadChanges, unreadyPods } from '../../rehearse/checks/pending';
import { enumerated, titleOf } from '../../rehearse/names';
import type { ExpectedPod, ExpectedSet } from '../../rehearse/plan/expected-set';

/** The longest time for which a primary waits for its replicas to stop, or to start. */
const HEAD_START_SECONDS = 15;
/** How long a primary gets words without its replicas. */
const ALONE_SECONDS = 2;
/** The other pods get this many words without the first pod. The time allows for the election of a new leader. */
const WITHOUT_FIRST_POD = { words: 10, seconds: 30 };
/** The longest time for which the first pod runs alone. It includes the creation of the pod. */
const FIRST_POD_ALONE_SECONDS = 30;

/** An order in which some pods of a StatefulSet miss writes, and then start before those that have them. */
interface Order {
  stopSome(): Promise<void>;
  startSome(): Promise<void>;
}

/**
 * The nodes of a real cluster do not stop and start in the same second, but those of a test cluster do, so that a server
 * would keep its last writes by luck. A primary therefore stops last, and starts last. If several pods accept writes, the
 * first pod stops first and starts first, because that is the one which a start script lets found the cluster.
 */
export async function stopAndStartAll(run: StepRun, writersOfSets?: ReadonlyMap<ExpectedSet, Writers>): Promise<void> {
  const { sets } = run.version;
  for (const set of sets.filter(deletesSurplusClaims)) {
    run.notes.push(`${titleOf(set)} deletes its PVCs when it is scaled down, so they were retained for this stop.`);
  }
  const orders = new Map<ExpectedSet, Order>();
  for (const [set, writers] of writersOfSets ?? []) {
    const order = await chooseOrder(run, set, writers);
    if (order) orders.set(set, order);
  }

  for (const order of orders.values()) await order.stopSome();
  for (const set of sets) await scaleTo(run, set, []);
  await run.until((live) => unreadChanges(sets, live));
  // On its own, the controller would stop one pod at a time, and wait forever for those that have lost their quorum.
  await run.cluster.delete(sets.flatMap(({ pods }) => pods));
  await run.until((live) => remainingPods(sets, live));

  const staggered = sets.filter((set) => orders.has(set) && !set.startsOneAtATime);
  for (const set of sets.filter((each) => !staggered.includes(each))) await scaleTo(run, set, set.pods);
  for (const set of staggered) {
    await orders.get(set)!.startSome();
    await scaleTo(run, set, set.pods);
  }
}

/** Returns nothing if the pods stop together. */
async function chooseOrder(run: StepRun, set: ExpectedSet, writers: Writers): Promise<Order | undefined> {
  if (set.pods.length < 2) return undefined;
  const accepting = await writers.acceptingPods();
  // A partition counts from the first ordinal, so moving that would give the pods other revisions.
  const hasPartition = set.strategy === 'RollingUpdate' && set.updatedPods.length < set.pods.length;
  if (hasPartition || accepting.length === 0) {
    const reason = hasPartition ? 'because of their partition' : 'because none of them accepted writes';
    run.notes.push(`The pods of ${titleOf(set)} were stopped together, ${reason}.`);
    return undefined;
  }
  if (accepting.length > 1) {
    return { stopSome: () => stopFirstPod(run, set, writers), startSome: () => startFirstPod(run, set) };
  }
  const primary = set.pods.find((pod) => accepting.includes(pod))!;
  return { stopSome: () => stopReplicas(run, set, primary), startSome: () => startReplicas(run, set, primary) };
}

async function stopFirstPod(run: StepRun, set: ExpectedSet, { acknowledged }: Writers): Promise<void> {
  const [first, ...others] = set.pods;
  const { secondsLeft } = run;
  await scaleTo(run, set, others);
  await run.until((live) => unreadChanges([set], live));
  await run.cluster.delete([first]);
  await run.untilGone([first]);
  // The other pods may need their whole grace period too.
  run.reserve(secondsLeft);

  const missed = () => acknowledged.filter(({ hadFirstPodStopped }) => hadFirstPodStopped).length;
  await run.atMost(WITHOUT_FIRST_POD.seconds, () =>
    missed() < WITHOUT_FIRST_POD.words
      ? [{ object: set, message: `gets more words while ${first.name} is stopped` }]
      : [],
  );
  run.notes.push(`Several pods accepted writes, so ${first.name} was stopped and started before the others.`);
  if (missed() === 0) {
    run.notes.push(
      `The other pods acknowledged no write within ${WITHOUT_FIRST_POD.seconds} seconds, so ${first.name} may not have missed any.`,
    );
  }
}

async function startFirstPod(run: StepRun, set: ExpectedSet): Promise<void> {
  const pods = set.pods.slice(0, 1);
  await scaleTo(run, set, pods);
  await run.atMost(FIRST_POD_ALONE_SECONDS, (live) => {
    // A server may exit because it finds no peer. Further restarts would make it look broken.
    const hasExited = containerStatuses(liveObject(live, pods[0]) ?? {}).some(({ restartCount }) => restartCount > 0);
    return hasExited ? [] : [...unreadyPods({ pods }, live), ...absentPods({ pods }, live)];
  });
}

async function stopReplicas(run: StepRun, set: ExpectedSet, pod: ExpectedPod): Promise<void> {
  run.notes.push(`Only ${pod.name} accepted writes, so it was stopped after the other pods.`);
  await scaleTo(run, set, [pod]);
  await run.until((live) => unreadChanges([set], live));
  await run.cluster.delete(set.pods.filter((other) => other !== pod));
  await run.atMost(HEAD_START_SECONDS, (live) =>
    remainingPods([set], live).filter(({ object }) => object.name !== pod.name),
  );
  await pause(ALONE_SECONDS, run.cluster.signal);
}

async function startReplicas(run: StepRun, set: ExpectedSet, pod: ExpectedPod): Promise<void> {
  const index = set.pods.indexOf(pod);
  const [below, above] = [set.pods.slice(0, index), set.pods.slice(index + 1)];
  const pods = below.length >= above.length ? below : above;
  run.notes.push(`${pod.name} was started after ${enumerated(pods.map(({ name }) => name))}.`);
  await scaleTo(run, set, pods);
  await run.atMost(HEAD_START_SECONDS, (live) => [...unreadyPods({ pods }, live), ...absentPods({ pods }, live)]);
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
