import { Family, outsideFamilies, familiesOf } from './families';
import { isOrdinary, sameShape } from './shape';
import { readingsOf } from './values-read';
import type { ObjectSet } from '../../../model/objects/object-set';
import type { Json, Rule, Target } from '../../rule';

/** How much of the work can be left out where many sets have one shape. */
export interface Plan {
  /** Rules that read a differing value or found something: they run on everything. */
  readonly everywhere: readonly Rule[];
  /** The other rules, which find nothing in sets of these shapes. */
  readonly elsewhere: readonly Rule[];
  /** The objects that those rules still run on: all of another shape. */
  readonly others: readonly Json[];
}

/** Families of one shape. */
interface Alike {
  readonly first: Family;
  readonly families: Family[];
  /** Places whose values differ from those of the first. */
  readonly places: Set<string>;
}

/** From this many families of one shape on, recording what each rule reads pays off. It costs as much as checking about forty. */
const MANY = 120;
/** How many sets are sampled to decide whether to look for shapes. */
const PROBED = 8;
/** The maximum number of shapes. */
const SHAPES = 8;

/**
 * A plan for many sets that come from few templates and differ in images, ports or sizes, too: rules that never read what differs say the same
 * of all of them. Undefined where there is little to gain.
 *
 * @param rules those for which a set and its Services are enough
 * @param findFamilies asked only where there may be something to gain
 */
export function planFor(
  all: ObjectSet,
  rules: readonly Rule[],
  target: Target,
  findFamilies: () => readonly Family[] | undefined = () => familiesOf(all, target),
): Plan | undefined {
  if (all.sets.length < MANY || !isRepeated(all)) return undefined;
  const families = findFamilies();
  const many = families && shapesOf(families, target).filter((shape) => shape.families.length >= MANY);
  if (!many || many.length === 0) return undefined;
  const everywhere = new Set<Rule>();
  for (const { first, places } of many) {
    for (const reading of readingsOf(first.objects, rules, target)) {
      if (!reading.silent || [...places].some((place) => reading.places.has(place))) everywhere.add(reading.rule);
    }
  }
  const spared = new Set(many.flatMap((shape) => shape.families));
  const others = new Set([
    ...outsideFamilies(all, families),
    ...families.filter((family) => !spared.has(family)).flatMap(({ objects }) => objects),
  ]);
  return { everywhere: [...everywhere], elsewhere: rules.filter((rule) => !everywhere.has(rule)), others: [...others] };
}

/** Whether most of the first sets have the shape of one before them. */
function isRepeated({ sets }: ObjectSet): boolean {
  const first = sets.slice(0, PROBED).map((set) => ({ set, objects: [set.object] }));
  return (
    first.filter((shape, i) => first.slice(0, i).some((known) => sameShape(known, shape, () => undefined))).length >=
    PROBED / 2
  );
}

function shapesOf(families: readonly Family[], target: Target): Alike[] {
  const shapes: Alike[] = [];
  for (const family of families) {
    if (!isOrdinary(family, target)) continue;
    const shape = shapes.find((known) => isOf(known, family));
    if (shape) shape.families.push(family);
    else if (shapes.length < SHAPES) shapes.push({ first: family, families: [family], places: new Set() });
  }
  return shapes;
}

function isOf({ first, places }: Alike, family: Family): boolean {
  const found: string[] = [];
  if (!sameShape(first, family, (place) => found.push(place))) return false;
  found.forEach((place) => places.add(place));
  return true;
}
