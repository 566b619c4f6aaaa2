import { ApiObject, App, Chart, Duration, IResolver, JsonPatch, Lazy, Names, Testing, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import { StatefulWorkloadProps } from '../../../src';
import { viewOf } from '../../../src/workload/fast-app/chart-rendering';
import { textWriter } from '../../../src/workload/fast-app/chart-text';
import { fastSynth } from '../../../src/workload/fast-app/fast-synth';
import { PlainObject } from '../../../src/workload/stages/plain-object';
import { isSame } from '../../../src/workload/stages/rendered-app';
import { declaredEntries, plain } from '../../../src/workload/values/plain';
import { resolvedValue } from '../../../src/workload/values/tokens';
import { db, mistakes, refusal, rendered, ruleIds, set } from '../../support';

describe('the view of a chart that FastApp passes to cdk8s', () => {
  const object = (scope: Construct, id: string) =>
    new ApiObject(scope, id, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: id } });
  const names = (objects: any[]) => objects.map(({ metadata }) => metadata.name);

  function outerAndInner() {
    const app = Testing.app();
    const outer = new Chart(app, 'outer', { namespace: 'prod' });
    const first = object(outer, 'first');
    object(new Chart(outer, 'inner'), 'inside');
    first.addDependency(object(new Construct(outer, 'group'), 'second'));
    return { app, outer };
  }

  test("renders only that chart's objects, in the order of their dependencies, without running validations", () => {
    const { app, outer } = outerAndInner();
    let asked = 0;
    app.node.addValidation({
      validate: () => {
        asked++;
        return [];
      },
    });
    expect(viewOf(outer, (json) => json).toJson()).toEqual(outer.toJson());
    expect(asked).toBe(1);
    expect(names(viewOf(outer, (json) => json).toJson())).toEqual(['second', 'first']);
  });

  test('is recognized as a chart, with the same name, path, namespace and objects as the original', () => {
    const { app, outer } = outerAndInner();
    const view = viewOf(outer, (json) => json);
    expect(Chart.isChart(view)).toBe(true);
    expect([Names.toDnsLabel(view), view.node.path, view.namespace, App.of(view)]).toEqual([
      Names.toDnsLabel(outer),
      'outer',
      'prod',
      app,
    ]);
    const found = view.node.findAll() as ApiObject[];
    expect(
      found.map((each) => [ApiObject.isApiObject(each), Chart.of(each) === view, each.name, each.node.path]),
    ).toEqual([
      [true, true, 'second', 'outer/group/second'],
      [true, true, 'first', 'outer/first'],
    ]);
  });

  test('passes each rendered object through a given function, whether toJson() is called on the chart or on the object', () => {
    const { outer } = outerAndInner();
    const view = viewOf(outer, ({ metadata }) => metadata.name);
    expect(view.toJson()).toEqual(['second', 'first']);
    expect((view.node.findAll() as ApiObject[]).map((each) => each.toJson())).toEqual(['second', 'first']);
  });

  test('respects a chart that overrides toJson()', () => {
    class Own extends Chart {
      public toJson(): any[] {
        return [...super.toJson(), { kind: 'Extra', metadata: { name: 'more' } }];
      }
    }
    const own = new Own(Testing.app(), 'own');
    object(own, 'config');
    expect(names(viewOf(own, (json) => json).toJson())).toEqual(['config', 'more']);
  });
});

describe('the YAML writer of FastApp', () => {
  const stock = Yaml.stringify;
  afterEach(() => {
    Yaml.stringify = stock;
  });

  /** The text of cdk8s, and ours with the documents that were left to cdk8s. */
  function written(...docs: unknown[]) {
    const write = textWriter();
    const given = docs.map(write);
    return {
      ours: Yaml.stringify(...given),
      theirs: Yaml.stringify(...docs),
      left: docs.filter((doc, i) => doc === given[i]),
    };
  }

  const TEXTS = [
    'y',
    'Yes',
    'on',
    'null',
    '~',
    '',
    ' ',
    'a ',
    ' a',
    '1',
    '-1',
    '+1',
    '0x1f',
    '0b1',
    '0o7',
    '017',
    '08',
    '1_000',
    '1e3',
    '.5',
    '1.',
    '.inf',
    '-.INF',
    '.nan',
    '1:30',
    '190:20:30.5',
    '2001-01-01',
    '2001-12-14t21:59:43.10-05:00',
    '<<',
    '=',
    '-',
    '--',
    '- a',
    '---',
    '--- a',
    '...',
    '... a',
    '%a',
    '?',
    '? a',
    ':',
    ': a',
    'a:',
    'a: b',
    'a:b',
    '#',
    '#a',
    'a #b',
    'a#b',
    '&a',
    '*a',
    '!a',
    '|',
    '|-',
    '>',
    '@',
    '`',
    "'",
    '"',
    '\'"',
    '"a"',
    '{}',
    '{ a }',
    '[',
    ']',
    'a]',
    ',',
    'a, b',
    '\t',
    'a\t',
    'a\tb',
    'a\nb',
    '\n',
    'a\n',
    'a\r',
    '\r\n',
    '\u0000',
    '\u0007',
    '\u007f',
    '\u0085',
    '\u00a0',
    '\u2028',
    '\ufeff',
    '\ud800',
    '😀',
    'é',
    'a '.repeat(100),
    'x'.repeat(1100),
    '__proto__',
    'toJSON',
    'constructor',
    '1.10',
    '0',
  ];
  const text = fc.oneof(
    fc.constantFrom(...TEXTS),
    fc.string({ unit: 'binary', maxLength: 8 }),
    fc.stringMatching(/^[-+.:0-9a-fxoeT_]{1,10}$/),
  );
  const scalar = fc.oneof(
    text,
    text,
    fc.constantFrom<unknown>(null, undefined, true, false, 0, -0, 1e21, 0.1, NaN, Infinity),
    fc.integer(),
    fc.double(),
  );
  const { map } = fc.letrec<{ node: unknown; map: Record<string, unknown> }>((tie) => ({
    map: fc.dictionary(text, tie('node'), { maxKeys: 5 }),
    node: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      scalar,
      tie('map'),
      fc.array(tie('node'), { maxLength: 5 }),
    ),
  }));

  test('writes special strings and numbers exactly as cdk8s does, as keys, values and list items', () => {
    const values = [...TEXTS, null, undefined, true, false, 0, -0, 1e21, 1e-7, 0.1, 2 ** 53, NaN, Infinity];
    const docs = values.flatMap((value) => [
      { a: value },
      { a: { b: value } },
      { a: [value, [value, { b: value }]] },
      { [`${value}`]: 1 },
      { a: [{ [`${value}`]: value, b: 1 }] },
    ]);
    const { ours, theirs } = written(...docs);
    expect(ours.split('---\n')).toEqual(theirs.split('---\n'));
  });

  test('writes any generated JSON exactly as cdk8s does', async () => {
    await fc.assert(
      fc.property(fc.array(map, { minLength: 1, maxLength: 3 }), (docs) => {
        const { ours, theirs } = written(...docs);
        expect(ours).toBe(theirs);
      }),
      { numRuns: 200 },
    );
  });

  test('asks cdk8s to format each distinct scalar only once, and never a whole document of one-line scalars', () => {
    const { workload } = db();
    const docs: unknown[] = structuredClone(Chart.of(workload).toJson());
    const asked: unknown[][] = [];
    Yaml.stringify = (...given) => {
      asked.push(given);
      return stock.call(Yaml, ...given);
    };
    const write = textWriter();
    const given = [...docs, ...structuredClone(docs)].map(write);
    expect(stock.call(Yaml, ...given)).toBe(stock.call(Yaml, ...docs, ...docs));
    expect(asked.some(([first]) => docs.includes(first))).toBe(false);
    const texts = asked.map((each) => JSON.stringify(each));
    expect(new Set(texts).size).toBe(texts.length);
  });

  test('keeps the kind and the metadata of a document, from which cdk8s derives file names', () => {
    const metadata = { name: 'config' };
    expect(textWriter()({ apiVersion: 'v1', kind: 'ConfigMap', metadata })).toMatchObject({
      kind: 'ConfigMap',
      metadata,
    });
  });

  test.each<[string, unknown]>([
    ['a multi-line string', { data: { Corefile: '.:53 {\n  errors\n}\n' } }],
    ['a date', { metadata: { creationTimestamp: new Date(0) } }],
    ['an object that appears twice', ((labels: object) => ({ a: labels, b: [labels] }))({ app: 'db' })],
    ['a YAML merge key', { '<<': { a: 1 } }],
  ])('falls back to the YAML writer of cdk8s for a document with %s', (_, object) => {
    const { ours, theirs, left } = written({ a: 1 }, object, { b: 2 });
    expect(ours).toBe(theirs);
    expect(left).toEqual([object]);
  });

  test('writes undefined documents and an empty list of documents as cdk8s does', () => {
    expect(written(undefined, { a: 1 }, undefined).ours).toBe('\n---\na: 1\n---\n\n');
    expect(written().ours).toBe('');
  });

  test('lets cdk8s write the separators between documents', () => {
    Yaml.stringify = (...docs) => stock.call(Yaml, ...docs).replace(/^---$/gm, '--- # next');
    const { ours, theirs } = written({ a: 1 }, { b: 2 });
    expect(ours).toBe('a: 1\n--- # next\nb: 2\n');
    expect(ours).toBe(theirs);
  });

  test.each<[string, (text: string) => string]>([
    ['indents differently', (written_) => written_.replace(/^ {2}/gm, '')],
    ['quotes every string', (written_) => written_.replace(/: ([a-z]+)$/gm, ': "$1"')],
    ['folds lines', (written_) => written_.replace(/(a a a a)/g, '$1\n')],
  ])('falls back to the YAML writer of cdk8s for all documents if the installed cdk8s %s', (_, change) => {
    const other = (...docs: unknown[]) => change(stock.call(Yaml, ...docs));
    Yaml.stringify = other;
    const docs = [{ a: [{ b: 'text' }], c: 'a a a a' }, { d: 1 }];
    const { ours, left } = written(...docs);
    expect(ours).toBe(other(...docs));
    expect(left).toEqual(docs);
  });
});

describe('the synth of FastApp', () => {
  test('runs on a stand-in for the app, which has the same charts', () => {
    const app = Testing.app();
    const chart = new Chart(app, 'chart');
    const given: App[] = [];
    expect(fastSynth(app, (view) => given.push(view) && view.charts.map(({ node }) => node.path))).toEqual([
      chart.node.path,
    ]);
    expect(given.map((each) => each === app)).toEqual([false]);
  });
});

describe('comparing JSON values', () => {
  test('a value equals its copy, and equals another value only if both serialize alike with sorted keys', async () => {
    const sorted = (value: unknown): unknown =>
      value === null || typeof value !== 'object'
        ? value
        : Array.isArray(value)
          ? value.map(sorted)
          : Object.fromEntries(
              Object.entries(value)
                .sort(([a], [b]) => (a < b ? -1 : 1))
                .map(([key, item]) => [key, sorted(item)]),
            );
    await fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue({ maxDepth: 1 }), (a, b) => {
        expect(isSame(a, structuredClone(a))).toBe(true);
        expect(isSame(a, b)).toBe(JSON.stringify(sorted(a)) === JSON.stringify(sorted(b)));
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  test.each<[string, unknown, unknown]>([
    ['an empty map and an empty list', {}, []],
    ['a map and the same map without one field', { a: 1, b: 2 }, { a: 1 }],
    ['two maps whose undefined fields have different names', { a: undefined }, { b: undefined }],
    ['null and an empty map', null, {}],
  ])('%s are not equal', (_, a, b) => {
    expect([isSame(a, b), isSame(b, a)]).toEqual([false, false]);
  });

  test('a field that changes on every rendering, such as a time, is ignored, but other changes are not', () => {
    const look = (time: number, name = 'db') => ({ spec: { name, args: ['--at', time] } });
    expect(isSame(look(1), look(2))).toBe(false);
    expect(isSame(look(1), look(2), look(3))).toBe(true);
    expect(isSame(look(1), look(2, 'other'), look(3, 'other'))).toBe(false);
  });
});

describe('the PlainObject class', () => {
  const object = (body: () => any, chart = new Chart(Testing.app(), 'test', { namespace: 'prod' })) =>
    new PlainObject(chart, 'object', 'v1', 'Thing', { name: 'thing', labels: { b: '2', a: '1' } }, body);

  test('renders like any ApiObject, with sorted keys, resolved tokens and no undefined values', () => {
    expect(
      JSON.stringify(
        object(() => ({ z: 1, a: Lazy.any({ produce: () => ({ late: true }) }), none: undefined })).toJson(),
      ),
    ).toBe(
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Thing',
        metadata: { labels: { a: '1', b: '2' }, name: 'thing', namespace: 'prod' },
        spec: { a: { late: true }, z: 1 },
      }),
    );
  });

  test('computes its spec lazily, and again on each call of toJson()', () => {
    let made = 0;
    const it = object(() => ({ made: ++made }));
    expect(made).toBe(0);
    expect([it.toJson().spec.made, it.toJson().spec.made]).toEqual([1, 2]);
  });

  test('applies JSON patches in order and exactly as written, without a schema', () => {
    const it = object(() => ({ storage: '1Gi' }));
    it.addJsonPatch(
      JsonPatch.replace('/spec', { storage: '10Gi', clusterIP: 'None', max: '50%', newer: { field: 1 } }),
      JsonPatch.replace('/spec/max', 1),
    );
    it.addJsonPatch(JsonPatch.add('/metadata/annotations', { a: 'b' }));
    expect(it.toJson()).toMatchObject({
      metadata: { annotations: { a: 'b' } },
      spec: { storage: '10Gi', clusterIP: 'None', max: 1, newer: { field: 1 } },
    });
  });

  test('throws for a JSON patch that cannot be applied, and quotes the patch', () => {
    const it = object(() => ({}));
    it.addJsonPatch(JsonPatch.remove('/spec/none/of/it'));
    expect(() => it.toJson()).toThrow(
      /^the JSON patch \{"op":"remove","path":"\/spec\/none\/of\/it"\} cannot be applied: /,
    );
  });

  test('lets a custom resolver of the app replace nested values', () => {
    const resolver: IResolver = {
      resolve: (context) => {
        if (context.value === 'secret') context.replaceValue('seen');
      },
    };
    const it = object(() => ({ a: { deep: 'secret' } }), new Chart(new App({ resolvers: [resolver] }), 'test'));
    expect(it.toJson().spec).toEqual({ a: { deep: 'seen' } });
  });

  test('throws an error that suggests exposeViaService() if it is used as the backend of a cdk8s-plus Ingress', () => {
    const { workload } = db();
    const lead = (service: any) => kplus.IngressBackend.fromService(service);
    expect(() => lead(workload.addClientService())).toThrow(
      'Service "db-client" is a plain API object, but cdk8s-plus needs one of its own Service constructs here; call exposeViaService() on the workload',
    );
    expect(() => lead(workload.service)).toThrow('call exposeViaService()');
    expect(lead(workload.exposeViaService({ name: 'web' }))).toBeInstanceOf(kplus.IngressBackend);
  });
});

describe('converting a value to plain JSON', () => {
  test('resolves tokens, sorts keys, and drops null and undefined fields', () => {
    const value = {
      b: Lazy.any({ produce: () => ({ d: null, c: [1, undefined] }) }),
      a: { resolve: () => 'x' },
      u: undefined,
    };
    expect(JSON.stringify(plain(value, true))).toBe('{"a":"x","b":{"c":[1,null]}}');
    expect(Object.keys(plain({ b: 1, a: 2 }, false))).toEqual(['b', 'a']);
  });

  test('sorts keys as strings, in both small and large maps', () => {
    const many = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`k${(i * 37) % 100}`, i]));
    for (const value of [many, { 'B': 1, 'a': 2, 'Z': 3, 'b1': 4, 'b': 5, '-': 6 }]) {
      expect(Object.keys(plain(value, true))).toEqual(Object.keys(value).sort());
    }
  });

  test('throws for an instance of a class such as Date, and names the class', () => {
    expect(() => plain({ when: new Date(0) }, true)).toThrow("can't render non-simple object of type 'Date'");
  });

  test('renders labels and annotations exactly as cdk8s does', () => {
    const chart = new Chart(Testing.app(), 'test', { namespace: 'prod', labels: { chart: 'c' } });
    const bare = new ApiObject(chart, 'bare', { apiVersion: 'v1', kind: 'X' });
    const full = new ApiObject(chart, 'full', {
      apiVersion: 'v1',
      kind: 'X',
      metadata: { name: 'n', labels: { b: 'c' }, annotations: { z: '1', y: '2' }, finalizers: ['f'] },
    });
    full.metadata.addOwnerReference({ apiVersion: 'v1', kind: 'Y', name: 'o', uid: 'u' });
    full.metadata.addAnnotation('lazy', Lazy.any({ produce: () => 'late' }));
    full.metadata.add('generateName', 'g-');
    for (const object of [bare, full]) {
      const { annotations, labels } = object.metadata.toJson();
      expect(JSON.stringify(plain(declaredEntries(object.metadata), true, true))).toBe(
        JSON.stringify({ annotations, labels }),
      );
    }
  });
});

describe('Lazy values and missing values in props', () => {
  const lazy = (produce: () => unknown) => Lazy.any({ produce });
  const inNamespace = (namespace: any) => new Chart(new App(), 'test', { namespace });

  test('a nested Lazy resolves to its final value, and one that throws resolves to undefined', () => {
    expect(resolvedValue(lazy(() => lazy(() => 3)))).toBe(3);
    expect(resolvedValue({ resolve: () => 'prod' })).toBe('prod');
    expect(
      resolvedValue(
        lazy(() => {
          throw new Error('too early');
        }),
      ),
    ).toBeUndefined();
    expect(resolvedValue('text')).toBe('text');
  });

  describe('a Lazy that already has its value when the workload is declared', () => {
    test('can be the namespace, which then appears in the DNS names', () => {
      const scope = inNamespace(lazy(() => 'prod'));
      const { workload } = db({}, scope);
      expect(workload.peers('{fqdn}')).toBe(
        'db-0.db.prod.svc.cluster.local,db-1.db.prod.svc.cluster.local,db-2.db.prod.svc.cluster.local',
      );
      expect(ruleIds(workload)).toEqual([]);
    });

    test('can be the name, the number of replicas or the Service name, both in DNS names and in the manifests', () => {
      const { workload, chart } = db({
        metadata: { name: lazy(() => 'shop') },
        replicas: lazy(() => 2) as any,
        headlessService: { name: lazy(() => 'shop-peers') as any },
      });
      expect(workload.peers('{host}')).toBe('shop-0.shop-peers,shop-1.shop-peers');
      expect(set(chart, 'shop').spec).toMatchObject({
        replicas: 2,
        serviceName: 'shop-peers',
        selector: { matchLabels: { 'app.kubernetes.io/name': 'shop' } },
      });
      expect(Object.keys(rendered(chart))).toEqual([
        'Service/shop-peers',
        'StatefulSet/shop',
        'PodDisruptionBudget/shop',
      ]);
    });
  });

  test('a Lazy number of replicas that is known only after the declaration gives one error', () => {
    let replicas: number | undefined;
    const { workload } = db({ replicas: lazy(() => replicas) as any });
    replicas = 3;
    expect(mistakes(workload).map(({ ruleId, path }) => [ruleId, path])).toEqual([['declaration', 'replicas']]);
  });

  test('a Lazy namespace that changes after DNS names were computed from it is rejected', () => {
    let namespace = 'one';
    const scope = inNamespace(lazy(() => namespace));
    const { workload } = db({}, scope);
    workload.peers('{fqdn}');
    namespace = 'two';
    expect(refusal(scope)).toContain('the value was "one" when names were computed from it, and is "two" now');
  });

  test('an empty namespace is rejected, and an undefined one is accepted', () => {
    expect(refusal(db({}, inNamespace('')).chart)).toContain('the namespace is an empty string');
    expect(ruleIds(db({}, inNamespace(undefined)).workload)).toEqual([]);
  });

  test('an undefined template for peers() or self() is reported as a finding instead of throwing', () => {
    const { workload } = db();
    expect(workload.peers(undefined as any)).toBe('db-0,db-1,db-2');
    workload.self(lazy(() => undefined) as any);
    expect(workload.peers(lazy(() => '{name}!') as any)).toBe('db-0!,db-1!,db-2!');
    expect(mistakes(workload).map(({ ruleId, path }) => [ruleId, path])).toEqual([
      ['peer-template', 'peers'],
      ['peer-template', 'self'],
    ]);
  });

  test.each<[string, StatefulWorkloadProps]>([
    ['metadata.name', { metadata: { name: '' } }],
    ['headlessService.name', { headlessService: { name: '' } }],
    ['runAs', { runAs: NaN }],
    ['minReady', { minReady: Duration.seconds(NaN) }],
    ['terminationGracePeriod', { terminationGracePeriod: Duration.minutes(NaN) }],
  ])('an empty or NaN value for %s gives one error that names the prop', (path, props) => {
    expect(mistakes(db(props).workload).map((found) => [found.ruleId, found.path])).toEqual([['declaration', path]]);
  });

  test('a Lazy that never produces a value is rejected with a message that says so', () => {
    expect(refusal(db({ replicas: lazy(() => undefined) as any }).chart)).toContain(
      'replicas: the Lazy has no value, so the objects would be created without it',
    );
  });
});
