import { isSimilarName, isTypoOf, intendedName } from '../../../src/rules/objects/misspelt-names';
import { ObjectSet } from '../../../src/rules/objects/object-set';
import { sound } from '../harness';

test.each([
  ['config', 'confg', true], ['settings', 'setings', true], ['configuration', 'confguraton', true], ['config', 'secret', false],
  // Short words and numbers tell objects apart.
  ['dev', 'dr', false], ['node1', 'node2', false],
])('%j for %j is a slip: %s', (word, other, slip) => {
  expect(isTypoOf(word, other)).toBe(slip);
  expect(isTypoOf(other, word)).toBe(slip);
});

test.each([
  ['redis-config', 'redisconfig', true], ['redis-config', 'redis-confg', true], ['redis-config', 'rdis-confg', false], ['redis-config', 'redis-secret', false],
])('%j and %j are nearly one name: %s', (name, other, nearly) => expect(isSimilarName(name, other)).toBe(nearly));

describe('the object that a reference was to name', () => {
  /** By what the first set refers to as `name`, where a ConfigMap `there` is rendered. */
  function meant(name: string, there: string, change: (s: ReturnType<typeof sound>) => void = () => undefined): string | undefined {
    const s = sound();
    s.container.envFrom = [{ configMapRef: { name } }];
    s.objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: there, namespace: 'prod' } });
    change(s);
    return intendedName({ kind: 'ConfigMap', name } as Parameters<typeof intendedName>[0], new ObjectSet(s.objects).sets[0]);
  }

  test('has nearly its name, and is referred to by no set', () => {
    expect(meant('web-confg', 'web-config')).toBe('web-config');
    expect(meant('webconfig', 'web-config')).toBe('web-config');
    expect(meant('web-confg', 'web-config', ({ container }) => container.envFrom.push({ configMapRef: { name: 'web-config' } }))).toBeUndefined();
  });

  test('is none of another name or another namespace', () => {
    expect(meant('web-secrets', 'web-config')).toBeUndefined();
    expect(meant('web-confg', 'web-config', ({ objects }) => { objects[objects.length - 1].metadata.namespace = 'stage'; })).toBeUndefined();
  });
});
