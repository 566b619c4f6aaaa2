import { ordinalRange } from '../../model/objects/ordinal-range';
import { isHook } from '../../model/objects/other-workloads';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { type Json, list, map, shown } from '../../model/values/json';
import { selects } from '../../model/values/selector';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const barePodNameCollision: Rule = {
  id: 'bare-pod-name-collision',
  severity: 'error',
  proof: 'no-start',
  // No pod of the StatefulSet exists that could be deleted.
  failsStart: false,
  title: 'no standalone Pod has the same name as a pod of a StatefulSet',
  source:
    'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L126 (isMemberOf), stateful_pod_control.go L124; run of v1.28.15 and v1.36.3',
  all: (all, report) => {
    const pods = all.ofKind('Pod');
    if (pods.length === 0) return;
    const sets = new Map(all.sets.map((set) => [`${set.namespace}/${set.name}`, set]));
    for (const object of pods) {
      const { name, namespace = '', labels, ownerReferences } = map(object.metadata);
      const [, owner, ordinal] = /^(.+)-(0|[1-9][0-9]{0,9})$/.exec(String(name)) ?? [];
      const set = sets.get(`${namespace}/${owner}`);
      if (!set || list(ownerReferences).length > 0 || !exists(set, Number(ordinal))) continue;
      report({
        object,
        path: ['metadata', 'name'],
        set,
        // Only a warning for a Helm hook: the StatefulSet's pod usually exists first, so it is the hook that fails.
        severity: isHook({ object }) ? 'warning' : 'error',
        message: explained(
          `${shown(name)} is the name of a pod of StatefulSet ${shown(set.name)}`,
          adopted(set, labels)
            ? 'its labels match, so the StatefulSet adopts it and then fails to update it'
            : 'the StatefulSet cannot create its own pod, and no event reports this',
        ),
        fix: 'give the Pod another name',
      });
    }
  },
};

/** Whether the StatefulSet has a pod with this ordinal. Assumes that it does if the range of ordinals is unknown. */
function exists(set: SetView, ordinal: number): boolean {
  const range = ordinalRange(set);
  return range === undefined || (ordinal >= range.first && ordinal <= range.last);
}

function adopted(set: SetView, labels: Json): boolean {
  return set.selector !== undefined && selects(cleaned(set.selector), map(labels));
}
