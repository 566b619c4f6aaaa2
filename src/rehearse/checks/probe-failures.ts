import { eventsOf, isReady, isStopping } from './live';
import type { ObjectSet } from '../../model/objects/object-set';
import { type ObjectName, nameOf } from '../names';

/** The first failures of a probe usually say only that the server does not listen yet. */
const STARTING_SECONDS = 20;

export interface ProbeFailure {
  readonly pod: ObjectName;
  /** The message of the kubelet's event, which may contain secrets. */
  readonly text: string;
}

/** Finds the last failure of a probe once for each pod that stays unready. */
export class ProbeFailures {
  private readonly failingSince = new Map<string, number>();
  private readonly reported = new Set<string>();

  newIn(live: ObjectSet, now: number): ProbeFailure[] {
    const failures: ProbeFailure[] = [];
    for (const pod of live.ofKind('Pod')) {
      const { uid } = pod.metadata;
      const events = isReady(pod) || isStopping(pod) || this.reported.has(uid) ? [] : eventsOf(live, pod);
      const last = events.filter(({ reason }) => reason === 'Unhealthy').at(-1);
      if (last === undefined) {
        this.failingSince.delete(uid);
      } else if (!this.failingSince.has(uid)) {
        this.failingSince.set(uid, now);
      } else if (now - this.failingSince.get(uid)! >= STARTING_SECONDS) {
        this.reported.add(uid);
        // The message ends with a colon if the probe has printed nothing.
        failures.push({ pod: nameOf(pod), text: (last.message ?? '').trimEnd().replace(/:$/, '') });
      }
    }
    return failures;
  }
}
