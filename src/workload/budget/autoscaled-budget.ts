import { type BudgetIntent, disruptionBudgetSpec } from './budget-spec';
import { AUTOSCALER_BUDGET } from '../../rules/rule';
import type { Members } from '../identity/members';
import type { DeclarationProblem } from '../stages/problem';
import type { ReplicaRange } from '../stateful-workload-props';

export interface AutoscaledBudget {
  readonly intent: BudgetIntent;
  /** Its minimum is at least 1. */
  readonly range: ReplicaRange;
  readonly members?: Members;
  /** As it is in the manifest, which the user may have patched. */
  readonly minAvailable: unknown;
}

/** Reports a `minAvailable` that is computed for the fewest pods, and is too low for the most. */
export function autoscaledBudgetProblems({
  intent,
  range,
  members,
  minAvailable,
}: AutoscaledBudget): DeclarationProblem[] {
  // The rule pdb-quorum reports the majority of a declared quorum.
  if (intent.majority && members?.decidesByMajority) return [];
  const [atMin, atMax] = [range.min, range.max].map((replicas) => podsToKeep(intent, replicas));
  const fallsShort = minAvailable === atMin && atMin < atMax;
  if (!fallsShort) return [];
  return [
    {
      ruleId: AUTOSCALER_BUDGET,
      acknowledgeable: true,
      field: 'disruption',
      message:
        `${callOf(intent)} is computed for autoscale.min, which gives minAvailable: ${atMin}; ` +
        `with ${range.max} pods, drains may evict ${range.max - atMin} at once, although ${atMax} should stay`,
      fix: fixFor(intent, range.min - atMin),
    },
  ];
}

function podsToKeep(intent: BudgetIntent, replicas: number): number {
  return Number(disruptionBudgetSpec({ intent, replicas, selector: {} }).minAvailable);
}

function callOf({ majority, everyMember, minAvailable }: BudgetIntent): string {
  if (everyMember) return 'blockDrains()';
  return majority ? 'keepMajority()' : `keepAtLeastPercent(${parseFloat(String(minAvailable))})`;
}

/** @param spare how many pods may be evicted at the minimum. A larger StatefulSet can always spare as many. */
function fixFor({ everyMember }: BudgetIntent, spare: number): string {
  if (spare > 0) return `write Disruption.atMost(${spare}), which keeps enough pods at every size`;
  const block =
    "write Disruption.atMost(0) and acknowledge('pdb-never-evictable', '<why>'), which blocks drains at every size";
  return everyMember
    ? block
    : `raise autoscale.min until one pod can be spared, and write Disruption.oneAtATime(); or ${block}`;
}
