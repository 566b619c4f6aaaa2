// Tells a step that was too slow for its time limit from one that was stuck.
import { type Problem, liveObject } from './live';
import type { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import { titleOf } from '../names';

/** Any pod may need this long to be created, to start, or to appear in its Service. */
export const USUAL_SECONDS = 30;
const DEFAULT_GRACE_SECONDS = 30;
/** How many times longer than the slowest pod of its StatefulSet a pod may take. */
const LEEWAY = 2;

/** The kubelet ends a pod after its grace period, so a stop within that time needs only patience. */
export function usualSecondsToStop(pod: Json): number {
  return (pod?.spec?.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS) + USUAL_SECONDS;
}

interface Wait {
  /** The StatefulSet of a pod. */
  readonly owner?: string;
  seconds: number;
}

/** Records for how long a step has waited for each object. A pod's successor counts as another object. */
export class Waits {
  private readonly waits = new Map<string, Wait>();
  private current?: { readonly wait: Wait; readonly since: number; readonly usualSeconds: number };

  /**
   * @param problem what the step waits for from now on
   * @param now the time in seconds
   */
  record(problem: Problem | undefined, live: ObjectSet, now: number): void {
    if (this.current) this.current.wait.seconds += now - this.current.since;
    const usualSeconds = problem?.usualSeconds;
    this.current =
      usualSeconds === undefined ? undefined : { wait: this.waitFor(problem!, live), since: now, usualSeconds };
  }

  /** Whether the step waits for something that has taken no longer than usual, or than with the other pods. */
  get isAdvancing(): boolean {
    if (this.current === undefined) return false;
    const { wait, usualSeconds } = this.current;
    const ofPeers = [...this.waits.values()].filter(
      (other) => other !== wait && other.owner && other.owner === wait.owner,
    );
    return wait.seconds < Math.max(usualSeconds, ...ofPeers.map(({ seconds }) => LEEWAY * seconds));
  }

  private waitFor({ object }: Problem, live: ObjectSet): Wait {
    const { uid, ownerReferences } = liveObject(live, object)?.metadata ?? {};
    const owner =
      object.kind === 'Pod' && ownerReferences ? `${object.namespace}/${ownerReferences[0]?.name}` : undefined;
    return this.waits.getOrInsert(`${titleOf(object)} ${uid}`, { owner, seconds: 0 });
  }
}
