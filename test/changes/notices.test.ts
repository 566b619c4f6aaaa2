import { notices } from '../../src/changes/notices';
import { paired } from '../../src/changes/pairs';

const object = (kind: string, name: string, more: object = {}) => ({ apiVersion: kind === 'StatefulSet' ? 'apps/v1' : 'v1', kind, metadata: { name, namespace: 'prod' }, ...more });
const sets = (count: number) => Array.from({ length: count }, (_, i) => object('StatefulSet', `db${i}`, { spec: { selector: { matchLabels: { app: `db${i}` } } } }));
const lines = (before: object[], after: object[], live = false) => notices(paired(before, after), live).lines;

test('half a rendering is told, a few objects that are gone are not', () => {
  expect(lines(sets(8), sets(2)))
    .toEqual(['the new rendering holds 2 of the 8 objects of the old one: if it is incomplete, the others only seem to be removed']);
  expect(lines(sets(2), sets(8))).toEqual(['the old rendering holds 2 of the 8 objects of the new one: if it is incomplete, the others only seem to be new']);
  expect([lines(sets(8), sets(4)), lines(sets(2), sets(0))]).toEqual([[], []]);
});

test('objects of other kinds that differ are named: nobody looked at what that does', () => {
  const kafka = (replicas: number, status: object = {}) => ({ ...object('Kafka', 'k', { spec: { replicas }, status }), apiVersion: 'kafka.strimzi.io/v1' });
  expect(lines([kafka(1)], [kafka(1, { ready: true })])).toEqual([]);
  expect(lines([kafka(1), object('ConfigMap', 'a')], [kafka(2)])).toEqual(['not compared, though they differ: ConfigMap prod/a, Kafka prod/k']);
});

test('of a cluster only what was asked for is compared, and what nobody rendered is anybody\'s', () => {
  const live = { ...sets(1)[0], metadata: { name: 'db0', namespace: 'prod', uid: 'u' } };
  const map = (more: object) => object('ConfigMap', 'a', { data: { a: '1' }, ...more });
  expect(lines([live, map({ metadata: { name: 'a', namespace: 'prod', uid: 'x', managedFields: [] }, immutable: false }), object('Secret', 'b')], [...sets(1), map({}), object('Service', 'db0')], true))
    .toEqual(['the old objects are from a cluster, and hold no Service: those of the new rendering are not compared']);
});

test('a kind of another API group is named with the group, where its name alone means another one', () => {
  const kruise = (replicas: number) => ({ ...object('StatefulSet', 'db', { spec: { replicas } }), apiVersion: 'apps.kruise.io/v1beta1' });
  expect(lines([kruise(1)], [kruise(2)])).toEqual(['not compared, though it differs: StatefulSet.apps.kruise.io prod/db']);
});

test('an object that the old rendering holds twice is named', () => {
  const [one] = sets(1);
  expect(lines([one, one], [one])).toEqual(['the old rendering holds StatefulSet prod/db0 twice: the last one was applied last, and is compared']);
});
