import { acknowledgementOf } from '../../workload/validation/advice';
import type { DeclarationProblem } from '../../workload/validation/problem';

/** A mistake that an earlier release accepted, so it must not fail the synth. */
export function warning(
  ruleId: string,
  problem: Pick<DeclarationProblem, 'field' | 'message' | 'fix'>,
): DeclarationProblem {
  const fix = `${problem.fix}; or accept it: ${acknowledgementOf(ruleId, 'server class')}`;
  return { ...problem, ruleId, severity: 'warning', acknowledgeable: true, fix };
}
