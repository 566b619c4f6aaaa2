import { judgeData } from './data-hazards';
import { judgeNeighbour } from './neighbour';
import { isRenamed, reportRenamed } from './renamed';
import { judgeSet, situationOf } from './stateful-set';
import { type Update, updateOf } from './update';
import type { FieldPath, Json } from '../../rules/rule';
import { type Draft, needsPerson } from '../change';
import { isSame } from '../differences';
import { procedureOf } from '../procedures';
import type { Renderings } from '../renderings';
import type { Results } from '../results';

/** Rules of `check` whose errors say the same as the hazard `diff-data-moved`. */
const EXPLAINED_BY_MOVED_DATA = new Set([
  'data-off-claim',
  'data-path-ephemeral',
  'vct-unmounted',
  'mount-root-not-empty',
]);

/** Reports an object that is the same in both renderings. The ConfigMaps and Secrets of a StatefulSet may still have changed. */
export function reportUnchanged(old: Json, now: Json, renderings: Renderings, results: Results): void {
  results.addAll(now, judgeData(old, now, renderings, results));
}

/** Reports an object that differs between the renderings. */
export function reportUpdated(old: Json, now: Json, renderings: Renderings, results: Results): void {
  const dataHazards = judgeData(old, now, renderings, results);
  // Every procedure ends with the new pods on the old data, so none is offered if that does not work.
  const allowsProcedure = now.kind === 'StatefulSet' && dataHazards.length === 0;
  if (isRenamed(old, now)) reportRenamed(old, now, allowsProcedure, renderings, results);
  else reportFields(updateOf(old, now, renderings.minor), allowsProcedure, renderings, results);
  results.addAll(now, dataHazards);
  if (dataHazards.some(({ ruleId }) => ruleId === 'diff-data-moved')) {
    results.newErrors.drop(now, ({ identity }) => EXPLAINED_BY_MOVED_DATA.has(identity!.what));
  }
}

function reportFields(update: Update, allowsProcedure: boolean, renderings: Renderings, results: Results): void {
  const { now } = update;
  const drafts =
    now.kind === 'StatefulSet' ? judgeSet(update, renderings, results) : judgeNeighbour(update, renderings);
  results.newErrors.drop(now, (error) => isExplainedByRefusal(error, drafts));

  const needsProcedure = allowsProcedure && results.newErrors.of(now).length === 0 && drafts.some(needsPerson);
  const procedure = needsProcedure ? procedureOf(situationOf(update, renderings), drafts) : undefined;
  if (procedure !== undefined) results.procedures.push(procedure);

  for (const draft of drafts) {
    if (!isDerivedDefault(draft, update)) results.add(now, withWrittenValues(draft, update), procedure);
  }
}

function isExplainedByRefusal(error: Draft, drafts: readonly Draft[]): boolean {
  return drafts.some(
    ({ effect, path }) => effect === 'rejected' && (error.effect === 'rejected' || isSame(path, error.path)),
  );
}

/** Whether neither manifest has the field, and only its default follows another field, as `imagePullPolicy` follows the tag. */
function isDerivedDefault({ before, path, from, to }: Draft, { old, now }: Update): boolean {
  const isWritten = valueAt(old, before) !== undefined || valueAt(now, path) !== undefined;
  return !isWritten && [from, to].every((value) => value !== undefined && isScalar(value));
}

/** Shows a value as the manifest spells it, such as `1024Mi`, and not as the API server stores it. */
function withWrittenValues(draft: Draft, { old, now }: Update): Draft {
  const [from, to] = [valueAt(old, draft.before), valueAt(now, draft.path)];
  return {
    ...draft,
    from: isScalar(from) ? (from ?? draft.from) : draft.from,
    to: isScalar(to) ? (to ?? draft.to) : draft.to,
  };
}

function valueAt(object: Json, path: FieldPath): unknown {
  return path.reduce<Json>((value, key) => value?.[key], object);
}

function isScalar(value: unknown): boolean {
  return value === null || typeof value !== 'object';
}
