// With OrderedReady, a rolling update replaces no pod while one is not ready. A fix in the pod template therefore never
// reaches the pod that needs it. The findings say so, and `diff` warns about the change that brings the fix.
import type { RuleResult } from './versions';
import { isDeclared } from '../../model/objects/declared';
import { partition, recreatesOldPods, waitsForFailingPod } from '../../model/objects/disruption/update-strategy';
import { runsPods } from '../../model/objects/purpose/purpose';
import type { SetView } from '../../model/objects/set-view';
import type { Rule } from '../rule';

const DELETE_FAILING_POD =
  'if a pod already fails, delete it once you have applied the fix, because with OrderedReady it does not get a new template until it is ready';

/** Whether the problems of a rule usually keep a pod from starting or from becoming ready. */
export function isAboutFailingPods({ failsStart, proof, stopsChange }: Rule): boolean {
  return failsStart ?? (proof === 'no-start' || stopsChange === 'no-start');
}

/** An info has no consequence in its input, unless the problem says otherwise. */
export function saysPodFails(rule: Rule, { problem, severity, set }: RuleResult): boolean {
  return set !== undefined && isAboutFailingPods(rule) && (problem.failsStart ?? severity !== 'info');
}

export function withAdviceOnFailingPod(fix: string, set: SetView): string {
  return waitsForFailingPod(set) && runsPods(set) ? `${fix}; ${DELETE_FAILING_POD}${beforeDeletion(set)}` : fix;
}

/** The end of the advice to delete a pod, if that alone may not give it the new template. */
export function beforeDeletion(set: SetView): string {
  if (!recreatesOldPods(set)) return '';
  const declared = isDeclared(set);
  // A partition holds pods back on purpose, and lowering it updates them, so only a pod below it justifies that.
  if (partition(set) > 0) {
    const field = declared ? 'fromOrdinal' : 'updateStrategy.rollingUpdate.partition';
    return `; a pod below the partition comes back with the old template unless you first lower ${field}, which also updates the pods above it`;
  }
  const setting = declared
    ? `updatePolicy: UpdatePolicy.rolling({ fromOrdinal: ${set.start} })`
    : 'updateStrategy.rollingUpdate.partition: 0';
  return `; first also set ${setting}, or the deleted pod can come back with the old template`;
}
