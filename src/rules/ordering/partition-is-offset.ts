import { partitionOffset } from '../../model/identity/ordinals';
import { partition } from '../../model/objects/disruption/update-strategy';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** Whether the partition seems to be an ordinal rather than an offset from ordinals.start, and so excludes all pods. */
export function misreadPartition(set: SetView): boolean {
  return set.start > 0 && most(set) > 0 && partition(set) >= set.start && partition(set) >= most(set);
}

export const partitionIsOffset: Rule = {
  id: 'partition-is-offset',
  severity: 'error',
  title: 'the partition is an offset from ordinals.start',
  source:
    'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L679, stateful_set_utils.go L535; kubernetes#128529',
  set: (set, report) => {
    if (!misreadPartition(set)) return;
    const value = partition(set);
    const index = partitionOffset(value, set.start);
    report({
      object: set.object,
      path: ['spec', 'updateStrategy', 'rollingUpdate', 'partition'],
      message: causing(
        `partition is ${value} with ${most(set)} replicas and ordinals that start at ${set.start}`,
        'the partition counts from ordinals.start and is not an ordinal itself, so it is above every pod and no pod is ever updated',
      ),
      correction: index < most(set) ? { set: { partition: index } } : undefined,
      fix:
        index < most(set)
          ? `write partition: ${index} to update ${set.podName(value)} and the pods after it`
          : `write an index from 0 (${set.podName(set.start)}) to ${most(set) - 1} (${set.podName(set.start + most(set) - 1)})`,
    });
  },
};
