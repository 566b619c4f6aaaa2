import { readFileSync } from 'fs';
import { join } from 'path';
import { AliasBudget } from '../../../src/model/yaml/alias-budget';
import { decode } from '../../../src/model/yaml/decode';
import { documents } from '../../../src/model/yaml/documents';
import { Unreadable } from '../../../src/model/yaml/input-problem';
import { plainScalar } from '../../../src/model/yaml/plain-scalar';
import { readDocument } from '../../../src/model/yaml/read-document';
import { taggedScalar } from '../../../src/model/yaml/tagged-scalar';
import { unexpectedCharacters } from '../../../src/model/yaml/unexpected-characters';
import {
  anchorName,
  isAlias,
  isInline,
  isMapping,
  isPlain,
  isQuoted,
  isScalar,
  scalarText,
  tagOf,
  yamlEvents,
} from '../../../src/model/yaml/yaml-events';
import { explained } from '../../../src/text/message';

describe('the limit on expanding YAML aliases', () => {
  /** A budget after a document of so many nodes, a tenth of them below the anchor `a`. */
  function after(nodes: number): AliasBudget {
    const budget = new AliasBudget();
    for (let i = 0; i < nodes * 0.9; i++) budget.count();
    budget.open('a');
    for (let i = 0; i < nodes * 0.1; i++) budget.count();
    budget.close('a');
    return budget;
  }

  const spendable = (budget: AliasBudget, most: number) => {
    let times = 0;
    while (times < most && budget.spend('a')) times++;
    return times;
  };

  test('lets a small document expand to about 400,000 nodes', () => {
    // Each alias of this one stands for 101 nodes.
    expect(spendable(after(1000), 10_000)).toBe(4043);
  });

  test('lets a large document expand to only a few times its size', () => {
    expect(spendable(after(400_000), 100)).toBe(26);
    expect(spendable(after(4_000_000), 100)).toBe(1);
  });

  test('always allows the first hundred nodes that come from aliases', () => {
    expect(spendable(after(10), 100)).toBe(100);
  });

  test('counts the nodes of nested aliases too', () => {
    const budget = after(10);
    const paid = Array.from({ length: 9 }, (_, level) => {
      budget.open(`a${level}`);
      const all = Array.from({ length: 10 }, () => budget.spend(level === 0 ? 'a' : `a${level - 1}`)).every(Boolean);
      budget.close(`a${level}`);
      return all;
    });
    expect([paid[0], paid[8]]).toEqual([true, false]);
  });
});

describe('decoding the bytes of a manifest file', () => {
  const bytes = (...values: number[]) => Uint8Array.from(values);
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');

  test('reads UTF-8, and removes a byte order mark', () => {
    expect([decode(bytes(0xc3, 0xa9)), decode(bytes(0xef, 0xbb, 0xbf, 0x61)), decode(bytes())]).toEqual(['é', 'a', '']);
  });

  test('reads UTF-16 with a byte order mark, which Windows PowerShell writes', () => {
    expect([decode(utf16('\ufeffkind: Ä\r\n')), decode(utf16('\ufeffkind: Ä\r\n').swap16())]).toEqual([
      'kind: Ä\r\n',
      'kind: Ä\r\n',
    ]);
  });

  test('replaces a byte that is invalid in UTF-8 with U+FFFD, as kubectl does', () => {
    expect(decode(Buffer.from('# drei Stück\nreplicas: 3\n', 'latin1'))).toBe('# drei St\ufffdck\nreplicas: 3\n');
  });

  test.each([
    ['UTF-16 without a byte order mark', utf16('kind: A\n')],
    ['big-endian UTF-16 without a byte order mark', utf16('kind: A\n').swap16()],
    ['UTF-32', bytes(0xff, 0xfe, 0, 0, 0x61, 0, 0, 0)],
    ['big-endian UTF-32', bytes(0, 0, 0xfe, 0xff, 0, 0, 0, 0x61)],
    ['a file with a zero byte', bytes(0x61, 0, 0x62)],
    ['UTF-16 with a zero character', utf16('\ufeffa\0b')],
    ['a PNG image', bytes(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 0x0d)],
  ])('rejects %s', (_, given) => {
    expect(decode(given)).toMatchObject({
      id: 'input-not-text',
      message: 'the file has a zero character, so it is binary or has an encoding that kubectl rejects',
      fix: 'leave the file out, or save it as UTF-8; in PowerShell: … | Out-File -Encoding utf8',
    });
  });
});

describe('detecting unusual characters in YAML', () => {
  const reported = (text: string) =>
    [...unexpectedCharacters(text)].map(({ id, offset, message }) => `${offset} ${id}: ${message}`);

  test('reports an invisible character in a name, a number, a key or a command, with its position', () => {
    expect(reported('replicas: 3\u00a0\n')).toEqual([
      '11 yaml-odd-letter: "3\\u00a0" contains a no-break space (U+00A0), which is invisible but which Kubernetes reads as part of the value',
    ]);
    expect(reported('name: d\u200bb\n')).toEqual([
      '7 yaml-odd-letter: "d\\u200bb" contains a zero-width space (U+200B), which is invisible but which Kubernetes reads as part of the value',
    ]);
    expect(reported('\u00a0\u00a0x: 1\n')).toEqual([
      '0 yaml-odd-letter: "\\u00a0\\u00a0x" contains a no-break space (U+00A0), which is invisible but which Kubernetes reads as part of the key',
    ]);
    expect(reported('args: ["run --x\u00a0y"]\n')).toHaveLength(1);
    expect(reported('args:\n- |\n  one\n  two --x\u00a0y\n')).toEqual([
      expect.stringMatching(/^25 .*: "two --x\\u00a0y" contains/),
    ]);
  });

  test('allows invisible characters in annotations, ConfigMap files, prose, comments and explicit escapes', () => {
    for (const text of [
      'annotations: {a: b\u00a0}',
      'data:\n  a: |\n    b\u00a0c\n',
      'x: déjà\u00a0vu',
      'x: a text\u00a0for people',
      'x: 👨\u200d💻',
      'a: 1 # b\u00a0c',
      'a: "b\\u00a0"',
    ]) {
      expect([text, reported(`${text}\n`)]).toEqual([text, []]);
    }
  });

  test('reports typographic quotes and dashes in images and flags, but not in prose or annotations', () => {
    expect(reported('image: “redis”\n')).toEqual([
      '7 yaml-odd-letter: "“redis”" has typographic quotes, which Kubernetes reads as part of the value',
    ]);
    expect(reported('args: [–port=1]\n')).toEqual([
      '7 yaml-odd-letter: "–port=1" has a typographic dash, which Kubernetes reads as part of the value',
    ]);
    expect(reported('args: ["––port"]\n')).toEqual([
      '8 yaml-odd-letter: "––port" has a typographic dash, which Kubernetes reads as part of the value',
    ]);
    expect(reported('args: ["a – b", "she said “no”"]\nannotations: {a: “b”}\n')).toEqual([]);
  });

  test('reports the replacement character U+FFFD in any value, but not in a comment', () => {
    expect(reported('a: Stra\ufffde # \ufffd\n')).toEqual([
      '7 yaml-lost-letter: "Stra\ufffde" has a character that is invalid in the encoding of the file; the applied value has \ufffd in its place',
    ]);
    expect(reported('annotations: {a: Stra\ufffde}\n')).toHaveLength(1);
  });
});

describe('parsing an unquoted YAML scalar', () => {
  test.each([
    ['yes', true],
    ['Off', false],
    ['y', true],
    ['yEs', 'yEs'],
    ['', null],
    ['~', null],
    ['null', null],
    ['0755', 493],
    ['08', 8],
    ['0o17', 15],
    ['0x1F', 31],
    ['0b101', 5],
    ['-0b11', -3],
    ['1_000', 1000],
    ['+5', 5],
    ['-0', 0],
    ['.5', 0.5],
    ['.30_6', 0.306],
    ['5.', 5],
    ['1e3', 1000],
    ['1e999', '1e999'],
    ['.12e930', '.12e930'],
    ['.433E9_7', 4.33e96],
    ['.', '.'],
    ['.e', '.e'],
    ['1:30', '1:30'],
    ['2001-01-01', '2001-01-01'],
    ['1.28.15', '1.28.15'],
    ['10Gi', '10Gi'],
    ['50%', '50%'],
    ['<<', '<<'],
    ['-', '-'],
    ['9223372036854775807', 2 ** 63],
    ['+9223372036854775808', 2 ** 63],
    ['18446744073709551616', 2 ** 64],
  ])('reads %j as %j', (text, value) => {
    expect(plainScalar(text)).toBe(value);
  });

  test('reads .inf and .NaN as numbers, leaving their rejection to the conversion to JSON', () => {
    expect([plainScalar('.inf'), plainScalar('-.INF'), plainScalar('.NaN')]).toEqual([Infinity, -Infinity, NaN]);
  });
});

describe('reading a YAML document', () => {
  interface Reading {
    readonly name: string;
    readonly text?: string;
    /** A file that is not UTF-8 text. */
    readonly base64?: string;
    readonly documents: unknown[];
    readonly refused: boolean;
  }

  /** Recorded by `npm run test:all -- yaml --write` from k8s.io/apimachinery v0.36.3, which is what kubectl reads with. */
  const KUBECTL: Reading[] = JSON.parse(readFileSync(join(__dirname, 'kubectl.json'), 'utf8'));

  function read(text: string): Pick<Reading, 'documents' | 'refused'> {
    const found: unknown[] = [];
    try {
      for (const { text: document, problem } of documents(text)) {
        if (problem) return { documents: found, refused: true };
        const { value } = readDocument(document);
        if (value !== undefined && value !== null) found.push(value);
      }
    } catch (error) {
      expect(error).toBeInstanceOf(Unreadable);
      return { documents: found, refused: true };
    }
    return { documents: found, refused: false };
  }

  const problem = (text: string) => {
    try {
      return readDocument(text);
    } catch (error) {
      return (error as Unreadable).problem;
    }
  };

  test.each(KUBECTL)(
    'agrees with kubectl in the recorded case "$name"',
    ({ text, base64 = '', documents: expected, refused }) => {
      const given = decode(text === undefined ? Buffer.from(base64, 'base64') : Buffer.from(text));
      const ours = typeof given === 'string' ? read(given) : { documents: [], refused: true };
      expect(ours.refused).toBe(refused);
      // kubectl gives the document before a bad separator up as well. JSON.parse gives __proto__ as an own key, and so must we.
      if (!refused) expect(JSON.parse(JSON.stringify(ours.documents))).toEqual(expected);
    },
  );

  test('reports a duplicate key at the position of its second occurrence', () => {
    expect(readDocument('a: 1\nb:\n  c: 1\n  c: 2\na: 2\n').duplicates).toEqual([
      { key: 'c', offset: 17 },
      { key: 'a', offset: 22 },
    ]);
  });

  test('does not report a key that overrides a merged key as a duplicate', () => {
    expect(readDocument('x: &x {a: 1}\ny:\n  <<: *x\n  a: 2\n').duplicates).toEqual([]);
  });

  test('reports keys as duplicates if they are equal after the conversion to JSON', () => {
    expect(readDocument('1: a\n"1": b\non: c\ntrue: d\n').duplicates.map(({ key }) => key)).toEqual(['1', 'true']);
  });

  test('reports content after the end marker "...", but not a comment there', () => {
    expect(readDocument('a: 1\n...\nb: 2\n').unread).toBe(9);
    expect(readDocument('a: 1\n...\n# done\n').unread).toBeUndefined();
  });

  test('rejects a document that is nested more than 500 levels deep', () => {
    expect(problem('['.repeat(100_000))).toMatchObject({
      id: 'yaml-syntax',
      message: explained('the document is nested more than 500 levels deep', 'no Kubernetes object is that deep'),
    });
  });

  test('rejects aliases that would expand to billions of nodes', () => {
    const lines = ['a: &a [x, x, x, x, x, x, x, x, x]'];
    for (let i = 1; i < 12; i++) {
      lines.push(
        `${String.fromCharCode(97 + i)}: &${String.fromCharCode(97 + i)} [${Array(9)
          .fill(`*${String.fromCharCode(96 + i)}`)
          .join(', ')}]`,
      );
    }
    expect(problem(lines.join('\n'))).toMatchObject({
      message: explained('aliases expand this document to many times its size', 'kubectl rejects the whole file'),
    });
  });

  test('accepts a few thousand aliases of a small mapping, which generated manifests can have', () => {
    const text = `x: &x {a: 1, b: 2}\nlist:\n${'- *x\n'.repeat(3000)}`;
    expect((readDocument(text).value as any).list).toHaveLength(3000);
  });

  test.each([
    ['a:\n\tb: 1\n', 'indent with spaces, because YAML does not allow tabs there', 3],
    ['a: b: c\n', 'correct the line, or quote the value if it is a string', 4],
    ['a: *b\n', 'write &b before the value that it should refer to, or quote it if it is a string', 3],
    ['a: &a [*a]\n', 'write &a before the value that it should refer to, or quote it if it is a string', 7],
    ['a:\n  <<: 1\n', 'point it to the anchor of a mapping', 9],
    ['a: .nan\n', 'quote it if it is a string', 3],
    ['a: !!int x\n', 'remove the tag', 3],
    ['a: !!binary "?"\n', 'encode the value, or remove the tag', 3],
    ['{a: b}: c\n', 'quote the key, or quote the value if its braces or brackets are part of a string', 0],
    [' a: "x\\/y"\n', 'write the character itself', 4],
  ])('rejects %j, with a position and a suggested fix', (text, fix, offset) => {
    expect(problem(text)).toMatchObject({ id: 'yaml-syntax', fix, offset });
  });

  test('reads the YAML styles that Helm, kubectl and cdk8s write', () => {
    expect(
      readDocument(
        [
          '# Source: db/templates/set.yaml',
          'kind: StatefulSet',
          'labels:',
          '  app.kubernetes.io/name: "db"  # a comment',
          '  ',
          'nothing:',
          'containers:',
          '- image: redis:8.2',
          '  tty: yes',
          '  mode: 0755',
          '  resources: {}',
          '  env: []',
          '  args:',
          '    - --url=http://db#0 now',
          "    - '1'",
          '    - |',
          '      if true; then',
          '',
          '        # run',
          '',
          '    - |-',
          '      a: b',
          '',
        ].join('\n'),
      ).value,
    ).toEqual({
      kind: 'StatefulSet',
      labels: { 'app.kubernetes.io/name': 'db' },
      nothing: null,
      containers: [
        {
          image: 'redis:8.2',
          tty: true,
          mode: 493,
          resources: {},
          env: [],
          args: ['--url=http://db#0 now', '1', 'if true; then\n\n  # run\n', 'a: b'],
        },
      ],
    });
  });
});

describe('parsing a YAML scalar with a tag', () => {
  test.each([
    ['!!int', '3', 3],
    ['!!int', '0x10', 16],
    ['!!float', '3', 3],
    ['!!float', '.5', 0.5],
    ['!!bool', 'yes', true],
    ['!!null', '', null],
    ['!!str', '5', '5'],
    ['!foo', '5', '5'],
    ['!!timestamp', '2001-01-01', '2001-01-01'],
    ['!!binary', 'aGk=', 'hi'],
  ])('reads %s %j as %j', (tag, text, value) => {
    expect(taggedScalar(tag, text, 0)).toBe(value);
  });

  test.each([
    ['!!int', '1.5'],
    ['!!int', 'x'],
    ['!!bool', 'maybe'],
    ['!!null', 'x'],
    ['!!float', 'x'],
    ['!!binary', '?'],
  ])('rejects %s %j', (tag, text) => {
    expect(() => taggedScalar(tag, text, 7)).toThrow(/kubectl rejects the whole file$/);
  });
});

describe('the event stream of the YAML parser', () => {
  const scalars = (given: string) => {
    const { text, events } = yamlEvents(given);
    return events.filter(isScalar).map((event) => ({
      text: scalarText(text, event),
      plain: isPlain(event),
      quoted: isQuoted(event),
      inline: isInline(event),
      tag: tagOf(text, event),
      anchor: anchorName(text, event),
    }));
  };

  test('gives the text, the quoting, the tag and the anchor of a scalar', () => {
    expect(scalars('[a, "b\\n", &x \'c\', !!str 5, !<tag:yaml.org,2002:int> "6"]')).toEqual([
      { text: 'a', plain: true, quoted: false, inline: true, tag: '', anchor: undefined },
      { text: 'b\n', plain: false, quoted: true, inline: true, tag: '', anchor: undefined },
      { text: 'c', plain: false, quoted: true, inline: true, tag: '', anchor: 'x' },
      { text: '5', plain: false, quoted: false, inline: true, tag: '!!str', anchor: undefined },
      { text: '6', plain: false, quoted: true, inline: true, tag: '!!int', anchor: undefined },
    ]);
  });

  test('has inline: false for a block scalar and for an omitted value', () => {
    expect(
      scalars('a: |\n  x\nb:\n')
        .filter(({ inline }) => !inline)
        .map(({ text }) => text),
    ).toEqual(['x\n', '']);
  });

  test('distinguishes mappings from aliases', () => {
    const { events, text } = yamlEvents('a: &x {b: 1}\nc: *x\n');
    expect([events.filter(isMapping).length, events.filter(isAlias).map((event) => anchorName(text, event))]).toEqual([
      2,
      ['x'],
    ]);
  });

  test('has offsets into the original text, even if a flow sequence spans several lines', () => {
    const given = 'x:\n  a: [\n    1, # one\n    2\n  ]\n  b: 3\n';
    const { events } = yamlEvents(given);
    expect(events.filter(isScalar).map(({ valueStart, valueEnd }) => given.slice(valueStart, valueEnd))).toEqual([
      'x',
      'a',
      '1',
      '2',
      'b',
      '3',
    ]);
  });

  test.each([
    ['a:\n\tb: 1\n', 3, 'indent with spaces, because YAML does not allow tabs there'],
    [`a: ${'['.repeat(600)}`, 502, 'look for brackets that are never closed'],
    ['a: [1\n', 6, 'correct the line, or quote the value if it is a string'],
  ])('fails on %j with a position and a suggested fix', (text, offset, fix) => {
    expect(() => yamlEvents(text)).toThrow(
      expect.objectContaining({ problem: expect.objectContaining({ id: 'yaml-syntax', offset, fix }) }),
    );
  });

  test.each([
    ['a no-break space before a value', 'a: 1\nb:\u00a03\nc: {d: 1}\n', 7, 'there is a no-break space (U+00A0) here'],
    [
      'a no-break space after each dash of a list',
      'a:\n-\u00a0b\n-\u00a0c\n',
      4,
      'there is a no-break space (U+00A0) here',
    ],
    [
      'a byte order mark in the middle of concatenated files',
      'a: 1\n\ufeff---\nb: 2\n',
      5,
      'there is a byte order mark (U+FEFF) here',
    ],
    ['a full-width colon after a key', 'a: 1\nb\uff1a2\nc: 3\n', 6, 'there is a full-width colon (U+FF1A) here'],
    ['a Markdown code fence', '```yaml\na: 1\n```\n', 0, 'a Markdown code fence is not valid YAML'],
    ['a control character', 'a: b\u001a\n', 4, 'the control character U+001A is not allowed in YAML'],
  ])('fails on %s, and gives the name and position of that character', (_, text, offset, message) => {
    const problem = () => {
      try {
        return yamlEvents(text);
      } catch (error) {
        return (error as Unreadable).problem;
      }
    };
    expect(problem()).toMatchObject({ id: 'yaml-syntax', offset, message: { what: expect.stringContaining(message) } });
  });

  test('fails with the real syntax error, and does not blame an unusual character in a comment', () => {
    for (const text of [
      '# pour déjà\u00a0vu\na: b: c\n',
      'a: b: c # 👨\u200d💻\n',
      '# \u200b\na: b: c\n',
      '# b\uff1a\na: b: c\n',
    ]) {
      expect(() => yamlEvents(text)).toThrow('bad indentation of a mapping entry');
    }
  });
});
