import { acknowledged } from '../../../src/rules/objects/acknowledged';

const IGNORE = 'cdk8s-stateful.dev/ignore';

test('a reason stands on a separate line behind the id', () => {
  const object = { metadata: { annotations: { [IGNORE]: 'a-rule: one\nb-rule: two: three\nc-rule:\nno colon' } } };
  expect(['a-rule', 'b-rule', 'c-rule', 'no colon', 'd-rule'].map((id) => acknowledged(object, id))).toEqual(['one', 'two: three', undefined, undefined, undefined]);
  expect(acknowledged({ metadata: { annotations: { [IGNORE]: 7 } } }, 'a-rule')).toBeUndefined();
});
