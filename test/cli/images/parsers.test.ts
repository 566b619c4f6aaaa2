import { Readable } from 'stream';
import * as fc from 'fast-check';
import { tar } from './stand-in';
import { readConfig } from '../../../src/check/engine';
import { sectionOf } from '../../../src/cli/registry/section';
import { findInTar } from '../../../src/cli/registry/tar';
import { likelyUsers, parsePasswd, userOf } from '../../../src/cli/registry/users';
import { NO_STATED_IMAGES } from '../../../src/facts/stated/stated-images';

const anyText = fc.oneof(fc.string(), fc.string({ unit: 'binary' }));

function inPieces(bytes: Buffer, size: number): Readable {
  const count = Math.ceil(bytes.length / size);
  return Readable.from(Array.from({ length: count }, (_, i) => bytes.subarray(i * size, (i + 1) * size)));
}

describe('findInTar()', () => {
  test('finds each file of an archive, wherever the stream is cut', async () => {
    const file = fc.record({ depth: fc.nat(30), text: fc.string({ unit: 'grapheme', maxLength: 600, size: 'max' }) });
    await fc.assert(
      fc.property(fc.array(file, { maxLength: 4 }), fc.integer({ min: 50, max: 2000 }), async (files, size) => {
        const entries = files.map(({ depth, text }, i) => ({ path: `${'é= a/'.repeat(depth)}${i}`, text }));
        const find = (path: string) => findInTar(inPieces(tar(...entries), size), path);
        for (const { path, text } of entries) expect(await find(`/${path}`)).toEqual({ text });
        expect(await find('/other')).toBeUndefined();
      }),
    );
  });

  test('does not take the content of a file for a header', async () => {
    const inner = String(tar({ path: 'etc/passwd', text: 'inner' }));
    expect(await findInTar(inPieces(tar({ path: 'a.tar', text: inner }), 512), '/etc/passwd')).toBeUndefined();
  });

  test.each([
    ['first', 0, 'TAR_BAD_ARCHIVE: Unrecognized archive format'],
    ['second', 512, 'TAR_ENTRY_INVALID: checksum failure'],
  ])('rejects a damaged %s header', async (_, offset, reason) => {
    const archive = tar({ path: 'first' }, { path: 'a' });
    archive.write('x', offset);
    await expect(findInTar(inPieces(archive, 512), '/a')).rejects.toThrow(
      `the layers are not a valid tar archive (${reason})`,
    );
  });

  test('finds no file in an archive without entries', async () => {
    expect(await findInTar(inPieces(tar(), 512), '/etc/passwd')).toBeUndefined();
  });
});

describe('parsePasswd()', () => {
  test('leaves out comments, and lines without an ID that Kubernetes accepts', () => {
    const passwd = '#old:x:1:1\n+::::::\nhuge:x:4294967294:0\nminus:x:-2:0\n\nshort\n app:x:0010:1::/:/bin/sh\r\n';
    expect(parsePasswd(passwd)).toEqual([{ name: 'app', id: 10 }]);
  });
});

describe('likelyUsers()', () => {
  test("lists the five newest accounts that are not the system's", () => {
    const names = ['root', 'a', 'b', 'c', 'daemon', 'd', 'e', 'systemd-network', 'f', 'nobody'];
    const likely = likelyUsers(names.map((name, id) => ({ name, id })));
    expect(likely.map(({ name }) => name)).toEqual(['f', 'e', 'd', 'c', 'b']);
  });
});

describe('sectionOf()', () => {
  test('writes one entry that the settings accept, whatever the image contains', async () => {
    const volume = anyText.chain((text) => fc.constantFrom(text, `/${text}`));
    await fc.assert(
      fc.property(anyText, fc.array(volume), anyText, (user, volumes, name) => {
        const config = { user: userOf(user), volumes, reference: '', platform: name };
        const accounts = parsePasswd(`${name}:x:5:5`);
        const { text } = sectionOf([{ image: 'a/b:1', config, accounts }], [], NO_STATED_IMAGES);
        const { entries } = readConfig('settings.yaml', text).images;
        expect([...entries.keys()]).toEqual(['a/b']);
        expect([config.user, undefined]).toContain(entries.get('a/b')!.user);
      }),
    );
  });
});
