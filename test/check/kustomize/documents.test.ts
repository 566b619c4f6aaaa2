import { kustomizationValuesIn, startsWithEmptyDocument } from '../../../src/check/engine/kustomize/documents';
import { isKustomizationFile } from '../../../src/check/engine/kustomize/kustomization';

test.each([
  ['a: |\n  b', 'b'],
  ['a: |\n  b\n', 'b\n'],
  ['a: >\n  b\n  c', 'b c'],
  ['a: |+\n  b\n\n ', 'b\n\n'],
  ['a: |\n  b\n   ', 'b\n '],
  ['a: |\n  b\n# c', 'b\n'],
])('the block scalar at the end of %j has the value %j', (text, a) => {
  expect(kustomizationValuesIn(text)).toEqual([{ a }]);
});

test.each(['---\n\ufeffa: b', 'a: "b\u2028 c"'])('Kustomize may read other values in %j than we do', (text) => {
  expect(kustomizationValuesIn(text)).toBeUndefined();
});

test.each([
  ['# a\n---\na: b', false],
  ['a: b\n---\n', false],
  ['---\n# a\n---\na: b', true],
  ['null\n---\na: b', true],
])('whether %j starts with an empty document is %s', (text, expected) => {
  expect(startsWithEmptyDocument(text)).toBe(expected);
});

test.each([
  ['kind: kustomization', true],
  ['{apiVersion: v1, kind: Kustomization}', true],
  ['{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, resources: []}', true],
  ['{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, spec: {}}', false],
  ['{apiVersion: v1, kind: ConfigMap}', false],
])('whether a kustomization.yaml with %j is meant for Kustomize is %s', (text, expected) => {
  expect(isKustomizationFile({ file: 'kustomization.yaml', text })).toBe(expected);
});
