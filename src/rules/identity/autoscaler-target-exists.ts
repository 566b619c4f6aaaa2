import { isOperatorWorkload } from '../../model/objects/completion/operator-workloads';
import { setsByNamespace } from '../../model/objects/disruption/budget-view';
import { namespaceOf, type ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import type { Correction } from '../../model/values/correction';
import { type FieldPath, type Json, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { isSimilarName } from '../readers/misspelt-names';
import type { Rule } from '../rule';

/** Autoscaler kinds, each with its API group, the field that names its target, and the target's default kind. */
const AUTOSCALERS: ReadonlyArray<readonly [kind: string, group: string, field: string, kindByDefault?: string]> = [
  ['HorizontalPodAutoscaler', 'autoscaling', 'scaleTargetRef'],
  ['VerticalPodAutoscaler', 'autoscaling.k8s.io', 'targetRef'],
  ['ScaledObject', 'keda.sh', 'scaleTargetRef', 'Deployment'],
];

export const autoscalerTargetExists: Rule = {
  id: 'autoscaler-target-exists',
  severity: 'warning',
  title: 'the target of an autoscaler matches the kind, name and namespace of its StatefulSet',
  source: 'kubernetes v1.28.15 pkg/controller/podautoscaler/horizontal.go L763 (reconcileAutoscaler)',
  all: (all, report) => {
    if (AUTOSCALERS.every(([kind]) => all.ofKind(kind).length === 0)) return;
    const sets = setsByNamespace(all);
    for (const [kind, group, field, byDefault] of AUTOSCALERS) {
      for (const object of all.ofKind(kind)) {
        if (!(text(object.apiVersion) ?? '').startsWith(`${group}/`)) continue;
        const target = map(map(object.spec)[field]);
        const fault = faultOf(
          { ...target, kind: target.kind ?? byDefault, apiVersion: target.apiVersion ?? (byDefault && 'apps/v1') },
          object,
          all,
          sets.get(namespaceOf(object)) ?? [],
        );
        if (!fault) continue;
        const { field: at, outside, set, message, fix, correction } = fault;
        report({
          object,
          set,
          outside,
          path: ['spec', field, ...at],
          message: explained(message, 'the autoscaler never changes the number or the size of its pods'),
          fix,
          correction,
        });
      }
    }
  },
};

/** With more StatefulSets than this, the search for a similar name is skipped. */
const MANY = 50;

interface TargetFault {
  readonly field: FieldPath;
  readonly message: string;
  readonly fix: string;
  readonly correction?: Correction;
  readonly set?: SetView;
  readonly outside?: boolean;
}

function faultOf(
  { apiVersion, kind, name }: Json,
  object: Json,
  all: ObjectSet,
  own: readonly SetView[],
): TargetFault | undefined {
  const namespace = namespaceOf(object);
  const set = all.find('StatefulSet', namespace, String(name)) && own.find((each) => each.name === name);
  const target = `${kind} ${shown(name)}`;
  if (kind === 'StatefulSet') {
    if (!set && isOperatorWorkload(all, namespace, String(name))) return undefined;
    if (!set) return { ...missing(target, String(name), namespace, all, own), field: ['name'], outside: true };
    // The target needs the group `apps`. Without a group, the controller looks for the kind in the core API.
    if (String(apiVersion).split('/')[0] === 'apps') return undefined;
    return {
      field: ['apiVersion'],
      set,
      message: `${target} is referenced with apiVersion ${shown(apiVersion)}, which has no such kind`,
      fix: 'write apiVersion: apps/v1',
      correction: { set: { apiVersion: 'apps/v1' } },
    };
  }
  if (!set || all.find(String(kind), namespace, String(name))) return undefined;
  return {
    field: ['kind'],
    set,
    outside: true,
    message: `${target} is not in the manifests, but StatefulSet ${shown(name)} is`,
    fix: 'write kind: StatefulSet, if that is what you meant',
  };
}

/** The StatefulSet that a wrong target name was probably meant to refer to. */
function intendedTarget(name: string, sets: readonly SetView[]): SetView | undefined {
  if (sets.length > MANY) return undefined;
  const similar = sets.filter((set) => isSimilarName(name, set.name));
  return similar.length === 1 ? similar[0] : undefined;
}

function missing(
  target: string,
  name: string,
  namespace: string,
  all: ObjectSet,
  own: readonly SetView[],
): Pick<TargetFault, 'message' | 'fix' | 'set'> {
  const [elsewhere, another] = all.findAnywhere('StatefulSet', name);
  if (elsewhere && namespaceOf(elsewhere) !== namespace) {
    return {
      message: `${target} is in namespace ${shown(namespaceOf(elsewhere))}, not in ${shown(namespace)}`,
      fix: another
        ? 'move the autoscaler to the namespace of the StatefulSet that it is meant for'
        : `write namespace: ${namespaceOf(elsewhere)} for the autoscaler`,
    };
  }
  const set = intendedTarget(name, own);
  return {
    // The only StatefulSet of the namespace can acknowledge the finding, even if it is not what was meant.
    set: own.length === 1 ? own[0] : set,
    message: `${target} is not in the manifests`,
    fix:
      set === undefined
        ? 'write the name of the StatefulSet, or add it to the manifests'
        : `write name: ${set.name}, if that is what you meant, or add the StatefulSet to the manifests`,
  };
}
