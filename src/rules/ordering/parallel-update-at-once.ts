import { majority, tolerated } from '../../model/identity/quorum';
import { MAX_UNAVAILABLE } from '../../model/objects/disruption/update-order';
import { partition, rolls } from '../../model/objects/disruption/update-strategy';
import { isWorker } from '../../model/objects/purpose/purpose';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const parallelUpdateAtOnce: Rule = {
  id: 'parallel-update-at-once',
  severity: 'error',
  proof: 'in-use',
  title: 'from Kubernetes 1.37 on, a Parallel StatefulSet with rolling updates has no minReadySeconds',
  source:
    'run of v1.37.3: five healthy pods that were ready for less than minReadySeconds are deleted within 30 ms; ' +
    'v1.37.3 pkg/controller/statefulset/stateful_set_control.go (updateStatefulSetAfterInvariantEstablished); kubernetes#137666',
  dependsOn: [`${SPEC}.updateStrategy`],
  set: (set, report, { minor }) => {
    const { object, replicas, quorum } = set;
    const seconds = set.spec.minReadySeconds;
    if (minor < MAX_UNAVAILABLE || !set.parallel || !rolls(set) || typeof seconds !== 'number' || seconds <= 0) return;
    const taken = replicas - partition(set);
    if (taken < 2 || (quorum && taken <= tolerated(replicas))) return;
    const withoutQuorum = isWorker(set) ? 'info' : 'warning';
    report({
      object,
      path: ['spec', 'minReadySeconds'],
      severity: quorum ? 'error' : withoutQuorum,
      message: explained(
        `minReadySeconds is ${seconds}, and when the template of a Parallel StatefulSet changes, Kubernetes 1.${minor} immediately deletes every pod that has been ready for less than that, which soon after a start is ${taken} of ${replicas} pods`,
        `neither maxUnavailable nor a PodDisruptionBudget prevents this${quorum ? `, and the quorum needs ${majority(replicas)}` : ''}`,
      ),
      fix: `remove minReadySeconds and make the readiness probe fail until the member has caught up, or roll out step by step, starting with partition: ${replicas - 1}`,
    });
  },
};
