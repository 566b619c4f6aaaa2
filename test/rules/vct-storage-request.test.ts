import { SoundSet, afterChange, findings, sound } from './harness';
import { vctStorageRequest } from '../../src/rules/constraints/claim-template';

test('the sound set is accepted, in every version', () => {
  expect([28, 34, 36].flatMap((minor) => findings(vctStorageRequest, sound().objects, minor))).toEqual([]);
});

test.each(['1Gi', '0.5Ti', '1e9', 1073741824, ' 5G '])('a request of %p is accepted', (storage) => {
  expect(afterChange(vctStorageRequest, ({ claim }) => { claim.spec.resources.requests.storage = storage; })).toEqual([]);
});

test.each(['0', '-1Gi', 0, null])('fails a request of %p, from 1.34 on at the apply', (storage) => {
  const change = ({ claim }: SoundSet) => { claim.spec.resources.requests.storage = storage; };
  expect(afterChange(vctStorageRequest, change)).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].spec.resources.requests.storage', acknowledgeable: true }]);
  expect(afterChange(vctStorageRequest, change, 34)).toMatchObject([{ acknowledgeable: false }]);
});

test.each(['10GB', '10gi', 'ten', '', true])('fails a request of %p, which no version can read', (storage) => {
  const change = ({ claim }: SoundSet) => { claim.spec.resources.requests.storage = storage; };
  expect(afterChange(vctStorageRequest, change)).toMatchObject([{ acknowledgeable: false }]);
});

test('fails a claim template without resources', () => {
  const [finding] = afterChange(vctStorageRequest, ({ claim }) => { delete claim.spec.resources; });
  expect(finding.message).toContain('requests no storage');
});

test.each([
  ['10Ki', 'error', 'which is 10 KiB: no file system fits in there'],
  ['1000m', 'error', 'which is 1 byte: no file system fits in there'],
  [10, 'error', 'which is 10 bytes: no file system fits in there'],
  ['500Ki', 'warning', 'which is 500 KiB: next to nothing fits in there'],
])('fails a request of %p, whose unit slipped, and which every server takes', (storage, severity, message) => {
  const [finding, ...others] = afterChange(vctStorageRequest, ({ claim }) => { claim.spec.resources.requests.storage = storage; }, 36);
  expect(others).toEqual([]);
  expect(finding).toMatchObject({ severity, acknowledgeable: true });
  expect(finding.message).toContain(message);
});

test.each(['1Mi', '10M', '10Mi'])('a small volume of %p is accepted', (storage) => {
  expect(afterChange(vctStorageRequest, ({ claim }) => { claim.spec.resources.requests.storage = storage; })).toEqual([]);
});
