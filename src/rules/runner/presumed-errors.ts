import { Collector, type Judged } from './collector';
import { ObjectSet } from '../../model/objects/object-set';
import { hasPodFiles } from '../../model/objects/pod-files';
import { hasPresumedImage } from '../../model/objects/presumed-images';
import type { Json } from '../../model/values/json';
import { type Rule, type Target, isForeign } from '../rule';

class ObjectsForErrors extends ObjectSet {
  readonly isForErrors = true;
}

/**
 * Turns an error into a warning if it rests on facts about an image that are only presumed, or that the user has stated.
 * The same goes for a ScaledObject and for the files of single pods, because a synth that passed without them must still pass.
 * Facts reach the rules in many indirect ways, so the rules that reported errors run again without these facts.
 */
export function withoutPresumedErrors(
  found: Judged[],
  all: ObjectSet,
  rules: readonly Rule[],
  target: Target,
): Judged[] {
  const errors = new Set(found.filter(({ finding }) => finding.severity === 'error' && !isForeign(finding.ruleId)));
  if (errors.size === 0 || !hasFactsForWarnings(all)) return found;

  const ruleIds = new Set([...errors].map(({ finding }) => finding.ruleId));
  const again = rules.filter(({ id }) => ruleIds.has(id));
  const certain = new Map<Json, Set<string>>();
  for (const each of new Collector(target).check(new ObjectsForErrors(all.objects), again)) {
    if (each.finding.severity !== 'error') continue;
    certain.set(each.object, (certain.get(each.object) ?? new Set()).add(keyOf(each)));
  }
  // What the API server rejects never depends on an image.
  const isCertain = (each: Judged) => !each.finding.acknowledgeable || certain.get(each.object)?.has(keyOf(each));
  return found.map((each) =>
    errors.has(each) && !isCertain(each) ? { ...each, finding: { ...each.finding, severity: 'warning' } } : each,
  );
}

function keyOf({ finding }: Judged): string {
  return `${finding.ruleId} ${finding.path}`;
}

function hasFactsForWarnings(all: ObjectSet): boolean {
  return hasPresumedImage(all) || all.sets.some((set) => set.scaler?.kind === 'ScaledObject' || hasPodFiles(set));
}
