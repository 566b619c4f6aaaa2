import { DEFAULT_CLUSTER_DOMAIN } from '../../model/identity/names';
import { type UpdateStrategy, strategyOf } from '../../model/objects/disruption/update-order';
import { podsUpdatedAtOnce, updatedOrdinals } from '../../model/objects/disruption/update-strategy';
import type { ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { identityTable } from '../../workload/snapshots/blocks/identity-table';
import { servicesBySet } from '../../workload/snapshots/blocks/service-facts';
import type { ObjectName } from '../names';

export interface ExpectedPod extends ObjectName {
  readonly claims: readonly string[];
}

/** What the identity snapshot says about a StatefulSet, in the form that a rehearsal compares with the cluster. */
export interface ExpectedSet extends ObjectName {
  readonly view: SetView;
  /** In the order of their start. */
  readonly pods: readonly ExpectedPod[];
  readonly startsOneAtATime: boolean;
  /** The pods that the controller replaces in an update, in that order. */
  readonly updatedPods: readonly ExpectedPod[];
  readonly strategy: UpdateStrategy;
  /** Whether a rolling update waits for each pod. */
  readonly updatesOneAtATime: boolean;
  /** The Services that lead to the pods, or are meant to. */
  readonly services: readonly Json[];
}

export function expectedSets(all: ObjectSet): ExpectedSet[] {
  const servicesOf = servicesBySet(all);
  return all.sets.map((view) => {
    const { name, namespace, service } = view;
    const table = identityTable(view, namespace, DEFAULT_CLUSTER_DOMAIN);
    const pods = table.pods
      .filter(({ scaled }) => !scaled)
      .map(({ pod, claims }) => ({ kind: 'Pod', namespace, name: pod, claims }));
    return {
      kind: 'StatefulSet',
      namespace,
      name,
      view,
      pods,
      startsOneAtATime: !view.parallel,
      updatedPods: updatedOrdinals(view).map((ordinal) => pods[ordinal - view.start]),
      strategy: strategyOf(view.spec),
      updatesOneAtATime: podsUpdatedAtOnce(view) === 1,
      services: [...new Set([...(service ? [service] : []), ...(servicesOf.get(view) ?? [])])],
    };
  });
}
