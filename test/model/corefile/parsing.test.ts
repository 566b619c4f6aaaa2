import * as fc from 'fast-check';
import { corefiles, soup } from './arbitraries';
import cases from './cases.json';
import { corefile, platforms } from './corefiles';
import { STARTING, STOPPING, withLine } from './start-cases';
import {
  closedOnOptionLine,
  endsInUnspacedBrace,
  misplaced,
  openedOnNextLine,
} from '../../../src/model/corefile/braces';
import { Cursor, lastLine } from '../../../src/model/corefile/cursor';
import { tokenise } from '../../../src/model/corefile/lexer';
import { optionBlock } from '../../../src/model/corefile/option-block';
import { parse, patternProblem, problem, unbalanced } from '../../../src/model/corefile/parse';
import { OPTION_OWNERS, PLUGIN_SHAPES } from '../../../src/model/corefile/plugin-arguments';
import { nameProblem } from '../../../src/model/corefile/plugin-names';
import { print } from '../../../src/model/corefile/print';
import { blocksServing, answeringWithin, blockZones, directives } from '../../../src/model/corefile/server-block';
import { foreignPlugins, hasForeignPlugin, startProblems } from '../../../src/model/corefile/start-problem';
import { domainWord } from '../../../src/model/corefile/template-words';
import { atLeast, versionText } from '../../../src/model/corefile/version';
import { coveredBy, covers, hasVariable, keyZone, zoneOf } from '../../../src/model/corefile/zone';

describe('finding misplaced braces in a Corefile', () => {
  const directive = (...lines: string[]) => parse(`. {\n ${lines.join('\n ')}\n}`).blocks[0].directives[0];

  test('finds a "}" on the line of an option, but not one on its own line or directly after its "{"', () => {
    const lines = [
      ['cache 30 { denial 9984 5 }'],
      ['cache 30 {', 'denial 9984 5 }'],
      ['cache 30 {', 'denial 9984 5', '}'],
      ['cache 30 { }'],
      ['cache 30'],
    ];
    expect(lines.map((each) => closedOnOptionLine(directive(...each))?.line)).toEqual([
      2,
      3,
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('finds a "{" on the line after its plugin', () => {
    expect([
      openedOnNextLine(directive('cache 30', '{', 'keepttl', '}'))?.line,
      openedOnNextLine(directive('cache 30 {', 'keepttl', '}')),
    ]).toEqual([3, undefined]);
  });

  test('finds a "{" that ends an unquoted word without a space before it', () => {
    const token = (text: string) => directive(`cache ${text}`).args[0];
    expect([
      endsInUnspacedBrace(token('30{')),
      endsInUnspacedBrace(token('"30{"')),
      endsInUnspacedBrace(token('30')),
      endsInUnspacedBrace(undefined),
    ]).toEqual([true, false, false, false]);
  });

  test('finds the first misplaced token inside or after an option block', () => {
    expect([
      misplaced(directive('cache 30 {', 'denial 9984 {', 'x', '}', '}'))?.text,
      misplaced(directive('cache 30', '{', 'keepttl', '}'))?.text,
      misplaced(directive('cache 30 { keepttl }'))?.text,
      misplaced(directive('cache 30 {', 'keepttl', '} x'))?.text,
      misplaced(directive('cache 30 {', 'keepttl', '}')),
    ]).toEqual(['{', '{', '}', 'x', undefined]);
  });
});

describe('the cursor over the tokens of a Corefile', () => {
  const over = (source: string) => new Cursor(tokenise(source).tokens);

  test('starts before the first token and does not move past the last', () => {
    const cursor = over('a b');
    expect([cursor.text, cursor.token]).toEqual(['', undefined]);
    expect([cursor.next(), cursor.text, cursor.next(), cursor.text, cursor.next(), cursor.text]).toEqual([
      true,
      'a',
      true,
      'b',
      false,
      'b',
    ]);
    cursor.back();
    expect([cursor.is('a'), cursor.is('b')]).toEqual([true, false]);
  });

  test('does not move past the end of a line with nextOnLine()', () => {
    const cursor = over('a b\nc');
    cursor.next();
    expect([cursor.onNewLine, cursor.nextOnLine(), cursor.text, cursor.onNewLine]).toEqual([true, true, 'b', false]);
    expect([cursor.nextOnLine(), cursor.text, cursor.next(), cursor.onNewLine]).toEqual([false, 'b', true, true]);
  });

  test('treats a token after a multi-line quoted string as being on the last line of that string', () => {
    const cursor = over('"a\nb" c\nd');
    cursor.next();
    expect([lastLine(cursor.token!), cursor.nextOnLine(), cursor.text, cursor.nextOnLine()]).toEqual([
      2,
      true,
      'c',
      false,
    ]);
  });

  test('replaces an import with the imported tokens, and moves to the first of them', () => {
    const cursor = over('x import y z');
    const brought = tokenise('p q').tokens.map((token) => ({ token }));
    for (let i = 0; i < 3; i++) cursor.next();
    expect(cursor.text).toBe('y');
    cursor.replace(brought);
    const rest = [cursor.text];
    while (cursor.next()) rest.push(cursor.text);
    expect(rest).toEqual(['p', 'q', 'z']);
  });
});

describe('validating the pattern of a Corefile import', () => {
  test.each([
    'custom/*.server',
    '/etc/?.conf',
    'a\\*b',
    'a]',
    'a\\\\/b*',
    'a\\[b',
    '*/../*.conf',
    './x/*/../../y?',
    '[/../a',
    '../*/../*',
  ])('accepts %j', (pattern) => expect(patternProblem(pattern)).toBeUndefined());

  test.each(['*/*', '??', '[ab]', ']a[', '/*/../*', '../*/*', '*/./*', 'a\\*b*'])(
    'rejects %j, which has more than one wildcard after "." and ".." are resolved',
    (pattern) => {
      expect(patternProblem(pattern)).toBe(
        `Glob pattern may only contain one wildcard (*), but has others: ${pattern}`,
      );
    },
  );

  test.each(['[a', 'a\\', '/[/../a', 'a\\/b*'])('rejects the malformed pattern %j', (pattern) => {
    expect(patternProblem(pattern)).toBe(`Failed to use import pattern ${pattern}: syntax error in pattern`);
  });

  // It fails when a file is there whose name has to be held against the rest.
  test.each(['custom/*.override\\', '/a*\\/b', 'x*['])(
    'accepts %j, because CoreDNS notices a mistake after a wildcard only when a file exists',
    (pattern) => {
      expect(patternProblem(pattern)).toBeUndefined();
    },
  );
});

describe('the Corefile lexer', () => {
  const texts = (source: string) => tokenise(source).tokens.map(({ text }) => text);

  test.each(cases)(
    'reads the same tokens on the same lines as CoreDNS in the recorded case $name',
    ({ text, tokens }) => {
      expect(tokenise(text).tokens.map((token) => [token.line, token.text])).toEqual(tokens);
    },
  );

  test('ends a comment at the next whitespace if it starts in the middle of a word', () =>
    expect(texts('cache 30#x 40 # y 50\nloop')).toEqual(['cache', '30', '40', 'loop']));
  test('drops a carriage return outside quotes without splitting the word', () =>
    expect(texts('ca\rche\r\n"a\rb"')).toEqual(['cache', 'a\rb']));
  test('treats a backslash as an escape only before a quote', () =>
    expect(texts('"a\\"b" "c\\n\\\\"')).toEqual(['a"b', 'c\\n\\\\']));
  test('drops a byte order mark only at the start of the text', () =>
    expect(texts('\ufeffa \ufeff')).toEqual(['a', '\ufeff']));
  test('splits tokens at any Unicode whitespace', () =>
    expect(texts('a\u0085b\u00a0c\u2028d\u3000e\u200bf')).toEqual(['a', 'b', 'c', 'd', 'e\u200bf']));

  test('reads the rest of the text as one token after an unterminated quote, and reports the quote', () => {
    expect(tokenise('a "b\nc d').tokens.map(({ text }) => text)).toEqual(['a', 'b\nc d']);
    expect([tokenise('a "b').openQuote?.start, tokenise('a "').openQuote?.start, tokenise('a ""').openQuote]).toEqual([
      2,
      2,
      undefined,
    ]);
  });

  test('records the correct offset, line and column of every token', async () => {
    await fc.assert(
      fc.property(soup, (source) =>
        tokenise(source).tokens.every(({ text, start, end, line, column, quoted }) => {
          const before = source.slice(0, start);
          const written = source.slice(start, end);
          return (
            before.split('\n').length === line &&
            start - before.lastIndexOf('\n') === column &&
            (quoted ? written.startsWith('"') : written.replace(/\r/g, '') === text)
          );
        }),
      ),
    );
  });
});

describe('parsing the arguments and options of a CoreDNS plugin', () => {
  function read(source: string) {
    const { args, block } = optionBlock(tokenise(source).tokens);
    return {
      args: args.map(({ text }) => text),
      options: block?.options.map(({ name, args: rest }) => [name.text, ...rest.map(({ text }) => text)]),
    };
  }

  test('reads arguments from the line of the plugin, and one option from each line in its braces', () => {
    expect(read('cache 30 cluster.local {\n  success 5000\n  denial 9984 5\n}')).toEqual({
      args: ['30', 'cluster.local'],
      options: [
        ['success', '5000'],
        ['denial', '9984', '5'],
      ],
    });
  });

  test('accepts a plugin without arguments, without options, or without both', () => {
    expect(read('loop')).toEqual({ args: [], options: undefined });
    expect(read('cache 30')).toEqual({ args: ['30'], options: undefined });
    expect(read('health {\n  lameduck 5s\n}')).toEqual({ args: [], options: [['lameduck', '5s']] });
    expect(read('health {\n}')).toEqual({ args: [], options: [] });
  });

  test('does not treat a brace on a later line as the start of the options', () => {
    expect(read('cache 30\n{\n}')).toEqual({ args: ['30'], options: undefined });
  });

  test('does not end the options at a nested closing brace', () => {
    const { block } = optionBlock(tokenise('a {\n  b {\n    c\n  }\n  d\n}').tokens);
    expect([block!.open.line, block!.close.line]).toEqual([1, 6]);
  });
});

describe('the Corefile parser', () => {
  type Case = (typeof cases)[number] & {
    env?: Record<string, string>;
    by?: string;
    rejected?: string;
    files?: string[];
  };
  const all = cases as unknown as Case[];

  /** Imported files, unknown zones, plugins and their options are no matter of the grammar. */
  const readable = all.filter(({ by, files }) => by !== 'grammar' && by !== 'files' && !files);
  const refused = all.filter(({ by }) => by === 'grammar');

  function expand(text: string, env: Record<string, string> = {}): string {
    return text.replace(/\{\$([^}]+)\}|\{%([^%]+)%\}/g, (_, unix, windows) => env[unix ?? windows] ?? '');
  }

  function outline(text: string, env?: Record<string, string>) {
    return parse(text).blocks.map(({ keys, directives }) => {
      const plugins: Record<string, string[]> = {};
      for (const { name, tokens } of directives) {
        const words = tokens.map((token, at) => (at === 0 ? token.text : expand(token.text, env)));
        plugins[expand(name.text, env)] = [...(plugins[expand(name.text, env)] ?? []), ...words];
      }
      return [keys.map((key) => expand(key.text, env)), plugins];
    });
  }

  test('is tested with 110 recorded Corefiles: 68 that CoreDNS accepts, 7 with syntax errors, 3 with missing files and 32 with plugin errors', () => {
    const count = (by?: string) => all.filter((each) => each.by === by).length;
    expect([all.length, count('grammar'), count('files'), count('plugins'), count()]).toEqual([110, 7, 3, 32, 68]);
  });

  test.each(readable)('reads the same server blocks as CoreDNS in the recorded case $name', ({ text, blocks, env }) => {
    expect(parse(text).errors).toEqual([]);
    expect(outline(text, env)).toEqual(blocks);
  });

  test.each(refused)('reports the same syntax error as CoreDNS in the recorded case $name', ({ text, rejected }) => {
    const [{ message, line }] = parse(text).errors;
    const said = `Corefile:${line} - Syntax error: ${message}`;
    const also = `Corefile:${line} - Error during parsing: ${message}`;
    // CoreDNS meets the unknown plugin `whoami}` before the missing brace.
    expect([said, also]).toContain(rejected!.includes('Unknown directive') ? said : rejected);
  });

  test.each(all)('prints the original text byte for byte in the recorded case $name', ({ text }) =>
    expect(print(parse(text))).toBe(text),
  );

  test('prints any generated text byte for byte after parsing it', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string({ unit: 'binary' }), soup, corefiles), (text) => print(parse(text)) === text),
      { numRuns: 500 },
    );
  });

  test('records the arguments, options and positions of a directive', () => {
    const [
      {
        directives: [cache],
        open,
        close,
      },
    ] = parse('. {\n cache 30 { denial 9984 5 # x\n  disable denial a.test\n }\n}').blocks;
    expect(cache.args.map(({ text }) => text)).toEqual(['30']);
    expect(cache.block?.options.map(({ name, args }) => [name, ...args].map(({ text }) => text))).toEqual([
      ['denial', '9984', '5'],
      ['disable', 'denial', 'a.test'],
    ]);
    expect([open?.line, cache.name.column, cache.block?.close.line, close?.line]).toEqual([1, 2, 4, 5]);
  });

  test('expands a snippet where it is imported, and also records the import', () => {
    const file = parse('(neg) {\n cache 30\n}\n. {\n import neg\n import custom/*.override\n}\n');
    expect(file.blocks[0].directives[0]).toMatchObject({
      name: { line: 2 },
      via: { pattern: { text: 'neg' }, snippet: { name: 'neg' } },
    });
    expect(file.blocks[0].imports.map((line) => [line.pattern.text, line.snippet?.name])).toEqual([
      ['neg', 'neg'],
      ['custom/*.override', undefined],
    ]);
    expect(file.snippets.map(({ name, tokens }) => [name, tokens.length])).toEqual([['neg', 2]]);
  });

  test('keeps the server blocks that it has read before a syntax error', () => {
    const file = parse('a.test {\n whoami\n}\nb.test {\n errors\n cache 30 }\n}\n');
    expect(file.errors).toEqual([
      { code: 'unexpected-close-brace', message: expect.any(String), line: 6, column: 11, offset: 46 },
    ]);
    expect(file.blocks.map(({ keys, directives }) => [keys[0].text, directives.length])).toEqual([
      ['a.test', 1],
      ['b.test', 1],
    ]);
  });

  test.each([
    ['{\n whoami\n', 'expected-close-brace'],
    ['(a)\nwhoami', 'expected-open-brace'],
    ['(a) {\n x', 'expected-close-brace'],
    ['a,', 'unexpected-end'],
    ['. {\n cache {\n', 'unexpected-end'],
    ['import', 'import-argument'],
    ['import ""', 'import-argument'],
    ['. {\n import [a', 'import-glob'],
    ['(a) {\n import b\n}\n(b) {\n import a\n}\n. {\n import a\n}', 'import-depth'],
  ])('reports the matching error code for %j', (text, code) => expect(parse(text).errors[0].code).toBe(code));

  test.each([
    ['. {\n whoami\n}\n}\n', 'unbalanced-braces', 4],
    ['. {\n cache 30 {\n denial 1\n}\n', 'unbalanced-braces', 1],
    ['.{\n whoami\n}\n', 'unbalanced-braces', 3],
    ['. {\n whoami\n}\n"', 'unterminated-quote', 4],
  ])('warns about unbalanced braces or an open quote that CoreDNS silently accepts in %j', (text, code, line) => {
    expect(parse(text)).toMatchObject({ errors: [], warnings: [{ code, line }] });
  });

  test('resolves ".." in an import pattern before it counts the wildcards', () => {
    expect(parse('. {\n import */../custom/*.server\n}').errors).toEqual([]);
  });

  test('rejects more than 100000 file imports, even if the files do not exist', () => {
    const doubled = Array.from({ length: 12 }, (_, at) => `(s${at + 1}) {\n import s${at}\n import s${at}\n}\n`).join(
      '',
    );
    const text = (files: number) => `(s0) {\n${' import x*\n'.repeat(files)}}\n${doubled}. {\n import s12\n}\n`;
    expect(parse(text(24)).errors).toEqual([]);
    expect(parse(text(25)).errors).toMatchObject([
      { code: 'import-depth', message: 'maximum file import depth (10000) exceeded', line: 2 },
    ]);
  });
});

describe('validating the arguments of CoreDNS plugins', () => {
  const accepts = (plugin: string, option: string, ...args: string[]) =>
    PLUGIN_SHAPES.get(plugin)!.options![option].accepts(args);

  test('the ttl of the kubernetes plugin must be an integer from 0 to 3600', () => {
    expect(['0', '3600', '3601', '-1', '5s', '1.5'].map((ttl) => accepts('kubernetes', 'ttl', ttl))).toEqual([
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('the health plugin takes at most one address, which needs a colon for the port', () => {
    const { accepts: taken } = PLUGIN_SHAPES.get('health')!.args!;
    expect(
      [[], [':8080'], ['[::1]:8080'], ['localhost:'], ['8080'], ['a:b:1'], ['[::1]'], [':1', ':2']].map(taken),
    ).toEqual([true, true, true, true, false, false, false, false]);
  });

  test('the interval of reload must be at least 2s, and its jitter must be 0 or at least 1s', () => {
    const { accepts: taken } = PLUGIN_SHAPES.get('reload')!.args!;
    expect(
      [
        [],
        ['2s'],
        ['1m', '0s'],
        ['1m', '1s'],
        ['1999ms'],
        ['0'],
        ['30'],
        ['1m', '1ms'],
        ['1m', '-1s'],
        ['1m', '1s', '1s'],
      ].map(taken),
    ).toEqual([true, true, true, true, false, false, false, false, false, false]);
  });

  test('an option such as denial is mapped to the plugin that owns it, unless it is also the name of a plugin, such as tls', () => {
    expect(
      ['denial', 'pods', 'lameduck', 'max_concurrent', 'tls', 'policy', 'cache'].map((option) =>
        OPTION_OWNERS.get(option),
      ),
    ).toEqual(['cache', 'kubernetes', 'health', 'forward', undefined, undefined, undefined]);
  });
});

describe('validating the name of a CoreDNS plugin', () => {
  test.each(['cache', 'kubernetes', 'hosts', 'template', 'on', 'tsig', 'multisocket'])(
    'accepts %s, which is a plugin of stock CoreDNS',
    (name) => expect(nameProblem(name)).toBeUndefined(),
  );

  test.each<[string, string]>([
    ['chache', 'write cache'],
    ['cahce', 'write cache'],
    ['Cache', 'write cache'],
    ['kubernets', 'write kubernetes'],
    ['logs', 'write log'],
    ['cache{', 'write cache'],
    ['proxy', 'write forward, with the same zone and addresses'],
    ['denial', 'put it into the option block of cache, with a space before its "{"'],
    ['lameduck', 'put it into the option block of health, with a space before its "{"'],
    ['example.org:53', 'write one plugin per line, with spaces around "{" and "}"'],
    ['', 'write one plugin per line, with spaces around "{" and "}"'],
  ])('rejects "%s", which no build of CoreDNS has, and suggests a fix', (name, fix) =>
    expect(nameProblem(name)).toMatchObject({ surely: true, fix }),
  );

  test.each([
    'kubernetai',
    'lighthouse',
    'k8s_gateway',
    'git',
    'ads',
    'fanout',
    'rrl',
    'netbox',
    'alternate',
    'unbound',
    'redisc',
    'policy',
  ])('reports %s only as a possible mistake, because a custom build may have that plugin', (name) => {
    expect(nameProblem(name)).toMatchObject({ surely: false, fix: 'make sure that the image has it' });
  });
});

describe('reporting a syntax problem in a Corefile', () => {
  const brace = (source: string) => {
    const found = unbalanced(tokenise(source).tokens);
    return found && [found.message, found.line, found.column, found.offset];
  };

  test('gives the position of the token, or the start of the text if there is no token', () => {
    const [, second] = tokenise('a\n  b').tokens;
    expect(problem('extra-comma', 'x', second)).toEqual({
      code: 'extra-comma',
      message: 'x',
      line: 2,
      column: 3,
      offset: 4,
    });
    expect(problem('unexpected-end', 'x', undefined)).toEqual({
      code: 'unexpected-end',
      message: 'x',
      line: 1,
      column: 1,
      offset: 0,
    });
  });

  test('reports nothing for balanced braces', () => {
    expect(brace('. {\n  health {\n  }\n}\n')).toBeUndefined();
  });

  test('reports an extra closing brace, or the innermost brace that is never closed', () => {
    expect(brace('}\n')).toEqual(['this "}" closes nothing', 1, 1, 0]);
    expect(brace('. {\n  health {\n')).toEqual(['nothing closes this "{"', 2, 10, 13]);
  });
});

describe('the server blocks of a Corefile', () => {
  const FILE = parse(`.:53 {
  cache 30
  forward . /etc/resolv.conf
  cache 10
}
example.org, dns://Sub.Example.org.:1053 {
  cache
}
example.org:5353 {
}
`);
  const keys = (blocks: readonly { keys: readonly { text: string }[] }[]) => blocks.map((block) => block.keys[0].text);

  test('all directives of a plugin are found by its name', () => {
    expect(directives(FILE.blocks[0], 'cache').map(({ args }) => args[0].text)).toEqual(['30', '10']);
    expect(directives(FILE.blocks[0], 'log')).toEqual([]);
  });

  test('the zones of a block are its keys in lower case, without the scheme, the port and the trailing dot', () => {
    expect(FILE.blocks.map(blockZones)).toEqual([[''], ['example.org', 'sub.example.org'], ['example.org']]);
  });

  test('a name is served by all blocks that have the longest matching zone', () => {
    expect(keys(blocksServing(FILE, 'cluster.local'))).toEqual(['.:53']);
    expect(keys(blocksServing(FILE, 'a.example.org'))).toEqual(['example.org', 'example.org:5353']);
    expect(keys(blocksServing(FILE, 'a.sub.example.org'))).toEqual(['example.org']);
    expect(keys(blocksServing(FILE, 'notexample.org'))).toEqual(['.:53']);
  });

  test('no block serves a name that is outside all their zones', () => {
    expect(blocksServing(parse('example.org {\n}\n'), 'cluster.local')).toEqual([]);
  });

  test('the blocks that serve a zone include the blocks for its subdomains', () => {
    expect(keys(answeringWithin(FILE, 'org'))).toEqual(['.:53', 'example.org', 'example.org:5353']);
    expect(keys(answeringWithin(FILE, 'sub.example.org'))).toEqual(['example.org']);
  });
});

describe('checking whether CoreDNS would start with a Corefile', () => {
  /** Problems of a text with these lines, as `line: code`. */
  const found = (text: string) => startProblems(parse(text)).map(({ code, token }) => `${token.line}: ${code}`);

  test.each(STOPPING)('reports the line %j, with which CoreDNS does not start', (line) => {
    const file = parse(withLine(line));
    expect(file.errors.length + startProblems(file).length).toBeGreaterThan(0);
  });

  test.each(STARTING)('accepts the line %j, with which CoreDNS starts', (line) => {
    expect(found(withLine(line))).toEqual([]);
  });

  /** What the files that it imports decide. */
  const OF_FILES = [
    '62 snippet after use',
    '68 import missing file',
    '71 import two overrides both with cache',
    '72 import override, cache already in the block (AKS)',
    '75 import folder',
  ];

  test.each(cases.filter(({ name }) => !OF_FILES.includes(name)))(
    'agrees with CoreDNS 1.15.0 in the recorded case $name',
    ({ text, rejected }) => {
      const file = parse(text);
      expect([...file.errors, ...startProblems(file)].length > 0).toBe(rejected !== undefined);
    },
  );

  test.each(platforms)('accepts the default Corefile of %s', (platform) =>
    expect(found(corefile(platform, 'cache 30'))).toEqual([]),
  );

  test('reports all problems in the order of the text, each with its position and a fix', () => {
    const text =
      '.:53 {\n chache 30\n kubernetes cluster.local {\n  ttl 99999\n }\n cache 30\n cache 0\n reload 0\n}\n.:53 {\n}\n';
    expect(
      startProblems(parse(text)).map(({ token, message, fix }) => `${token.line}:${token.column} ${message}; ${fix}`),
    ).toEqual([
      '2:2 chache: CoreDNS has no plugin with this name and does not start; write cache',
      '4:3 CoreDNS does not start with ttl 99999 of kubernetes; give ttl a whole number of seconds from 0 to 3600',
      '7:2 a second cache in one server block: CoreDNS does not start; keep one cache, with the options of both',
      '7:8 CoreDNS does not start with cache 0; give cache a TTL of at least 1',
      '8:9 CoreDNS does not start with reload 0; give reload an interval of at least 2s, then optionally a jitter of at least 1s',
      '10:1 .:53 is already served by the server block on line 1: CoreDNS does not start; merge the two server blocks, or give this one another zone or port',
    ]);
  });

  test('reports a mistake in a snippet once, even if several server blocks import it', () => {
    expect(found('(s) {\n cache 0\n}\na.test {\n import s\n}\nb.test {\n import s\n}')).toEqual(['2: cache-malformed']);
  });

  test('reports nested braces in an option block once, without follow-up errors', () => {
    expect(found('. {\n kubernetes a.test {\n  cache {\n   disable denial a.test\n  }\n  ttl 30\n }\n}')).toEqual([
      '3: plugin-arguments',
    ]);
  });

  test('accepts environment variables, and option blocks that import a file', () => {
    expect(
      found('{$ZONE}:53 {\n {$PLUGIN}\n cache {$TTL} {\n  denial {$A} {$B}\n }\n reload {$R}\n kubernetes {$D}\n}'),
    ).toEqual([]);
    expect(found('. {\n health x:1 {\n  import y\n  lameduck\n }\n}')).toEqual([]);
  });

  test('accepts a plugin of a custom build, and lists each use of it with its line', () => {
    const file = parse('. {\n lighthouse\n kubernetai cluster.local\n kubernetai cluster.local\n}');
    expect(startProblems(file)).toEqual([]);
    expect(foreignPlugins(file).map(({ token: { line }, message }) => `${line}: ${message}`)).toEqual([
      '2: lighthouse: it is not a plugin of stock CoreDNS: an image that is not built with it does not start',
      '3: kubernetai: it is not a plugin of stock CoreDNS: an image that is not built with it does not start',
      '4: kubernetai: it is not a plugin of stock CoreDNS: an image that is not built with it does not start',
    ]);
    expect([
      hasForeignPlugin(file, file.blocks[0]),
      hasForeignPlugin(parse('. {\n whoami\n}'), parse('. {\n whoami\n}').blocks[0]),
    ]).toEqual([true, false]);
  });

  /** plugin.cfg and plugin/kubernetes/setup.go of the tags. */
  test('reports a removed plugin or option only from the CoreDNS version that rejects it', () => {
    const text =
      '. {\n kubernetes cluster.local {\n  upstream /etc/resolv.conf\n  resyncperiod 5m\n  transfer to *\n }\n federation cluster.local\n proxy . 192.0.2.1\n}';
    const lines = (...version: [number, number, number]) =>
      startProblems(parse(text, { version })).map(({ token }) => token.line);
    expect([lines(1, 4, 0), lines(1, 5, 0), lines(1, 7, 0), lines(1, 8, 0)]).toEqual([
      [],
      [8],
      [3, 4, 7, 8],
      [3, 4, 5, 7, 8],
    ]);
    expect(startProblems(parse(text)).map(({ until }) => until?.join('.'))).toEqual([
      '1.7.0',
      '1.7.0',
      '1.8.0',
      '1.7.0',
      '1.5.0',
    ]);
  });
});

describe('placeholders for the cluster domain in Corefile templates', () => {
  test.each<[string, string | undefined]>([
    ['__PILLAR__DNS__DOMAIN__:53', '__PILLAR__DNS__DOMAIN__'],
    ['__DNS__DOMAIN__', '__DNS__DOMAIN__'],
    ['$DNS_DOMAIN', '$DNS_DOMAIN'],
    ['CLUSTER_DOMAIN', 'CLUSTER_DOMAIN'],
    ['{$DNS_DOMAIN}', undefined],
    ['{$CLUSTER_DOMAIN}', undefined],
    ['__PILLAR__CLUSTER__DNS__', undefined],
    ['cluster.local', undefined],
  ])('in the text "%s", the placeholder that is recognized is %s', (text, word) => expect(domainWord(text)).toBe(word));

  test('the parser replaces the placeholder with the given domain, and keeps the position of the original text', () => {
    const source = '__PILLAR__DNS__DOMAIN__:53 {\n cache 30\n}\n';
    const [
      {
        keys: [{ text, token }],
      },
    ] = parse(source, { domain: 'a.test' }).blocks;
    expect([text, source.slice(token.start, token.end)]).toEqual(['a.test:53', '__PILLAR__DNS__DOMAIN__:53']);
    expect(parse(source).blocks[0].keys[0].text).toBe('__PILLAR__DNS__DOMAIN__:53');
  });
});

describe('CoreDNS versions', () => {
  test('are compared numerically by major, minor and patch version', () => {
    const from194 = (...version: [number, number, number]) => atLeast(version, [1, 9, 4]);
    expect([from194(1, 10, 0), from194(1, 9, 4), from194(1, 9, 3), from194(2, 0, 0)]).toEqual([
      true,
      true,
      false,
      true,
    ]);
    expect(versionText([1, 9, 4])).toBe('1.9.4');
  });
});

describe('the zones of a Corefile', () => {
  test.each([
    ['.:53', ''],
    ['.', ''],
    ['dns://CLUSTER.local.:5353', 'cluster.local'],
    ['tls://a.test', 'a.test'],
    ['a.test', 'a.test'],
    ['__PILLAR__:53', '__pillar__'],
  ])('a server block with the key %s serves the zone "%s"', (key, zone) => expect(keyZone(key)).toBe(zone));

  test('a zone covers itself and its subdomains, ignoring case and a trailing dot', () => {
    const holds = (zone: string, name: string) => covers(zoneOf(zone), zoneOf(name));
    expect([
      holds('.', 'a.test'),
      holds('Test.', 'a.TEST'),
      holds('a.test', 'a.test.'),
      holds('a.test', 'ba.test'),
      holds('a.test', 'test'),
    ]).toEqual([true, true, true, false, false]);
  });

  test('{$X} and {%X%} count as environment variables only if they contain a name', () => {
    expect(['{$X}', 'a{%X%}b', '{$}', '{%%}', '{env.X}', '{}'].map(hasVariable)).toEqual([
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('a name is covered by a set of zones if the set has the name or one of its parents', () => {
    const held = (zones: string[], name: string) => coveredBy(new Set(zones), name);
    expect([
      held(['a.test'], 'x.a.test'),
      held(['a.test'], 'a.test'),
      held([''], 'a.test'),
      held(['test'], 'a.test'),
    ]).toEqual([true, true, true, true]);
    expect([
      held(['a.test'], 'ba.test'),
      held(['a.test'], 'test'),
      held([], 'a.test'),
      held(['x.a.test'], 'a.test'),
    ]).toEqual([false, false, false, false]);
  });
});
