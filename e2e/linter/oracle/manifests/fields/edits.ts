import { exampleSets, generatedSets, wholeSet, besideSet } from './bases';
import { Place, valueAt, withValue } from './field-path';
import { chanceMistakes, Change, mistakesFor, Mutant, placesByField, withChanges } from './mutants';
import { randomOf, some } from './random';

/** An object before and after somebody has changed it. */
export interface Edit {
  readonly old: any;
  readonly now: any;
  readonly fields: readonly string[];
  readonly what: string;
}

/** The kinds that `diff` reports on, apart from Deployments. */
const KINDS: ReadonlySet<string> = new Set(['StatefulSet', 'Service', 'PodDisruptionBudget', 'PersistentVolumeClaim']);
/** These fields are not edited, because they identify the object, or control whether it is deleted. */
const ADDRESS = /^\w+\.(?:apiVersion|kind|metadata|metadata\.(?:name|generateName|(?:finalizers|ownerReferences).*))$/;

/**
 * Generates edits of one field at a time, to a new value and back, with another value in each round. In between come
 * edits of two fields in the manifests of the examples and the constructs. Many edits are invalid regardless of the old
 * object, which only the API server can tell.
 */
export async function edits(seed: number): Promise<Generator<Edit>> {
  return editsWith(await generatedSets(50, seed), seed);
}

function* editsWith(generated: readonly any[][], seed: number): Generator<Edit> {
  const random = randomOf(seed);
  const targets = [wholeSet(), besideSet()]
    .flat()
    .flatMap((base) => [...placesByField(base)].map(([field, place]) => ({ base, field, place })));
  const byField = new Map<string, Array<Change & { readonly base: any }>>();
  for (const { base, field, place } of targets) {
    byField.set(field, [
      ...(byField.get(field) ?? []),
      ...mistakesFor(valueAt(base, place)).map((value) => ({ base, place, value })),
    ]);
  }
  const alone = [...byField.values()].map((changes) => some(changes, changes.length, random));
  const sets = [...exampleSets(), ...generated].map((objects) => chanceMistakes(objects, random));
  for (let turn = 0; alone.some((changes) => turn < changes.length); turn++) {
    for (const { base, ...change } of alone.flatMap((changes) => changes[turn] ?? [])) {
      const {
        objects: [changed],
        fields,
        what,
      } = withChanges([base], 0, [change]);
      yield* wanted({ old: base, now: changed, fields, what });
      yield* wanted({ old: changed, now: base, fields, what: `back from ${what}` });
    }
    if (turn === 0) for (const { base, place } of targets) yield* wanted(emptyToAbsent(base, place));
    for (const mutants of sets) {
      const [one, other] = [mutants.next().value as Mutant, mutants.next().value as Mutant];
      // The old and the new object come from the same base object, each with its own changes.
      if (one.changed === other.changed) {
        yield* wanted({
          old: one.objects[one.changed],
          now: other.objects[other.changed],
          fields: [...one.fields, ...other.fields],
          what: `${one.what}, then ${other.what}`,
        });
      }
    }
  }
}

const EMPTY: Readonly<Record<string, unknown>> = { string: '', number: 0, boolean: false, object: {} };

/**
 * An edit from an empty value to an absent field. Whether that is a change depends on the field's Go type, and random
 * edits seldom try it.
 */
function emptyToAbsent(base: any, place: Place): Edit {
  const value = valueAt(base, place);
  const {
    objects: [old],
    fields,
    what,
  } = withChanges([base], 0, [{ place, value: Array.isArray(value) ? [] : EMPTY[typeof value] }]);
  return { old, now: withValue(base, place, undefined), fields, what: `${what}, then left out` };
}

function* wanted(edit: Edit): Generator<Edit> {
  if (
    KINDS.has(edit.old?.kind) &&
    edit.old.kind === edit.now?.kind &&
    !edit.fields.some((field) => ADDRESS.test(field))
  ) {
    yield edit;
  }
}
