import { PAUSED, Transition, SetCommands } from './transition';
import type { DiffId } from '../../changes/catalogue';
import type { FieldChange } from '../../changes/change';
import { NOT_ROLLING, NO_TESTED_STEPS, type Obstacle, combinedWith } from '../../changes/obstacles';
import type { ManualSteps, Precondition } from '../../changes/procedure';
import { mayFormQuorum, mayHoldOwnData } from '../spec';

const MAY_ACCOMPANY = new Set<DiffId>(['diff-replicas-down', 'diff-metadata']);

const MEMBERS_REMOVED: Precondition = {
  what:
    'the pods form no quorum, or you have removed the surplus members with the commands of the server itself: ' +
    'these steps only stop pods, and a member that is stopped still counts toward the majority',
};

const DATA_MOVED: Precondition = {
  what:
    'the pods to remove hold no data of their own, or you have moved it with the commands of the server itself: ' +
    'these steps move no data, so whatever only those pods hold becomes unavailable',
};

/** Why a scale-down has no steps, if it deletes PVCs. */
export function whyClaimsAreDeleted({ old, next }: Transition): Obstacle | undefined {
  const keeps = [old, next].every(({ spec }) => spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Retain');
  return keeps
    ? undefined
    : { because: 'the scale-down deletes PVCs; to keep them, set whenScaled to Retain in a separate change first' };
}

/** Steps that scale down a StatefulSet whose pods are not known to depend on each other, and keep the PVCs. */
export function scaledDown(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | Obstacle {
  const { old, next } = transition;
  if (next.spec.replicas > old.spec.replicas) return NO_TESTED_STEPS;
  const deletion = whyClaimsAreDeleted(transition);
  if (deletion) return deletion;
  // kubectl has no rollout status for OnDelete.
  if (next.spec.updateStrategy.type === 'OnDelete') return NOT_ROLLING;
  if (!fieldChanges.some(({ ruleId }) => ruleId === 'diff-replicas-down')) return NO_TESTED_STEPS;
  const combined = combinedWith(fieldChanges.filter(({ ruleId }) => !MAY_ACCOMPANY.has(ruleId)));
  if (combined) return combined;
  const target = new SetCommands(transition);
  const [from, to]: number[] = [old.spec.replicas, next.spec.replicas];
  const staying = target.members({ names: target.pods.slice(0, to) });
  const scale = (replicas: number) => `kubectl scale statefulset ${target.set} --replicas=${replicas}`;
  const leavesDataBehind = mayHoldOwnData(transition);
  return {
    ruleIds: ['diff-replicas-down'],
    quoted: [],
    ...(leavesDataBehind && { leavesDataBehind }),
    before: [
      PAUSED,
      ...(to > 0 && leavesDataBehind ? [DATA_MOVED] : []),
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
