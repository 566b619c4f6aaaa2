import type { BudgetView } from './budget-view';
import { fewest } from './scale';
import { needsMajority, voterCount } from './server-conditions';
import type { SetView } from './set-view';
import { majority, tolerated } from '../identity/quorum';
import { allowedDisruptions, desiredHealthy } from '../values/budget-arithmetic';
import type { Correction } from '../values/correction';
import { type FieldPath, shown } from '../values/json';

/**
 * The result of a budget's arithmetic; at most one rule reports it. `minimum`: nothing can be evicted at the minimum of an
 * autoscaler; `never`: nothing can ever be evicted; `single`: the only member can; `quorum`: more members than a quorum tolerates
 * can; `nothing`: all members can.
 */
export type BudgetOutcome = 'minimum' | 'never' | 'single' | 'quorum' | 'nothing' | 'fits';

export interface BudgetVerdict {
  readonly outcome: BudgetOutcome;
  /** The set that it is about. */
  readonly set: SetView;
  /** All pods that the budget counts. */
  readonly pods: number;
  readonly desired: number;
  readonly allowed: number;
  readonly value: unknown;
  readonly path: FieldPath;
  /** The field as written. */
  readonly written: string;
}

/** The verdict on a budget that counts pods of StatefulSets only and that the API server accepts. */
export function verdictOn({ sets, others, spec }: BudgetView): BudgetVerdict | undefined {
  const min = spec.minAvailable ?? undefined;
  const max = spec.maxUnavailable ?? undefined;
  const pods = sets.reduce((sum, set) => sum + Math.max(0, fewest(set)), 0);
  if (others.length > 0 || pods === 0 || (min === undefined) === (max === undefined)) return undefined;
  const field = min !== undefined ? 'minAvailable' : 'maxUnavailable';
  const value = min ?? max;
  const desired = desiredHealthy(field, value, pods);
  if (desired === undefined) return undefined;
  const allowed = allowedDisruptions(desired, pods);
  const common = { pods, desired, allowed, value, path: ['spec', field], written: `${field} is ${shown(value)}` };
  if (allowed === 0) {
    const scaling = typeof min === 'number' ? sets.find((set) => set.autoscaler !== undefined) : undefined;
    return { ...common, outcome: scaling ? 'minimum' : 'never', set: scaling ?? sets[0] };
  }
  if (pods === 1) return { ...common, outcome: 'single', set: sets[0] };
  // No budget suits two voters, so this is only reported for a declared quorum.
  const lost = sets.find(
    (set) =>
      fewest(set) > (set.quorum ? 1 : 2) && allowed > tolerated(voterCount(set, fewest(set))) && needsMajority(set),
  );
  if (lost) return { ...common, outcome: 'quorum', set: lost };
  return { ...common, outcome: allowed >= pods ? 'nothing' : 'fits', set: sets[0] };
}

const ONE_AT_A_TIME = {
  fix: 'write maxUnavailable: 1 instead',
  correction: { set: { maxUnavailable: 1 }, instead: true },
};

/** What to write instead, for this set. */
export function betterBudget({ set, pods }: BudgetVerdict): { readonly fix: string; readonly correction?: Correction } {
  if (pods === 1) return { fix: 'remove the PodDisruptionBudget, or write maxUnavailable: 1 and accept the outage' };
  const members = voterCount(set, fewest(set));
  if (!set.quorum || members < 2) return ONE_AT_A_TIME;
  if (members === 2) {
    return {
      fix: 'run 3 members with maxUnavailable: 1, because 2 members lose their quorum if either is evicted; or choose a value explicitly and acknowledge the finding',
    };
  }
  if (members !== pods) return ONE_AT_A_TIME;
  const minAvailable = majority(members);
  return {
    fix: `write minAvailable: ${minAvailable}, or maxUnavailable: 1`,
    correction: { set: { minAvailable, maxUnavailable: 1 } },
  };
}
