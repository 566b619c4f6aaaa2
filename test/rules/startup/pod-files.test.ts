import { ManifestChecker } from '../../../src';
import { validSet } from '../harness';
import { type Change, autoscalerFor, inContainer, inPod, inSpec, severityAfter, withObject } from '../situations';

const fromField = (fieldPath: string): Change =>
  inContainer({ env: [{ name: 'OWN', valueFrom: { fieldRef: { fieldPath } } }] });
const volume = (source: object): Change => inPod({ volumes: [{ name: 'files', ...source }] });
const FILES = [
  withObject('v1', 'ConfigMap', 'files', { data: { 'web-0': 'a', 'web-1': 'b', 'web-2': 'c' } }),
  withObject('v1', 'Secret', 'files', { stringData: { 'web-0': 'a' } }),
  volume({ configMap: { name: 'files' } }),
  fromField('metadata.name'),
  inContainer({ volumeMounts: [{ name: 'files', mountPath: '/etc/web', subPathExpr: '$(OWN)' }] }),
];
const items = [0, 1, 2].map((ordinal) => ({ key: `web-${ordinal}`, path: `web-${ordinal}/web.conf` }));

test.each<[string, string, Change]>([
  ['nothing', 'every pod has a key', inSpec({})],
  ['nothing', 'items gives every pod a directory', volume({ configMap: { name: 'files', items } })],
  ['nothing', 'the ConfigMap is not in the manifests', volume({ configMap: { name: 'other' } })],
  ['nothing', 'the key depends on the node', fromField('spec.nodeName')],
  ['nothing', 'the volume is an emptyDir', volume({ emptyDir: {} })],
  ['warning', 'there are more pods than keys', inSpec({ replicas: 2_000_000_000 })],
  ['warning', 'the ordinals start at 1', inSpec({ ordinals: { start: 1 } })],
  ['warning', 'an autoscaler can add pods', autoscalerFor('web')],
  ['warning', 'the variable is the ordinal', fromField("metadata.labels['apps.kubernetes.io/pod-index']")],
  ['warning', 'items leaves a key out', volume({ configMap: { name: 'files', items: items.slice(1) } })],
  ['warning', 'a projected Secret lacks a key', volume({ projected: { sources: [{ secret: { name: 'files' } }] } })],
])('pod-file-exists gives %s if %s', (expected, _, change) => {
  expect(severityAfter('pod-file-exists', [...FILES, change])).toBe(expected);
});

test('check does not take a subPathExpr that is a single variable for a placeholder', () => {
  const valid = validSet();
  for (const change of [...FILES, inSpec({ ordinals: { start: 1 } })]) change(valid);
  expect(new ManifestChecker().checkObjects(valid.objects).map(({ ruleId }) => ruleId)).toContain('pod-file-exists');
});
