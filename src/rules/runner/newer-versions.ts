// Up to 0.13.0, the rules took every later Kubernetes for 1.37, and let its users acknowledge any finding. A synth that
// passed for such a version must still pass, so the step `earlier-synth` needs to know which errors are new to it.
import { Collector, type Judged } from './collector';
import type { ObjectSet } from '../../model/objects/object-set';
import { append } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import type { Rule, Target } from '../rule';

const NEWEST_OF_EARLIER_RELEASES = 37;

const isError = ({ finding }: Judged): boolean => finding.severity === 'error';
const placeOf = ({ finding }: Judged): string => `${finding.ruleId} ${finding.path}`;

/** Lets each error tell whether an earlier release would have passed it. The rules run again only if a synth asks. */
export function withErrorsOfNewerVersionsMarked(
  found: Judged[],
  all: ObjectSet,
  rules: readonly Rule[],
  target: Target,
): Judged[] {
  if (target.older !== undefined || target.minor <= NEWEST_OF_EARLIER_RELEASES) return found;
  let earlier: Map<Json, string[]> | undefined;
  const isNew = (error: Judged): boolean => {
    if (error.isAcknowledged) return true;
    earlier ??= errorsByObject(new Collector({ ...target, minor: NEWEST_OF_EARLIER_RELEASES }).check(all, rules));
    return !earlier.get(error.object)?.includes(placeOf(error));
  };
  return found.map((each) =>
    isError(each) ? { ...each, severityFacts: { ...each.severityFacts, isNewForVersion: () => isNew(each) } } : each,
  );
}

function errorsByObject(found: readonly Judged[]): Map<Json, string[]> {
  const places = new Map<Json, string[]>();
  for (const error of found.filter(isError)) append(places, error.object, placeOf(error));
  return places;
}
