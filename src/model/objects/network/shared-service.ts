import { type Json, map } from '../../values/json';
import { isIndependent } from '../other-workloads';
import type { SetView } from '../set-view';
import { workloadsOf } from '../workloads';

/** Whether a StatefulSet's Service also selects the pods of another workload. */
export function isShared(set: SetView, service: Json): boolean {
  return workloadsOf(set.all)
    .selectedBy(set.namespace, { matchLabels: map(service.spec).selector })
    .some((workload) => workload.object !== set.object && isIndependent(workload));
}
