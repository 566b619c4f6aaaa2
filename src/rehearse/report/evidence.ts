// Chooses the events and logs that explain a failure.
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, list } from '../../model/values/json';
import { claimNamesOf, containerStatuses, eventsOf, liveObject, podsOf } from '../checks/live';
import type { ObjectName } from '../names';
import type { ExpectedSet } from '../plan/expected-set';

const MOST_EVENTS = 8;
const MOST_LOGS = 4;
const MOST_PEERS = 2;

export interface LogSource {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** Whether it is the log of the run before the last restart. */
  readonly previous: boolean;
}

export interface Evidence {
  readonly events: readonly Json[];
  readonly logs: readonly LogSource[];
  /** The cause is often in the log of another member, such as the one that has made itself the primary. */
  readonly peerLogs: readonly LogSource[];
}

export function evidenceFor(object: ObjectName, sets: readonly ExpectedSet[], live: ObjectSet): Evidence {
  const found = liveObject(live, object);
  const hasPods = object.kind === 'Job' || object.kind === 'Deployment';
  const pod = hasPods ? podWithLogs(podsOf(live, object)) : object.kind === 'Pod' ? found : undefined;
  // Only its StatefulSet can say why a pod does not exist.
  const owner = sets.find(
    ({ namespace, pods }) => namespace === object.namespace && pods.some(({ name }) => name === object.name),
  );
  const subjects = new Set([found ?? (owner && liveObject(live, owner)), ...unboundClaims(pod, live), pod]);
  const events = [...subjects].flatMap((subject) => (subject === undefined ? [] : eventsOf(live, subject)));
  const logs = pod === undefined ? [] : logsOf(pod);
  const peers = logs.length > 0 && owner ? owner.pods.filter(({ name }) => name !== object.name) : [];
  const peerLogs = peers.flatMap((peer) => peerLog(liveObject(live, peer), owner!) ?? []);
  return { events: events.slice(-MOST_EVENTS), logs, peerLogs: peerLogs.slice(0, MOST_PEERS) };
}

/** The kubelet sorts the statuses by name, but the server is usually the first container of the manifest. */
function peerLog(pod: Json | undefined, { view }: ExpectedSet): LogSource | undefined {
  const logs = pod === undefined ? [] : logsOf(pod);
  return logs.find(({ container }) => container === list(view.pod.containers)[0]?.name) ?? logs[0];
}

/** The newest pod of a Job may not have printed anything yet. */
function podWithLogs(pods: readonly Json[]): Json | undefined {
  return pods.filter(({ status }) => status?.phase === 'Failed').at(-1) ?? pods.at(-1);
}

function unboundClaims(pod: Json | undefined, live: ObjectSet): Json[] {
  if (pod === undefined) return [];
  return claimNamesOf(pod)
    .map((name) => live.find('PersistentVolumeClaim', pod.metadata.namespace, name))
    .filter((claim) => claim?.status?.phase === 'Pending');
}

/** The containers that have run and are not ready. If there are none, the main containers. */
function logsOf(pod: Json): LogSource[] {
  const hasRun = ({ state, lastState }: Json) => !state?.waiting || lastState?.terminated !== undefined;
  const unready = containerStatuses(pod).filter((status) => !status.ready && hasRun(status));
  const chosen = unready.length > 0 ? unready : list(pod.status?.containerStatuses).filter(hasRun);
  const { namespace, name } = pod.metadata;
  return chosen
    .flatMap(({ name: container, state, lastState }) => {
      const hasRestarted = state?.running !== undefined && lastState?.terminated !== undefined;
      return (hasRestarted ? [true, false] : [false]).map((previous) => ({
        namespace,
        pod: name,
        container,
        previous,
      }));
    })
    .slice(0, MOST_LOGS);
}
