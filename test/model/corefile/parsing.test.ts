import * as fc from 'fast-check';
import { corefiles, soup } from './arbitraries';
import cases from './cases.json';
import { corefile, platforms } from './corefiles';
import { STARTING, STOPPING, withLine } from './start-cases';
import { closedOnOptionLine, gluedBrace, misplaced, openedOnNextLine } from '../../../src/model/corefile/braces';
import { Cursor, lastLine } from '../../../src/model/corefile/cursor';
import { patternProblem } from '../../../src/model/corefile/import-pattern';
import { tokenise } from '../../../src/model/corefile/lexer';
import { optionBlock } from '../../../src/model/corefile/option-block';
import { parse } from '../../../src/model/corefile/parse';
import { OPTION_OWNERS, PLUGIN_SHAPES } from '../../../src/model/corefile/plugin-arguments';
import { nameProblem } from '../../../src/model/corefile/plugin-names';
import { print } from '../../../src/model/corefile/print';
import { problem, unbalanced } from '../../../src/model/corefile/problem';
import { answering, answeringWithin, blockZones, directives } from '../../../src/model/corefile/server-block';
import { foreignPlugins, hasForeignPlugin, startProblems } from '../../../src/model/corefile/start-problem';
import { domainWord } from '../../../src/model/corefile/template-words';
import { atLeast, versionText } from '../../../src/model/corefile/version';
import { coveredBy, covers, hasVariable, keyZone, zoneOf } from '../../../src/model/corefile/zone';

describe('braces', () => {
  const directive = (...lines: string[]) => parse(`. {\n ${lines.join('\n ')}\n}`).blocks[0].directives[0];

  test('a "}" behind an option is found, and one alone on its line or behind its "{" is none', () => {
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

  test('a "{" on the line after its plugin is found', () => {
    expect([
      openedOnNextLine(directive('cache 30', '{', 'keepttl', '}'))?.line,
      openedOnNextLine(directive('cache 30 {', 'keepttl', '}')),
    ]).toEqual([3, undefined]);
  });

  test('a glued "{" is found at the end of a bare word', () => {
    const token = (text: string) => directive(`cache ${text}`).args[0];
    expect([
      gluedBrace(token('30{')),
      gluedBrace(token('"30{"')),
      gluedBrace(token('30')),
      gluedBrace(undefined),
    ]).toEqual([true, false, false, false]);
  });

  test('what stands inside or behind an option block where no option may stand is found', () => {
    expect([
      misplaced(directive('cache 30 {', 'denial 9984 {', 'x', '}', '}'))?.text,
      misplaced(directive('cache 30', '{', 'keepttl', '}'))?.text,
      misplaced(directive('cache 30 { keepttl }'))?.text,
      misplaced(directive('cache 30 {', 'keepttl', '} x'))?.text,
      misplaced(directive('cache 30 {', 'keepttl', '}')),
    ]).toEqual(['{', '{', '}', 'x', undefined]);
  });
});

describe('cursor', () => {
  const over = (source: string) => new Cursor(tokenise(source).tokens);

  test('it begins before the first token and stays on the last', () => {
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

  test('it stops at the end of a line where only the rest of a line is wanted', () => {
    const cursor = over('a b\nc');
    cursor.next();
    expect([cursor.onNewLine, cursor.nextOnLine(), cursor.text, cursor.onNewLine]).toEqual([true, true, 'b', false]);
    expect([cursor.nextOnLine(), cursor.text, cursor.next(), cursor.onNewLine]).toEqual([false, 'b', true, true]);
  });

  test('a quote that spans lines ends on its last one: what follows there is on the same line', () => {
    const cursor = over('"a\nb" c\nd');
    cursor.next();
    expect([lastLine(cursor.token!), cursor.nextOnLine(), cursor.text, cursor.nextOnLine()]).toEqual([
      2,
      true,
      'c',
      false,
    ]);
  });

  test('an import is replaced by what it brings, and the cursor moves to the first of it', () => {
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

describe('import pattern', () => {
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
  ])('CoreDNS looks for the files of %j', (pattern) => expect(patternProblem(pattern)).toBeUndefined());

  test.each(['*/*', '??', '[ab]', ']a[', '/*/../*', '../*/*', '*/./*', 'a\\*b*'])(
    'fails for more than one wildcard, counted when the dots are resolved: %j',
    (pattern) => {
      expect(patternProblem(pattern)).toBe(
        `Glob pattern may only contain one wildcard (*), but has others: ${pattern}`,
      );
    },
  );

  test.each(['[a', 'a\\', '/[/../a', 'a\\/b*'])('fails for the malformed pattern %j', (pattern) => {
    expect(patternProblem(pattern)).toBe(`Failed to use import pattern ${pattern}: syntax error in pattern`);
  });

  // It fails when a file is there whose name has to be held against the rest.
  test.each(['custom/*.override\\', '/a*\\/b', 'x*['])(
    'what is malformed behind a wildcard is not met as long as no file is there: %j',
    (pattern) => {
      expect(patternProblem(pattern)).toBeUndefined();
    },
  );
});

describe('lexer', () => {
  const texts = (source: string) => tokenise(source).tokens.map(({ text }) => text);

  test.each(cases)('CoreDNS and the lexer read the same tokens on the same lines: $name', ({ text, tokens }) => {
    expect(tokenise(text).tokens.map((token) => [token.line, token.text])).toEqual(tokens);
  });

  test('a comment glued to a word ends at the next white space', () =>
    expect(texts('cache 30#x 40 # y 50\nloop')).toEqual(['cache', '30', '40', 'loop']));
  test('a carriage return outside quotes is dropped and separates nothing', () =>
    expect(texts('ca\rche\r\n"a\rb"')).toEqual(['cache', 'a\rb']));
  test('only a quote can be escaped', () => expect(texts('"a\\"b" "c\\n\\\\"')).toEqual(['a"b', 'c\\n\\\\']));
  test('a byte order mark is dropped at the start only', () =>
    expect(texts('\ufeffa \ufeff')).toEqual(['a', '\ufeff']));
  test('white space is what Unicode calls so', () =>
    expect(texts('a\u0085b\u00a0c\u2028d\u3000e\u200bf')).toEqual(['a', 'b', 'c', 'd', 'e\u200bf']));

  test('an unterminated quote takes the rest, and is reported even if nothing follows it', () => {
    expect(tokenise('a "b\nc d').tokens.map(({ text }) => text)).toEqual(['a', 'b\nc d']);
    expect([tokenise('a "b').openQuote?.start, tokenise('a "').openQuote?.start, tokenise('a ""').openQuote]).toEqual([
      2,
      2,
      undefined,
    ]);
  });

  test('every token tells its own place', () => {
    fc.assert(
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

describe('option block', () => {
  function read(source: string) {
    const { args, block } = optionBlock(tokenise(source).tokens);
    return {
      args: args.map(({ text }) => text),
      options: block?.options.map(({ name, args: rest }) => [name.text, ...rest.map(({ text }) => text)]),
    };
  }

  test('arguments stand on the line of the plugin, options in braces that open there, each on a line', () => {
    expect(read('cache 30 cluster.local {\n  success 5000\n  denial 9984 5\n}')).toEqual({
      args: ['30', 'cluster.local'],
      options: [
        ['success', '5000'],
        ['denial', '9984', '5'],
      ],
    });
  });

  test('a plugin may have neither, or only one of them', () => {
    expect(read('loop')).toEqual({ args: [], options: undefined });
    expect(read('cache 30')).toEqual({ args: ['30'], options: undefined });
    expect(read('health {\n  lameduck 5s\n}')).toEqual({ args: [], options: [['lameduck', '5s']] });
    expect(read('health {\n}')).toEqual({ args: [], options: [] });
  });

  test('a brace on a later line opens no options', () => {
    expect(read('cache 30\n{\n}')).toEqual({ args: ['30'], options: undefined });
  });

  test('an inner pair of braces does not end the options', () => {
    const { block } = optionBlock(tokenise('a {\n  b {\n    c\n  }\n  d\n}').tokens);
    expect([block!.open.line, block!.close.line]).toEqual([1, 6]);
  });
});

describe('parse', () => {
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

  test('the table has 110 cases: 7 refused by the grammar, 3 for missing files, 32 by plugins, 68 accepted', () => {
    const count = (by?: string) => all.filter((each) => each.by === by).length;
    expect([all.length, count('grammar'), count('files'), count('plugins'), count()]).toEqual([110, 7, 3, 32, 68]);
  });

  test.each(readable)('CoreDNS and the parser read the same server blocks: $name', ({ text, blocks, env }) => {
    expect(parse(text).errors).toEqual([]);
    expect(outline(text, env)).toEqual(blocks);
  });

  test.each(refused)('fails where CoreDNS fails: $name', ({ text, rejected }) => {
    const [{ message, line }] = parse(text).errors;
    const said = `Corefile:${line} - Syntax error: ${message}`;
    const also = `Corefile:${line} - Error during parsing: ${message}`;
    // CoreDNS meets the unknown plugin `whoami}` before the missing brace.
    expect([said, also]).toContain(rejected!.includes('Unknown directive') ? said : rejected);
  });

  test.each(all)('the text comes back byte for byte: $name', ({ text }) => expect(print(parse(text))).toBe(text));

  test('any text comes back byte for byte', () => {
    fc.assert(
      fc.property(fc.oneof(fc.string({ unit: 'binary' }), soup, corefiles), (text) => print(parse(text)) === text),
      { numRuns: 500 },
    );
  });

  test('a directive has arguments, options and places', () => {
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

  test('a snippet is read where it is imported, and the import is kept', () => {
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

  test('the tree keeps what stands before an error', () => {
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
  ])('fails with a code for %j', (text, code) => expect(parse(text).errors[0].code).toBe(code));

  test.each([
    ['. {\n whoami\n}\n}\n', 'unbalanced-braces', 4],
    ['. {\n cache 30 {\n denial 1\n}\n', 'unbalanced-braces', 1],
    ['.{\n whoami\n}\n', 'unbalanced-braces', 3],
    ['. {\n whoami\n}\n"', 'unterminated-quote', 4],
  ])('a text that CoreDNS accepts but reads differently from how it looks is warned of: %j', (text, code, line) => {
    expect(parse(text)).toMatchObject({ errors: [], warnings: [{ code, line }] });
  });

  test('an import pattern is judged when its dots are resolved', () => {
    expect(parse('. {\n import */../custom/*.server\n}').errors).toEqual([]);
  });

  test('fails for more than 100000 imports of files, found or not', () => {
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

describe('plugin arguments', () => {
  const accepts = (plugin: string, option: string, ...args: string[]) =>
    PLUGIN_SHAPES.get(plugin)!.options![option].accepts(args);

  test('the ttl of kubernetes is an integer from 0 to 3600', () => {
    expect(['0', '3600', '3601', '-1', '5s', '1.5'].map((ttl) => accepts('kubernetes', 'ttl', ttl))).toEqual([
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('addresses have a port', () => {
    const { accepts: taken } = PLUGIN_SHAPES.get('health')!.args!;
    expect(
      [[], [':8080'], ['[::1]:8080'], ['localhost:'], ['8080'], ['a:b:1'], ['[::1]'], [':1', ':2']].map(taken),
    ).toEqual([true, true, true, true, false, false, false, false]);
  });

  test('the interval of reload is at least 2s, its jitter none or at least 1s', () => {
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

  test('an option that may be the name of a plugin has no owner', () => {
    expect(
      ['denial', 'pods', 'lameduck', 'max_concurrent', 'tls', 'policy', 'cache'].map((option) =>
        OPTION_OWNERS.get(option),
      ),
    ).toEqual(['cache', 'kubernetes', 'health', 'forward', undefined, undefined, undefined]);
  });
});

describe('plugin names', () => {
  test.each(['cache', 'kubernetes', 'hosts', 'template', 'on', 'tsig', 'multisocket'])(
    '%s is a plugin of stock CoreDNS',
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
  ])('fails for "%s", which no CoreDNS knows', (name, fix) =>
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
  ])('%s may be a plugin of a custom build', (name) => {
    expect(nameProblem(name)).toMatchObject({ surely: false, fix: 'make sure that the image has it' });
  });
});

describe('problem', () => {
  const brace = (source: string) => {
    const found = unbalanced(tokenise(source).tokens);
    return found && [found.message, found.line, found.column, found.offset];
  };

  test('a problem stands at its token, or at the start of the text', () => {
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

  test('braces that pair up are no problem', () => {
    expect(brace('. {\n  health {\n  }\n}\n')).toBeUndefined();
  });

  test('fails a brace that closes nothing, and one that nothing closes: the last one that is open', () => {
    expect(brace('}\n')).toEqual(['this "}" closes nothing', 1, 1, 0]);
    expect(brace('. {\n  health {\n')).toEqual(['nothing closes this "{"', 2, 10, 13]);
  });
});

describe('server block', () => {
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

  test('a plugin is found by its name, however often it stands there', () => {
    expect(directives(FILE.blocks[0], 'cache').map(({ args }) => args[0].text)).toEqual(['30', '10']);
    expect(directives(FILE.blocks[0], 'log')).toEqual([]);
  });

  test('zones of a block are its keys without scheme, port and last dot, in lower case', () => {
    expect(FILE.blocks.map(blockZones)).toEqual([[''], ['example.org', 'sub.example.org'], ['example.org']]);
  });

  test('the blocks of the longest zone answer, all of them where they listen at different places', () => {
    expect(keys(answering(FILE, 'cluster.local'))).toEqual(['.:53']);
    expect(keys(answering(FILE, 'a.example.org'))).toEqual(['example.org', 'example.org:5353']);
    expect(keys(answering(FILE, 'a.sub.example.org'))).toEqual(['example.org']);
    expect(keys(answering(FILE, 'notexample.org'))).toEqual(['.:53']);
  });

  test('without a block for the name, none answers', () => {
    expect(answering(parse('example.org {\n}\n'), 'cluster.local')).toEqual([]);
  });

  test('a zone is answered for by the blocks of zones inside it too', () => {
    expect(keys(answeringWithin(FILE, 'org'))).toEqual(['.:53', 'example.org', 'example.org:5353']);
    expect(keys(answeringWithin(FILE, 'sub.example.org'))).toEqual(['example.org']);
  });
});

describe('start problem', () => {
  /** Problems of a text with these lines, as `line: code`. */
  const found = (text: string) => startProblems(parse(text)).map(({ code, token }) => `${token.line}: ${code}`);

  test.each(STOPPING)('fails for %j, with which CoreDNS does not start', (line) => {
    const file = parse(withLine(line));
    expect(file.errors.length + startProblems(file).length).toBeGreaterThan(0);
  });

  test.each(STARTING)('%j is accepted, and CoreDNS starts with it', (line) => {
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
    'case $name: CoreDNS 1.15.0 starts, or the reader says why not',
    ({ text, rejected }) => {
      const file = parse(text);
      expect([...file.errors, ...startProblems(file)].length > 0).toBe(rejected !== undefined);
    },
  );

  test.each(platforms)('the Corefile of %s is accepted', (platform) =>
    expect(found(corefile(platform, 'cache 30'))).toEqual([]),
  );

  test('fails for everything in the order of the text, with its place and what to write', () => {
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

  test('what a snippet brings into several server blocks is one mistake', () => {
    expect(found('(s) {\n cache 0\n}\na.test {\n import s\n}\nb.test {\n import s\n}')).toEqual(['2: cache-malformed']);
  });

  test('fails for braces in an option block once, and not for all that they bring about', () => {
    expect(found('. {\n kubernetes a.test {\n  cache {\n   disable denial a.test\n  }\n  ttl 30\n }\n}')).toEqual([
      '3: plugin-arguments',
    ]);
  });

  test('what a variable stands for is accepted, and so are options that a file brings', () => {
    expect(
      found('{$ZONE}:53 {\n {$PLUGIN}\n cache {$TTL} {\n  denial {$A} {$B}\n }\n reload {$R}\n kubernetes {$D}\n}'),
    ).toEqual([]);
    expect(found('. {\n health x:1 {\n  import y\n  lameduck\n }\n}')).toEqual([]);
  });

  test('a plugin of a custom build is accepted, and reported once with its place', () => {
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
  test('what older versions took is a problem from the first version on that does not', () => {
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

describe('template words', () => {
  test.each<[string, string | undefined]>([
    ['__PILLAR__DNS__DOMAIN__:53', '__PILLAR__DNS__DOMAIN__'],
    ['__DNS__DOMAIN__', '__DNS__DOMAIN__'],
    ['$DNS_DOMAIN', '$DNS_DOMAIN'],
    ['CLUSTER_DOMAIN', 'CLUSTER_DOMAIN'],
    ['{$DNS_DOMAIN}', undefined],
    ['{$CLUSTER_DOMAIN}', undefined],
    ['__PILLAR__CLUSTER__DNS__', undefined],
    ['cluster.local', undefined],
  ])('in "%s" of a published template, the word for the cluster domain is %s', (text, word) =>
    expect(domainWord(text)).toBe(word),
  );

  test('a template is read with the domain in its place, and keeps its text', () => {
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

describe('version', () => {
  test('versions are compared as numbers, part by part', () => {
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

describe('zone', () => {
  test.each([
    ['.:53', ''],
    ['.', ''],
    ['dns://CLUSTER.local.:5353', 'cluster.local'],
    ['tls://a.test', 'a.test'],
    ['a.test', 'a.test'],
    ['__PILLAR__:53', '__pillar__'],
  ])('the key %s serves the zone "%s"', (key, zone) => expect(keyZone(key)).toBe(zone));

  test('a zone holds itself and the names below it, whatever the case and the last dot', () => {
    const holds = (zone: string, name: string) => covers(zoneOf(zone), zoneOf(name));
    expect([
      holds('.', 'a.test'),
      holds('Test.', 'a.TEST'),
      holds('a.test', 'a.test.'),
      holds('a.test', 'ba.test'),
      holds('a.test', 'test'),
    ]).toEqual([true, true, true, false, false]);
  });

  test('a variable needs a name', () => {
    expect(['{$X}', 'a{%X%}b', '{$}', '{%%}', '{env.X}', '{}'].map(hasVariable)).toEqual([
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('a name is looked up among many zones by its parents', () => {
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
