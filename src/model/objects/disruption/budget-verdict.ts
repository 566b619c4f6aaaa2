import type { BudgetView } from './budget-view';
import { mostPodsDown } from '../../identity/copies';
import { majority, tolerated } from '../../identity/quorum';
import { allowedDisruptions, desiredHealthy, evictsUnreadyPod } from '../../values/budget-arithmetic';
import { oncePerList } from '../../values/collections';
import type { Correction } from '../../values/correction';
import { type FieldPath, type Json, shown } from '../../values/json';
import { fewest, most, scalesToZero } from '../scale';
import { countSelected, namesPods } from '../selected-pods';
import { needsMajority, voterCount } from '../servers/server-conditions';
import type { SetView } from '../set-view';

/**
 * The evictions that a PodDisruptionBudget allows. At most one rule reports each outcome.
 *
 * - `minimum`: none while an autoscaler is at its minimum.
 * - `never`: none at any time, not even at the maximum of an autoscaler.
 * - `single`: the only member.
 * - `quorum`: more members than the quorum tolerates.
 * - `nothing`: all members, so nothing is protected.
 */
export type BudgetOutcome = 'minimum' | 'never' | 'single' | 'quorum' | 'nothing' | 'fits';

export interface BudgetVerdict {
  readonly outcome: BudgetOutcome;
  /** The StatefulSet that the outcome applies to. */
  readonly set: SetView;
  /** The number of pods that the PodDisruptionBudget covers. */
  readonly pods: number;
  /** Whether it leaves out some pods of its StatefulSets. */
  readonly isPartial?: boolean;
  readonly desired: number;
  readonly allowed: number;
  readonly value: unknown;
  readonly path: FieldPath;
  /** The field and its value for messages, such as `minAvailable is 2`. */
  readonly written: string;
}

/** Evaluates a PodDisruptionBudget. Undefined unless it is valid and selects only pods of StatefulSets. */
export function verdictOn({
  sets,
  others,
  spec,
}: Pick<BudgetView, 'sets' | 'others' | 'spec'>): BudgetVerdict | undefined {
  const min = spec.minAvailable ?? undefined;
  const max = spec.maxUnavailable ?? undefined;
  const pods = fewestPodsOf(sets);
  if (others.length > 0 || pods === 0 || (min === undefined) === (max === undefined)) return undefined;
  const field = min !== undefined ? 'minAvailable' : 'maxUnavailable';
  const value = min ?? max;
  const desired = desiredHealthy(field, value, pods);
  if (desired === undefined) return undefined;
  const allowed = allowedDisruptions(desired, pods);
  const common = { pods, desired, allowed, value, path: ['spec', field], written: `${field} is ${shown(value)}` };
  if (namesPods(spec.selector) && selectedPods(spec.selector, sets) < pods) {
    return verdictOnSomePods(spec.selector, sets, common);
  }
  if (allowed === 0) {
    const scaling = typeof min === 'number' ? sets.find((set) => set.scaler !== undefined) : undefined;
    if (scaling === undefined) return { ...common, outcome: 'never', set: sets[0] };
    const mostPods = sets.reduce((sum, set) => sum + mostPodsOf(set), 0);
    if (mostPods > desired) return { ...common, outcome: 'minimum', set: scaling };
    return { ...common, pods: mostPods, outcome: 'never', set: scaling };
  }
  if (pods === 1) return { ...common, outcome: scalesToZero(sets[0]) ? 'fits' : 'single', set: sets[0] };
  const lost = quorumLostBy(allowed, sets);
  if (lost) return { ...common, outcome: 'quorum', set: lost };
  return { ...common, outcome: allowed >= pods ? 'nothing' : 'fits', set: sets[0] };
}

/** Kubernetes computes the pods that must stay healthy from all replicas, but counts only the selected ones as healthy. */
function verdictOnSomePods(
  selector: Json,
  sets: readonly SetView[],
  ofAllPods: Omit<BudgetVerdict, 'outcome' | 'set'>,
): BudgetVerdict | undefined {
  if (sets.some((set) => most(set) > fewest(set))) return undefined;
  const pods = selectedPods(selector, sets);
  const allowed = allowedDisruptions(ofAllPods.desired, pods);
  const common = { ...ofAllPods, pods, allowed, isPartial: true };
  const lost = quorumLostBy(allowed, sets);
  if (lost) return { ...common, outcome: 'quorum', set: lost };
  return { ...common, outcome: allowed === 0 ? 'never' : 'fits', set: sets[0] };
}

function selectedPods(selector: Json, sets: readonly SetView[]): number {
  return sets.reduce((sum, set) => sum + countSelected([selector], set, Math.max(0, fewest(set))), 0);
}

const fewestPodsOf = oncePerList((sets: readonly SetView[]) =>
  sets.reduce((sum, set) => sum + Math.max(0, fewest(set)), 0),
);

/** No PodDisruptionBudget suits two voters, so two count only if the StatefulSet declares a quorum. */
const quorumsAmong = oncePerList((sets: readonly SetView[]) =>
  sets
    .filter((set) => fewest(set) > (set.quorum ? 1 : 2) && needsMajority(set))
    .map((set) => ({ set, mayBeDown: tolerated(voterCount(set, fewest(set))) })),
);

function quorumLostBy(evictions: number, sets: readonly SetView[]): SetView | undefined {
  return quorumsAmong(sets).find(({ mayBeDown }) => evictions > mayBeDown)?.set;
}

/** The rounding of a percentage repeats after this many pods. */
const ROUNDING_PERIOD = 100;

/** A size within the range of an autoscaler at which a PodDisruptionBudget does not keep the majority of its only StatefulSet. */
export function quorumLostAfterScaling({
  sets,
  spec,
}: BudgetView): { readonly pods: number; readonly allowed: number; readonly voters: number } | undefined {
  const [set] = sets;
  if (sets.length !== 1 || most(set) <= fewest(set) || !needsMajority(set)) return undefined;
  const field = (spec.minAvailable ?? undefined) === undefined ? 'maxUnavailable' : 'minAvailable';
  const length = Math.min(most(set) - fewest(set), ROUNDING_PERIOD);
  const sizes = [most(set), ...Array.from({ length }, (_, index) => fewest(set) + index)];
  return sizes
    .map((pods) => {
      const allowed = allowedDisruptions(desiredHealthy(field, spec[field], pods) ?? pods, pods);
      return { pods, allowed, voters: voterCount(set, pods) };
    })
    .find(({ allowed, voters }) => voters > 2 && allowed > tolerated(voters));
}

/** A StatefulSet with shards of which a PodDisruptionBudget lets drains evict too many pods together. */
export interface CopiesLost {
  readonly set: SetView;
  readonly copies: number;
  /** How many of its pods may be evicted at once. */
  readonly evicted: number;
  /** The size of the StatefulSet at which that happens. */
  readonly pods: number;
}

/** The evictions that a limit allows never fall when pods are added, so only the two ends of a range are tried. */
export function copiesLostBy(budget: Pick<BudgetView, 'sets' | 'others' | 'spec'>): CopiesLost[] {
  const sharded = budget.sets.filter((set) => set.copies !== undefined);
  const verdict = sharded.length > 0 ? verdictOn(budget) : undefined;
  if (verdict === undefined) return [];
  const field = (budget.spec.minAvailable ?? undefined) === undefined ? 'maxUnavailable' : 'minAvailable';
  const allowedWith = (added: number): number => {
    const pods = verdict.pods + added;
    return added === 0 ? verdict.allowed : allowedDisruptions(desiredHealthy(field, verdict.value, pods) ?? pods, pods);
  };
  return sharded.flatMap((set) => {
    const copies = set.copies!;
    const atEachEnd = [fewest(set), most(set)].map((pods) => {
      const evicted = Math.min(allowedWith(pods - fewest(set)), pods);
      return { set, copies, evicted, pods };
    });
    return atEachEnd.find(({ evicted }) => evicted > mostPodsDown(copies)) ?? [];
  });
}

/** An autoscaler without a valid maximum proves no limit. */
function mostPodsOf(set: SetView): number {
  const hasNoLimit = set.scaler !== undefined && set.scaler.max === undefined;
  return hasNoLimit ? Infinity : Math.max(most(set), fewest(set), set.scaler?.paused ?? 0, 0);
}

/** Whether a PodDisruptionBudget covers exactly one pod at all times, and lets a drain evict that pod while it is ready. */
export function coversOneEvictablePod(budget: BudgetView): boolean {
  const verdict = verdictOn(budget);
  return verdict?.outcome === 'single' && budget.sets.every((set) => set.scaler === undefined);
}

/** Whether a PodDisruptionBudget lets a drain evict its only pod while that pod is ready, but not while it is broken. */
export function blocksOnlyUnreadyPod(budget: BudgetView): boolean {
  const policy = budget.spec.unhealthyPodEvictionPolicy;
  return coversOneEvictablePod(budget) && !evictsUnreadyPod({ desired: 0, ready: 0, policy });
}

const ONE_AT_A_TIME = {
  fix: 'write maxUnavailable: 1 instead',
  correction: { set: { maxUnavailable: 1 }, instead: true },
};

/** Suggests a PodDisruptionBudget that suits the StatefulSet. */
export function betterBudget({ set, pods, isPartial }: BudgetVerdict): {
  readonly fix: string;
  readonly correction?: Correction;
} {
  if (isPartial) {
    return {
      fix: `let one PodDisruptionBudget with maxUnavailable: 1 select all pods of StatefulSet ${shown(set.name)}`,
    };
  }
  if (pods === 1) return { fix: 'remove the PodDisruptionBudget, or write maxUnavailable: 1 and accept the outage' };
  const members = voterCount(set, fewest(set));
  if (!set.quorum || members < 2) return ONE_AT_A_TIME;
  if (members === 2) {
    return {
      fix: 'run 3 members with maxUnavailable: 1, because 2 members lose their quorum if either is evicted; or choose a value explicitly and acknowledge the finding',
    };
  }
  // A fixed minAvailable is no majority once an autoscaler has added pods.
  if (members !== pods || most(set) > pods) return ONE_AT_A_TIME;
  // A majority may be too few to leave a copy of each item.
  if (set.copies !== undefined) return ONE_AT_A_TIME;
  const minAvailable = majority(members);
  return {
    fix: `write minAvailable: ${minAvailable}, or maxUnavailable: 1`,
    correction: { set: { minAvailable, maxUnavailable: 1 } },
  };
}
