import { paired } from '../../src/changes/pairs';

const object = (kind: string, name: string, namespace?: string, spec: object = {}) => ({
  apiVersion: kind === 'StatefulSet' ? 'apps/v1' : kind === 'PodDisruptionBudget' ? 'policy/v1' : 'v1', kind, metadata: { name, namespace }, spec,
});
const set = (name: string, namespace?: string, spec: object = {}) => object('StatefulSet', name, namespace, spec);
const label = (given: any) => given && `${given.metadata.namespace ?? ''}/${given.metadata.name}`;
const pairs = (before: object[], after: object[]) => paired(before, after).pairs.map(({ old, now }) => [label(old), label(now)]);

test('objects belong together by kind, namespace and name', () => {
  expect(pairs([set('a', 'x'), set('a', 'y')], [set('a', 'y'), set('a', 'x')])).toEqual([['y/a', 'y/a'], ['x/a', 'x/a']]);
  expect(pairs([object('Service', 'a', 'x')], [set('a', 'x')])).toEqual([[undefined, 'x/a'], ['x/a', undefined]]);
});

test('where only one rendering says a namespace, the only object of the name is meant, or the one in default', () => {
  expect(pairs([set('a', 'x')], [set('a')])).toEqual([['x/a', '/a']]);
  expect(pairs([set('a', 'x'), set('a', 'default')], [set('a')])).toEqual([['default/a', '/a'], ['x/a', undefined]]);
});

test('a set in another namespace is the same one, moved, and its Service goes with it', () => {
  expect(pairs([set('a', 'x'), object('Service', 'a-headless', 'x')], [set('a', 'y'), object('Service', 'a-headless', 'y')])).toEqual([['x/a', 'y/a'], ['x/a-headless', 'y/a-headless']]);
});

test('a set with another name and the same selector was renamed, and what is called after it too', () => {
  const selector = { matchLabels: { app: 'db' } };
  expect(pairs([set('a', 'x', { selector }), object('Service', 'a-headless', 'x')], [set('b', 'x', { selector }), object('Service', 'b-headless', 'x')]))
    .toEqual([['x/a', 'x/b'], ['x/a-headless', 'x/b-headless']]);
});

const like = (name: string, image: string, claims = ['data']) => set(name, 'x', {
  selector: { matchLabels: { app: name } },
  template: { spec: { containers: [{ name, image }] } },
  volumeClaimTemplates: claims.map((each) => ({ metadata: { name: each }, spec: {} })),
});

test('a set with the same claims and containers was renamed, whatever the version of its image', () => {
  expect(pairs([like('a', 'db:1')], [like('b', 'db:2')])).toEqual([['x/a', 'x/b']]);
});

test('a set whose container is called after the server, and not after the set, was renamed too', () => {
  const postgres = (name: string) => set(name, 'x', {
    selector: { matchLabels: { app: name } }, template: { spec: { containers: [{ name: 'db', image: 'postgres:17' }] } }, volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
  });
  expect(pairs([postgres('db')], [postgres('orders')])).toEqual([['x/db', 'x/orders']]);
});

test('a set of somebody else in a cluster was not renamed, though it looks the same', () => {
  const live = (name: string) => ({ ...like(name, 'db:1'), metadata: { name, namespace: 'x', uid: name } });
  expect(pairs([live('a')], [like('b', 'db:1')])).toEqual([['x/a', 'x/b']]);
  expect(pairs([live('a'), live('c')], [like('b', 'db:1')])).toEqual([[undefined, 'x/b'], ['x/a', undefined], ['x/c', undefined]]);
});

test('a set with another image, or without claims, is another one', () => {
  expect(pairs([like('a', 'db:1')], [like('b', 'web:1')])).toEqual([[undefined, 'x/b'], ['x/a', undefined]]);
  expect(pairs([like('a', 'db:1', [])], [like('b', 'db:1', [])])).toEqual([[undefined, 'x/b'], ['x/a', undefined]]);
});

test('of an object that appears twice the last one counts, also in a List', () => {
  const [first, last] = [set('a', 'x'), set('a', 'x')];
  const { pairs: found, repeated } = paired([], [{ apiVersion: 'v1', kind: 'List', items: [first, last] }]);
  expect(found).toHaveLength(1);
  expect(found[0].now).toBe(last);
  expect(repeated).toEqual([last]);
});

test('a Service of another API group is none', () => {
  expect(pairs([], [{ ...object('Service', 'a'), apiVersion: 'serving.knative.dev/v1' }])).toEqual([]);
});
