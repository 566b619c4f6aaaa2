import type { Json } from '../../rules/rule';
import type { Draft } from '../change';
import { compareData } from '../data';
import type { Renderings } from '../renderings';
import type { Results } from '../results';

/** Returns the hazards for the data of a StatefulSet, and records the changes that cannot be judged. */
export function judgeData(old: Json, now: Json, { before, after }: Renderings, results: Results): Draft[] {
  if (old.kind !== 'StatefulSet' && now.kind !== 'StatefulSet') return [];
  const { hazards, notJudged } = compareData(before.viewOf(old), after.viewOf(now));
  for (const message of notJudged) results.addNotJudged(now, message);
  return hazards;
}
