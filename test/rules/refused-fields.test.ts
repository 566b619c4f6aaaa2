import { page } from './page';
import { fieldAt, placesOf, shownField, withValue } from '../../e2e/linter/oracle/manifests/fields/field-path';
import { RULES } from '../../src/rules';
import { type Rule, isConstraint } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';
import { sample } from '../sample';

const CONSTRAINTS = RULES.filter(isConstraint);
/** Without these nobody can tell what an object belongs to, so it may be reported as missing. */
const LINKS = /^\w+\.(?:apiVersion|kind|spec|metadata(?:\.name|\.namespace)?)$/;

const found = (objects: readonly unknown[], rules: readonly Rule[]) =>
  judge(objects, rules, { minor: 37, clusterDomain: 'cluster.local' }).map(({ finding }) => finding);

/** The fields of the rule's correct example whose refused value makes it report something. */
function misleadingFields(rule: Rule): string[] {
  const { objects } = page(rule.id).correct;
  const before = found(objects, [rule]).length;
  return objects
    .flatMap((object, i) =>
      placesOf(object)
        .slice(1)
        .filter((place) =>
          [-1, 'X y'].some((junk) => {
            const changed = withValue(objects, [i, ...place], junk);
            if (found(changed, [rule]).length <= before) return false;
            const all = found(changed, [...CONSTRAINTS, rule]);
            return (
              all.some(({ ruleId, acknowledgeable }) => ruleId !== rule.id && !acknowledgeable) &&
              all.filter(({ ruleId }) => ruleId === rule.id).length > before
            );
          }),
        )
        .map((place) => shownField(fieldAt(object.kind, place))),
    )
    .filter((field) => !LINKS.test(field));
}

test('a field value that is reported as rejected by the API server causes no follow-up findings from other rules', () => {
  const relations = RULES.filter((rule) => !isConstraint(rule));
  const misled = sample(relations, 10).flatMap((rule) =>
    [...new Set(misleadingFields(rule))].map((field) => `${rule.id}: ${field}`),
  );
  expect(misled).toEqual([]);
});
