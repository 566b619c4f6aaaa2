// What each step does to the StatefulSets. The checks that follow a step are the same for all of them.
import type { DataCheck } from './data-check';
import { KubectlError } from './kubectl';
import { StepEnded, type StepRun } from './step-run';
import { stopAndStartAll } from './stop-of-all';
import type { Json } from '../../model/values/json';
import { isConnectionLost } from '../../rehearse/checks/connection';
import { liveObject } from '../../rehearse/checks/live';
import type { Effect } from '../../rehearse/checks/outcome';
import { absentPods, isOutdated, unreadChanges, unreadyPods } from '../../rehearse/checks/pending';
import { enumerated, nameOf, titleOf } from '../../rehearse/names';
import type { ExpectedSet } from '../../rehearse/plan/expected-set';
import type { Plan } from '../../rehearse/plan/plan';
import { changedJobs, changesNothing, prunedObjects } from '../../rehearse/plan/update';
import type { Version } from '../../rehearse/plan/version';
import type { StepId } from '../../rehearse/step-ids';

export interface Step {
  readonly id: StepId;
  /** What the cluster must run after the step. */
  readonly version: Version;
  /** Why the step is not run. */
  readonly skipped?: string;
  /** What to do if the step fails, besides mending the cause. */
  readonly wayOut?: string;
  act(run: StepRun, data?: DataCheck): Promise<void>;
  /** Looks for the cause of a failure that has no advice of its own. */
  explain?(run: StepRun, data?: DataCheck): Promise<string | undefined>;
  effectOn(set: ExpectedSet): Effect;
}

/** The annotation that `kubectl rollout restart` changes. */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

export function stepsOf({ versions: [first, next], data, skipped }: Plan): Step[] {
  const unlessSkipped = (step: Step): Step =>
    skipped.includes(step.id) ? { ...step, skipped: 'It was left out with --skip.' } : step;
  const usual = [firstStart(first), deleteFirstPod(first), rollingRestart(first), stopAndStart(first)];
  const steps = (data?.hard ? [...usual, lostDisk(first)] : usual).map(unlessSkipped);
  if (next === undefined) return steps;
  const updating = unlessSkipped(update(first, next));
  // A changed ConfigMap replaces no pod, and a new version may survive a rolling update but not a stop of all pods.
  const stopping: Step = { ...stopAndStart(next), id: 'stop-after-update' };
  return updating.skipped ? [...steps, updating] : [...steps, updating, unlessSkipped(stopping)];
}

function firstStart(version: Version): Step {
  return {
    id: 'start',
    version,
    act: (run) => apply(run, version.applied.objects),
    effectOn: ({ pods }) => ({ mayReplace: pods, order: 'start' }),
  };
}

function deleteFirstPod(version: Version): Step {
  const firstOf = ({ pods }: ExpectedSet) => pods.slice(0, 1);
  return {
    id: 'delete-first-pod',
    version,
    act: ({ cluster }) => cluster.delete(version.sets.flatMap(firstOf), { isRecreated: true }),
    effectOn: (set) => ({ mayReplace: firstOf(set) }),
  };
}

function rollingRestart(version: Version): Step {
  const restarted = version.sets.filter((set) => replacedByUpdate(set).mayReplace.length > 0);
  return {
    id: 'rolling-restart',
    version,
    skipped: restarted.length === 0 ? 'The partition keeps every pod from being replaced.' : undefined,
    act: async (run) => {
      const template = { metadata: { annotations: { [RESTARTED_AT]: new Date().toISOString() } } };
      for (const set of restarted) await run.cluster.patch(set, { template });
      await followUpdate(run);
    },
    effectOn: replacedByUpdate,
  };
}

function stopAndStart(version: Version): Step {
  return {
    id: 'stop-and-start',
    version,
    act: (run, data) => stopAndStartAll(run, data?.writersOfSets),
    explain: async (run, data) => data?.adviceAboutFirstPod(run),
    effectOn: ({ pods }) => ({ mayReplace: pods, order: 'start' }),
  };
}

/** The first pod is the one that may found a second cluster, or make its replicas copy its empty disk. */
function lostDisk(version: Version): Step {
  const emptiedOf = (set: ExpectedSet) => (whyKeepsDisk(set) ? [] : set.pods.slice(0, 1));
  const reasons = version.sets.flatMap((set) => whyKeepsDisk(set) ?? []);
  const pods = version.sets.flatMap(emptiedOf);
  const claims = pods.flatMap(({ namespace, claims: names }) =>
    names.map((name) => ({ kind: 'PersistentVolumeClaim', namespace, name })),
  );
  return {
    id: 'lost-disk',
    version,
    skipped: pods.length === 0 ? reasons.join(' ') : undefined,
    wayOut: 'if the server needs manual work after a lost disk, pass --skip lost-disk',
    act: async (run) => {
      run.notChecked.push(...reasons);
      // A PVC stays for as long as its pod does. In the other order, the next pod could get the old PVC.
      await run.cluster.delete(claims);
      await run.cluster.delete(pods, { isRecreated: true });
      await run.untilGone([...pods, ...claims]);
    },
    effectOn: (set) => ({ mayReplace: emptiedOf(set), emptied: emptiedOf(set) }),
  };
}

function whyKeepsDisk(set: ExpectedSet): string | undefined {
  if (set.pods.length < 2) {
    return `${titleOf(set)} lost no disk, because it has no second pod that could keep the data.`;
  }
  return set.pods[0].claims.length === 0
    ? `${titleOf(set)} lost no disk, because it has no volume claim templates.`
    : undefined;
}

function update(old: Version, next: Version): Step {
  const existed = new Set(old.sets.map(titleOf));
  return {
    id: 'update',
    version: next,
    skipped: changesNothing(old, next) ? 'The second input has the same objects as the first.' : undefined,
    act: async (run) => {
      const jobs = changedJobs(old, next).map(nameOf);
      await run.cluster.delete(jobs);
      await run.until((live) =>
        jobs.filter((job) => liveObject(live, job)).map((object) => ({ object, message: 'is being deleted' })),
      );
      await apply(run, next.applied.objects);

      const pruned = prunedObjects(old, next).map(nameOf);
      await run.cluster.delete(pruned);
      if (pruned.length > 0) {
        run.notes.push(
          `The second input lacks ${enumerated(pruned.map(titleOf))}, which the update therefore deleted.`,
        );
      }
      await followUpdate(run);
    },
    effectOn: (set) => (existed.has(titleOf(set)) ? replacedByUpdate(set) : { mayReplace: set.pods, order: 'start' }),
  };
}

function replacedByUpdate({ strategy, pods, updatedPods }: ExpectedSet): Effect {
  return strategy === 'OnDelete' ? { mayReplace: pods } : { mayReplace: updatedPods, order: 'update' };
}

/** Says which pods a partition holds back, and replaces those that the controller leaves to an administrator. */
async function followUpdate(run: StepRun): Promise<void> {
  const { sets } = run.version;
  await run.until((live) => unreadChanges(sets, live));
  for (const set of sets.filter(({ strategy }) => strategy === 'RollingUpdate')) {
    const held = set.pods.filter((pod) => !set.updatedPods.includes(pod)).map(({ name }) => name);
    if (held.length > 0) {
      run.notes.push(`The partition of ${titleOf(set)} keeps ${enumerated(held)} from being replaced.`);
    }
  }
  for (const set of sets.filter(({ strategy, pods }) => strategy === 'Recreate' && pods.length > 1)) {
    run.notes.push(`${titleOf(set)} uses Recreate, so a new pod template stops all its pods at once.`);
  }
  for (const set of sets.filter(({ strategy }) => strategy === 'OnDelete')) {
    const outdated = set.pods.filter((pod) => isOutdated(pod, set, run.live)).reverse();
    if (outdated.length > 0) run.notes.push(`${titleOf(set)} uses OnDelete, so its pods were deleted one at a time.`);
    for (const pod of outdated) {
      await run.until((live) => [...unreadyPods(set, live), ...absentPods(set, live)]);
      await run.cluster.delete([pod], { isRecreated: true });
    }
  }
}

/** A rejection is a fault of the manifests, unless the cluster cannot be reached at all. */
async function apply({ cluster }: StepRun, objects: readonly Json[]): Promise<void> {
  try {
    await cluster.apply(objects);
  } catch (error) {
    if (!(error instanceof KubectlError) || isConnectionLost(error.ended)) throw error;
    await cluster.read();
    throw new StepEnded('failed', {
      message: 'the API server rejected the manifests',
      output: { title: 'kubectl printed', text: withoutManifests(error.ended.stderr) },
    });
  }
}

/** kubectl repeats a rejected patch as a line of JSON, which can hold the passwords in a pod's variables. */
function withoutManifests(complaint: string): string {
  return complaint.replace(/^\{.*\n?/gm, '');
}
