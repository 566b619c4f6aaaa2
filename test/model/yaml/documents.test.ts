import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { Check } from '../../../src/check/engine/check';
import { load } from '../../../src/check/engine/input/load';
import { documents } from '../../../src/model/yaml/documents';
import { cutList } from '../../../src/model/yaml/large-list';
import { Locator } from '../../../src/model/yaml/locate';
import { readDocument } from '../../../src/model/yaml/read-document';
import { explained } from '../../../src/text/message';
import { manifest } from '../../check/manifests';
import { largeTest } from '../../sample';

describe('splitting a file into YAML documents', () => {
  const texts = (text: string) => [...documents(text)].map((chunk) => chunk.text);

  test('splits only at a --- that begins a line', () => {
    expect(texts('a: 1\n---\nb: |\n  ---\n--- # c\nd: 3')).toEqual(['a: 1\n', 'b: |\n  ---\n', 'd: 3']);
  });

  test('returns an empty document for a separator at the start or the end of the file', () => {
    expect(texts('---\na: 1\n---')).toEqual(['', 'a: 1\n', '']);
  });

  test('splits at separators with CRLF line endings', () => {
    expect(texts('a: 1\r\n---\r\nb: 2\r\n')).toEqual(['a: 1\r\n', 'b: 2\r\n']);
  });

  test('reports a separator that is followed by more text, with its position', () => {
    expect([...documents('a: 1\n----\nb: 2\n')][1].problem).toEqual({
      id: 'yaml-syntax',
      offset: 5,
      message: explained('"----" is a document separator with more text after it', 'kubectl rejects the whole file'),
      fix: 'put --- on a line of its own',
      safe: {
        message: explained('this is a document separator with more text after it', 'kubectl rejects the whole file'),
        fix: 'put --- on a line of its own',
      },
    });
  });

  test('records the correct start offset of every document', async () => {
    const line = fc.constantFrom('---', '--- # x', 'a: 1', '', '----', ' ---', '\r');
    await fc.assert(
      fc.property(fc.array(line), (lines) => {
        const text = lines.join('\n');
        for (const chunk of documents(text)) {
          expect(text.slice(chunk.start, chunk.start + chunk.text.length)).toBe(chunk.text);
        }
      }),
    );
  });

  test('treats concatenated JSON objects as separate documents', () => {
    expect(texts('{"a": "} {"}\n{"b": [{}, {}]}{"c": 1}\n')).toEqual([
      '{"a": "} {"}',
      '\n{"b": [{}, {}]}',
      '{"c": 1}\n',
    ]);
    expect(texts('{"a": [{}, {}]}\n---\n{"b": 1}\n')).toEqual(['{"a": [{}, {}]}\n', '{"b": 1}\n']);
  });
});

describe('reading a Kubernetes List', () => {
  const SETS = 2000;

  /** A list of more than a megabyte, as kubectl prints them: keys sorted, dashes at the edge or indented. */
  function list(indent: string, broken: string, tail = 'kind: List\nmetadata: {resourceVersion: ""}\n'): string {
    const items = Array.from({ length: SETS }, (_, i) =>
      manifest(i === SETS - 1 ? { 'clusterIP: None': broken } : {})
        .replace(/\bdb\b/g, `db-${i}`)
        .split('---\n'),
    ).flat();
    const written = items.map((item) =>
      item
        .trimEnd()
        .split('\n')
        .map((line, i) => `${indent}${i === 0 ? '- ' : '  '}${line}`)
        .join('\n'),
    );
    return `apiVersion: v1\nitems:\n${written.join('\n')}\n${tail}`;
  }

  const check = (text: string) => {
    const run = new Check();
    run.add({ file: 'x.yaml', text });
    return run.run();
  };

  const INDENTS = [
    ['', 'dashes at the edge'],
    ['  ', 'indented dashes'],
  ];

  largeTest.each(INDENTS)(
    'splits a List of more than a megabyte into its items, and still reports the right line and column (items indented by %j: %s)',
    (indent) => {
      const text = list(indent, 'clusterIP: 10.0.0.7');
      expect(cutList({ text, start: 0 })!.items).toHaveLength(2 * SETS);
      const { findings, summary } = check(text);
      expect(summary.objects).toBe(2 * SETS);
      const lines = text.split('\n');
      const errors = findings.filter(({ severity }) => severity === 'error');
      expect(errors.map(({ ruleId, line, column }) => ({ ruleId, line, column }))).toEqual([
        {
          ruleId: 'governing-service-headless',
          line: lines.findIndex((line) => line.includes('10.0.0.7')) + 1,
          column: indent.length + 16,
        },
      ]);
    },
  );

  largeTest('gives the same objects whether a large List is split or read in one piece', () => {
    const text = list('  ', 'clusterIP: None');
    const cut = load({ file: 'x.yaml', text }).objects.map(({ object }) => object);
    // The same in flow style is never cut.
    const whole = load({ file: 'x.yaml', text: JSON.stringify({ kind: 'List', items: cut }) }).objects.map(
      ({ object }) => object,
    );
    expect(cut).toEqual(whole);
  });

  largeTest('reads all items of a large List even if one uses a YAML anchor from another', () => {
    const text = list('', 'clusterIP: None')
      .replace('labels: {app: db-0}', 'labels: &labels {app: db-0}')
      .replace('labels: {app: db-1}', 'labels: *labels');
    const { summary, unusable } = check(text);
    expect([summary.objects, unusable]).toEqual([2 * SETS, false]);
  });

  largeTest('returns one object for a large document that has items but whose kind is not a List', () => {
    expect(
      load({ file: 'x.yaml', text: list('', 'clusterIP: None', 'kind: Playlist\n') }).objects.map(
        ({ object }) => object.kind,
      ),
    ).toEqual(['Playlist']);
  });

  test('does not split a small List', () => {
    expect(cutList({ text: 'items:\n- a: 1\n', start: 0 })).toBeUndefined();
  });
});

describe('locating a field in YAML text', () => {
  const TEXT = `# comment
apiVersion: v1
metadata:
  name: "web"
  labels: {app: web, tier: 'front'}
spec:
  replicas: 3
  args:
    - one
    - |
      two
      lines
  ports:
  - name: http
    port: 80
  - {name: other, port: 81}
  empty:
`;

  test.each([
    [['apiVersion'], 'v1'],
    [['metadata'], 'metadata:'],
    [['metadata', 'name'], '"web"'],
    [['metadata', 'labels'], 'labels:'],
    [['metadata', 'labels', 'tier'], "'front'"],
    [['spec', 'replicas'], '3\n'],
    [['spec', 'args', 0], 'one'],
    [['spec', 'args', 1], '|\n'],
    [['spec', 'ports', 0], 'name: http'],
    [['spec', 'ports', 0, 'port'], '80'],
    [['spec', 'ports', 1, 'port'], '81'],
    [['spec', 'empty'], 'empty:'],
  ])('given the field path %j, points to the text %j', (path, expected) => {
    expect(TEXT.slice(new Locator(TEXT).offset(path)).startsWith(expected)).toBe(true);
  });

  test.each([
    [['spec', 'serviceName'], 'spec:'],
    [['spec', 'ports', 7, 'port'], 'ports:'],
    [['spec', 'replicas', 'deeper'], '3\n'],
    [['status'], 'apiVersion'],
  ])('for the missing path %j, points to the nearest enclosing field at %j', (path, expected) => {
    expect(TEXT.slice(new Locator(TEXT).offset(path)).startsWith(expected)).toBe(true);
  });

  test.each(['|', '>-', '|2', '|+ # a | b', '>1-'])('points to the header %j of a block scalar in a list', (header) => {
    for (const [before, end] of [
      ['- ', '\n'],
      ['- &a !!str ', '\n'],
      ['- ', '\r\n'],
    ]) {
      const text = `a:\n- one\n${before}${header}${end}   two\n- three\n`;
      expect(new Locator(text).offset(['a', 1])).toBe(text.indexOf(header));
    }
  });

  test('points to the start of a list when the requested item of the list is empty', () => {
    expect(new Locator('x: 1\na:\n  -\n  - b\n').offset(['a', 0])).toBe(10);
  });

  const LINES = `args:
- |
  --join db-1.db.prod,
  xdb-1.db, db-1.db-x, db-1.db
- "db-1.db"
- "x
  db-1.db"
env:
  value: >-

    x
    db-1.db
`;

  test.each([
    [['args', 0], 'db-1.db\n- "db'],
    [['args', 1], '"db-1.db"\n- "x'],
    [['args', 2], 'db-1.db"\nenv'],
    [['env', 'value'], 'db-1.db\n'],
  ])(
    'given the path %j and a search word, points to that word in the value, or to the start of a value that is only that word',
    (path, expected) => {
      const found = LINES.slice(new Locator(LINES).offset(path, 'db-1.db'));
      expect(found.slice(0, expected.length)).toBe(expected);
    },
  );

  test('points to the nearest existing field if the search word or the requested path is not in the text', () => {
    const locator = new Locator(LINES);
    expect([
      locator.offset(['args', 0], 'db-2.db'),
      locator.offset(['args', 0, 'x'], 'db-1.db'),
      locator.offset(['env', 'gone'], 'db-1.db'),
    ]).toEqual([LINES.indexOf('|'), LINES.indexOf('|'), LINES.indexOf('env')]);
  });

  test('points to the later of two duplicate keys', () => {
    const text = 'a: 1\nb: 2\na: 3\n';
    expect(new Locator(text).offset(['a'])).toBe(13);
  });

  test('follows an alias or a merge key to where the field is written', () => {
    const text = 'x: &x {a: 1, b: 22}\ny: *x\nz:\n  <<: [*x]\n  c: 3\n';
    const locator = new Locator(text);
    expect([locator.offset(['y', 'b']), locator.offset(['z', 'b']), locator.offset(['z', 'c'])]).toEqual([
      16,
      16,
      text.indexOf('3'),
    ]);
  });

  test('finds a key that is not a string by its name in JSON, such as 0x10 by "16"', () => {
    const text = '0x10: a\non: b\n';
    expect([new Locator(text).offset(['16']), new Locator(text).offset(['true'])]).toEqual([6, 12]);
  });

  test('finds the position of every scalar in randomly generated documents', async () => {
    const leaf = fc.oneof(fc.integer(), fc.boolean(), fc.stringMatching(/^[a-z]{1,8}$/));
    const tree = fc.letrec((tie) => ({
      node: fc.oneof(
        { depthSize: 'small' },
        leaf,
        fc.array(tie('node'), { maxLength: 3 }),
        fc.dictionary(fc.stringMatching(/^[a-z]{2,5}$/), tie('node'), { maxKeys: 3 }),
      ),
    })).node;
    const paths = (value: any, path: Array<string | number> = []): Array<[Array<string | number>, unknown]> =>
      value !== null && typeof value === 'object'
        ? Object.entries(value).flatMap(([key, below]) =>
            paths(below, [...path, Array.isArray(value) ? Number(key) : key]),
          )
        : [[path, value]];
    await fc.assert(
      fc.property(fc.dictionary(fc.stringMatching(/^[a-z]{2,5}$/), tree), fc.boolean(), (object, flow) => {
        const text = stringify(object, { collectionStyle: flow ? 'flow' : 'any', version: '1.1' });
        const { value } = readDocument(text);
        const locator = new Locator(text);
        for (const [path, leafValue] of paths(value)) {
          const written = text.slice(locator.offset(path)).replace(/^["']/, '');
          expect(written.startsWith(String(leafValue))).toBe(true);
        }
      }),
    );
  });

  test('points to the field instead of the search word if that word is on several lines of the value', () => {
    const text = 'data:\n  a: |\n    no_proxy=db-9.db\n    members=db-9.db\n  b: |\n    x=db-9.db,db-9.db\n';
    const locator = new Locator(text);
    expect([locator.offset(['data', 'a'], 'db-9.db'), locator.offset(['data', 'b'], 'db-9.db')]).toEqual([
      text.indexOf('a: |'),
      text.indexOf('db-9.db,'),
    ]);
  });
});
