import type { ManualSteps } from './procedure';
import { PAUSED, Transition, SetCommands } from './transition';
import type { FieldChange } from '../engine/change';

/**
 * Steps that scale down a StatefulSet whose pods do not depend on each other, and keep the PVCs.
 *
 * @returns undefined if the PVCs would be deleted, or if these steps were not tested with the other changes
 */
export function scaledDown(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | undefined {
  const { old, next } = transition;
  const keeps = [old, next].every(({ spec }) => spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Retain');
  // kubectl has no rollout status for OnDelete.
  if (
    !keeps ||
    next.spec.updateStrategy.type !== 'RollingUpdate' ||
    !fieldChanges.every(({ ruleId }) => ruleId === 'diff-replicas-down' || ruleId === 'diff-metadata')
  ) {
    return undefined;
  }
  const target = new SetCommands(transition);
  const [from, to]: number[] = [old.spec.replicas, next.spec.replicas];
  const staying = target.members({ names: target.pods.slice(0, to) });
  const scale = (replicas: number) => `kubectl scale statefulset ${target.set} --replicas=${replicas}`;
  return {
    ruleIds: ['diff-replicas-down'],
    before: [PAUSED, target.ready, target.retains('whenScaled')],
    steps: [
      target.noted(staying),
      {
        what: 'remove the pods',
        command: scale(to),
        check: `kubectl wait statefulset/${target.set} --for=jsonpath='{.status.replicas}'=${to} --timeout=10m`,
        prints: `statefulset.apps/${transition.name} condition met`,
      },
      { what: 'apply the manifests', command: target.apply, ...target.settled(staying) },
    ],
    back: [
      { what: 'start the removed pods again with their old data', command: scale(from), ...target.settled(staying) },
    ],
  };
}
