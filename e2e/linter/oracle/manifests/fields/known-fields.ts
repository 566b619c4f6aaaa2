import { besideSet, exampleSets, generatedSets, KINDS, wholeSet } from './bases';
import { FieldKey, fieldAt, placesOf, shownField } from './field-path';
import { eachMistake, placesByField } from './mutants';
import { randomOf, some } from './random';
import { Reads } from './reads';
import { RULES } from '../../../../../src/rules';
import { judge } from '../../../../../src/rules/runner/run';

const TARGET = { minor: 28, clusterDomain: 'cluster.local' };
/** The number of damaged manifests to check, which reveals the fields that rules read only in rare branches. */
const DAMAGED = 1500;

/** The fields to test, grouped by why they matter. */
export interface KnownFields {
  /** The fields that a rule reads, in the kinds that the constructs render. */
  readonly read: ReadonlyMap<string, FieldKey>;
  /** The fields that the construct renders. */
  readonly rendered: ReadonlySet<string>;
  /** The fields that cannot be mutated, because the base manifests lack their parent field. */
  readonly untried: readonly string[];
}

/**
 * Finds the fields that the rules read, by running them on objects that record every read, and the fields that the
 * construct renders.
 */
export async function knownFields(seed: number): Promise<KnownFields> {
  const bases = [wholeSet(), besideSet()];
  const sets = [...bases, ...exampleSets(), ...(await generatedSets(50, seed))];
  const reads = new Reads();
  const watch = (objects: readonly any[]) =>
    judge(
      objects.map((object) => reads.watched(object)),
      RULES,
      TARGET,
    );
  for (const objects of sets) watch(objects);
  for (const whole of bases) {
    for (const { objects } of some([...eachMistake(whole, reads.fields.values())], DAMAGED, randomOf(seed))) {
      watch(objects);
    }
  }
  // Ignore the properties that were read from a damaged value in place of a list or a map, since those are not fields.
  const read = new Map(
    [...reads.fields].filter(
      ([, field]) => KINDS.has(field[0]) && !field.includes('toJSON') && field.every((key) => /^[\w[\]{}]+$/.test(key)),
    ),
  );
  const fieldsOf = (object: any) =>
    placesOf(object)
      .slice(1)
      .map((place) => shownField(fieldAt(object.kind, place)));
  const rendered = new Set(sets.slice(bases.length).flatMap((objects) => objects.flatMap(fieldsOf)));
  const tried = new Set(bases.flat().flatMap((object) => [...placesByField(object, read.values()).keys()]));
  return {
    read,
    rendered,
    untried: [...rendered].filter((field) => !tried.has(field) && !field.endsWith('.namespace')).sort(),
  };
}
