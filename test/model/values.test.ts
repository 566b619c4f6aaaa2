import * as fc from 'fast-check';
import { isDnsLabel, isDnsSubdomain, isRfc1035Label, labelFault } from '../../src/model/identity/dns-names';
import { tolerated } from '../../src/model/identity/quorum';
import { allowedDisruptions, desiredHealthy, isBudgetValue } from '../../src/model/values/budget-arithmetic';
import { formatPath, list, map, shown, text } from '../../src/model/values/json';
import { labelKeysFault } from '../../src/model/values/label-keys';
import { badAnnotations, badLabels, isLabelValue, isQualifiedName } from '../../src/model/values/label-syntax';
import { isMoving, moves } from '../../src/model/values/moving-labels';
import { isPortName, isPortNumber, portNames } from '../../src/model/values/ports';
import { parseQuantity } from '../../src/model/values/quantity';
import {
  badAmount,
  isExtended,
  isResourceOfContainer,
  isResourceOfPod,
  isShareable,
} from '../../src/model/values/resource-names';
import { amountOf, holder } from '../../src/model/values/resource-pairs';
import { isEmptySelector, mapSelects, pairs, selects } from '../../src/model/values/selector';
import { labelFaults, selectorFaults } from '../../src/model/values/selector-faults';
import { commandsOf, single } from '../../src/model/values/shell-script';
import { hasEmptyPart, unfilledPart } from '../../src/model/values/unfilled-text';
import { upToThree } from '../../src/model/values/up-to-three';
import { distance } from '../../src/text/distance';

describe('the arithmetic of a PodDisruptionBudget', () => {
  /** What a budget does to a quorum of so many members. */
  function effect(field: 'minAvailable' | 'maxUnavailable', value: unknown, members: number): string {
    const allowed = allowedDisruptions(desiredHealthy(field, value, members)!, members);
    if (allowed === 0) return 'blocks';
    if (members === 1) return 'outage';
    return allowed > tolerated(members) ? 'loses' : 'safe';
  }

  test.each([
    [1, 'outage', 'blocks', 'blocks', 'outage', 'outage', 'outage'],
    [2, 'loses', 'loses', 'blocks', 'loses', 'loses', 'loses'],
    [3, 'safe', 'safe', 'safe', 'safe', 'loses', 'loses'],
    [4, 'safe', 'loses', 'safe', 'loses', 'loses', 'loses'],
    [5, 'safe', 'safe', 'safe', 'safe', 'safe', 'loses'],
    [7, 'safe', 'safe', 'safe', 'safe', 'safe', 'loses'],
  ])(
    'tells for a quorum of %i members whether each of six common budgets, such as maxUnavailable: 50%%, is safe, blocks evictions or loses the quorum',
    (members, ...expected) => {
      expect([
        effect('maxUnavailable', 1, members),
        effect('minAvailable', '50%', members),
        effect('minAvailable', '51%', members),
        effect('maxUnavailable', '33%', members),
        effect('maxUnavailable', '34%', members),
        effect('maxUnavailable', '50%', members),
      ]).toEqual(expected);
    },
  );

  test.each([
    ['minAvailable', '50%', 2, 1],
    ['minAvailable', '50%', 3, 2],
    ['minAvailable', '50%', 5, 3],
    ['minAvailable', '51%', 3, 2],
    ['maxUnavailable', '50%', 3, 1],
    ['maxUnavailable', '50%', 1, 0],
    ['maxUnavailable', '33%', 3, 2],
    ['maxUnavailable', '34%', 3, 1],
    ['maxUnavailable', '1%', 3, 2],
    ['minAvailable', 99, 3, 99],
    ['maxUnavailable', 99, 3, 0],
  ] as const)(
    'a budget with %s: %s that selects %i pods requires %i of them to be healthy',
    (field, value, pods, desired) => {
      expect(desiredHealthy(field, value, pods)).toBe(desired);
    },
  );

  test('never allows a negative number of evictions', () => {
    expect(allowedDisruptions(99, 3)).toBe(0);
  });

  test('accepts non-negative integers and percentages up to 100% as minAvailable or maxUnavailable', () => {
    for (const value of [0, 1, 2147483647, '0%', '33%', '100%', '007%']) expect(isBudgetValue(value)).toBe(true);
  });

  test('rejects negative numbers, fractions, malformed percentages and values of other types', () => {
    for (const value of [
      -1,
      1.5,
      2147483648,
      NaN,
      '50',
      '101%',
      '1.5%',
      '-1%',
      '',
      '%',
      true,
      [],
      {},
      null,
      undefined,
    ]) {
      expect(isBudgetValue(value)).toBe(false);
      expect(desiredHealthy('minAvailable', value, 3)).toBeUndefined();
    }
  });
});

describe('the edit distance', () => {
  test.each([
    ['postgres', 'postgres', 0],
    ['postgres', 'postgre', 1],
    ['postgres', 'postgress', 1],
    ['postgres', 'postgras', 1],
    ['postgres', 'psotgres', 1],
    ['kitten', 'sitting', 3],
    ['', 'abc', 3],
  ])('between %j and %j is %i', (a, b, letters) => {
    expect(distance(a, b, 9)).toBe(letters);
    expect(distance(b, a, 9)).toBe(letters);
  });

  test('between two words is capped at a given limit if their lengths alone differ by that much', () => {
    expect(distance('a', 'abcdef', 3)).toBe(3);
  });

  test('changes by at most one when a letter is appended to one word', async () => {
    await fc.assert(
      fc.property(
        fc.string({ maxLength: 8 }),
        fc.string({ maxLength: 8 }),
        fc.string({ minLength: 1, maxLength: 1, unit: 'grapheme-ascii' }),
        (a, b, letter) => {
          expect(Math.abs(distance(a, b + letter, 99) - distance(a, b, 99))).toBeLessThanOrEqual(1);
        },
      ),
      { seed: 1, numRuns: 300 },
    );
  });
});

describe('validating DNS labels', () => {
  test('an RFC 1123 label may start with a digit, but an RFC 1035 label may not', () => {
    expect([isDnsLabel('0a'), isRfc1035Label('0a'), isRfc1035Label('a0')]).toEqual([true, false, true]);
  });

  test('a label may have 63 characters, but not 64', () => {
    expect([63, 64].map((length) => isDnsLabel('a'.repeat(length)) && isRfc1035Label('a'.repeat(length)))).toEqual([
      true,
      false,
    ]);
  });

  test('an invalid label is reported with the most likely reason', () => {
    expect(['web', 'a'.repeat(64), 'a.b', 'A', ''].map(labelFault)).toEqual([
      undefined,
      'has 64 characters, but a DNS label can have at most 63',
      'contains dots, which a DNS label cannot',
      'is not a DNS label (lower-case letters, digits and inner hyphens)',
      'is not a DNS label (lower-case letters, digits and inner hyphens)',
    ]);
  });
});

describe('the helpers for untyped manifests', () => {
  test('list(), map() and text() return an empty result for a value of another type', () => {
    const junk = [null, undefined, 5, 'x', true, [], {}];
    expect(junk.map(list)).toEqual([[], [], [], [], [], [], []]);
    expect(junk.map(map)).toEqual([{}, {}, {}, {}, {}, {}, {}]);
    expect(junk.map(text)).toEqual([undefined, undefined, undefined, 'x', undefined, undefined, undefined]);
    expect([list([1]), map({ a: 1 })]).toEqual([[1], { a: 1 }]);
  });

  test('shown() prints a value as truncated JSON, and undefined as "nothing"', () => {
    expect([shown({ a: 'b' }), shown(undefined), shown('x'.repeat(100)).length]).toEqual(['{"a":"b"}', 'nothing', 78]);
  });

  test('formatPath() writes a field path with dots and brackets', () => {
    expect(formatPath(['spec', 'containers', 0, 'name'])).toBe('spec.containers[0].name');
    expect(formatPath(['metadata', 'labels', 'a.b/c'])).toBe('metadata.labels["a.b/c"]');
    expect(formatPath([])).toBe('');
  });
});

describe('validating matchLabelKeys and mismatchLabelKeys', () => {
  const LABELS = { app: 'web', tier: 'db' };
  const SELECTOR = { matchLabels: { app: 'web' } };

  test('accepts an empty list, and pod labels that the labelSelector does not use', () => {
    expect(
      labelKeysFault({ matchLabelKeys: ['tier', 'controller-revision-hash'], labelSelector: SELECTOR }, LABELS),
    ).toBeUndefined();
    expect([{}, { matchLabelKeys: [] }, { matchLabelKeys: 'x' }].map((term) => labelKeysFault(term, LABELS))).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('rejects keys without a labelSelector, and a key that is in both lists', () => {
    expect(labelKeysFault({ matchLabelKeys: ['tier'] }, LABELS)).toMatchObject({
      message: 'matchLabelKeys is set without a labelSelector',
    });
    expect(labelKeysFault({ mismatchLabelKeys: ['tier'], labelSelector: null }, LABELS)).toMatchObject({
      field: 'mismatchLabelKeys',
    });
    expect(
      labelKeysFault({ matchLabelKeys: ['tier'], mismatchLabelKeys: ['tier'], labelSelector: SELECTOR }, LABELS)
        ?.message,
    ).toContain('both have "tier"');
  });

  test('a key that the labelSelector also uses makes the pods invalid, and the pod template too if the labelSelector uses the key twice', () => {
    expect(labelKeysFault({ matchLabelKeys: ['app'], labelSelector: SELECTOR }, LABELS)).toMatchObject({
      onlyPods: true,
    });
    const twice = { ...SELECTOR, matchExpressions: [{ key: 'app', operator: 'Exists' }] };
    expect(labelKeysFault({ matchLabelKeys: ['app'], labelSelector: twice }, LABELS)?.onlyPods).toBeUndefined();
  });

  test('rejects a repeated key only if the pod has that label', () => {
    expect(labelKeysFault({ matchLabelKeys: ['tier', 'tier'], labelSelector: SELECTOR }, LABELS)).toMatchObject({
      onlyPods: true,
    });
    expect(
      labelKeysFault({ matchLabelKeys: ['zone', 'zone'], labelSelector: { matchLabels: { zone: 'a' } } }, LABELS),
    ).toBeUndefined();
  });

  test('on Kubernetes versions that check keys by name alone, a key may be listed twice but may never be in the labelSelector', () => {
    expect(
      labelKeysFault({ matchLabelKeys: ['zone'], labelSelector: { matchLabels: { zone: 'a' } } }, LABELS, true),
    ).toMatchObject({ onlyPods: true });
    expect(labelKeysFault({ matchLabelKeys: ['tier', 'tier'], labelSelector: SELECTOR }, LABELS, true)).toBeUndefined();
  });
});

describe('the syntax of names, labels and annotations', () => {
  test.each([
    ['a', true],
    ['a-1', true],
    ['0', true],
    ['a'.repeat(63), true],
    ['a'.repeat(64), false],
    ['A', false],
    ['-a', false],
    ['a.b', false],
    ['', false],
  ])('given "%s", the check for a DNS label returns %s', (text, is) => {
    expect(isDnsLabel(text)).toBe(is);
  });

  test.each([
    ['a.b-c.0', true],
    ['a'.repeat(253), true],
    ['a'.repeat(254), false],
    ['a..b', false],
    ['.a', false],
    ['a_b', false],
  ])('given "%s", the check for a DNS subdomain returns %s', (text, is) => {
    expect(isDnsSubdomain(text)).toBe(is);
  });

  test.each([
    ['app', true],
    ['a.b/App_1', true],
    ['a/b/c', false],
    ['A.b/c', false],
    ['/a', false],
    ['a/', false],
    ['a b', false],
    ['a'.repeat(64), false],
  ])('given "%s", the check for a label key returns %s', (text, is) => {
    expect(isQualifiedName(text)).toBe(is);
  });

  test.each([
    ['', true],
    ['v1.2_3-x', true],
    ['-a', false],
    ['a b', false],
    ['a'.repeat(64), false],
  ])('given %j, the check for a label value returns %s', (text, is) => {
    expect(isLabelValue(text)).toBe(is);
  });

  test('each label that the API server would reject is reported separately', () => {
    expect(badLabels({ 'good': 'x', 'bad key': 'x', 'value': 'x y', 'number': 5, 'none': null })).toEqual([
      { key: 'bad key', problem: 'label key "bad key" is not a qualified name' },
      { key: 'value', problem: 'label value has the value "x y", which is not a valid label value' },
      { key: 'number', problem: 'label number has the value 5, which is not a string' },
    ]);
  });

  test('an annotation may have any string value and upper case in its key, but the total size is limited', () => {
    expect(badAnnotations({ 'A.b/C': 'x y\n{}', 'bad key': '', 'number': 5 }).map(({ at }) => at)).toEqual([
      ['bad key'],
      ['number'],
    ]);
    // All of them together.
    expect(badAnnotations({ a: 'x'.repeat(262144) }).map(({ at }) => at)).toEqual([[]]);
  });
});

describe('recognizing labels that change with each release', () => {
  test.each([
    'helm.sh/chart',
    'app.kubernetes.io/version',
    'git-commit',
    'checksum',
    'example.com/build.timestamp',
    'REVISION',
  ])('the label %s is expected to change', (key) => {
    expect(isMoving(key)).toBe(true);
  });

  test.each(['app.kubernetes.io/name', 'release', 'charter', 'version.example.com/owner', 'sharding', ''])(
    'the label "%s" is not expected to change',
    (key) => {
      expect(isMoving(key)).toBe(false);
    },
  );

  test('a version or chart label is expected to change only if its value has a version number, and "v1" does not count', () => {
    const given: Array<[string, string]> = [
      ['helm.sh/chart', 'redis-18'],
      ['helm.sh/chart', 'redis'],
      ['version', 'v1'],
      ['version', '1.2'],
      ['app', '1.2'],
    ];
    expect(given.map(moves)).toEqual([true, false, false, true, false]);
  });
});

describe('validating container ports', () => {
  test.each([
    ['http', true],
    ['a-1', true],
    ['a'.repeat(15), true],
    ['a'.repeat(16), false],
    ['80', false],
    ['a--b', false],
    ['-a', false],
    ['Http', false],
    ['', false],
  ])('given %j, the check for a port name returns %s', (name, is) => {
    expect(isPortName(name)).toBe(is);
  });

  test.each([
    [1, true],
    [65535, true],
    [0, false],
    [65536, false],
    [1.5, false],
    ['80', false],
    [undefined, false],
  ])('given %j, the check for a port number returns %s', (port, is) => {
    expect(isPortNumber(port)).toBe(is);
  });

  test('portNames() lists the port names of a container, and skips malformed entries', () => {
    expect([
      portNames({ ports: [{ name: 'a' }, {}, null, { name: 5 }, { name: 'b' }] }),
      portNames({ ports: 'x' }),
    ]).toEqual([['a', 'b'], []]);
  });
});

describe('parsing a Kubernetes quantity', () => {
  test.each([
    ['1Gi', 1073741824],
    ['1G', 1e9],
    ['100m', 0.1],
    ['1.5Ki', 1536],
    ['2e3', 2000],
    ['.5', 0.5],
    ['0', 0],
    [5, 5],
    ['-1', -1],
    ['1E', 1e18],
  ])('reads %j as %d', (text, number) => {
    expect(parseQuantity(text)).toBe(number);
  });

  test.each(['1GB', '1gi', 'ten', '', '1 Gi', '1,5', null, {}, true])('rejects %j', (text) => {
    expect(parseQuantity(text)).toBeUndefined();
  });
});

describe('validating resource names and amounts', () => {
  test('a container may request CPU, memory, ephemeral storage, hugepages and resources with a domain prefix', () => {
    const names = ['cpu', 'memory', 'ephemeral-storage', 'hugepages-2Mi', 'nvidia.com/gpu', 'kubernetes.io/x'];
    expect(names.filter((name) => !isResourceOfContainer(name))).toEqual([]);
  });

  test('a container may not request storage, quota names, unknown names without a prefix, or malformed names', () => {
    expect(
      [
        'storage',
        'pods',
        'requests.cpu',
        'gpu',
        'requests.nvidia.com/gpu',
        'Example.org/a',
        'a b',
        `example.org/${'a'.repeat(64)}`,
      ].filter(isResourceOfContainer),
    ).toEqual([]);
  });

  test('pod-level resources may only be CPU, memory and hugepages', () => {
    expect(['cpu', 'memory', 'hugepages-1Gi', 'ephemeral-storage', 'nvidia.com/gpu'].filter(isResourceOfPod)).toEqual([
      'cpu',
      'memory',
      'hugepages-1Gi',
    ]);
  });

  test('extended resources and hugepages cannot be overcommitted, and kubernetes.io resources are not extended resources', () => {
    expect(['cpu', 'kubernetes.io/x', 'hugepages-2Mi', 'nvidia.com/gpu'].map(isShareable)).toEqual([
      true,
      true,
      false,
      false,
    ]);
    expect(['kubernetes.io/x', 'nvidia.com/gpu'].map(isExtended)).toEqual([false, true]);
  });

  test('a fraction of a GPU, and hugepages that are not a multiple of the page size, are rejected', () => {
    expect([1.5, 0.0001, 2].map((amount) => badAmount('nvidia.com/gpu', amount))).toEqual([
      'is not a whole number',
      'is not a whole number',
      undefined,
    ]);
    expect([3, 4].map((mebibytes) => badAmount('hugepages-2Mi', mebibytes * 2 ** 20))).toEqual([
      'is not a multiple of its page size',
      undefined,
    ]);
    expect(badAmount('hugepages-2MB', 2 ** 21)).toBe('has no page size in its name');
    expect([badAmount('cpu', 0.5), badAmount('nvidia.com/gpu', undefined), badAmount('nvidia.com/gpu', -1.5)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

describe('validating requests against limits', () => {
  function faults(resources: unknown, path: string[] = ['resources']): string[] {
    const found: string[] = [];
    holder(resources, path, 'it', isResourceOfContainer, (at, message) => found.push(`${at.join('.')}: ${message}`));
    return found;
  }

  test('reads a null amount as zero, as the API server does', () => {
    expect([amountOf(null), amountOf('500m'), amountOf('x'), amountOf(undefined)]).toEqual([
      0,
      0.5,
      undefined,
      undefined,
    ]);
  });

  test('rejects a GPU request that has no limit or is below its limit', () => {
    expect(faults({ requests: { 'nvidia.com/gpu': 1 } })).toEqual([
      'resources.requests.nvidia.com/gpu: it requests nvidia.com/gpu without a limit',
    ]);
    expect(faults({ requests: { 'nvidia.com/gpu': 1 }, limits: { 'nvidia.com/gpu': '2' } })[0]).toContain(
      'this resource cannot be overcommitted',
    );
  });

  test('accepts a GPU limit without a request, equal amounts in different notations, and a CPU request below its limit', () => {
    expect(faults({ limits: { 'nvidia.com/gpu': 1 } })).toEqual([]);
    expect(
      faults({ requests: { 'nvidia.com/gpu': '1k', 'cpu': 1 }, limits: { 'nvidia.com/gpu': 1000, 'cpu': 2 } }),
    ).toEqual([]);
  });

  test('leaves a request above its limit for another rule to report', () => {
    expect(faults({ requests: { 'nvidia.com/gpu': 3 }, limits: { 'nvidia.com/gpu': 2 } })).toEqual([]);
  });

  test('rejects hugepages unless CPU or memory appears in the requests or the limits', () => {
    expect(faults({ limits: { 'hugepages-2Mi': '2Mi' } })).toEqual([
      'resources: it asks for hugepages, but for neither cpu nor memory',
    ]);
    expect(faults({ limits: { 'hugepages-2Mi': '2Mi' }, requests: { memory: '1Gi' } })).toEqual([]);
  });

  test('reports an invalid resource in the overhead of a pod at overhead.<resource>, without "limits" in the path', () => {
    expect(faults({ limits: { storage: '1Gi' } }, ['overhead'])[0]).toContain(
      'overhead.storage: it asks for "storage"',
    );
  });
});

describe('validating a label selector', () => {
  const expression = (given: object) =>
    selectorFaults({ matchExpressions: [given] }).map(({ path, message }) => `${path.slice(2).join('.')}: ${message}`);

  test('accepts each operator with the values that it requires', () => {
    expect(
      selectorFaults({
        matchLabels: { 'app': 'web', 'example.com/tier': '' },
        matchExpressions: [
          { key: 'a', operator: 'In', values: ['x', ''] },
          { key: 'a', operator: 'NotIn', values: ['x'] },
          { key: 'a', operator: 'Exists' },
          { key: 'a', operator: 'DoesNotExist', values: [] },
        ],
      }),
    ).toEqual([]);
  });

  test.each([
    [{ key: 'a', operator: 'in', values: ['x'] }, 'operator: operator "in" is not In, NotIn, Exists or DoesNotExist'],
    [
      { key: 'a', operator: 'Equals', values: ['x'] },
      'operator: operator "Equals" is not In, NotIn, Exists or DoesNotExist',
    ],
    [{ key: 'a', operator: 'In' }, 'values: operator In has no values'],
    [{ key: 'a', operator: 'NotIn', values: null }, 'values: operator NotIn has no values'],
    [{ key: 'a', operator: 'Exists', values: ['x'] }, 'values: operator Exists has the values ["x"]'],
    [{ key: 'a', operator: 'In', values: ['not a value'] }, 'values.0: "not a value" is not a valid label value'],
    [{ operator: 'Exists' }, 'key: key nothing is not a valid label key'],
  ])('rejects the expression %j', (given, message) => {
    expect(expression(given)).toEqual([message]);
  });

  test('rejects an invalid label key or value, and skips a value that is not a string', () => {
    expect(labelFaults({ 'app': 'a b', '-x': 'y', 'n': 5 }).map(({ path }) => path[0])).toEqual(['app', '-x']);
  });

  test.each([null, undefined, 5, [], { matchExpressions: 'x' }, { matchExpressions: [null] }])(
    'does not throw on the malformed selector %j',
    (given) => {
      expect(() => selectorFaults(given)).not.toThrow();
    },
  );
});

describe('matching selectors against labels', () => {
  test('a Service selector matches pods that have all its labels, and an empty one matches none', () => {
    expect(mapSelects({ a: '1' }, { a: '1', b: '2' })).toBe(true);
    expect([
      mapSelects({ a: '1', c: '3' }, { a: '1' }),
      mapSelects({}, { a: '1' }),
      mapSelects(null, {}),
      mapSelects({ toString: 'x' }, {}),
    ]).toEqual([false, false, false, false]);
  });

  test('an empty label selector matches everything, and a missing one matches nothing', () => {
    expect([selects({}, {}), selects(null, {}), selects(undefined, { a: '1' })]).toEqual([true, false, false]);
  });

  test.each([
    ['In', ['1', '2'], true, false],
    ['NotIn', ['1'], false, true],
    ['Exists', undefined, true, false],
    ['DoesNotExist', undefined, false, true],
    ['Like', ['1'], false, false],
  ])(
    'the expression %s %j is evaluated correctly for a label with the value 1 and for a missing label',
    (operator, values, present, missing) => {
      const expression = (key: string) => selects({ matchExpressions: [{ key, operator, values }] }, { a: '1' });
      expect([expression('a'), expression('b')]).toEqual([present, missing]);
    },
  );

  test('pairs() returns no key=value pairs for a malformed selector, and isEmptySelector() is true without labels or expressions', () => {
    expect([pairs({ a: '1', b: 2 }), pairs('x')]).toEqual([['a=1', 'b=2'], []]);
    expect([
      isEmptySelector(undefined),
      isEmptySelector({ matchLabels: {} }),
      isEmptySelector({ matchExpressions: [{ key: 'a', operator: 'Exists' }] }),
    ]).toEqual([true, true, false]);
  });
});

describe('the shell script parser', () => {
  const read = (script: string) =>
    commandsOf(script)!.map(({ words, outer, inCondition, before, after }) => [
      words.join(' '),
      outer.kind,
      inCondition,
      before,
      after,
    ]);

  test('records the operators before and after each command', () => {
    expect(read('a b; c && d || e | f & g\nh')).toEqual([
      ['a b', 'script', false, '', ';'],
      ['c', 'script', false, ';', '&&'],
      ['d', 'script', false, '&&', '||'],
      ['e', 'script', false, '||', '|'],
      ['f', 'script', false, '|', '&'],
      ['g', 'script', false, '&', '\n'],
      ['h', 'script', false, '\n', ''],
    ]);
  });

  test('separates the condition of a loop from its body, and records the operator after "done"', () => {
    const commands = commandsOf('until a; do\n b\ndone > /dev/null || c')!;
    expect(commands.map(({ words, inCondition, outer }) => [words[0], inCondition, outer.kind])).toEqual([
      ['a', true, 'until'],
      ['b', false, 'until'],
      ['c', false, 'script'],
    ]);
    expect([commands[0].outer.after, commands[2].before]).toEqual(['||', '||']);
  });

  test('records whether a command is inside an if, a case, braces, parentheses or a function', () => {
    expect(
      read(
        'if a; then b; elif c; then d; else e; fi; case $x in y|z) f;; *) g;; esac; { h; }; (i); w() { j; }; function v { k; }',
      ).map(([word, kind, condition]) => [word, kind, condition]),
    ).toEqual([
      ['a', 'if', true],
      ['b', 'if', false],
      ['c', 'if', true],
      ['d', 'if', false],
      ['e', 'if', false],
      ['f', 'case', false],
      ['g', 'case', false],
      ['h', 'braces', false],
      ['i', 'parentheses', false],
      ['j', 'function', false],
      ['k', 'function', false],
    ]);
  });

  test('records the variable and the values of a for loop', () => {
    const [command] = commandsOf('for i in 0 $(seq 1 2); do a $i; done')!;
    expect([command.outer.kind, command.outer.header]).toEqual(['for', ['i', 'in', '0', '$(seq 1 2)']]);
  });

  test('skips comments and the text of here-documents, but keeps a "#" inside a word', () => {
    expect(read("# x\na # y\ncat > f <<'EOF'\nuntil b; do c; done\nEOF\nd a#b").map(([word]) => word)).toEqual([
      'a',
      "cat > f <<'EOF'",
      'd a#b',
    ]);
    expect(read('cat << END\nb\nEND\nd').map(([word]) => word)).toEqual(['cat << END', 'd']);
  });

  test('does not split a command at operators inside quotes, substitutions or redirections', () => {
    expect(read('a "b; $(c "d e" | f)" \'g;\' `h; i` ${j} 2>&1 &> k \\\n l').map(([word]) => word)).toEqual([
      'a "b; $(c "d e" | f)" \'g;\' `h; i` ${j} 2>&1 &> k l',
    ]);
  });

  test('marks the commands that can decide the exit status, such as b and c in "a; b && c", and counts the breaks in a loop', () => {
    const commands = commandsOf('a; b && c')!;
    expect(commands.map(({ final }) => final)).toEqual([false, true, true]);
    expect(commandsOf('a || b')!.map(({ final }) => final)).toEqual([false, true]);
    expect(commandsOf('while a; do b && break; done')![0].outer.leaves).toBe(1);
  });

  test('treats a command that runs without a shell as one command, even if it has shell keywords', () => {
    expect(single(['until', ';', 'a']).map(({ words, final }) => [words, final])).toEqual([
      [['until', ';', 'a'], true],
    ]);
  });

  test('finishes on malformed or huge input, and gives no result for a script that is nested too deeply', () => {
    expect([commandsOf('done fi ) } esac;; "'), commandsOf('')].map((commands) => commands?.length)).toEqual([2, 0]);
    expect(commandsOf('until '.repeat(60000))).toBeUndefined();
    expect(commandsOf('"$('.repeat(300000))).toHaveLength(1);
    expect(commandsOf('a <<x\n'.repeat(100000))).toHaveLength(1);
    expect(commandsOf('a\f\vb')).toHaveLength(1);
    expect(commandsOf('a <<< "b"\nc $((1<<2))\nd')).toHaveLength(3);
  });
});

describe('detecting the traces of a variable that was unset or wrongly interpolated', () => {
  test.each<[Parameters<typeof unfilledPart>[1], string, string]>([
    ['image', 'redis:undefined', 'undefined'],
    ['image', 'undefined/redis:7', 'undefined'],
    ['image', 'registry.example:5000/null/redis:7', 'null'],
    ['image', 'redis:None', 'None'],
    ['image', 'redis:undefined-alpine', 'undefined'],
    ['image', 'redis:<no value>', '<no value>'],
    ['image', 'prom/prometheus:vundefined', 'undefined'],
    ['image', 'redis:8.undefined', 'undefined'],
    ['image', 'redis:8undefined', 'undefined'],
    ['name', 'undefined', 'undefined'],
    ['name', 'db-undefined', 'undefined'],
    ['name', 'null', 'null'],
    ['text', 'undefined', 'undefined'],
    ['text', '--port=undefined', 'undefined'],
    ['text', '--advertise=$(POD_NAME).undefined:6379', 'undefined'],
    ['text', 'http://undefined:8080/path', 'undefined'],
    ['text', 'curl http://null:8080/ && exit', 'null'],
    ['text', '--port=NaN', 'NaN'],
    ['text', 'exec redis-server --replicaof redis-0.redis.prod.svc.undefined 6379; exit', 'undefined'],
    ['text', '--name=%!s(<nil>)', '%!s(<nil>)'],
    ['text', '{"host":"[object Object]:27017"}', '[object Object]'],
    [
      'text',
      '--join=<cdk8s_stateful.StatefulIdentity object at 0x7f61b8d051d0>',
      '<cdk8s_stateful.StatefulIdentity object at 0x7f61b8d051d0>',
    ],
    ['argument', '--join=org.cdk8s.stateful.StatefulIdentity@5e91993f', 'org.cdk8s.stateful.StatefulIdentity@5e91993f'],
    ['argument', '--initial-cluster=0xc00001a2b0', '0xc00001a2b0'],
    ['argument', '0x2ba1f0300030', '0x2ba1f0300030'],
    ['argument', 'etcd --initial-cluster=[0x2ba1f0300030 0x2ba1f0300040]', '0x2ba1f0300030'],
    ['argument', 'redis://0xc000014078:6379', '0xc000014078'],
  ])('the %s "%s" has the trace "%s"', (kind, value, word) => {
    expect(unfilledPart(value, kind)).toBe(word);
  });

  test.each<[Parameters<typeof unfilledPart>[1], string]>([
    ['text', 'if (x === undefined) throw new Error("undefined")'],
    ['text', 'typeof(x)==undefined'],
    ['text', 'what is undefined is left out'],
    ['text', '--log=/dev/null'],
    ['text', '--default=null'],
    ['text', 'null'],
    ['text', '{"a":null}'],
    ['text', 'jdbc:mysql://db/app?zeroDateTimeBehavior=convertToNull'],
    ['text', '--allow-undefined'],
    ['text', '[ "x$ZONE" == "x<no value>" ]'],
    ['text', 'if (String(x) === "[object Object]") exit()'],
    ['text', 'None'],
    ['image', 'example/null:1'],
    ['image', 'registry.example/nullable/nan:1.0'],
    ['image', 'example/parser:nullable-types'],
    ['name', 'dev-null'],
    ['argument', '--cpu-mask=0xff0000ff00'],
    ['argument', '--base-virtaddr=0x200000000000'],
    ['argument', '--status=0xc0000142'],
    ['argument', '--mac=0x1a2b3c4d5e6f'],
    ['argument', '--owner=0x52908400098527886e0f7030069857d2e4169ee8'],
    ['argument', '--from=j.doe.Smith@decade.example'],
    ['text', 'id=0x2ba1f0300030'],
  ])('the %s "%s" has no trace, because every word in it may be intended', (kind, value) => {
    expect(unfilledPart(value, kind)).toBeUndefined();
  });

  test.each([
    '/redis:8.2',
    'redis:',
    'registry.example//redis:8.2',
    'registry.example/:8.2',
    ':8.2',
    'redis:@sha256:0123456789abcdef',
    'redis@',
    'redis:-alpine',
    '-redis:8.2',
    'redis-:8.2',
    'registry.example:/redis:8.2',
    'registry.example/team/',
  ])('finds an empty part in the image reference %s', (image) => {
    expect(hasEmptyPart(image)).toBe(true);
  });

  test.each([
    'redis',
    'redis:8.2',
    'localhost:5000/a',
    'registry.example:5000/team/a_b--c.d/redis:8.2-alpine@sha256:0123456789abcdef',
    'redis:8.2-',
    'redis:8.2-@sha256:0123456789abcdef',
    'redis:_x',
    'redis@sha256:0123456789abcdef',
    'redis:$(TAG)',
    '{{ registry }}/redis:',
    'redis:@project.version@',
    '@image@',
    '#{IMAGE}#',
    '%IMAGE%:',
    'IMAGE',
    '__IMAGE__:__TAG__',
    'oci://registry.example/redis',
    '',
  ])('accepts the image reference "%s", which is complete or is filled in later', (image) => {
    expect(hasEmptyPart(image)).toBe(false);
  });
});

describe('listing items in a message', () => {
  const named = (items: number[], seen: number[] = []) =>
    upToThree(
      items,
      (item) => {
        seen.push(item);
        return item > 0;
      },
      String,
    );

  test('upToThree() names the first three matching items, adds an ellipsis if there are more, and returns undefined if there are none', () => {
    expect([named([1, 2, 3]), named([0, 1]), named([1, 2, 3, 4, 5]), named([0]), named([])]).toEqual([
      '1, 2, 3',
      '1',
      '1, 2, 3, …',
      undefined,
      undefined,
    ]);
  });

  test('upToThree() stops calling its filter once four items have matched', () => {
    const seen: number[] = [];
    named([1, 2, 3, 4, 5, 6], seen);
    expect(seen).toEqual([1, 2, 3, 4]);
  });
});
