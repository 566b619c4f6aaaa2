// Finds the states in which waiting cannot help, so that a step fails before its time limit.
import { absentSecrets, haveJobsEnded } from './awaited-secrets';
import { absentPorts } from './endpoints';
import {
  type Problem,
  claimNamesOf,
  containerStatuses,
  eventsOf,
  isReady,
  isStopping,
  liveObject,
  podsOf,
} from './live';
import { conditionOf, hasCondition } from '../../model/objects/conditions';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, map } from '../../model/values/json';
import { mapSelects } from '../../model/values/selector';
import { type ObjectName, nameOf, titleOf } from '../names';
import type { ExpectedSet } from '../plan/expected-set';
import type { Version } from '../plan/version';

export interface DeadEnd extends Problem {
  /** Identifies the state, although its description may change. */
  readonly key: string;
  /** For how many seconds the state must last. Some states are also normal for a moment. */
  readonly graceSeconds: number;
}

const LOAD_IMAGE = 'correct the name of the image, or load the image into the cluster, as kind load docker-image does';
const CANNOT_PULL = { what: 'cannot pull its image', fix: LOAD_IMAGE, graceSeconds: 30 };
const CANNOT_CREATE = { what: 'cannot be created', graceSeconds: 15 };

/** The reasons that the kubelet gives for a container that it cannot start. */
const WAITING = new Map<string, { what: string; fix?: string; graceSeconds: number }>([
  ['InvalidImageName', { ...CANNOT_PULL, graceSeconds: 0 }],
  ['ErrImageNeverPull', { ...CANNOT_PULL, graceSeconds: 0 }],
  ['ErrImagePull', CANNOT_PULL],
  ['ImagePullBackOff', CANNOT_PULL],
  ['CreateContainerConfigError', CANNOT_CREATE],
  ['CreateContainerError', CANNOT_CREATE],
]);

/**
 * A member may exit a few times until it finds its peers. With the kubelet's delays, the fourth restart comes after
 * more than a minute, which outlasts a cached DNS answer.
 */
const MOST_RESTARTS = 4;
const GRACE_SECONDS = { rejectedPod: 10, unscheduledPod: 30, absentPort: 20, absentSecret: 10 };

/** The events by which the Cluster Autoscaler and Karpenter announce a new node. */
const NEW_NODE = ['TriggeredScaleUp', 'Nominated'];
const PROVISIONER_ANNOTATION = 'volume.kubernetes.io/storage-provisioner';

/** @param before the cluster at the start of the step */
export function deadEndsIn(version: Version, live: ObjectSet, before: ObjectSet): DeadEnd[] {
  const { sets, applied, deployments, awaitedSecrets } = version;
  const pods = live.ofKind('Pod').filter((pod) => !isStopping(pod));
  const areServersReady = sets.every((set) => set.pods.every((pod) => isReady(liveObject(live, pod))));
  const jobs = applied.ofKind('Job').map(nameOf);
  const overdueSecrets = awaitedSecrets.filter((secret) => haveJobsEnded(secret, live));
  return [
    ...absentSecrets(overdueSecrets, live).map((problem) => deadEndAfter(problem, GRACE_SECONDS.absentSecret)),
    ...(areServersReady
      ? absentPorts(version, live).map((problem) => deadEndAfter(problem, GRACE_SECONDS.absentPort))
      : []),
    ...sets.flatMap((set) => unselectedPods(set)),
    ...pods.flatMap((pod) => [
      ...unstartableContainers(pod, awaitedSecrets.length > 0),
      ...unschedulablePod(pod, live),
    ]),
    ...sets.filter((set) => !mayWaitForOthers(set, sets, live)).flatMap((set) => crashLoops(set, live, before)),
    // An application may crash for as long as its database is down.
    ...(areServersReady ? deployments.flatMap((deployment) => crashLoops(deployment, live, before)) : []),
    ...sets
      .filter((set) => lacksNextPod(set, live) && !isLosingClaim(set, live, before))
      .flatMap((set) => rejectedPods(set, live)),
    ...jobs.filter((job) => podsOf(live, job).length === 0).flatMap((job) => rejectedPods(job, live)),
    ...jobs.filter((job) => hasCondition(liveObject(live, job), 'Failed')).map((job) => deadEnd(job, 'has failed', 0)),
  ];
}

function deadEnd(object: ObjectName, message: string, graceSeconds: number, fix?: string): DeadEnd {
  return deadEndAfter({ object, message, fix }, graceSeconds);
}

function deadEndAfter(problem: Problem, graceSeconds: number): DeadEnd {
  return { ...problem, graceSeconds, key: `${titleOf(problem.object)} ${problem.message}` };
}

function unselectedPods({ view, pods }: ExpectedSet): DeadEnd[] {
  const selector = map(view.service?.spec?.selector);
  const hasOtherValue = ([key, value]: [string, unknown]) => !mapSelects({ [key]: value }, view.templateLabels);
  if (pods.length === 0 || !Object.entries(selector).some(hasOtherValue)) return [];
  const message = `can never be in its Service ${view.serviceName}, whose selector does not match its labels`;
  return [deadEnd(pods[0], message, 0, 'give the Service the selector of the StatefulSet')];
}

function unstartableContainers(pod: Json, awaitsSecret: boolean): DeadEnd[] {
  return containerStatuses(pod).flatMap(({ name, state }) => {
    // The kubelet reports a missing Secret in this way, and notices only after a while that a Job has created it.
    if (awaitsSecret && state?.waiting?.reason === 'CreateContainerConfigError') return [];
    const known = WAITING.get(state?.waiting?.reason);
    return known
      ? [deadEnd(nameOf(pod), `has a container ${name} that ${known.what}`, known.graceSeconds, known.fix)]
      : [];
  });
}

function unschedulablePod(pod: Json, live: ObjectSet): DeadEnd[] {
  if (conditionOf(pod, 'PodScheduled')?.reason !== 'Unschedulable') return [];
  const claims = claimNamesOf(pod).map((name) => live.find('PersistentVolumeClaim', pod.metadata.namespace, name));
  const isBeingProvisioned = (claim: Json) =>
    claim?.status?.phase === 'Pending' && PROVISIONER_ANNOTATION in map(claim.metadata.annotations);
  const getsNode = eventsOf(live, pod).some(({ reason }) => NEW_NODE.includes(reason));
  if (getsNode || claims.some(isBeingProvisioned)) return [];
  const fix =
    'give the test cluster the nodes that the pods ask for, or ask for less in a test variant of the manifests';
  return [
    deadEndAfter(
      { object: nameOf(pod), message: 'fits on no node', fix, isOfSetup: true },
      GRACE_SECONDS.unscheduledPod,
    ),
  ];
}

function crashLoops(owner: ObjectName, live: ObjectSet, before: ObjectSet): DeadEnd[] {
  return podsOf(live, owner).flatMap((pod) =>
    containerStatuses(pod)
      .filter(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff')
      .filter(({ name, restartCount }) => restartCount - restartsBefore(pod, name, before) >= MOST_RESTARTS)
      .map(({ name, lastState: { terminated } = {} }) => {
        const how = terminated?.reason === 'OOMKilled' ? 'out of memory' : `with exit code ${terminated?.exitCode}`;
        return deadEnd(nameOf(pod), `has a container ${name} that ends again and again, the last time ${how}`, 0);
      }),
  );
}

/** A crash may be caused by a peer whose image is still being pulled, or by another server that is still starting. */
function mayWaitForOthers(set: ExpectedSet, sets: readonly ExpectedSet[], live: ObjectSet): boolean {
  const hasNotCrashed = (pod: Json) => containerStatuses(pod).every(({ restartCount }) => restartCount === 0);
  const peers = podsOf(live, set).filter((pod) => pod.status?.phase === 'Pending');
  const others = sets.filter((other) => other !== set).flatMap((other) => podsOf(live, other));
  return [...peers, ...others.filter((pod) => !isReady(pod))].some(hasNotCrashed);
}

/** How often a container had restarted before the step. */
export function restartsBefore(pod: Json, container: string, before: ObjectSet): number {
  const earlier = liveObject(before, nameOf(pod));
  if (earlier?.metadata.uid !== pod.metadata.uid) return 0;
  return containerStatuses(earlier).find(({ name }) => name === container)?.restartCount ?? 0;
}

/** Whether a pod is absent although the controller has no reason to wait before it creates the pod. */
function lacksNextPod(set: ExpectedSet, live: ObjectSet): boolean {
  const pods = set.pods.map((pod) => liveObject(live, pod));
  const firstAbsent = pods.indexOf(undefined);
  return firstAbsent >= 0 && (!set.startsOneAtATime || pods.slice(0, firstAbsent).every(isReady));
}

/** The controller reports that it cannot create a pod while an old PVC of that pod is being deleted. */
function isLosingClaim({ namespace, pods }: ExpectedSet, live: ObjectSet, before: ObjectSet): boolean {
  return pods
    .flatMap(({ claims }) => claims)
    .some((name) => {
      const [old, claim] = [before, live].map((cluster) => cluster.find('PersistentVolumeClaim', namespace, name));
      return old !== undefined && (claim === undefined || isStopping(claim));
    });
}

function rejectedPods(owner: ObjectName, live: ObjectSet): DeadEnd[] {
  const object = liveObject(live, owner);
  const newest = object && eventsOf(live, object).at(-1);
  if (newest?.reason !== 'FailedCreate') return [];
  return [deadEnd(owner, 'cannot create a pod, because the API server rejects it', GRACE_SECONDS.rejectedPod)];
}

/** Tells when a dead end has outlasted its `graceSeconds`. */
export class DeadEndTimer {
  private since = new Map<string, number>();

  /** @param now the time in seconds */
  firstLasting(deadEnds: readonly DeadEnd[], now: number): DeadEnd | undefined {
    this.since = new Map(deadEnds.map(({ key }) => [key, this.since.get(key) ?? now]));
    return deadEnds.find(({ key, graceSeconds }) => now - this.since.get(key)! >= graceSeconds);
  }
}
