import { type Json, formatPath } from '../../model/values/json';
import { isSame } from '../changes/differences';
import { fieldAt } from '../changes/field-name';
import { type ReviewEntry, describeChange } from '../changes/review-entry';
import { isDeploymentWithClaim } from '../data/deployments';
import { areNotSet } from '../manifests/filled-variables';
import type { VariableNumber } from '../manifests/numbers';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

/** Lists the numbers whose change depends on a variable, and says what was assumed about the others. Call it last. */
export function reviewVariableNumbers(renderings: Renderings, results: Results): void {
  for (const [next, numbers] of renderings.variables.numbers) {
    const readAs = (wanted: VariableNumber['reading']) => numbers.filter(({ reading }) => reading === wanted);
    if (!mattersToData(next)) continue;
    results.addReviewEntries(
      next,
      readAs('unknown').map((number) => entryOf(next, number)),
    );
    if (!isAffected(next, renderings, results)) continue;
    if (readAs('defaults').length > 0) {
      results.addNote(next, `the defaults were compared, which assumes that ${areNotSet(readAs('defaults'))}`);
    }
    for (const { path } of readAs('omitted')) {
      results.addNote(next, `${formatPath(path)} is a variable without a default, so it was taken to be left out`);
    }
  }
}

/** A Deployment without a PVC is only compared for the fields that cannot change. */
function mattersToData(object: Json): boolean {
  return object.kind !== 'Deployment' || isDeploymentWithClaim(object);
}

/** Whether the report may depend on what was assumed about an object. */
function isAffected(next: Json, renderings: Renderings, results: Results): boolean {
  const budgets = next.kind === 'StatefulSet' ? renderings.after.budgetsOf(next) : [];
  return [next, ...budgets].some((each) => results.isMentioned(each) || !isSame(renderings.predecessorOf(each), each));
}

function entryOf(object: Json, { path, from, to }: VariableNumber): ReviewEntry {
  const restart = path[1] === 'template' ? ', and whether the pods restart' : '';
  const risk =
    `diff does not know the value of a variable, so it cannot tell whether this ${/name$/i.test(String(path.at(-1))) ? 'name' : 'number'} changes${restart}; ` +
    'to judge that, fill in the variables on both sides and compare again';
  const field = { ...fieldAt({ object, path }), object: undefined };
  return {
    topic: 'unrendered',
    field,
    path,
    message: `${describeChange(from, to)}; ${risk}`,
    risk,
    values: { from, to },
  };
}
