import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { autoscalerIn } from '../../model/objects/autoscalers';
import type { Json } from '../../model/values/json';
import { AUTOSCALER_DERIVED, AUTOSCALER_MISSING } from '../../rules/rule';
import { ClusterContext } from '../cluster-context';
import type { AppView } from '../stages/app-view';
import type { DeclarationProblem } from '../stages/problem';
import type { Rendered } from '../stages/rendered-app';
import type { ReplicaRange } from '../stateful-workload-props';

/** Reports that `spec.replicas` is left to an autoscaler that the app does not have. */
export function missingAutoscalerProblems(
  statefulSet: Rendered,
  range: ReplicaRange | undefined,
  view: AppView,
): DeclarationProblem[] {
  if (view.once(scaledSets).has(keyOf(statefulSet, statefulSet.json.metadata?.name))) return [];
  const declared = range ? `${range.min} to ${range.max} replicas are declared` : 'an autoscaler is expected';
  const ofKubernetes = range?.min === 0 ? '' : 'a HorizontalPodAutoscaler that targets the workload, or ';
  return [
    {
      ruleId: AUTOSCALER_MISSING,
      acknowledgeable: true,
      field: 'autoscale',
      message:
        `${declared}, but no HorizontalPodAutoscaler or ScaledObject in the app targets the StatefulSet: ` +
        'spec.replicas is omitted, so the StatefulSet starts with 1 replica and stays at 1',
      fix: `add ${ofKubernetes}a ScaledObject of KEDA whose scaleTargetRef has its name and kind: StatefulSet; or, if it is created elsewhere, acknowledge('${AUTOSCALER_MISSING}', '<where>')`,
    },
  ];
}

/** For a workload with an autoscaler but without `autoscale`: reports the values that were computed from `replicas`. */
export function fixedReplicaProblems(replicas: number, computed: readonly string[]): DeclarationProblem[] {
  if (computed.length === 0) return [];
  return [
    {
      ruleId: AUTOSCALER_DERIVED,
      acknowledgeable: true,
      field: 'replicas',
      message: `an autoscaler changes the number of pods, but ${computed.join(', ')} is computed for a fixed number (${replicas}), and would be wrong after scaling`,
      fix: 'write autoscale: { min, max } instead of replicas, or remove the autoscaler',
    },
  ];
}

function scaledSets({ rendered }: AppView): ReadonlySet<string> {
  const autoscalers = rendered.inAllCharts('HorizontalPodAutoscaler', 'ScaledObject');
  return new Set(autoscalers.map((each) => keyOf(each, autoscalerIn(each.json)?.target)));
}

/** Identifies a StatefulSet in the cluster and the namespace of an object. */
function keyOf({ origin, json }: Rendered, name: Json): string {
  const cluster = origin.node.tryGetContext(ClusterContext.CLUSTER);
  return JSON.stringify([cluster, json.metadata?.namespace || DEFAULT_NAMESPACE, name]);
}
