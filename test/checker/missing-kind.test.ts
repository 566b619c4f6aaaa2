import { isList, kindProblems } from '../../src/checker/missing-kind';

const SET = { apiVersion: 'apps/v1', metadata: { name: 'db' }, spec: { serviceName: 'db', template: {} } };
const told = (value: unknown) => [...kindProblems(value)].map(({ path, message, fix }) => `${path.join('.')}: ${message.split(';')[0]}; ${fix}`);

test('an object that lost its kind is told, with the kind where its fields say it', () => {
  expect(told(SET)).toEqual([': this looks like a Kubernetes object but has no kind; write kind: StatefulSet']);
  expect(told({ apiVersion: 'v1', metadata: { name: 'a' }, data: {} })).toEqual([': this looks like a Kubernetes object but has no kind; write kind: and what it is, below apiVersion']);
  expect(told({ ...SET, kind: '' })).toHaveLength(1);
  expect(told({ ...SET, apiVersion: undefined })).toHaveLength(1);
});

test('a key that only looks like kind is named', () => {
  expect(told({ ...SET, Kind: 'StatefulSet' })).toEqual(['Kind: the key "Kind" is not "kind"; write kind: StatefulSet']);
  expect(told({ ...SET, '\u200bkind': 'StatefulSet' })[0]).toContain('is not "kind"');
});

test('a list of another kind, or of none, is told, and so are its items without a kind', () => {
  expect(told({ apiVersion: 'v1', kind: 'list', items: [{ ...SET, kind: 'StatefulSet' }] })).toEqual(['kind: kind is "list", which the API does not have; write kind: List']);
  expect(told({ apiVersion: 'v1', items: [SET] })).toEqual([
    ': this looks like a Kubernetes object but has no kind; write kind: List', 'items.0: this looks like a Kubernetes object but has no kind; write kind: StatefulSet',
  ]);
  expect(told({ apiVersion: 'apps/v1', kind: 'StatefulSetList', items: [{ metadata: { name: 'a' } }] })).toEqual([]);
});

test('objects that stand under another kind of v1, in no list or in a document of their own list are told', () => {
  const set = { ...SET, kind: 'StatefulSet' };
  expect(told({ apiVersion: 'v1', kind: 'Lists', items: [set] })).toEqual(['kind: kind is "Lists", which the API does not have; write kind: List']);
  expect(told([set])).toEqual([': the objects are in a list, and a document is one object; write --- in place of each dash, or the list below kind: List and items:']);
  expect(told({ apiVersion: 'v1', kind: 'List', items: set })).toEqual(['items: items of the List is not a list; write the objects below items:, each after a dash']);
  expect(told({ apiVersion: 'v1', kind: 'List', item: [set] })).toEqual([': the List has no items; write the objects below items:, each after a dash']);
  expect(told({ apiVersion: 'v1', kind: 'List', items: null })).toEqual([]);
});

test.each([
  ['values of a chart', { replicaCount: 3, metadata: { labels: {} }, spec: { a: 1 } }],
  ['a chart', { apiVersion: 'v2', name: 'db', version: '1.2.3', dependencies: [{ name: 'a' }] }],
  ['data sources of Grafana', { apiVersion: 1, datasources: [{ name: 'a' }] }],
  ['a file with items of its own', { items: [{ a: 1 }] }],
  ['a list', [1, { a: 1 }]],
  ['an object', { ...SET, kind: 'StatefulSet' }],
  ['nothing', null],
])('%s is no object that lost its kind', (_, value) => {
  expect(told(value)).toEqual([]);
});

test('a list is known by its kind, in whatever case, and by its items alone where an apiVersion stands beside them', () => {
  const given = [{ kind: 'List', items: [] }, { kind: 'list', items: [] }, { apiVersion: 'v1', items: [] }, { items: [] }, { kind: 'Playlist', items: [] }, { kind: 'List' }];
  expect(given.map((value) => isList(value))).toEqual([true, true, true, false, false, false]);
});
