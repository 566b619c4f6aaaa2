import { rolls } from '../../model/objects/disruption/update-strategy';
import { causing } from '../../text/message';
import type { Rule } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

export const minReadySecondsParallel: Rule = {
  id: 'min-ready-seconds-parallel',
  severity: 'warning',
  title: 'a Parallel StatefulSet does not rely on minReadySeconds before Kubernetes 1.34',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L695',
  set: (set, report, { minor }) => {
    const seconds = set.spec.minReadySeconds;
    if (typeof seconds !== 'number' || seconds <= 0 || minor > 33 || !set.parallel || !rolls(set)) return;
    report({
      object: set.object,
      path: ['spec', 'minReadySeconds'],
      message: causing(
        `minReadySeconds is ${seconds}, but Kubernetes 1.${minor} ignores it in rolling updates of a Parallel StatefulSet`,
        'the next pod is replaced as soon as the previous one is ready',
      ),
      fix: `target Kubernetes 1.34 or later, make the readiness probe fail until the member has caught up, or write podManagementPolicy: OrderedReady; ${BY_RECREATING}`,
      correction: { set: { podManagementPolicy: 'OrderedReady' } },
    });
  },
};
