// Says what a step is still waiting for. A step goes on when these functions find nothing.
import { absentSecrets } from './awaited-secrets';
import { absentEndpoints, absentPorts } from './endpoints';
import { type Problem, containerStatuses, isReady, isStopping, liveObject, podsOf } from './live';
import { USUAL_SECONDS, usualSecondsToStop } from './waits';
import { REVISION_LABEL } from '../../model/identity/labels';
import { hasCondition } from '../../model/objects/conditions';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, list } from '../../model/values/json';
import { type ObjectName, enumerated, nameOf } from '../names';
import type { ExpectedPod, ExpectedSet } from '../plan/expected-set';
import type { Version } from '../plan/version';

/** The first problem is the one that most likely holds up the others. */
export function pendingIn(version: Version, live: ObjectSet): Problem[] {
  const { sets, applied, deployments, awaitedSecrets } = version;
  return [
    ...absentSecrets(awaitedSecrets, live),
    ...sets.flatMap((set) => unreadyPods(set, live)),
    ...sets.flatMap((set) => absentPods(set, live)),
    ...sets.flatMap((set) => unfinishedUpdate(set, live)),
    ...sets.flatMap((set) => surplusPods(set, live)),
    ...sets.flatMap((set) => absentEndpoints(set, live)).map(asUsual),
    ...absentPorts(version, live),
    ...deployments.flatMap((deployment) => unavailableDeployment(deployment, live)).map(asUsual),
    ...applied
      .ofKind('Job')
      .flatMap((job) => unfinishedJob(job, live))
      .map(asUsual),
  ];
}

function asUsual(problem: Problem): Problem {
  return { ...problem, usualSeconds: USUAL_SECONDS };
}

export function remainingPods(sets: readonly ExpectedSet[], live: ObjectSet): Problem[] {
  return sets
    .flatMap((set) => podsOf(live, set))
    .map((pod) => ({ object: nameOf(pod), message: 'has not stopped', usualSeconds: usualSecondsToStop(pod) }));
}

/** Until the controller has read a changed StatefulSet, its status describes the old one. */
export function unreadChanges(sets: readonly ExpectedSet[], live: ObjectSet): Problem[] {
  const isRead = (object: Json) =>
    object !== undefined && object.status?.observedGeneration >= object.metadata.generation;
  return sets
    .filter((set) => !isRead(liveObject(live, set)))
    .map((set) => asUsual({ object: set, message: 'has a change that its controller has not seen yet' }));
}

export function isOutdated(pod: ExpectedPod, set: ExpectedSet, live: ObjectSet): boolean {
  const revision = liveObject(live, pod)?.metadata.labels?.[REVISION_LABEL];
  return revision !== undefined && revision !== liveObject(live, set)?.status?.updateRevision;
}

export function unreadyPods({ pods }: Pick<ExpectedSet, 'pods'>, live: ObjectSet): Problem[] {
  return pods.flatMap((object) => {
    const pod = liveObject(live, object);
    return pod === undefined || isReady(pod)
      ? []
      : [{ object, message: whyUnready(pod), usualSeconds: usualSecondsOf(pod) }];
  });
}

export function absentPods({ pods }: Pick<ExpectedSet, 'pods'>, live: ObjectSet): Problem[] {
  return pods
    .filter((pod) => !liveObject(live, pod))
    .map((object) => asUsual({ object, message: 'has not been created' }));
}

/** A container that has restarted and is still not ready is more than slow. */
function usualSecondsOf(unreadyPod: Json): number | undefined {
  if (isStopping(unreadyPod)) return usualSecondsToStop(unreadyPod);
  const hasCrashed = containerStatuses(unreadyPod).some(({ ready, restartCount }) => !ready && restartCount > 0);
  return hasCrashed ? undefined : USUAL_SECONDS;
}

function whyUnready(pod: Json): string {
  if (isStopping(pod)) return 'is stopping';
  if (!hasCondition(pod, 'PodScheduled')) return 'has not been scheduled to a node';
  const unready = containerStatuses(pod).filter(({ ready }) => !ready);
  const restarted = unready.filter(({ restartCount }) => restartCount > 0).map(({ name }) => name);
  if (restarted.length > 0) return `is not ready, and has restarted its container ${enumerated(restarted)}`;
  if (pod.status?.phase !== 'Pending') return 'is running, but not ready';
  const running = list(pod.status.initContainerStatuses)
    .filter(({ state, ready }) => state?.running && !ready)
    .at(-1);
  return running ? `is starting, and waits for its init container ${running.name}` : 'is starting';
}

function unfinishedUpdate(set: ExpectedSet, live: ObjectSet): Problem[] {
  const outdated = set.updatedPods.filter((pod) => isOutdated(pod, set, live));
  return [
    ...unreadChanges([set], live),
    ...outdated.map((object) => asUsual({ object, message: 'has not been replaced' })),
  ];
}

function surplusPods(set: ExpectedSet, live: ObjectSet): Problem[] {
  const declared = new Set(set.pods.map(({ name }) => name));
  return remainingPods([set], live).filter(({ object }) => !declared.has(object.name));
}

function unavailableDeployment(object: ObjectName, live: ObjectSet): Problem[] {
  const { metadata, spec, status } = liveObject(live, object) ?? {};
  const counts = [status?.replicas, status?.updatedReplicas, status?.availableReplicas];
  const isRead = status?.observedGeneration >= metadata?.generation;
  const isAvailable = isRead && counts.every((count = 0) => count === spec.replicas);
  return isAvailable ? [] : [{ object, message: 'does not have all its pods available' }];
}

function unfinishedJob(job: Json, live: ObjectSet): Problem[] {
  const object = nameOf(job);
  return hasCondition(liveObject(live, object), 'Complete') ? [] : [{ object, message: 'has not completed' }];
}
