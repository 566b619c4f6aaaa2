import type { DeclarationProblem } from './problem';
import { RULES } from '../../rules/engine';
import { RETIRED_IDS } from '../../rules/retired-ids';
import { ACKNOWLEDGEMENT, OF_DECLARATIONS, isForeign } from '../../rules/rule';

export function hasReason(reason: string | undefined): boolean {
  return String(reason ?? '').trim() !== '';
}

/** Reports acknowledgements without a reason, and those of rules that do not exist. */
export function acknowledgementProblems(
  reasons: ReadonlyArray<readonly [ruleId: string, reason: string]>,
): DeclarationProblem[] {
  return reasons.flatMap(([ruleId, reason]) => {
    const where = { ruleId: ACKNOWLEDGEMENT, field: `acknowledge["${ruleId}"]` };
    if (!hasReason(reason)) {
      return { ...where, message: 'the acknowledgement has no reason', fix: 'write why you accept the finding' };
    }
    if (isForeign(ruleId) || isOurs(ruleId)) return [];
    return {
      ...where,
      message: 'there is no rule with this id, so the acknowledgement has no effect',
      fix: 'write the id exactly as the finding shows it',
    };
  });
}

function isOurs(id: string): boolean {
  return OF_DECLARATIONS.includes(id) || RETIRED_IDS.includes(id) || RULES.some((rule) => rule.id === id);
}
