// Platforms render hundreds of sets from a few templates. This folder only saves time on them: it finds what `checkTogether()` finds.
import { Family, familiesOf, outsideFamilies } from './families';
import { Group, allTwins, closedFamily } from './one-template';
import { SetWithObjects, alike, isOrdinary } from './shape';
import { planFor } from './similar';
import { ObjectSet } from '../../../model/objects/object-set';
import type { SetView } from '../../../model/objects/set-view';
import { Json, Rule, Target, isConstraint } from '../../rule';
import { Collector, Judged, checkTogether } from '../collector';

export type { Group };

/** Clean families that the next one is compared with: few, since a template's sets come in a row. */
const REMEMBERED = 16;
/** How many families are sampled to decide whether comparing pays off. */
const PROBED = 8;

/** Families in which the same rules, for the same target, found nothing so far. */
export interface CleanSets {
  readonly families: Family[];
  /** The declaration that the last groups were compared with. */
  closed?: ReturnType<typeof closedFamily>;
}

/** Runs the rules, and leaves out sets and rules whose result is known from a set that is alike. */
export function checkWithShortcuts(
  all: ObjectSet,
  rules: readonly Rule[],
  target: Target,
  known: CleanSets,
  groups: readonly Group[],
): Judged[] {
  const [ofSets, ofAll] = [rules.filter(needsSetAlone), rules.filter((rule) => !needsSetAlone(rule))];
  if (groups.length > 0 && judgeTwins(groups, ofSets, target, known)) return checkTogether(all, ofAll, target);
  // If the sets differ, so do their families, and computing the families costs more.
  if (
    !repeats(
      all.sets.map(alone),
      target,
      known.families.map(({ set }) => alone(set)),
    )
  ) {
    return checkPlanned(all, rules, target);
  }
  const families = familiesOf(all, target);
  if (!families || !repeats(families, target, known.families)) return checkPlanned(all, rules, target, () => families);
  const collector = new Collector(rules, target);
  judgeFamilies(families, outsideFamilies(all, families), ofSets, collector, known.families);
  // Run last: whether a family is cached as clean must not depend on findings that involve others.
  collector.check(all, ofAll);
  return collector.inOrder();
}

/** Skips rules whose result must be the same for all sets of one shape. */
function checkPlanned(
  all: ObjectSet,
  rules: readonly Rule[],
  target: Target,
  findFamilies?: () => readonly Family[] | undefined,
): Judged[] {
  const plan = planFor(
    all,
    rules.filter((rule) => needsSetAlone(rule) && !isConstraint(rule)),
    target,
    findFamilies,
  );
  if (!plan) return checkTogether(all, rules, target);
  const collector = new Collector(rules, target);
  collector.check(all, rules.filter(isConstraint));
  if (plan.others.length > 0) collector.check(new ObjectSet(plan.others), plan.elsewhere);
  collector.check(all, [...plan.everywhere, ...rules.filter((rule) => !needsSetAlone(rule))]);
  return collector.inOrder();
}

function needsSetAlone({ scope }: Rule): boolean {
  return scope === 'set';
}

/** A set without what belongs to it. */
function alone(set: SetView): SetWithObjects {
  return { set, objects: [set.object] };
}

/** Whether comparing families pays off: there are few, or enough of them repeat an earlier one. */
function repeats(shapes: readonly SetWithObjects[], target: Target, silent: readonly SetWithObjects[]): boolean {
  if (shapes.length <= PROBED) return true;
  const first = shapes.slice(0, PROBED).filter((shape) => isOrdinary(shape, target));
  return (
    first.filter((shape, i) => [...silent, ...first.slice(0, i)].some((known) => alike(known, shape))).length >=
    PROBED / 2
  );
}

/** Whether all groups come from one template on which the rules are silent: then no index over all objects is needed. */
function judgeTwins(groups: readonly Group[], rules: readonly Rule[], target: Target, known: CleanSets): boolean {
  if (known.closed && allTwins(known.closed, groups, target)) return true;
  const [first] = groups;
  const closed = closedFamily(first, target);
  if (!closed || checkTogether(new ObjectSet(first), rules, target).length > 0) return false;
  known.closed = closed;
  return allTwins(closed, groups, target);
}

/** Families that differ by name alone are silent together: platforms render hundreds of them from one template. */
function judgeFamilies(
  families: readonly Family[],
  rest: readonly Json[],
  rules: readonly Rule[],
  collector: Collector,
  silent: Family[],
): void {
  if (rest.length > 0) collector.check(new ObjectSet(rest), rules);
  let twins = 0;
  for (const [i, family] of families.entries()) {
    if (i === PROBED && twins < PROBED / 2) {
      // A set: several families may refer to one object.
      const objects = new Set(families.slice(i).flatMap((one) => one.objects));
      collector.check(new ObjectSet([...objects]), rules);
      return;
    }
    const ordinary = isOrdinary(family, collector.target);
    if (ordinary && silent.some((known) => alike(known, family))) {
      twins++;
      continue;
    }
    const isClean = collector.check(new ObjectSet(family.objects), rules);
    if (isClean && ordinary) silent.unshift(family);
    if (silent.length > REMEMBERED) silent.pop();
  }
}
