// Compares the cluster after a step with the cluster before it.
import { restartsBefore } from './dead-ends';
import { type Problem, claimNamesOf, containerStatuses, isStopping, liveObject } from './live';
import { type PodHistory, createdBesideOldPods, isComplete, replacedOutOfOrder, startedOutOfOrder } from './order';
import type { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import { enumerated, titleOf } from '../names';
import type { ExpectedPod, ExpectedSet } from '../plan/expected-set';

/** What a step does to the pods of one StatefulSet. */
export interface Effect {
  /** The pods that may be new afterwards. All others must have kept running. */
  readonly mayReplace: readonly ExpectedPod[];
  /** The pods whose PVCs the step has deleted. */
  readonly emptied?: readonly ExpectedPod[];
  /** Which of the declared orders applies. */
  readonly order?: 'start' | 'update';
}

export interface Observed {
  readonly before: ObjectSet;
  readonly after: ObjectSet;
  readonly history: PodHistory;
}

export interface Outcome {
  readonly problems: readonly Problem[];
  /** What the step has not shown. */
  readonly notes: readonly string[];
}

export interface Restart {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly count: number;
}

export function outcomeOf(set: ExpectedSet, effect: Effect, observed: Observed): Outcome {
  const { before, history } = observed;
  const newPods = newPodsOf(set, observed);
  const replaced = newPods.filter((pod) => liveObject(before, pod) !== undefined);
  const strays = replaced.filter((pod) => !effect.mayReplace.includes(pod));
  const isOrderKnown = isComplete(history, newPods);
  return {
    problems: [
      ...set.pods.flatMap((pod) => claimProblems(pod, effect, observed)),
      ...strays.map((object) => ({ object, message: 'was replaced, although this step should have left it running' })),
      ...(isOrderKnown ? orderProblems(set, effect, replaced, history) : []),
    ],
    notes: [
      ...(isOrderKnown || !effect.order ? [] : [`The order of the pods of ${titleOf(set)} could not be observed.`]),
      ...keptAddresses(replaced, observed),
    ],
  };
}

export function replacesNoPod(sets: readonly ExpectedSet[], observed: Observed): boolean {
  return sets.every((set) => newPodsOf(set, observed).length === 0);
}

function newPodsOf({ pods }: ExpectedSet, { before, after }: Observed): ExpectedPod[] {
  return pods.filter((pod) => liveObject(before, pod)?.metadata.uid !== liveObject(after, pod)?.metadata.uid);
}

function orderProblems(set: ExpectedSet, { order }: Effect, replaced: ExpectedPod[], history: PodHistory): Problem[] {
  if (order === 'start' && set.startsOneAtATime) return startedOutOfOrder(history, set.pods);
  if (order === 'update' && set.strategy === 'Recreate') {
    const ofStart = set.startsOneAtATime ? startedOutOfOrder(history, replaced) : [];
    return [...createdBesideOldPods(history, replaced), ...ofStart];
  }
  if (order !== 'update' || !set.updatesOneAtATime) return [];
  return replacedOutOfOrder(
    history,
    set.updatedPods.filter((pod) => replaced.includes(pod)),
  );
}

function claimProblems(object: ExpectedPod, { emptied = [] }: Effect, { before, after }: Observed): Problem[] {
  const mounted = claimNamesOf(liveObject(after, object));
  return object.claims.flatMap((name) => {
    const [old, claim] = [before, after].map((live) => live.find('PersistentVolumeClaim', object.namespace, name));
    if (claim === undefined || !mounted.includes(name)) return [{ object, message: `does not have its PVC ${name}` }];
    if (isStopping(claim)) return [{ object, message: `has the PVC ${name}, which is being deleted` }];
    const isAnother = old !== undefined && old.metadata.uid !== claim.metadata.uid;
    return isAnother && !emptied.includes(object)
      ? [{ object, message: `has a new PVC ${name} in place of the one with its data` }]
      : [];
  });
}

function keptAddresses(replaced: readonly ExpectedPod[], { before, after }: Observed): string[] {
  const addressIn = (live: ObjectSet, pod: ExpectedPod) => liveObject(live, pod).status?.podIP;
  const names = replaced.filter((pod) => addressIn(before, pod) === addressIn(after, pod)).map(({ name }) => name);
  if (names.length === 0) return [];
  const kept = names.length === 1 ? 'kept its IP address' : 'kept their IP addresses';
  return [`${enumerated(names)} ${kept}, so this step does not show that the server copes with new ones.`];
}

/** @param seen the last state of every pod of the StatefulSets that has existed during the step */
export function restartsIn(seen: Iterable<Json>, before: ObjectSet): Restart[] {
  const restarts = new Map<string, Restart>();
  for (const pod of seen) {
    const { namespace, name: podName } = pod.metadata;
    for (const { name: container, restartCount } of containerStatuses(pod)) {
      const key = `${namespace}/${podName}/${container}`;
      const count = (restarts.get(key)?.count ?? 0) + restartCount - restartsBefore(pod, container, before);
      if (count > 0) restarts.set(key, { namespace, pod: podName, container, count });
    }
  }
  return [...restarts.values()];
}
