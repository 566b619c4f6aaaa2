import { majority } from '../../model/identity/quorum';
import { partition, rolls } from '../../model/objects/disruption/update-strategy';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const parallelUpdateDropsQuorum: Rule = {
  id: 'parallel-update-drops-quorum',
  severity: 'warning',
  title: 'members that need a quorum are not updated by a rolling update of a Parallel StatefulSet',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L679-L700; kubernetes#96218',
  set: (set, report, { minor }) => {
    const { object, replicas, podName, start, last } = set;
    if (minor > 36 || !set.parallel || !set.quorum || !rolls(set) || replicas < 3) return;
    if (partition(set) >= replicas - 1) return;
    report({
      object,
      path: ['spec', 'updateStrategy'],
      message: explained(
        `a rolling update of a Parallel StatefulSet ignores pods with lower ordinals, so even while ${podName(start)} is not ready it deletes ${podName(last)}, whatever the PodDisruptionBudget says`,
        `the quorum needs ${majority(replicas)} of ${replicas} members`,
      ),
      fix: `write updateStrategy type: OnDelete and delete one pod at a time, or roll out step by step, starting with partition: ${replicas - 1}`,
    });
  },
};
