import { NO_MESH_PROXY } from '../../model/objects/network/mesh-opt-outs';
import { addedJobsOf } from '../../model/objects/ordering/added-jobs';
import type { SetView } from '../../model/objects/set-view';
import { type Json, isMap, isSet, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

const MESH_KEYS = Object.keys({ ...NO_MESH_PROXY.labels, ...NO_MESH_PROXY.annotations });
const TURNED_OFF: readonly unknown[] = ['false', 'disabled'];
/** Some meshes accept their key in both places. */
const PLACES = [
  { field: 'labels', noun: 'label' },
  { field: 'annotations', noun: 'annotation' },
] as const;

export const setupJobOutsideMesh: Rule = {
  id: 'setup-job-outside-mesh',
  severity: 'warning',
  title: 'a Job of addJob() stays out of a service mesh if the members do',
  source: 'kubernetes.io/docs/concepts/workloads/pods/sidecar-containers (Jobs with sidecar containers)',
  dependsOn: ['StatefulSet.spec.template.metadata.{labels,annotations}'],
  all: (all, report) => {
    for (const { pods, set } of addedJobsOf(all)) {
      if (!set || hasInvalidMetadata(pods)) continue;
      const undecided = MESH_KEYS.filter((key) => PLACES.every(({ field }) => !(key in podMetadata(pods, field))));
      for (const { field, noun } of PLACES) {
        const ofMembers = podMetadata(set, field);
        for (const key of undecided.filter((each) => TURNED_OFF.includes(ofMembers[each]))) {
          report({
            object: pods.object,
            set,
            path: ['spec', 'template', 'metadata', field],
            subjects: { isOfAddedJob: true },
            message: explained(
              `the pods of StatefulSet ${shown(set.name)} stay out of the service mesh with the ${noun} ${key}, but the pod of this Job does not`,
              'if the mesh injects its proxy, the Job may not reach the members, or may never complete because the proxy keeps running',
            ),
            fix: `give the Job's pod the ${noun} ${key}: "${ofMembers[key]}", which runs the Job again`,
          });
        }
      }
    }
  },
};

/** Another rule reports that, and it does not show whether the pod was meant to opt out. */
function hasInvalidMetadata({ spec }: SetView): boolean {
  return PLACES.map(({ field }) => spec.template?.metadata?.[field]).some((value) => isSet(value) && !isMap(value));
}

function podMetadata({ spec }: SetView, field: 'labels' | 'annotations'): Json {
  return map(spec.template?.metadata?.[field]);
}
