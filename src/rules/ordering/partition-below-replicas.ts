import { misreadPartition } from './partition-is-offset';
import { partition } from '../../model/objects/disruption/update-strategy';
import { most } from '../../model/objects/scale';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const partitionBelowReplicas: Rule = {
  id: 'partition-below-replicas',
  severity: 'warning',
  title: 'the partition is less than the number of replicas',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L676',
  dependsOn: [`${SPEC}.replicas`],
  set: (set, report) => {
    const value = partition(set);
    const replicas = most(set);
    if (replicas < 1 || value < replicas || misreadPartition(set)) return;
    report({
      object: set.object,
      path: ['spec', 'updateStrategy', 'rollingUpdate', 'partition'],
      message: causing(
        `partition is ${value} with ${replicas} replicas`,
        'no pod is ever updated, and a deleted pod comes back on the old revision',
      ),
      fix: `write partition: ${replicas - 1} to update only the last pod, or partition: 0 to update all pods`,
      correction: { set: { partition: replicas - 1 } },
    });
  },
};
