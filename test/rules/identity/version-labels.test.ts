import { selectorLabelsStable } from '../../../src/rules/identity/selector-labels-stable';
import { vctLabelsStable } from '../../../src/rules/storage/vct-labels-stable';
import { afterChange, findings, validSet } from '../harness';

/** The findings for a label in the selector and in the claim template. The image has the tag 0.24. */
function withLabel(key: string, value: string, name?: string) {
  const { set, claim, objects } = validSet(name);
  set.spec.selector.matchLabels[key] = set.spec.template.metadata.labels[key] = value;
  claim.metadata.labels = { [key]: value };
  return [selectorLabelsStable, vctLabelsStable].flatMap((rule) => findings(rule, objects));
}

test.each([
  ['app.kubernetes.io/instance', '3.2.1'],
  ['track', 'v3.2'],
  ['app', 'kafka-3.2.1'],
  ['engine', '7.4.1-alpine'],
  ['engine', '2.0.0rc1'],
  ['release', '3.2'],
  ['appVersion', '3.2'],
  ['nginx', '0.24'],
])('the label %s: %s gets a warning in a selector and in a claim template', (key, value) => {
  expect(withLabel(key, value).map(({ severity }) => severity)).toEqual(['warning', 'warning']);
});

test.each([
  ['version', 'v1'],
  ['api', 'v1beta1'],
  ['replica', '12'],
  ['weight', '0.5'],
  ['address', '10.0.0.1'],
  ['host', 'ip-10.0.0.1'],
  ['site', '1.2.example.com'],
  ['type', 'm5.2xlarge'],
  ['memory', '1.5Gi'],
  ['model', 'llama-3.1'],
  ['rack', '1.2.3'],
  ['app', 'postgres-17'],
])('the label %s: %s is not taken for a version', (key, value) => {
  expect(withLabel(key, value)).toEqual([]);
});

test('a version that is also in the name of the StatefulSet is accepted', () => {
  expect(withLabel('track', '3.2.1', 'web-v3-2-1')).toEqual([]);
});

test.each([
  ['In', ['warning']],
  ['NotIn', []],
])('a version in an expression with %s gives %j', (operator, expected) => {
  const found = afterChange(selectorLabelsStable, ({ set }) => {
    set.spec.selector.matchExpressions = [{ key: 'version', operator, values: ['3.2.1'] }];
  });
  expect(found.map(({ severity }) => severity)).toEqual(expected);
});

test('both fixes say that an existing StatefulSet rejects them, and what to do instead', () => {
  const fix = expect.stringMatching(/rejects that too, so either keep the current value.*recreate/);
  expect(withLabel('version', '3.2.1')).toMatchObject([
    { severity: 'error', fix },
    { severity: 'warning', fix },
  ]);
});
