import { WRITE_PARALLEL, hidesUnreadyPods, toParallel } from './to-parallel';
import { hasProbe } from '../../model/objects/containers/probes';
import { ordered } from '../../model/objects/disruption/update-strategy';
import type { SetView } from '../../model/objects/set-view';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { initWaits, probeWaits } from '../readers/init-wait';
import { peerDependency } from '../readers/needs-members';
import type { Problem, Rule } from '../rule';

export const orderedReadyBootstrapDeadlock: Rule = {
  id: 'ordered-ready-bootstrap-deadlock',
  severity: 'error',
  proof: 'no-start',
  title: 'with OrderedReady, the first pod can become ready without the others',
  source:
    'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L427; kubernetes#38418; servers: src/facts, each with its source',
  set: (set, report) => {
    for (const { view, pod, path, certain } of probeWaits(set)) {
      report({
        object: set.object,
        path,
        severity: certain ? 'error' : 'warning',
        message: explained(
          `${path[path.length - 3]} of container ${shown(view.container.name)} checks ${pod}, which OrderedReady creates only when ${set.podName(set.start)} is ready`,
          certain
            ? `${set.podName(set.start)} never becomes ready, so the StatefulSet never starts`
            : `if readiness depends on that check, ${set.podName(set.start)} never becomes ready`,
        ),
        fix: `make the probe check only its own pod, or ${WRITE_PARALLEL}`,
        correction: toParallel(set),
      });
    }
    if (!ordered(set) || set.replicas < 2 || initWaits(set).some(({ certain }) => certain)) return;
    const problem = set.bootstrapTogether ? ofDeclaration(set) : ofServer(set);
    // Parallel creates the pods that the first one waits for, so that pod need not be deleted.
    if (problem) report({ object: set.object, path: ['spec', 'podManagementPolicy'], failsStart: false, ...problem });
  },
};

type DeadlockProblem = Pick<Problem, 'message' | 'fix' | 'correction' | 'severity'>;

function ofDeclaration({ podName, start, replicas }: SetView): DeadlockProblem {
  return {
    message: explained(
      `the ${replicas} members are declared to bootstrap together, but OrderedReady creates ${podName(start + 1)} only when ${podName(start)} is ready`,
      `${podName(start)} waits for members that do not exist yet, so the StatefulSet never starts, and cannot recover from a full outage`,
    ),
    fix: WRITE_PARALLEL,
    correction: { set: { podManagementPolicy: 'Parallel' } },
  };
}

/** Detects the deadlock from what is known about the server software that the pods run. */
function ofServer(set: SetView): DeadlockProblem | undefined {
  const { podName, start, replicas, service } = set;
  const known = peerDependency(set);
  if (!known) return undefined;
  const {
    software: { title, together },
    view,
    probe,
    doubtfulProbe,
    restartOnly,
  } = known;
  const order = `OrderedReady creates ${podName(start + 1)} only when ${podName(start)} is ready`;
  if (probe) {
    return {
      severity: restartOnly ? 'warning' : 'error',
      message: explained(
        `${probe} of container ${shown(view.container.name)} succeeds only when ${title} serves requests, which needs more than one of its ${replicas} members, but ${order}`,
        restartOnly
          ? `the first start may succeed, but after a full outage ${podName(start)} waits for pods that are never created`
          : `${podName(start)} never becomes ready, so the StatefulSet never starts, and cannot recover from a full outage`,
      ),
      fix: WRITE_PARALLEL,
      correction: toParallel(set),
    };
  }
  if (doubtfulProbe) {
    return {
      severity: 'warning',
      message: explained(
        `${doubtfulProbe} of container ${shown(view.container.name)} sends a request that ${title} may reject until more than one of its ${replicas} members is running, but ${order}`,
        `if it does, ${podName(start)} never becomes ready${restartOnly ? ' after a full outage' : ''}, and the other pods are never created`,
      ),
      fix: WRITE_PARALLEL,
      correction: toParallel(set),
    };
  }
  if (!together?.parallel || !(hasProbe(view, 'readinessProbe') || hasProbe(view, 'startupProbe'))) return undefined;
  const hidden = hidesUnreadyPods(set);
  const name = shown(map(map(service).metadata).name);
  return {
    severity: 'warning',
    message: explained(
      `${title} serves nothing until enough of its ${replicas} members have found each other, but ${order}${hidden ? `, and Service ${name} hides members that are not ready` : ''}`,
      'a pod that does not become ready keeps all later pods from starting',
    ),
    fix: hidden ? `write publishNotReadyAddresses: true on Service ${name}, and ${WRITE_PARALLEL}` : WRITE_PARALLEL,
    correction: toParallel(set),
  };
}
