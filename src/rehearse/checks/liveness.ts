// The steps replace pods so quickly that a wrong liveness probe would never get to kill one.
import { type Problem, containerStatuses, eventsOf, isStopping, liveObject } from './live';
import { hasProbe, secondsUntilKilled } from '../../model/objects/containers/probes';
import type { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import type { ObjectName } from '../names';
import type { ExpectedSet } from '../plan/expected-set';

/** The time that the kubelet gets to report what it has done. */
const REPORT_SECONDS = 3;
/** A server may restart itself once, for example after its setup. */
const MOST_RESTARTS = 1;

export interface LivenessProbe {
  readonly set: ExpectedSet;
  readonly container: string;
  /** How long the container must run before a probe that always fails has certainly killed it. */
  readonly seconds: number;
}

export function livenessProbesOf(set: ExpectedSet): LivenessProbe[] {
  const probed = set.pods.length > 0 ? set.view.containers.filter((each) => hasProbe(each, 'livenessProbe')) : [];
  return probed.map(({ container: { name, livenessProbe: probe } }) => {
    const timeout = probe.timeoutSeconds || 1;
    // A probe that hangs delays the next one.
    const periodSeconds = Math.max(probe.periodSeconds || 10, timeout);
    const untilLastProbe = secondsUntilKilled({ ...probe, periodSeconds }) ?? 0;
    return { set, container: name, seconds: untilLastProbe + timeout + REPORT_SECONDS };
  });
}

/** Follows the containers of one probe from a moment at which they are ready, and so past their startup probes. */
export class LivenessWatch {
  private restarts = 0;

  /** @param since the time in seconds at which the cluster was in the state `first` */
  constructor(
    readonly probe: LivenessProbe,
    private readonly first: ObjectSet,
    private since: number,
  ) {}

  /** A restart begins the wait again. */
  secondsLeft(live: ObjectSet, now: number): number {
    const restarts = this.probe.set.pods.reduce((sum, pod) => sum + this.newRestarts(pod, live), 0);
    if (restarts !== this.restarts) [this.restarts, this.since] = [restarts, now];
    return this.since + this.probe.seconds - now;
  }

  killedContainers(live: ObjectSet): Problem[] {
    const { set, container } = this.probe;
    const fix =
      'check the port, the path and the command of the liveness probe, or add a startup probe if the server needs more time';
    return set.pods.flatMap((object) => {
      // A container that is being killed stays ready until it has ended, so only kills with a restart are in the past.
      const earlierKills = Math.min(this.kills(object, this.first), this.restartCount(object, this.first));
      if (this.kills(object, live) > earlierKills) {
        return [{ object, message: `has a container ${container} that its liveness probe has killed`, fix }];
      }
      // The kubelet drops events if a pod has many of them.
      const keepsRestarting = this.newRestarts(object, live) > MOST_RESTARTS;
      return keepsRestarting ? [{ object, message: `has a container ${container} that keeps restarting`, fix }] : [];
    });
  }

  private newRestarts(pod: ObjectName, live: ObjectSet): number {
    return this.restartCount(pod, live) - this.restartCount(pod, this.first);
  }

  private restartCount(pod: ObjectName, live: ObjectSet): number {
    const statuses = containerStatuses(liveObject(live, pod) ?? {});
    return statuses.find(({ name }) => name === this.probe.container)?.restartCount ?? 0;
  }

  /** In a pod that is not being deleted, the kubelet kills a running container only for its probe. */
  private kills(name: ObjectName, live: ObjectSet): number {
    const pod = liveObject(live, name);
    const isKill = ({ reason, involvedObject }: Json) =>
      reason === 'Killing' && involvedObject.fieldPath?.endsWith(`{${this.probe.container}}`);
    const events = pod === undefined || isStopping(pod) ? [] : eventsOf(live, pod).filter(isKill);
    return events.reduce((sum, { count = 1 }) => sum + count, 0);
  }
}
