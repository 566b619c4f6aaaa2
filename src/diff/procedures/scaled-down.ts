import { NOT_ROLLING, NO_TESTED_STEPS, type Obstacle, combinedWith } from './obstacles';
import type { ManualSteps, Precondition } from './procedure';
import { PAUSED, Transition, SetCommands } from './transition';
import type { FieldChange } from '../engine/change';
import { mayFormQuorum } from '../set-changes';

const MAY_ACCOMPANY = new Set(['diff-replicas-down', 'diff-metadata']);

const MEMBERS_REMOVED: Precondition = {
  what:
    'the pods form no quorum, or you have removed the surplus members with the commands of the server itself: ' +
    'these steps only stop pods, and a member that is stopped still counts toward the majority',
};

/** Steps that scale down a StatefulSet whose pods are not known to depend on each other, and keep the PVCs. */
export function scaledDown(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | Obstacle {
  const { old, next } = transition;
  const keeps = [old, next].every(({ spec }) => spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Retain');
  if (next.spec.replicas > old.spec.replicas) return NO_TESTED_STEPS;
  if (!keeps) {
    return {
      because: 'the scale-down deletes PVCs; to keep them, set whenScaled to Retain in a separate change first',
    };
  }
  // kubectl has no rollout status for OnDelete.
  if (next.spec.updateStrategy.type === 'OnDelete') return NOT_ROLLING;
  if (!fieldChanges.some(({ ruleId }) => ruleId === 'diff-replicas-down')) return NO_TESTED_STEPS;
  const combined = combinedWith(fieldChanges.filter(({ ruleId }) => !MAY_ACCOMPANY.has(ruleId)));
  if (combined) return combined;
  const target = new SetCommands(transition);
  const [from, to]: number[] = [old.spec.replicas, next.spec.replicas];
  const staying = target.members({ names: target.pods.slice(0, to) });
  const scale = (replicas: number) => `kubectl scale statefulset ${target.set} --replicas=${replicas}`;
  return {
    ruleIds: ['diff-replicas-down'],
    before: [
      PAUSED,
      ...(to > 0 && mayFormQuorum(next, transition.images) ? [MEMBERS_REMOVED] : []),
      target.ready,
      target.retains('whenScaled'),
    ],
    steps: [
      target.noted(staying),
      {
        what: 'remove the pods',
        command: scale(to),
        check: `kubectl wait statefulset/${target.set} --for=jsonpath='{.status.replicas}'=${to} --timeout=10m`,
        prints: `statefulset.apps/${transition.name} condition met`,
      },
      { what: 'apply the manifests', command: target.apply, ...target.settled(staying, next) },
    ],
    back: [
      {
        what: 'start the removed pods again with their old data',
        command: scale(from),
        ...target.settled(staying, old),
      },
    ],
  };
}
