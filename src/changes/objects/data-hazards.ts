import type { Json } from '../../rules/rule';
import type { FieldChange } from '../change';
import { compareData } from '../data';
import type { Renderings } from '../renderings';
import type { Results } from '../results';

/** Returns the hazards for the data of a StatefulSet, and records the changes that cannot be judged. */
export function judgeData(old: Json, next: Json, { before, after }: Renderings, results: Results): FieldChange[] {
  if (old.kind !== 'StatefulSet' && next.kind !== 'StatefulSet') return [];
  const { hazards, notJudged } = compareData(before.viewOf(old), after.viewOf(next));
  for (const message of notJudged) results.addNotJudged(next, message);
  return hazards;
}
