import { manifest } from './manifests';
import { Check } from '../../src/checker/check';
import { DEFAULT_SETTINGS } from '../../src/checker/settings';

function told(changes: Readonly<Record<string, string>>): string[][] {
  const run = new Check(DEFAULT_SETTINGS);
  run.add({ file: 'x.yaml', text: manifest(changes) });
  return run.run().findings.filter(({ message, fix }) => `${message}${fix}`.includes('U+')).map(({ severity, ruleId, fix }) => [severity, ruleId, fix]);
}

test('a number with a letter that nobody sees is one error, and its cure is to take the letter out', () => {
  expect(told({ 'replicas: 3': 'replicas: 3\u00a0' })).toEqual([
    ['error', 'integer-fields', 'take the no-break space (U+00A0) out of "3\\u00a0": it is invisible, but Kubernetes reads it'],
  ]);
});

test('a kind with such a letter is told of once', () => {
  expect(told({ 'kind: StatefulSet': 'kind: StatefulSet\u200b' })).toEqual([
    ['error', 'api-version-served', 'take the zero-width space (U+200B) out of "StatefulSet\\u200b": it is invisible, but Kubernetes reads it'],
  ]);
});

test('a letter that no rule minds is told of for itself', () => {
  expect(told({ 'example.org/db:1.2.3': 'example.org/db:1.2.3\u200b' }).map(([severity, rule]) => `${severity} ${rule}`)).toEqual(['warning yaml-odd-letter']);
});
