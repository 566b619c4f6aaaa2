import { letters } from '../src/text/encoding';
import { invisibleAt, isTechnical, nameOf, revealed, typed } from '../src/text/invisible';
import { nearest } from '../src/text/nearest';
import { json, logged, oneLine, printable, xml } from '../src/text/printable';

describe('decoding text', () => {
  const bytes = (...values: number[]) => Uint8Array.from(values);
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');

  test('keeps NUL characters, and removes the byte order mark of UTF-16', () => {
    expect([letters(bytes(0x61, 0, 0x62)), letters(utf16('\ufeffa'))]).toEqual(['a\u0000b', 'a']);
  });

  test('takes the encoding from the byte order mark, and assumes UTF-8 without one', () => {
    const files = [utf16('\ufeffä'), utf16('\ufeffä').swap16(), Buffer.from('\ufeffä'), Buffer.from('ä'), bytes()];
    expect(files.map(letters)).toEqual(['ä', 'ä', 'ä', 'ä', '']);
  });
});

describe('invisible characters', () => {
  test('are found, named, and shown as escape sequences', () => {
    expect([invisibleAt('a b\tc'), invisibleAt('ab\u00a0'), invisibleAt('\u200bab')]).toEqual([-1, 2, 0]);
    expect(['\u00a0', '\u200b', '\ufeff', '\u2003', '\u200e'].map(nameOf)).toEqual([
      'no-break space (U+00A0)',
      'zero-width space (U+200B)',
      'byte order mark (U+FEFF)',
      'non-standard space (U+2003)',
      'zero-width character (U+200E)',
    ]);
    expect(revealed('3\u00a0')).toBe('3\\u00a0');
  });

  test('are replaced by a space if they look like one, and are removed otherwise', () => {
    expect(typed('replicas:\u00a03\u200b')).toBe('replicas: 3');
  });

  test('are treated as typing mistakes only in text that is otherwise ASCII', () => {
    expect([
      isTechnical('redis:8\u200b'),
      isTechnical('a\n\tb\u00a0'),
      isTechnical('« déjà\u00a0»'),
      isTechnical('👨\u200d💻'),
    ]).toEqual([true, true, false, false]);
  });
});

describe('suggesting an id for a misspelled one', () => {
  test('lists the ids that contain the given word if none is spelled similarly', () => {
    const ids = ['pdb-a', 'pdb-b', 'a-pdb-c', 'x-pdb', 'pdb-e', 'pdbs-f'];
    expect([nearest('pdb', ids), nearest('db', ids), nearest('e', ids)]).toEqual([
      ', for example pdb-a, pdb-b, a-pdb-c, x-pdb',
      '',
      ', for example pdb-e',
    ]);
  });

  test('names the closest id only if it is similar enough', () => {
    expect(
      ['pdb-quorm', 'pdb_present', 'something-else', ''].map((id) => nearest(id, ['pdb-present', 'pdb-quorum'])),
    ).toEqual([', for example pdb-quorum', ', for example pdb-present', '', '']);
  });
});

describe('making input safe to print', () => {
  test('replaces control characters and characters that XML forbids, but keeps line breaks and tabs', () => {
    expect(printable('a\u001b[31m\u0000\u009b\uffff\u202e\n\té')).toBe('a\ufffd[31m\ufffd\ufffd\ufffd\ufffd\n\té');
  });

  test('keeps a name on one line by escaping line breaks, color codes and bidirectional controls', () => {
    expect(oneLine('db\r\n::error::x\u001b[31m\u009b\u2028\u202eab')).toBe(
      'db\\r\\n::error::x\\u001b[31m\\u009b\\u2028\\u202eab',
    );
  });

  test('escapes an invisible character next to ASCII, but keeps one inside an emoji', () => {
    expect([oneLine('"3\u00a0"'), oneLine('db\u200b'), oneLine('👨\u200d💻 é')]).toEqual([
      '"3\\u00a0"',
      'db\\u200b',
      '👨\u200d💻 é',
    ]);
  });

  test('defuses text that a CI system would run as a log command', () => {
    expect([logged('  ::error::x'), logged('a ##vso[task.x]b ##[group]'), logged('a::b ## c')]).toEqual([
      '  \ufffd:error::x',
      'a \ufffd#vso[task.x]b \ufffd#[group]',
      'a::b ## c',
    ]);
  });

  test('escapes control characters in JSON without changing the value', () => {
    const value = { name: 'a\u001b\u009b\u007f\u2028\u202e\né' };
    expect(json(value)).toBe('{\n  "name": "a\\u001b\\u009b\\u007f\\u2028\\u202e\\né"\n}');
    expect(JSON.parse(json(value))).toEqual(value);
    expect(json('##vso[task.x]')).toBe('"\\u0023#vso[task.x]"');
  });

  test('escapes XML markup and CI log commands in XML', () => {
    expect(xml('<a b="c">&\n##vso[x] #1')).toBe('&lt;a b=&quot;c&quot;&gt;&amp;&#10;&#35;#vso[x] #1');
  });
});
