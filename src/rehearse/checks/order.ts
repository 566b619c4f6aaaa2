// Compares the order in which pods came and went with the order that the identity snapshot states.
import { type Problem, isReady, isStopping } from './live';
import type { Json } from '../../model/values/json';
import { titleOf, titleOfObject } from '../names';
import type { ExpectedPod } from '../plan/expected-set';

type Moment = 'created' | 'ready' | 'stopping' | 'gone';

/** A change of a pod, as a watch of the API server reports it. */
export interface PodChange {
  readonly type: string;
  readonly object: Json;
}

/** When each pod first reached each moment within one step. It counts changes, so no two clocks are compared. */
export class PodHistory {
  private readonly moments = new Map<string, number>();
  private readonly newPods = new Set<string>();

  add({ type, object: pod }: PodChange): void {
    if (type === 'ADDED') this.newPods.add(pod.metadata.uid);
    const isNew = this.newPods.has(pod.metadata?.uid);
    if (type === 'ADDED') this.note(pod, 'created');
    if (isNew && isReady(pod)) this.note(pod, 'ready');
    if (!isNew && (type === 'DELETED' || isStopping(pod))) this.note(pod, 'stopping');
    if (!isNew && type === 'DELETED') this.note(pod, 'gone');
  }

  when(pod: ExpectedPod, moment: Moment): number | undefined {
    return this.moments.get(`${titleOf(pod)} ${moment}`);
  }

  private note(pod: Json, moment: Moment): void {
    const key = `${titleOfObject(pod)} ${moment}`;
    if (!this.moments.has(key)) this.moments.set(key, this.moments.size);
  }
}

/** Whether the history shows how all these new pods became ready. It does not if the watch was interrupted. */
export function isComplete(history: PodHistory, newPods: readonly ExpectedPod[]): boolean {
  return newPods.every((pod) => history.when(pod, 'ready') !== undefined);
}

export function startedOutOfOrder(history: PodHistory, pods: readonly ExpectedPod[]): Problem[] {
  return podsOutOfOrder(history, pods, 'created').map(({ object, earlier }) => ({
    object,
    message: `was created before ${earlier.name} was ready`,
  }));
}

export function replacedOutOfOrder(history: PodHistory, pods: readonly ExpectedPod[]): Problem[] {
  return podsOutOfOrder(history, pods, 'stopping').map(({ object, earlier }) => ({
    object,
    message: `was stopped before the new ${earlier.name} was ready`,
  }));
}

/** With `Recreate`, no new pod may exist beside an old one. */
export function createdBesideOldPods(history: PodHistory, pods: readonly ExpectedPod[]): Problem[] {
  const goneAt = (pod: ExpectedPod): number => history.when(pod, 'gone') ?? -Infinity;
  const last = pods.reduce((latest, pod) => (goneAt(pod) > goneAt(latest) ? pod : latest), pods[0]);
  return pods
    .filter((pod) => history.when(pod, 'created')! < goneAt(last))
    .map((object) => ({ object, message: `was created before the old ${last.name} was gone` }));
}

/** The pods that reached a moment before the pod ahead of them was ready. */
function podsOutOfOrder(history: PodHistory, pods: readonly ExpectedPod[], moment: Moment) {
  return pods
    .slice(1)
    .map((object, i) => ({ object, earlier: pods[i] }))
    .filter(({ object, earlier }) => (history.when(object, moment) ?? Infinity) < history.when(earlier, 'ready')!);
}
