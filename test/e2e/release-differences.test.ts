import { differencesBetween } from '../../e2e/package/release/differences';

const pod = (...env: object[]): object[] => [{ kind: 'Pod', metadata: { name: 'db' }, spec: { env } }];
const [A, B] = [
  { name: 'A', value: '1' },
  { name: 'B', value: '2' },
];

test.each<[string, object[], string[]]>([
  ['nothing', pod(A, B), []],
  ['a value', pod(A, { ...B, value: '3' }), ['Pod/db spec.env[B].value']],
  ['a new entry in front of the others', pod({ name: 'C' }, A, B), ['Pod/db spec.env[C]']],
  ['the order of a list', pod(B, A), ['Pod/db spec.env (order)']],
  ['a removed object', [], ['Pod/db']],
])('the comparison with a release names the place if %s differs', (_, after, places) => {
  expect(differencesBetween(pod(A, B), after).map(({ place }) => place)).toEqual(places);
});
