import { identityTables, tableText } from '../../src/workload/output/identity-table';
import { Scalars, yamlText } from '../../src/workload/output/yaml-text';
import { validSet } from '../rules/harness';

describe('identity table', () => {
  function table(change: (s: ReturnType<typeof validSet>) => void = () => undefined, domain = 'cluster.local') {
    const s = validSet();
    change(s);
    return identityTables(s.objects, domain)[0];
  }

  test('the table says who is who, from the manifests alone', () => {
    expect(table()).toEqual({
      statefulSet: 'web',
      namespace: 'prod',
      service: 'web.prod.svc.cluster.local',
      publishNotReadyAddresses: false,
      podManagementPolicy: 'OrderedReady',
      updateStrategy: 'RollingUpdate',
      selector: 'app=web',
      budget: 'maxUnavailable 1 of 3: a drain may take 1 (AlwaysAllow)',
      pods: [0, 1, 2].map((ordinal) => ({
        ordinal,
        pod: `web-${ordinal}`,
        fqdn: `web-${ordinal}.web.prod.svc.cluster.local`,
        claims: [`data-web-${ordinal}`],
      })),
      start: '0, then 1, then 2, each when the one before is ready',
      update: '2, then 1, then 0, each when the one before is ready',
      scaleDown: '2, then 1, then 0, each when the one before is gone',
    });
  });

  test('an omitted namespace is the default one, and the cluster domain is the one that was given', () => {
    expect(
      table(({ set }) => {
        delete set.metadata.namespace;
      }, 'k8s.example').pods[0].fqdn,
    ).toBe('web-0.web.default.svc.k8s.example');
  });

  test('ordinals count from the start, and a partition from there', () => {
    const { pods, update, updateStrategy } = table(({ set }) => {
      set.spec.ordinals = { start: 5 };
      set.spec.updateStrategy.rollingUpdate = { partition: 1 };
    });
    expect([pods.map(({ pod }) => pod), update, updateStrategy]).toEqual([
      ['web-5', 'web-6', 'web-7'],
      '7, then 6, each when the one before is ready',
      'RollingUpdate from ordinal 6',
    ]);
  });

  test('a parallel set starts and stops all at once, and still updates in order', () => {
    expect(
      table(({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
    ).toMatchObject({
      start: '0 1 2, all at once',
      update: '2, then 1, then 0, each when the one before is ready',
      scaleDown: '2 1 0, all surplus ones at once',
    });
  });

  test('pods that are updated by hand, no pods and one pod are said as such', () => {
    expect(
      table(({ set }) => {
        set.spec.updateStrategy = { type: 'OnDelete' };
      }),
    ).toMatchObject({ updateStrategy: 'OnDelete', update: 'when a pod is deleted' });
    expect(
      table(({ set }) => {
        set.spec.replicas = 0;
      }),
    ).toMatchObject({ pods: [], start: 'none', update: 'none', scaleDown: 'none' });
    expect(
      table(({ set }) => {
        set.spec.replicas = 1;
      }),
    ).toMatchObject({ start: '0', scaleDown: '0' });
    expect(
      table(({ set }) => {
        set.spec.replicas = 12;
      }).start,
    ).toBe('0, then 1, then 2, then …, then 11, each when the one before is ready');
  });

  test.each([
    [{ minAvailable: 2 }, 'minAvailable 2 of 3: a drain may take 1'],
    [{ minAvailable: '50%' }, 'minAvailable 50% of 3: a drain may take 1'],
    [{ maxUnavailable: '34%' }, 'maxUnavailable 34% of 3: a drain may take 2'],
    [{ minAvailable: 9 }, 'minAvailable 9 of 3: a drain may take 0'],
    [{ minAvailable: 'x' }, 'minAvailable x of 3: a drain may take ?'],
  ])('the budget %j is reported in pods', (spec, text) => {
    expect(
      table(({ budget }) => {
        budget.spec = { selector: budget.spec.selector, ...spec };
      }).budget,
    ).toBe(text);
  });

  test('the output gives the majority of a quorum, and says when there is no budget', () => {
    expect(
      table(({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
      }).budget,
    ).toBe('maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (AlwaysAllow)');
    expect(
      table(({ objects }) => {
        objects.pop();
      }).budget,
    ).toBe('none');
  });

  test('a pod without a claim has a dash, and columns stand below each other', () => {
    const lines = tableText([
      table(({ set }) => {
        delete set.spec.volumeClaimTemplates;
      }),
    ]).split('\n');
    expect(lines[0]).toBe('StatefulSet prod/web');
    expect(lines.slice(8, 10)).toEqual([
      '  #  pod    fqdn                              claims',
      '  0  web-0  web-0.web.prod.svc.cluster.local  -',
    ]);
  });

  test('selectors are sorted, expressions behind labels', () => {
    expect(
      table(({ set }) => {
        set.spec.selector = {
          matchLabels: { tier: 'x', app: 'web' },
          matchExpressions: [
            { key: 'zone', operator: 'In', values: ['a', 'b'] },
            { key: 'old', operator: 'DoesNotExist' },
          ],
        };
      }).selector,
    ).toBe('app=web, tier=x, zone In a|b, old DoesNotExist');
  });
});

describe('yaml text', () => {
  const SCALARS: Scalars = {
    value: (scalar) => (typeof scalar === 'string' && scalar.includes('\n') ? undefined : `<${scalar}>`),
    key: (key) => (key === '' ? undefined : key),
  };

  const text = (object: unknown) => yamlText(object, SCALARS);

  test('maps, lists and lists in lists stand in block style, two columns deeper each', () => {
    expect(text({ a: 1, b: { c: 'x', d: [true, { e: null, f: [[2, 3], [{ g: 4, h: 5 }]] }] }, i: 6 })).toBe(
      [
        'a: <1>',
        'b:',
        '  c: <x>',
        '  d:',
        '    - <true>',
        '    - e: <null>',
        '      f:',
        '        - - <2>',
        '          - <3>',
        '        - - g: <4>',
        '            h: <5>',
        'i: <6>',
        '',
      ].join('\n'),
    );
  });

  test('what is empty stands behind its key', () => {
    expect(text({ a: {}, b: [], c: [{}, [], [[]]] })).toBe('a: {}\nb: []\nc:\n  - {}\n  - []\n  - - []\n');
  });

  test.each<[string, unknown]>([
    ['a value without warning', { a: [{ b: 'x\ny' }] }],
    ['a key without warning', { a: [{ '': 1 }] }],
    ['an instance of a class', { a: [new Date(0)] }],
    ['an instance of a class with fields', { a: Object.assign(new (class Quantity {})(), { value: 1 }) }],
    ['an object that says itself what it is in JSON', { a: { b: 1, toJSON: () => 'c' } }],
    ['no map', ['a']],
    ['a text', 'a'],
    ['an empty map', {}],
    ['nothing', undefined],
  ])('%s has no such text', (_, object) => {
    expect(text(object)).toBeUndefined();
  });

  test.each<[string, (twice: object) => unknown]>([
    ['two fields', (twice) => ({ a: twice, b: { c: twice } })],
    ['a list', (twice) => ({ a: [twice, twice] })],
    ['itself', (twice) => Object.assign(twice, { a: [twice] })],
  ])('an object that stands in %s twice has no such text: it would be an anchor', (_, around) => {
    expect([{ x: 1 }, ['x'], {}, []].map((twice) => text(around(twice)))).toEqual(Array(4).fill(undefined));
  });
});
