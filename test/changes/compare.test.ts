import { compare } from '../../src/changes/compare';

const set = (spec: object = {}, metadata: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db', namespace: 'data', ...metadata },
  spec: {
    replicas: 3,
    serviceName: 'db',
    selector: { matchLabels: { app: 'db' } },
    template: template('db:1'),
    volumeClaimTemplates: [claim('data')],
    ...spec,
  },
});
const template = (image: string, labels: object = { app: 'db' }) => ({ metadata: { labels }, spec: { containers: [{ name: 'db', image }] } });
const claim = (name: string, storage = '1Gi') => ({ metadata: { name }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } });
const service = (spec: object = {}, metadata: object = {}) => ({
  apiVersion: 'v1', kind: 'Service', metadata: { name: 'db', namespace: 'data', ...metadata }, spec: { clusterIP: 'None', selector: { app: 'db' }, ports: [{ port: 80 }], ...spec },
});
const budget = (spec: object = {}) => ({
  apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'db', namespace: 'data' }, spec: { selector: { matchLabels: { app: 'db' } }, maxUnavailable: 1, ...spec },
});

const told = (before: object[], after: object[], minor = 37) =>
  compare(before, after, { minor }).changes.map(({ ruleId, effect, path }) => `${effect} ${ruleId} ${path}`.trim());

test('two equal renderings have no change, in whatever order and list their objects stand', () => {
  expect(told([set(), service()], [{ apiVersion: 'v1', kind: 'List', items: [service(), set()] }])).toEqual([]);
  expect(told([set()], [set({ podManagementPolicy: 'OrderedReady', volumeClaimTemplates: [claim('data', '1024Mi')] })])).toEqual([]);
});

test('a change has the form that is promised', () => {
  const { changes, forecasts } = compare([set()], [set({ template: template('db:2') })], { minor: 37 });
  expect(changes).toEqual([{
    ruleId: 'diff-template',
    severity: 'info',
    effect: 'rolling-restart',
    kind: 'StatefulSet',
    namespace: 'data',
    name: 'db',
    path: 'spec.template.spec.containers[0].image',
    from: 'db:1',
    to: 'db:2',
    message: 'pods restart in this order: 2, 1, 0',
    procedure: [],
  }]);
  expect(forecasts).toEqual([{ namespace: 'data', name: 'db', restarts: '2, 1, 0' }]);
});

test('a change tells where it stands in the new rendering', () => {
  const now = set({ template: template('db:2') });
  const { changes: [change], placeOf } = compare([set()], [now], { minor: 37 });
  expect(placeOf(change)).toEqual({ object: now, path: ['spec', 'template', 'spec', 'containers', 0, 'image'] });
});

test('a default that follows another field is no change of its own', () => {
  expect(told([set()], [set({ template: template('db:latest') })])).toEqual(['rolling-restart diff-template spec.template.spec.containers[0].image']);
});

test('where the server refuses one field, no pod restarts for another one', () => {
  const { changes, forecasts } = compare([set()], [set({ serviceName: 'other', template: template('db:2') })], { minor: 37 });
  expect(changes.map(({ effect, message }) => `${effect}: ${message}`)).toEqual([
    'rejected: the API server refuses the whole set: spec.serviceName: Invalid value: "other": field is immutable',
    'rolling-restart: pods restart in this order: 2, 1, 0 (only once the API server accepts the set)',
  ]);
  expect(forecasts[0].restarts).toBe('none');
});

test('a field that the server of the version does not keep restarts no pod', () => {
  const named = template('db:1');
  const now = set({ template: { ...named, spec: { ...named.spec, hostnameOverride: 'db' } } });
  expect(told([set()], [now], 33)).toEqual(['none diff-unknown-field spec.template.spec.hostnameOverride']);
  expect(told([set()], [now], 34)).toEqual(['rolling-restart diff-template spec.template.spec.hostnameOverride']);
});

test('another name or namespace is a rename with its claims, not a set that goes and one that comes', () => {
  const moved = compare([set(), service()], [set({}, { namespace: 'prod' }), service({}, { namespace: 'prod' })], { minor: 37 }).changes;
  expect(moved.map(({ ruleId, effect, from, to }) => [ruleId, effect, from, to])).toEqual([
    ['diff-namespace', 'hazard', 'data/db', 'prod/db'], ['diff-renamed', 'in-place', 'data/db', 'prod/db'],
  ]);
  const [renamed] = compare([set()], [set({}, { name: 'store' })], { minor: 37 }).changes;
  expect(renamed.message).toBe('this is a new set, with new pods and new names; pruning deletes the old one; its claims stay behind (data-db-0, …), and the new ones start empty');
});

test('a set that is gone, its Service and its claims', () => {
  expect(told([set()], [])).toEqual(['hazard diff-sts-removed']);
  expect(told([set(), service()], [set()])).toEqual(['hazard diff-prune-order']);
  expect(told([{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'a' } }], [])).toEqual(['hazard diff-claim-removed']);
  expect(told([set(), budget()], [set()])).toEqual(['hazard diff-pdb-removed']);
});

test('a Deployment that becomes a set leaves its claims', () => {
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'db', namespace: 'data' }, spec: {} };
  expect(told([deployment], [set()])).toContain('hazard diff-kind-changed');
  expect(told([deployment], [])).toEqual([]);
});

test('an object that is rendered twice is told, and the last one is compared', () => {
  expect(told([set()], [set({ replicas: 9 }), set()])).toEqual(['none diff-duplicate']);
});

test('a rendering without a namespace is that of the only set of the name', () => {
  expect(told([set({}, { uid: 'u' })], [set({}, { namespace: undefined })])).toEqual([]);
});

test('claims that the controller has made of a live set are no objects that were left out', () => {
  const live = (name: string) => ({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace: 'data', uid: name } });
  expect(told([set({}, { uid: 'u' }), live('data-db-0'), live('backup')], [set()])).toEqual(['none diff-not-rendered']);
});

test('what an autoscaler wrote into a live set is no change, where kubectl has applied it', () => {
  const { replicas: _, ...spec } = set().spec;
  const applied = { ...set(), spec };
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(applied) };
  expect(told([set({ replicas: 5 }, { uid: 'u', annotations })], [applied])).toEqual([]);
  expect(told([set({ replicas: 5 })], [applied])).toEqual(['hazard diff-replicas-removed spec.replicas']);
});

test('odd objects are no reason to fail', () => {
  const odd = [null, 1, [], {}, { kind: 'StatefulSet' }, { apiVersion: 'apps/v1', kind: 'StatefulSet' }, { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'x' }, spec: { template: 1, replicas: 'x' } },
    { apiVersion: 'v1', kind: 'Service', metadata: null, spec: { ports: 1, selector: [] } }, { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', spec: null }];
  expect(() => compare(odd, [set(), service(), budget()], { minor: 37 })).not.toThrow();
  expect(() => compare([set(), service(), budget()], odd, { minor: 37 })).not.toThrow();
  expect(() => compare(odd, odd.map((each) => each && typeof each === 'object' ? { ...each, extra: 1 } : each), { minor: 37 })).not.toThrow();
});

test('a rename names the other fields that change with it, except those that only follow the name', () => {
  const named = (name: string, image: string) => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: { serviceName: `${name}-headless`, selector: { matchLabels: { app: 'x' } }, template: { spec: { containers: [{ name: 'main', image }] } } },
  });
  const lastWords = (image: string) => compare([named('db', 'postgres:17')], [named('pg', image)], { minor: 37 }).changes[0].message.split('; ').pop();
  expect(lastWords('postgres:18')).toBe('it also differs in spec.template.spec.containers[0].image');
  expect(lastWords('postgres:17')).toBe('pruning deletes the old one');
});

test('a class that a rendered claim no longer names is rejected, and one that the cluster has added is no change', () => {
  const backup = (spec: object, uid?: string) => ({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'backup', namespace: 'data', uid }, spec });
  expect(told([backup({ storageClassName: 'fast' })], [backup({})])).toEqual(['rejected diff-claim spec.storageClassName']);
  expect(told([backup({ storageClassName: 'fast' }, 'u')], [backup({})])).toEqual([]);
});
