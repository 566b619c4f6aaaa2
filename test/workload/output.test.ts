import { ObjectSet } from '../../src/model/objects/object-set';
import { Scalars, yamlText } from '../../src/workload/fast-app/yaml-text';
import { budgetText, identityTable } from '../../src/workload/snapshots/blocks/identity-table';
import { validSet } from '../rules/harness';

describe('the identity table of a StatefulSet', () => {
  function table(change: (s: ReturnType<typeof validSet>) => void = () => undefined, domain = 'cluster.local') {
    const s = validSet();
    change(s);
    return identityTable(new ObjectSet(s.objects).sets[0], s.set.metadata.namespace ?? 'default', domain);
  }

  test('lists the pods, their PVCs and their order from the manifests alone', () => {
    expect(table()).toEqual({
      podManagementPolicy: 'OrderedReady',
      updateStrategy: 'RollingUpdate',
      selector: 'app=web',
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

  test('uses the default namespace if none is set, and the given cluster domain', () => {
    expect(
      table(({ set }) => {
        delete set.metadata.namespace;
      }, 'k8s.example').pods[0].fqdn,
    ).toBe('web-0.web.default.svc.k8s.example');
  });

  test('counts both the ordinals and the partition from ordinals.start', () => {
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

  test('shows that pods start and stop all at once under Parallel, but are still updated in order', () => {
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

  test('describes the order correctly for OnDelete, and for zero, one and twelve replicas', () => {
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

  const budgetOf = (change: (valid: ReturnType<typeof validSet>) => void): string => {
    const valid = validSet();
    change(valid);
    return budgetText(valid.budget, new ObjectSet(valid.objects).sets[0]);
  };

  test.each([
    [{ minAvailable: 2 }, 'minAvailable 2 of 3: a drain may take 1'],
    [{ minAvailable: '50%' }, 'minAvailable 50% of 3: a drain may take 1'],
    [{ maxUnavailable: '34%' }, 'maxUnavailable 34% of 3: a drain may take 2'],
    [{ minAvailable: 9 }, 'minAvailable 9 of 3: a drain may take 0'],
    [{ minAvailable: 'x' }, 'minAvailable x of 3: a drain may take ?'],
  ])('translates the PodDisruptionBudget %j into the number of pods that a drain may evict', (spec, text) => {
    expect(
      budgetOf(({ budget }) => {
        budget.spec = { selector: budget.spec.selector, ...spec };
      }),
    ).toBe(text);
  });

  test('gives the majority of a quorum', () => {
    expect(
      budgetOf(({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
      }),
    ).toBe('maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (AlwaysAllow)');
  });

  test('prints the selector with sorted labels, followed by the expressions', () => {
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

describe('the fast YAML writer', () => {
  const SCALARS: Scalars = {
    value: (scalar) => (typeof scalar === 'string' && scalar.includes('\n') ? undefined : `<${scalar}>`),
    key: (key) => (key === '' ? undefined : key),
  };

  const text = (object: unknown) => yamlText(object, SCALARS);

  test('writes nested maps and lists in block style, indented by two spaces for each level', () => {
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

  test('writes an empty map or list inline', () => {
    expect(text({ a: {}, b: [], c: [{}, [], [[]]] })).toBe('a: {}\nb: []\nc:\n  - {}\n  - []\n  - - []\n');
  });

  test.each<[string, unknown]>([
    ['a value that cannot be written on one line', { a: [{ b: 'x\ny' }] }],
    ['a key that it cannot format', { a: [{ '': 1 }] }],
    ['a Date', { a: [new Date(0)] }],
    ['an instance of a class', { a: Object.assign(new (class Quantity {})(), { value: 1 }) }],
    ['an object with a toJSON method', { a: { b: 1, toJSON: () => 'c' } }],
    ['a list at the top level', ['a']],
    ['a string at the top level', 'a'],
    ['an empty map at the top level', {}],
    ['undefined', undefined],
  ])('returns undefined for input that it does not support: %s', (_, object) => {
    expect(text(object)).toBeUndefined();
  });

  test.each<[string, (twice: object) => unknown]>([
    ['in two fields', (twice) => ({ a: twice, b: { c: twice } })],
    ['twice in a list', (twice) => ({ a: [twice, twice] })],
    ['inside itself', (twice) => Object.assign(twice, { a: [twice] })],
  ])('returns undefined if one object appears %s, because that would need a YAML anchor', (_, around) => {
    expect([{ x: 1 }, ['x'], {}, []].map((twice) => text(around(twice)))).toEqual(Array(4).fill(undefined));
  });
});
