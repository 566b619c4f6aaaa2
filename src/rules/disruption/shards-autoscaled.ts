import { COPIES_ANNOTATION } from '../../model/identity/labels';
import type { Autoscaler } from '../../model/objects/autoscalers';
import type { SetView } from '../../model/objects/set-view';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const shardsAutoscaled: Rule = {
  id: 'shards-autoscaled',
  severity: 'error',
  proof: 'in-use',
  title: 'no autoscaler removes some of the pods that hold shards',
  source:
    'k8s.io/api autoscaling/v2/types.go (HPAScalingRules.selectPolicy); a scale-down of SeaweedFS 4.18 on Kubernetes 1.34',
  dependsOn: ['HorizontalPodAutoscaler.spec'],
  set: (set, report) => {
    const cause = set.copies === undefined ? undefined : causeOfScaleDown(set);
    if (cause === undefined) return;
    report({
      object: set.object,
      related: set.scaler?.object,
      path: ['metadata', 'annotations', COPIES_ANNOTATION],
      message: causing(
        `the pods hold shards, but ${cause}`,
        'nothing moves the data of the pods that it removes, so items that only they hold become unavailable',
      ),
      fix:
        'run a fixed number of pods; or let the autoscaler only add pods, with a minimum of at least 1 and ' +
        'behavior.scaleDown.selectPolicy: Disabled',
    });
  },
};

function causeOfScaleDown({ all, namespace, name, scaler, range, replicasWritten }: SetView): string | undefined {
  // `scaler` leaves out a ScaledObject when errors are decided, but with declared shards its harm is certain.
  const autoscaler = scaler ?? all.autoscalerOf('ScaledObject', namespace, name);
  if (autoscaler !== undefined) {
    const { title, max, activeMin } = autoscaler;
    return removesSomePods(autoscaler) ? `${title} may scale them from ${max} down to ${activeMin}` : undefined;
  }
  if (range === undefined || replicasWritten) return undefined;
  const [min, max] = [Math.max(range[0], 1), range[1]];
  return max > min ? `an autoscaler may scale them from ${max} down to ${min}` : undefined;
}

function removesSomePods({ object: { spec }, min, activeMin, max = activeMin }: Autoscaler): boolean {
  // Stopping all pods and starting all of them again leaves no item behind.
  if (max <= activeMin) return false;
  const behavior = spec.behavior ?? spec.advanced?.horizontalPodAutoscalerConfig?.behavior;
  // KEDA scales to zero by itself, whatever the behavior is, and then starts only the minimum again.
  return min === 0 || behavior?.scaleDown?.selectPolicy !== 'Disabled';
}
