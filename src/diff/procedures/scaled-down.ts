import type { ManualSteps } from './procedure';
import { PAUSED, Transition, SetCommands } from './transition';
import type { FieldChange } from '../engine/change';

/**
 * Pods that the others do not count on go from the top, and their claims stay.
 *
 * @returns undefined if something else changes with which these steps were not tested, or claims are to go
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
