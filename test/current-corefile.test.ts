import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { CurrentCorefile } from '../src';
import { yamlText } from '../src/cluster-dns/yaml-text';

const folder = mkdtempSync(join(tmpdir(), 'corefile-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = (text: string | Buffer) => {
  const path = join(folder, 'given');
  writeFileSync(path, text);
  return CurrentCorefile.fromFile(path)._read;
};
const object = yamlText({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'coredns', namespace: 'kube-system' }, data: { Corefile: '. {\n}\n', x: 'y' } });

test('a text, a ConfigMap and a file with either are read', () => {
  const plain = { corefile: '. {\n}\n', otherData: {}, immutable: false };
  const whole = { ...plain, otherData: { x: 'y' }, metadata: { name: 'coredns', namespace: 'kube-system' } };
  expect(CurrentCorefile.fromText('. {\n}\n')._read).toEqual(plain);
  expect(CurrentCorefile.fromConfigMap(object)._read).toEqual(whole);
  expect([file('. {\n}\n'), file(object)]).toEqual([plain, whole]);
});

test('a file in UTF-16, as Windows PowerShell writes it, is the same Corefile', () => {
  expect(file(Buffer.from(`\ufeff${object}`, 'utf16le'))).toEqual(file(object));
});

test('fails on a Corefile with a letter that is lost, since it would be written again, and not on one in a comment beside it', () => {
  expect(file(Buffer.from('. {\n  # für alle\n}\n', 'latin1'))).toEqual({
    unusable: 'line 2 of the Corefile has a letter that is not valid UTF-8 (# f\ufffdr alle): it would be written as \ufffd', fix: 'save the file as UTF-8',
  });
  expect(file(Buffer.from(`# für alle\n${object}`, 'latin1'))).toEqual(file(object));
});

test('what cannot be used is kept for the synth to tell', () => {
  expect(CurrentCorefile.fromText('')._read).toMatchObject({ unusable: 'the Corefile is empty: CoreDNS would serve its built-in default' });
  expect(CurrentCorefile.fromConfigMap('kind: Secret\n')._read).toMatchObject({ unusable: 'the object is a Secret instead of a ConfigMap' });
  expect(CurrentCorefile.fromFile(join(folder, 'missing'))._read).toMatchObject({ unusable: 'it cannot be read: ENOENT: no such file or directory' });
});
