import { verdictOn } from '../../model/objects/disruption/budget-verdict';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';

/** The end of a fix for a PodDisruptionBudget whose limit allows no eviction. */
export const RELAX_LIMIT = '; also write maxUnavailable: 1 in place of its limit, which would block every node drain';

/** The end of a fix that makes a PodDisruptionBudget select a StatefulSet. Empty unless it would then block drains. */
export function unlessItBlocks(spec: Json, set: SetView): string {
  const blocksDrains = verdictOn({ spec, sets: [set], others: [] })?.allowed === 0;
  return blocksDrains ? RELAX_LIMIT : '';
}
