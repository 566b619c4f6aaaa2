import { Texts } from '../../src/check/engine/texts';
import { compare } from '../../src/diff/engine/compare';
import { compareTexts } from '../../src/diff/engine/compare-texts';
import { differences, isSame } from '../../src/diff/engine/differences';
import { paired } from '../../src/diff/engine/pairs';
import { Sets } from '../../src/diff/engine/sets';
import { problemsOf } from '../../src/diff/engine/text-problems';
import { manifest } from '../check/manifests';

describe('compare texts', () => {
  const texts = (file: string, text: string) => {
    const all = new Texts();
    all.add({ file, text });
    return all;
  };

  test('a change stands where the new rendering has it, and its Service belongs to the set', () => {
    const { changes, entries } = compareTexts(
      texts('old.yaml', manifest()),
      texts('new.yaml', manifest({ 'db:1.2.3': 'db:1.2.4', 'port: 5432}\n---': 'port: 5433}\n---' })),
      37,
    );
    expect(changes.map(({ kind, file, line, column }) => `${kind} ${file}:${line}:${column}`)).toEqual([
      'Service new.yaml:12:25',
      'StatefulSet new.yaml:31:18',
    ]);
    expect(entries().map(({ owner }) => owner)).toEqual([
      { kind: 'StatefulSet', namespace: 'prod', name: 'db' },
      { kind: 'StatefulSet', namespace: 'prod', name: 'db' },
    ]);
  });

  test('what is gone stands where the old rendering had it', () => {
    const [service, set] = manifest().split('---\n');
    const {
      changes: [change],
    } = compareTexts(texts('old.yaml', `${service}---\n${set}`), texts('new.yaml', service), 37);
    expect(change).toMatchObject({ ruleId: 'diff-sts-removed', file: 'old.yaml', line: 14, column: 1 });
  });
});

describe('compare', () => {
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
  const template = (image: string, labels: object = { app: 'db' }) => ({
    metadata: { labels },
    spec: { containers: [{ name: 'db', image }] },
  });
  const claim = (name: string, storage = '1Gi') => ({
    metadata: { name },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  });
  const service = (spec: object = {}, metadata: object = {}) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'db', namespace: 'data', ...metadata },
    spec: { clusterIP: 'None', selector: { app: 'db' }, ports: [{ port: 80 }], ...spec },
  });
  const budget = (spec: object = {}) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'db', namespace: 'data' },
    spec: { selector: { matchLabels: { app: 'db' } }, maxUnavailable: 1, ...spec },
  });

  const reported = (before: object[], after: object[], minor = 37) =>
    compare(before, after, { minor }).changes.map(({ ruleId, effect, path }) => `${effect} ${ruleId} ${path}`.trim());

  test('two equal renderings have no change, in whatever order and list their objects stand', () => {
    expect(reported([set(), service()], [{ apiVersion: 'v1', kind: 'List', items: [service(), set()] }])).toEqual([]);
    expect(
      reported(
        [set()],
        [set({ podManagementPolicy: 'OrderedReady', volumeClaimTemplates: [claim('data', '1024Mi')] })],
      ),
    ).toEqual([]);
  });

  test('a change has the form that is promised', () => {
    const { changes, forecasts } = compare([set()], [set({ template: template('db:2') })], { minor: 37 });
    expect(changes).toEqual([
      {
        ruleId: 'diff-template',
        severity: 'info',
        effect: 'rolling-restart',
        kind: 'StatefulSet',
        namespace: 'data',
        name: 'db',
        path: 'spec.template.spec.containers[0].image',
        from: 'db:1',
        to: 'db:2',
        message: 'pods restart in this order: db-2, db-1, db-0',
        procedure: [],
      },
    ]);
    expect(forecasts).toEqual([{ namespace: 'data', name: 'db', restarts: '2, 1, 0' }]);
  });

  test('a change tells where it stands in the new rendering', () => {
    const next = set({ template: template('db:2') });
    const {
      changes: [change],
      placeOf,
    } = compare([set()], [next], { minor: 37 });
    expect(placeOf(change)).toEqual({ object: next, path: ['spec', 'template', 'spec', 'containers', 0, 'image'] });
  });

  test('a default that follows another field is no change of its own', () => {
    expect(reported([set()], [set({ template: template('db:latest') })])).toEqual([
      'rolling-restart diff-template spec.template.spec.containers[0].image',
    ]);
  });

  test('where the server refuses one field, no pod restarts for another one', () => {
    const { changes, forecasts } = compare([set()], [set({ serviceName: 'other', template: template('db:2') })], {
      minor: 37,
    });
    expect(changes.map(({ effect, message }) => `${effect}: ${message}`)).toEqual([
      'rejected: the API server rejects the whole StatefulSet: spec.serviceName: Invalid value: "other": field is immutable',
      'rolling-restart: pods restart in this order: db-2, db-1, db-0 (only once the API server accepts the StatefulSet)',
    ]);
    expect(forecasts[0].restarts).toBe('none');
  });

  test('a field that the server of the version does not keep restarts no pod', () => {
    const named = template('db:1');
    const next = set({ template: { ...named, spec: { ...named.spec, hostnameOverride: 'db' } } });
    expect(reported([set()], [next], 33)).toEqual(['none diff-unknown-field spec.template.spec.hostnameOverride']);
    expect(reported([set()], [next], 34)).toEqual([
      'rolling-restart diff-template spec.template.spec.hostnameOverride',
    ]);
  });

  test('another name or namespace is a rename with its claims, not a set that goes and one that comes', () => {
    const moved = compare([set(), service()], [set({}, { namespace: 'prod' }), service({}, { namespace: 'prod' })], {
      minor: 37,
    }).changes;
    expect(moved.map(({ ruleId, effect, from, to }) => [ruleId, effect, from, to])).toEqual([
      ['diff-namespace', 'hazard', 'data/db', 'prod/db'],
      ['diff-renamed', 'in-place', 'data/db', 'prod/db'],
    ]);
    const [renamed] = compare([set()], [set({}, { name: 'store' })], { minor: 37 }).changes;
    expect(renamed.message).toBe(
      'to keep the running StatefulSet, set metadata.name to "db"; otherwise this is a new StatefulSet, ' +
        'with new pods and new names; pruning deletes the old one; its PVCs are left behind (data-db-0, …), ' +
        'and the new PVCs start empty',
    );
  });

  test('a set that is gone, its Service and its claims', () => {
    expect(reported([set()], [])).toEqual(['hazard diff-sts-removed']);
    expect(reported([set(), service()], [set()])).toEqual(['hazard diff-prune-order']);
    expect(reported([{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'a' } }], [])).toEqual([
      'hazard diff-claim-removed',
    ]);
    expect(reported([set(), budget()], [set()])).toEqual(['hazard diff-pdb-removed']);
  });

  test('a Deployment that becomes a set leaves its claims', () => {
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'db', namespace: 'data' },
      spec: {},
    };
    expect(reported([deployment], [set()])).toContain('hazard diff-kind-changed');
    expect(reported([deployment], [])).toEqual([]);
  });

  test('an object that is rendered twice is reported, and the last one is compared', () => {
    expect(reported([set()], [set({ replicas: 9 }), set()])).toEqual(['none diff-duplicate']);
  });

  test('a rendering without a namespace is that of the only set of the name', () => {
    expect(reported([set({}, { uid: 'u' })], [set({}, { namespace: undefined })])).toEqual([]);
  });

  test('claims that the controller has made of a live set are no objects that were left out', () => {
    const live = (name: string) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: 'data', uid: name },
    });
    expect(reported([set({}, { uid: 'u' }), live('data-db-0'), live('backup')], [set()])).toEqual([
      'none diff-not-rendered',
    ]);
  });

  test('what an autoscaler wrote into a live set is no change, where kubectl has applied it', () => {
    const { replicas: _, ...spec } = set().spec;
    const applied = { ...set(), spec };
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(applied) };
    expect(reported([set({ replicas: 5 }, { uid: 'u', annotations })], [applied])).toEqual([]);
    expect(reported([set({ replicas: 5 })], [applied])).toEqual(['hazard diff-replicas-removed spec.replicas']);
  });

  test('odd objects are no reason to fail', () => {
    const odd = [
      null,
      1,
      [],
      {},
      { kind: 'StatefulSet' },
      { apiVersion: 'apps/v1', kind: 'StatefulSet' },
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'x' }, spec: { template: 1, replicas: 'x' } },
      { apiVersion: 'v1', kind: 'Service', metadata: null, spec: { ports: 1, selector: [] } },
      { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', spec: null },
    ];
    expect(() => compare(odd, [set(), service(), budget()], { minor: 37 })).not.toThrow();
    expect(() => compare([set(), service(), budget()], odd, { minor: 37 })).not.toThrow();
    expect(() =>
      compare(
        odd,
        odd.map((each) => (each && typeof each === 'object' ? { ...each, extra: 1 } : each)),
        { minor: 37 },
      ),
    ).not.toThrow();
  });

  test('a rename names the other fields that change with it, except those that only follow the name', () => {
    const named = (name: string, image: string) => ({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: `${name}-headless`,
        selector: { matchLabels: { app: 'x' } },
        template: { spec: { containers: [{ name: 'main', image }] } },
      },
    });
    const lastWords = (image: string) =>
      compare([named('db', 'postgres:17')], [named('pg', image)], { minor: 37 })
        .changes[0].message.split('; ')
        .pop();
    expect(lastWords('postgres:18')).toBe('it also differs in spec.template.spec.containers[0].image');
    expect(lastWords('postgres:17')).toBe('pruning deletes the old one');
  });

  test('a class that a rendered claim no longer names is rejected, and one that the cluster has added is no change', () => {
    const backup = (spec: object, uid?: string) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'backup', namespace: 'data', uid },
      spec,
    });
    expect(reported([backup({ storageClassName: 'fast' })], [backup({})])).toEqual([
      'rejected diff-claim spec.storageClassName',
    ]);
    expect(reported([backup({ storageClassName: 'fast' }, 'u')], [backup({})])).toEqual([]);
  });
});

describe('differences', () => {
  test('the order of keys is no difference', () => {
    expect(differences({ a: 1, b: { c: 2, d: 3 } }, { b: { d: 3, c: 2 }, a: 1 })).toEqual([]);
    expect(isSame({ a: 1, b: [{ c: 2, d: 3 }] }, { b: [{ d: 3, c: 2 }], a: 1 })).toBe(true);
    expect(isSame({ a: undefined }, { b: undefined })).toBe(false);
  });

  test('the smallest field that differs is reported, with its place in both objects', () => {
    expect(
      differences(
        { containers: [{ name: 'db', image: 'db:1' }] },
        { containers: [{ name: 'agent' }, { name: 'db', image: 'db:2' }] },
      ),
    ).toEqual([
      { path: ['containers', 0], before: ['containers'], from: undefined, to: { name: 'agent' } },
      { path: ['containers', 1, 'image'], before: ['containers', 0, 'image'], from: 'db:1', to: 'db:2' },
    ]);
  });

  test('an item that is gone is reported at its list', () => {
    expect(differences({ env: [{ name: 'A', value: '1' }, { name: 'B' }] }, { env: [{ name: 'B' }] })).toEqual([
      { path: ['env'], before: ['env', 0], from: { name: 'A', value: '1' }, to: undefined },
    ]);
  });

  test('another order of named items is one difference: the pods of a template with it are others', () => {
    expect(differences([{ name: 'a' }, { name: 'b' }], [{ name: 'b' }, { name: 'a' }])).toEqual([
      { path: [], before: [], from: ['a', 'b'], to: ['b', 'a'] },
    ]);
  });

  test('claim templates are found by the name in their metadata', () => {
    expect(
      differences(
        [{ metadata: { name: 'data' }, spec: { a: 1 } }],
        [{ metadata: { name: 'logs' } }, { metadata: { name: 'data' }, spec: { a: 2 } }],
      ).map(({ path }) => path),
    ).toEqual([[0], [1, 'spec', 'a']]);
  });

  test('a list of values is reported as a whole', () => {
    expect(differences({ args: ['-a', '-b'] }, { args: ['-a', '-c'] })).toEqual([
      { path: ['args'], before: ['args'], from: ['-a', '-b'], to: ['-a', '-c'] },
    ]);
  });

  test('mappings without names are matched by their positions, where most of them stay', () => {
    const keys = (...labels: string[]) => ({ spread: labels.map((app) => ({ maxSkew: 1, app })) });
    expect(differences(keys('a', 'b'), keys('a', 'c'))).toEqual([
      { path: ['spread', 1, 'app'], before: ['spread', 1, 'app'], from: 'b', to: 'c' },
    ]);
    expect(differences(keys('a', 'b'), keys('x', 'a')).map(({ path }) => path)).toEqual([['spread']]);
  });
});

describe('notices', () => {
  const object = (kind: string, name: string, more: object = {}) => ({
    apiVersion: kind === 'StatefulSet' ? 'apps/v1' : 'v1',
    kind,
    metadata: { name, namespace: 'prod' },
    ...more,
  });
  const sets = (count: number) =>
    Array.from({ length: count }, (_, i) =>
      object('StatefulSet', `db${i}`, { spec: { selector: { matchLabels: { app: `db${i}` } } } }),
    );
  const lines = (before: object[], after: object[]) => compare(before, after, { minor: 37 }).notices;

  test('half a rendering is reported, a few objects that are gone are not', () => {
    expect(lines(sets(8), sets(2))).toEqual([
      'the new manifests contain only 2 of the 8 objects in the old ones: if they are incomplete, ' +
        'the other objects only appear to be removed',
    ]);
    expect(lines(sets(2), sets(8))).toEqual([
      'the old manifests contain only 2 of the 8 objects in the new ones: if they are incomplete, the other objects only appear to be new',
    ]);
    expect([lines(sets(8), sets(4)), lines(sets(2), sets(0))]).toEqual([[], []]);
  });

  test('manifests that have no object in common are reported as such', () => {
    const services = ['a', 'b', 'c'].map((name) => object('Service', name));
    expect(lines(sets(8), services)).toEqual([
      'the new manifests contain none of the 8 objects in the old ones: if they are incomplete, these objects only appear to be removed',
      'the old manifests contain none of the 3 objects in the new ones: if they are incomplete, these objects only appear to be new',
    ]);
  });

  test('many changed fields are named by the field that contains them', () => {
    const kafka = (n: number) => object('Kafka', 'k', { spec: { config: { a: n, b: n, c: n, d: n, e: n }, size: n } });
    expect(lines([kafka(1)], [kafka(2)])).toEqual([
      'this object also changes, but diff does not check it: Kafka prod/k (spec.config, spec.size)',
    ]);
  });

  test('objects of other kinds that differ are named: nobody looked at what that does', () => {
    const kafka = (replicas: number, status: object = {}) => ({
      ...object('Kafka', 'k', { spec: { replicas }, status }),
      apiVersion: 'kafka.strimzi.io/v1',
    });
    expect(lines([kafka(1)], [kafka(1, { ready: true })])).toEqual([]);
    expect(lines([kafka(1), object('ConfigMap', 'a')], [kafka(2)])).toEqual([
      'these objects also change, but diff does not check them: ConfigMap prod/a (removed), Kafka prod/k (spec.replicas)',
    ]);
  });

  test("of a cluster only what was asked for is compared, and what nobody rendered is anybody's", () => {
    const live = { ...sets(1)[0], metadata: { name: 'db0', namespace: 'prod', uid: 'u' } };
    const map = (more: object) => object('ConfigMap', 'a', { data: { a: '1' }, ...more });
    expect(
      lines(
        [
          live,
          map({ metadata: { name: 'a', namespace: 'prod', uid: 'x', managedFields: [] }, immutable: false }),
          object('Secret', 'b'),
        ],
        [...sets(1), map({}), object('Service', 'db0')],
      ),
    ).toEqual([
      'the old objects were read from a cluster and include no Service, so new objects of these kinds are not compared',
    ]);
  });

  test('a kind of another API group is named with the group, where its name alone means another one', () => {
    const kruise = (replicas: number) => ({
      ...object('StatefulSet', 'db', { spec: { replicas } }),
      apiVersion: 'apps.kruise.io/v1beta1',
    });
    expect(lines([kruise(1)], [kruise(2)])).toEqual([
      'this object also changes, but diff does not check it: StatefulSet.apps.kruise.io prod/db (spec.replicas)',
    ]);
  });

  test('an object that the old rendering holds twice is named', () => {
    const [one] = sets(1);
    expect(lines([one, one], [one])).toEqual([
      'the old manifests contain StatefulSet prod/db0 twice: only the last one is compared, because it was applied last',
    ]);
  });
});

describe('pairs', () => {
  const object = (kind: string, name: string, namespace?: string, spec: object = {}) => ({
    apiVersion: kind === 'StatefulSet' ? 'apps/v1' : kind === 'PodDisruptionBudget' ? 'policy/v1' : 'v1',
    kind,
    metadata: { name, namespace },
    spec,
  });
  const set = (name: string, namespace?: string, spec: object = {}) => object('StatefulSet', name, namespace, spec);
  const label = (given: any) => given && `${given.metadata.namespace ?? ''}/${given.metadata.name}`;
  const pairs = (before: object[], after: object[]) =>
    paired(before, after).pairs.map(({ old, next }) => [label(old), label(next)]);

  test('objects belong together by kind, namespace and name', () => {
    expect(pairs([set('a', 'x'), set('a', 'y')], [set('a', 'y'), set('a', 'x')])).toEqual([
      ['y/a', 'y/a'],
      ['x/a', 'x/a'],
    ]);
    expect(pairs([object('Service', 'a', 'x')], [set('a', 'x')])).toEqual([
      [undefined, 'x/a'],
      ['x/a', undefined],
    ]);
  });

  test('where only one rendering says a namespace, the only object of the name is meant, or the one in default', () => {
    expect(pairs([set('a', 'x')], [set('a')])).toEqual([['x/a', '/a']]);
    expect(pairs([set('a', 'x'), set('a', 'default')], [set('a')])).toEqual([
      ['default/a', '/a'],
      ['x/a', undefined],
    ]);
  });

  test('a set in another namespace is the same one, moved, and its Service goes with it', () => {
    expect(
      pairs(
        [set('a', 'x'), object('Service', 'a-headless', 'x')],
        [set('a', 'y'), object('Service', 'a-headless', 'y')],
      ),
    ).toEqual([
      ['x/a', 'y/a'],
      ['x/a-headless', 'y/a-headless'],
    ]);
  });

  test('a set with another name and the same selector was renamed, and what is called after it too', () => {
    const selector = { matchLabels: { app: 'db' } };
    expect(
      pairs(
        [set('a', 'x', { selector }), object('Service', 'a-headless', 'x')],
        [set('b', 'x', { selector }), object('Service', 'b-headless', 'x')],
      ),
    ).toEqual([
      ['x/a', 'x/b'],
      ['x/a-headless', 'x/b-headless'],
    ]);
  });

  const like = (name: string, image: string, claims = ['data']) =>
    set(name, 'x', {
      selector: { matchLabels: { app: name } },
      template: { spec: { containers: [{ name, image }] } },
      volumeClaimTemplates: claims.map((each) => ({ metadata: { name: each }, spec: {} })),
    });

  test('a set with the same claims and containers was renamed, whatever the version of its image', () => {
    expect(pairs([like('a', 'db:1')], [like('b', 'db:2')])).toEqual([['x/a', 'x/b']]);
  });

  test('a set whose container is called after the server, and not after the set, was renamed too', () => {
    const postgres = (name: string) =>
      set(name, 'x', {
        selector: { matchLabels: { app: name } },
        template: { spec: { containers: [{ name: 'db', image: 'postgres:17' }] } },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
      });
    expect(pairs([postgres('db')], [postgres('orders')])).toEqual([['x/db', 'x/orders']]);
  });

  test('a set of somebody else in a cluster was not renamed, though it looks the same', () => {
    const live = (name: string) => ({ ...like(name, 'db:1'), metadata: { name, namespace: 'x', uid: name } });
    expect(pairs([live('a')], [like('b', 'db:1')])).toEqual([['x/a', 'x/b']]);
    expect(pairs([live('a'), live('c')], [like('b', 'db:1')])).toEqual([
      [undefined, 'x/b'],
      ['x/a', undefined],
      ['x/c', undefined],
    ]);
  });

  test('a set with another image, or without claims, is another one', () => {
    expect(pairs([like('a', 'db:1')], [like('b', 'web:1')])).toEqual([
      [undefined, 'x/b'],
      ['x/a', undefined],
    ]);
    expect(pairs([like('a', 'db:1', [])], [like('b', 'db:1', [])])).toEqual([
      [undefined, 'x/b'],
      ['x/a', undefined],
    ]);
  });

  test('of an object that appears twice the last one counts, also in a List', () => {
    const [first, last] = [set('a', 'x'), set('a', 'x')];
    const { pairs: found, repeated } = paired([], [{ apiVersion: 'v1', kind: 'List', items: [first, last] }]);
    expect(found).toHaveLength(1);
    expect(found[0].next).toBe(last);
    expect(repeated).toEqual([last]);
  });

  test('a Service of another API group is none', () => {
    expect(pairs([], [{ ...object('Service', 'a'), apiVersion: 'serving.knative.dev/v1' }])).toEqual([]);
  });
});

describe('sets', () => {
  const object = (kind: string, name: string, spec: object, namespace?: string) => ({
    apiVersion: kind === 'StatefulSet' ? 'apps/v1' : kind === 'PodDisruptionBudget' ? 'policy/v1' : 'v1',
    kind,
    metadata: { name, namespace },
    spec,
  });
  const set = object(
    'StatefulSet',
    'my-db',
    {
      serviceName: 'db',
      template: { metadata: { labels: { app: 'db' } } },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    },
    'prod',
  );

  test('a set is found by its Service, its budget and the names of its claims, also where they name no namespace', () => {
    const others = [
      object('Service', 'db', {}),
      object('Service', 'clients', { selector: { app: 'db' } }),
      object('PodDisruptionBudget', 'x', { selector: { matchLabels: { app: 'db' } } }),
      object('PersistentVolumeClaim', 'data-my-db-0', {}),
    ];
    const sets = new Sets([set, ...others]);
    expect(others.map((each) => sets.of(each))).toEqual([set, set, set, set]);
    expect(sets.of(set)).toBe(set);
    expect(sets.budgetsOf(set)).toEqual([others[2]]);
  });

  test('what only looks similar belongs to no set', () => {
    const others = [
      object('Service', 'web', { selector: { app: 'web' } }, 'prod'),
      object('Service', 'db', {}, 'test'),
      object('PersistentVolumeClaim', 'logs-my-db-0', {}, 'prod'),
      object('Deployment', 'my-db', {}, 'prod'),
    ];
    const sets = new Sets([set, ...others]);
    expect(others.map((each) => sets.of(each))).toEqual([undefined, undefined, undefined, undefined]);
  });
});

describe('text problems', () => {
  const problems = (text: string) => {
    const all = new Texts();
    all.add({ file: 'a.yaml', text });
    all.settle();
    return problemsOf('new', all, 'diff OLD -');
  };

  test('a text that cannot be read, or holds nothing, makes a rendering unusable', () => {
    expect(problems('kind: A\n---\na: b: c\n').unusable).toEqual([
      expect.stringMatching(/^the new manifests, a\.yaml:3:\d+: /),
    ]);
    expect(problems('# nothing\n').unusable).toEqual([expect.stringMatching(/there is nothing to compare; /)]);
    expect(problems('kind: {{ .x }}\n').unusable).toEqual([expect.stringMatching(/cdk8s-stateful diff OLD -$/)]);
  });

  test('documents that kubectl never reads are noted, and what check says besides is not', () => {
    expect(problems('kind: A\n...\nkind: B\n')).toEqual({
      unusable: [],
      notes: [expect.stringMatching(/kubectl never reads it/)],
      aboutKustomize: [],
    });
    expect(problems('kind: A\nkind: B\n')).toEqual({ unusable: [], notes: [], aboutKustomize: [] });
  });
});
