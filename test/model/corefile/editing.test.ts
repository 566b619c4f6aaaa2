import * as fc from 'fast-check';
import { corefiles, requests } from './arbitraries';
import { corefile, kubeadm, Platform, platforms } from './corefiles';
import { cacheOptions } from '../../../src/model/corefile/cache-options';
import { cachePatch, CacheRequest } from '../../../src/model/corefile/cache-patch';
import { negativeSeconds } from '../../../src/model/corefile/caching';
import { CacheRequest as editCacheRequest, patchCache } from '../../../src/model/corefile/edit';
import { endOfLine, indentation, indentations, lineEnd, startOfLine } from '../../../src/model/corefile/layout';
import { parse } from '../../../src/model/corefile/parse';
import { print } from '../../../src/model/corefile/print';
import {
  ownCache,
  throwIfUneditable,
  EditRefusedError,
  throwIfCommentLacksSpace,
  throwIfRefreshCachesDenials,
  refuseUnreadable,
} from '../../../src/model/corefile/refusal';
import { startProblems } from '../../../src/model/corefile/start-problem';
import { verify } from '../../../src/model/corefile/verify';
import { sampleSize } from '../../sample';

describe('patching the cache directive of a Corefile', () => {
  function patched(cache: string, request: Partial<CacheRequest>) {
    const file = parse(`. {\n${cache}\n}\n`);
    const patch = cachePatch(file, file.blocks[0].directives[0], { zones: ['cluster.local'], disable: [], ...request });
    return { text: print(file, patch.splices).split('\n').slice(1, -2).join('\n'), lines: [...patch.lines] };
  }

  test('adds an option block to a cache that has none, and reports the changed line', () => {
    expect(patched('    cache 30', { disable: ['success', 'denial'] })).toEqual({
      text: '    cache 30 {\n        disable success cluster.local\n        disable denial cluster.local\n    }',
      lines: [2],
    });
  });

  test('keeps existing options, and adds new ones after them with the same indentation', () => {
    expect(patched('  cache {\n   success 5\n  }', { disable: ['denial'] })).toEqual({
      text: '  cache {\n   success 5\n   disable denial cluster.local\n  }',
      lines: [],
    });
  });

  test('appends to an existing disable line only the zones that it does not cover yet', () => {
    expect(
      patched('  cache {\n    disable denial a.example\n  }', {
        zones: ['a.example', 'b.a.example', 'c.example'],
        disable: ['denial'],
      }).text,
    ).toBe('  cache {\n    disable denial a.example c.example\n  }');
  });

  test('removes disable lines on request, but keeps their comments', () => {
    const request = { withoutDisable: true, denial: { capacity: 9984, ttl: 1 } };
    expect(
      patched(
        '  cache 30 {\n    disable success a.example\n    prefetch 2\n    disable denial b.example # why\n    disable denial c.example\n  }',
        request,
      ),
    ).toEqual({
      text: '  cache 30 {\n    prefetch 2\n    # why\n    denial 9984 1\n  }',
      lines: [3, 5, 6],
    });
    expect(patched('  cache { disable denial # x\n    disable success\n  }', request).text).toBe(
      '  cache { # x\n    denial 9984 1\n  }',
    );
    expect(patched('  cache 1 { disable denial\n  }', request).text).toBe('  cache 1 {\n  }');
    expect(patched('  cache 1 {\r\n    disable denial\r\n  }', request).text).toBe('  cache 1 {\r\n  }');
  });

  test('changes nothing if the cache already has the requested options', () => {
    expect(patched('  cache {\n    disable denial\n  }', { disable: ['denial'] })).toEqual({
      text: '  cache {\n    disable denial\n  }',
      lines: [],
    });
    expect(patched('  cache 30 {\n    denial 9984 5\n  }', { denial: { capacity: 1, ttl: 5 } }).lines).toEqual([]);
  });

  test('lowers a denial TTL that is too long, and adds one if there is none', () => {
    const denial = { capacity: 9984, ttl: 5 };
    expect(patched('  cache 30 {\n    denial 100 30 1\n  }', { denial }).text).toBe(
      '  cache 30 {\n    denial 100 5 1\n  }',
    );
    expect(patched('  cache 30 {\n    denial 100\n  }', { denial }).text).toBe('  cache 30 {\n    denial 100 5\n  }');
    expect(patched('  cache 30', { denial }).text).toBe('  cache 30 {\n    denial 9984 5\n  }');
  });

  test('spreads an empty one-line option block over several lines to add an option', () => {
    expect(patched('  cache { }', { disable: ['denial'] }).text).toBe(
      '  cache {\n    disable denial cluster.local\n  }',
    );
  });
});

describe('editing a Corefile to stop the caching of a zone', () => {
  const SERVICE = 'redis.default.svc.cluster.local';
  const service: editCacheRequest = { zones: [SERVICE], disable: ['denial'] };
  const cluster: editCacheRequest = { zones: ['cluster.local'], disable: ['success', 'denial'] };

  function patched(text: string, request = service): string {
    const result = patchCache(text, request);
    if (result.refusal) throw new Error(`${result.refusal.code}: ${result.refusal.message}`);
    return result.text;
  }

  function refusal(text: string, request = service) {
    return patchCache(text, request).refusal;
  }

  describe('given the default Corefile of a platform', () => {
    test.each<[Platform, string, string]>([
      ['kubeadm to 1.31', 'cache 30', `cache 30 {\n       disable denial ${SERVICE}\n    }`],
      ['k3s', 'cache 30', `cache 30 {\n      disable denial ${SERVICE}\n    }`],
      ['AKS', 'cache 30', `cache 30 {\n      disable denial ${SERVICE}\n    }`],
      ['kOps', 'cache 30', `cache 30 {\n      disable denial ${SERVICE}\n    }`],
      ['RKE2', 'cache  30', `cache  30 {\n        disable denial ${SERVICE}\n    }`],
      [
        'OpenShift',
        'cache 900 {\n        denial 9984 30\n    }',
        `cache 900 {\n        denial 9984 30\n        disable denial ${SERVICE}\n    }`,
      ],
      [
        'NodeLocal',
        'cache {\n            success 9984 30\n            denial 9984 5\n    }',
        `cache {\n            success 9984 30\n            denial 9984 5\n            disable denial ${SERVICE}\n    }`,
      ],
    ])('on %s, changes only the cache of the server block that serves the zone', (platform, before, after) => {
      expect(patched(corefile(platform, before))).toBe(corefile(platform, after));
      expect(negativeSeconds(patched(corefile(platform, before)), `redis-0.${SERVICE}`).seconds).toBe(0);
    });

    test('turns the Corefile of kubeadm 1.31 into that of kubeadm 1.32 when the zone is the cluster domain', () => {
      expect(patched(kubeadm('cache 30'), cluster)).toBe(
        kubeadm('cache 30 {\n       disable success cluster.local\n       disable denial cluster.local\n    }'),
      );
    });

    test('leaves the Corefile of kubeadm 1.32 and later unchanged', () => {
      const text = kubeadm(
        'cache 30 {\n       disable success cluster.local\n       disable denial cluster.local\n    }',
      );
      expect(patchCache(text, service)).toEqual({
        text,
        changed: false,
        blocks: [{ keys: ['.:53'], line: 1, outcome: 'as-requested' }],
        unread: { between: [], inside: [] },
      });
    });

    test.each(platforms)(
      'on %s, can set a denial TTL of one second instead of using the disable option',
      (platform) => {
        const text = corefile(platform, 'cache 30');
        expect(
          negativeSeconds(
            patched(text, { ...service, disable: [], denial: { capacity: 9984, ttl: 1 } }),
            `redis-0.${SERVICE}`,
          ).seconds,
        ).toBe(1);
      },
    );

    test('lists the imports that it cannot read, separating those inside a server block from those outside', () => {
      expect(patchCache(corefile('AKS', 'cache 30'), service)).toMatchObject({
        unread: { between: ['custom/*.server'], inside: ['custom/*.override'] },
      });
    });
  });

  /** A cache directive before and after, in a separate server block. */
  test.each<[string, string, string]>([
    ['without a TTL', 'cache', 'cache {\n  OPTION\n }'],
    ['with zones that hold the name', 'cache 30 cluster.local', 'cache 30 cluster.local {\n  OPTION\n }'],
    ['followed by a comment', 'cache 30 # {', 'cache 30 { # {\n  OPTION\n }'],
    ['with an empty block', 'cache 30 {\n }', 'cache 30 {\n  OPTION\n }'],
    ['with an empty block on one line', 'cache 30 { } # x', 'cache 30 {\n  OPTION\n } # x'],
    [
      'with an option on the same line as its opening brace',
      'cache 30 { denial 9984 5\n }',
      'cache 30 { denial 9984 5\n  OPTION\n }',
    ],
    [
      'with comments in the block',
      'cache 30 { # a\n   keepttl # b\n   # c\n }',
      'cache 30 { # a\n   keepttl # b\n   # c\n   OPTION\n }',
    ],
    ['in quotes', '"cache" "30" {\n  "keepttl"\n }', '"cache" "30" {\n  "keepttl"\n  OPTION\n }'],
    [
      'with comments that have no space before them',
      'cache 30 {#x\n  keepttl#y\n }',
      'cache 30 {#x\n  keepttl#y\n  OPTION\n }',
    ],
  ])('adds the option on its own line to a cache directive %s', (_, before, after) => {
    expect(patched(`. {\n ${before}\n}\n`)).toBe(`. {\n ${after.replace('OPTION', `disable denial ${SERVICE}`)}\n}\n`);
  });

  test.each<[string, string, string]>([
    [
      'CRLF line endings',
      '. {\r\n  cache 30\r\n}\r\n',
      `. {\r\n  cache 30 {\r\n    disable denial ${SERVICE}\r\n  }\r\n}\r\n`,
    ],
    ['indentation with tabs', '. {\n\tcache 30\n}', `. {\n\tcache 30 {\n\t\tdisable denial ${SERVICE}\n\t}\n}`],
    ['the lack of a final newline', '.\ncache 30', `.\ncache 30 {\n    disable denial ${SERVICE}\n}`],
    ['a byte order mark', '\ufeff. { cache 30\n}', `\ufeff. { cache 30 {\n        disable denial ${SERVICE}\n    }\n}`],
  ])('preserves %s', (_, before, after) => expect(patched(before)).toBe(after));

  test.each<[string, string, string]>([
    [
      'appends the zone to the last disable line, because CoreDNS uses only that one',
      'disable denial a.test\n  disable denial b.test # x',
      `disable denial a.test\n  disable denial b.test ${SERVICE} # x`,
    ],
    [
      'adds nothing if a disable line already lists a parent zone',
      'disable denial CLUSTER.local.',
      'disable denial CLUSTER.local.',
    ],
    ['adds nothing if a disable line lists no zones, which means all zones', 'disable denial', 'disable denial'],
    [
      'adds the zone if a disable line lists only a subdomain of it',
      `disable denial x.${SERVICE}`,
      `disable denial x.${SERVICE} ${SERVICE}`,
    ],
    [
      'adds the zone to the last disable line if only an earlier, overridden line lists it',
      `disable denial ${SERVICE}\n  disable denial b.test`,
      `disable denial ${SERVICE}\n  disable denial b.test ${SERVICE}`,
    ],
  ])('%s', (_, before, after) =>
    expect(patched(`. {\n cache 30 {\n  ${before}\n }\n}`)).toBe(`. {\n cache 30 {\n  ${after}\n }\n}`),
  );

  test.each<[string, string]>([
    ['keepttl', 'keepttl\n  denial 9984 2'],
    ['denial 100', 'denial 100 2'],
    ['denial 100 30 7 # x', 'denial 100 2 7 # x'],
    ['denial 100 1', 'denial 100 1'],
    ['denial 100 5\n  denial 7', 'denial 100 5\n  denial 7 2'],
  ])(
    'sets the denial TTL to at most the requested value and never raises it, given the options %j',
    (before, after) => {
      expect(
        patched(`. {\n cache 30 {\n  ${before}\n }\n}`, {
          ...service,
          disable: [],
          denial: { capacity: 9984, ttl: 2 },
        }),
      ).toBe(`. {\n cache 30 {\n  ${after}\n }\n}`);
    },
  );

  describe('when there is a choice of server blocks', () => {
    const edited = (text: string, request = service) => {
      const result = patchCache(text, request);
      return result.refusal
        ? result.refusal.code
        : result.blocks.map(({ keys, outcome }) => [...keys, outcome].join(' '));
    };

    test('edits the block with the longest matching zone, ignoring case, trailing dots, ports and schemes', () => {
      expect(edited('.:53 {\n cache\n}\ndns://CLUSTER.local.:5353 {\n cache\n}\nlocal {\n cache\n}')).toEqual([
        'dns://CLUSTER.local.:5353 edited',
      ]);
    });
    test('edits every block that serves the same zone on a different port', () =>
      expect(edited('.:53 {\n cache\n}\n.:5353 {\n cache\n}')).toEqual(['.:53 edited', '.:5353 edited']));
    test('also edits a block that serves a subdomain of the requested zone', () => {
      expect(edited(`.:53 {\n cache\n}\n${SERVICE} {\n cache\n}`, cluster)).toEqual([
        '.:53 edited',
        `${SERVICE} edited`,
      ]);
    });
    test('skips a block without a cache if another block has one', () => {
      expect(edited(`.:53 {\n cache\n}\n${SERVICE} {\n whoami\n}`, cluster)).toEqual([
        '.:53 edited',
        `${SERVICE} no-cache`,
      ]);
    });
    test('leaves a cache unchanged if it is limited to other zones', () =>
      expect(edited('. {\n cache 30 example.org\n}')).toEqual(['. zones-not-cached']));
    test('omits a requested zone that another requested zone already covers', () => {
      const request: editCacheRequest = { zones: [SERVICE, 'Cluster.local', 'cluster.LOCAL'], disable: ['denial'] };
      expect(patched('. {\n cache\n}', request)).toBe('. {\n cache {\n  disable denial Cluster.local\n }\n}');
    });
  });

  test.each<[string, string, number]>([
    ['', 'no-server-block', 1],
    ['{\n whoami\n}', 'no-server-block', 1],
    ['# nothing', 'no-server-block', 1],
    ['a.test {\n cache\n}', 'zone-not-served', 1],
    ['. {\n whoami\n}', 'no-cache', 1],
    ['. {\n cache 30 {\n', 'unexpected-end', 2],
    ['. {\n cache 30 {\n  denial 9984 5\n}', 'unbalanced-braces', 1],
    ['. {\n cache\n}\n}', 'unbalanced-braces', 4],
    ['. {\n cache 30{\n  denial 9984 5\n }\n}', 'unbalanced-braces', 5],
    ['. {\n cache "30\n}', 'expected-close-brace', 2],
    ['. {\n cache\n}\n"', 'unterminated-quote', 4],
    ['. {\n cache 30#x\n}', 'glued-comment', 2],
    ['. {\n cache "30"#x\n}', 'glued-comment', 2],
    ['. {\n cache {\n  disable denial a.test#x\n }\n}', 'glued-comment', 3],
    ['. {\n cache {$TTL}\n}', 'environment-variable', 2],
    ['. {\n cache {\n  denial 9984 "{%TTL%}"\n }\n}', 'environment-variable', 3],
    ['{$ZONE}:53 {\n cache\n}', 'environment-variable', 1],
    ['. {\n cache\n cache 30\n}', 'cache-twice', 3],
    ['(a) {\n cache\n}\n. {\n import a\n}', 'cache-in-snippet', 2],
    ['(a) {\n keepttl\n}\n. {\n cache {\n  import a\n }\n}', 'import-in-cache', 6],
    ['. {\n import x/*.override\n}', 'import-may-hold-cache', 2],
    ['. {\n cache 30\n {\n  keepttl\n }\n}', 'cache-malformed', 3],
    ['. {\n cache 30 { denial 9984 5 }\n}', 'cache-malformed', 2],
    ['. {\n cache {\n  denial 9984 5 }\n}', 'cache-malformed', 3],
    ['. {\n cache {\n  denial 9984 {\n   x\n  }\n }\n}', 'cache-malformed', 3],
    ['. {\n cache { } x\n}', 'cache-malformed', 2],
    ['. {\n cache {\n  denial 9984 5s\n }\n}', 'cache-malformed', 3],
    ['. {\n cache {\n  disable\n }\n}', 'cache-malformed', 3],
    ['. {\n cache {\n  disable negative a.test\n }\n}', 'cache-malformed', 3],
    ['. {\n cache {\n  serve_stale\n }\n}', 'refresh-leaks', 3],
    ['. {\n cache {\n  disable success a.test\n  prefetch 1\n }\n}', 'refresh-leaks', 4],
  ])('refuses to edit %j, with the code %s', (text, code, line) => {
    expect(refusal(text)).toMatchObject({
      code,
      line,
      column: expect.any(Number),
      message: expect.any(String),
      fix: expect.any(String),
    });
  });

  test('accepts prefetch and serve_stale if "disable success" covers the zones too', () => {
    expect(patched('. {\n cache {\n  serve_stale\n }\n}', cluster)).toContain(
      'disable success cluster.local\n  disable denial cluster.local\n',
    );
    expect(patched('. {\n cache {\n  disable success cluster.local\n  prefetch 1\n }\n}')).toContain(
      `disable denial ${SERVICE}\n`,
    );
  });

  test.each<[Partial<editCacheRequest>, string]>([
    [{ zones: [] }, 'a zone is needed'],
    [{ zones: ['a.test.'] }, 'without a trailing dot'],
    [{ zones: ['a b'] }, 'is not a zone'],
    [{ denial: { capacity: 9984, ttl: 0 } }, 'integers from 1'],
    [{ denial: { capacity: 0.5, ttl: 1 } }, 'integers from 1'],
  ])('throws for the invalid request %j', (request, message) =>
    expect(() => patchCache('. {\n cache\n}', { ...service, ...request })).toThrow(message),
  );

  test('writes a thousand zones on one disable line', () => {
    const zones = Array.from({ length: 1000 }, (_, at) => `s${at}.prod.svc.cluster.local`);
    const once = patched(kubeadm('cache 30'), { ...cluster, zones });
    expect(once.match(/^ *disable denial (.*)$/m)![1].split(' ')).toEqual(zones);
    expect(patched(once, { ...cluster, zones })).toBe(once);
  });

  describe('for any generated Corefile and request', () => {
    const runs = { numRuns: sampleSize(1000) };

    test('changes nothing when it is applied a second time', async () => {
      await fc.assert(
        fc.property(corefiles, requests, (text, request) => {
          const result = patchCache(text, request);
          if (!result.refusal) {
            expect(patchCache(result.text, request)).toMatchObject({ text: result.text, changed: false });
          }
        }),
        runs,
      );
    });

    test('changes no comment and no token outside a cache directive', async () => {
      const others = (text: string) =>
        parse(text).blocks.flatMap(({ keys, directives }) => [
          ...keys.map((key) => key.text),
          ...directives
            .filter(({ name }) => name.text !== 'cache')
            .flatMap(({ tokens }) => tokens.map((token) => token.text)),
        ]);
      const comments = (text: string) => text.match(/#.*/g);
      await fc.assert(
        fc.property(corefiles, requests, (text, request) => {
          const result = patchCache(text, request);
          if (result.refusal) return;
          expect(others(result.text)).toEqual(others(text));
          expect(comments(result.text)).toEqual(comments(text));
        }),
        runs,
      );
    });

    test('only inserts text when it disables caching, and keeps every original character in order', async () => {
      await fc.assert(
        fc.property(corefiles, requests, (text, { zones, disable }) => {
          const result = patchCache(text, { zones, disable });
          if (result.refusal) return;
          let at = 0;
          for (const char of result.text) if (char === text[at]) at++;
          expect(text.slice(at).trim()).toBe('');
        }),
        runs,
      );
    });

    test('keeps the style of line endings, and adds no trailing whitespace', async () => {
      await fc.assert(
        fc.property(corefiles, requests, (text, request) => {
          const result = patchCache(text, request);
          if (result.refusal) return;
          if (/\r\n/.test(text)) expect(result.text).not.toMatch(/[^\r]\n(?!b")/);
          else expect(result.text).not.toContain('\r');
          const trailing = (source: string) => source.match(/[ \t]+(?=\r?\n|$)/g)?.length ?? 0;
          expect(trailing(result.text)).toBeLessThanOrEqual(trailing(text));
        }),
        runs,
      );
    });

    test('changes nothing when a request to remove the disable lines is applied a second time', async () => {
      await fc.assert(
        fc.property(corefiles, requests, (text, { zones, denial }) => {
          const request = { zones, disable: [], withoutDisable: true, denial };
          const result = patchCache(text, request);
          if (result.refusal) return;
          expect(patchCache(result.text, request)).toMatchObject({ changed: false, text: result.text });
        }),
        runs,
      );
    });

    test('produces a Corefile that no longer caches negative answers, or limits their TTL, as requested', async () => {
      let edits = 0;
      await fc.assert(
        fc.property(corefiles, requests, (text, request) => {
          const result = patchCache(text, request);
          if (result.refusal) return;
          // With another mistake in the text, no time is reported.
          if (startProblems(parse(result.text)).length > 0) return;
          if (result.changed) edits++;
          for (const zone of request.disable.includes('denial') ? request.zones : []) {
            expect(negativeSeconds(result.text, `x.${zone}`).seconds).toBe(0);
          }
          for (const { keys } of result.blocks.filter(
            ({ outcome }) => outcome === 'edited' || outcome === 'as-requested',
          )) {
            const blocks = parse(result.text).blocks.filter(
              (block) => block.keys.map((key) => key.text).join() === keys.join(),
            );
            const caches = blocks
              .flatMap(({ directives }) => directives)
              .filter(({ name }) => name.text === 'cache')
              .map(cacheOptions);
            if (request.denial) expect(caches.some(({ denialTtl }) => denialTtl <= request.denial!.ttl)).toBe(true);
          }
        }),
        { ...runs, numRuns: 2 * runs.numRuns },
      );
      expect(edits).toBeGreaterThan(sampleSize(100));
    });
  });
});

describe('the whitespace of a Corefile', () => {
  test('the indentation of a line is its leading white space', () => {
    expect([indentation('a\n\t b', 4), indentation('a', 0), indentation('\ufeff  a', 3)]).toEqual(['\t ', '', '']);
  });

  test('the start, the end and the line ending of a line are found for both LF and CRLF', () => {
    const text = 'ab\r\ncd\nef';
    expect([startOfLine(text, 5), endOfLine(text, 0), endOfLine(text, 4), endOfLine(text, 7)]).toEqual([4, 2, 6, 9]);
    expect([lineEnd(text, 0), lineEnd(text, 4), lineEnd(text, 8), lineEnd('a', 0)]).toEqual(['\r\n', '\n', '\n', '\n']);
  });

  const around = (source: string) => {
    const file = parse(source);
    return indentations(
      file,
      file.blocks[0].directives.find(({ name }) => name.text === 'cache')!,
    );
  };

  test('a new option is indented like the options of its plugin, or else of the nearest plugin, or else by one more level', () => {
    expect(around('. {\n  cache {\n     success 1\n  }\n}\n')).toEqual({ close: '  ', option: '     ' });
    expect(around('. {\n\tcache 30\n\thealth {\n\t\tlameduck 5s\n\t}\n}\n')).toEqual({ close: '\t', option: '\t\t' });
    expect(around('. {\n  cache 30\n}\n')).toEqual({ close: '  ', option: '    ' });
    expect(around('. {\ncache 30\n}\n')).toEqual({ close: '', option: '    ' });
  });
});

describe('printing a parsed Corefile', () => {
  const file = parse('. {\n whoami\n}\n');

  test('returns the original text if there are no edits', () => expect(print(file)).toBe('. {\n whoami\n}\n'));

  test('applies edits in the order of their positions, and edits at the same position in the order given', () => {
    expect(
      print(file, [
        { start: 11, end: 11, text: '!' },
        { start: 5, end: 8, text: 'x' },
        { start: 11, end: 11, text: '?' },
      ]),
    ).toBe('. {\n xami!?\n}\n');
  });
});

describe('the safety check before a Corefile is edited', () => {
  /** Code and line of the refusal that something ends with; undefined without one. */
  function refused(run: () => unknown) {
    try {
      run();
      return undefined;
    } catch (error) {
      if (!(error instanceof EditRefusedError)) throw error;
      const { code, line } = error.refusal;
      return [code, line];
    }
  }

  const cacheOf = (lines: string) => parse(`. {\n${lines}\n}\n`).blocks[0].directives[0];

  test('accepts a well-formed Corefile', () => {
    expect(refused(() => throwIfUneditable(parse('. {\n  cache 30\n}\n')))).toBeUndefined();
  });

  test.each([
    ['. {\n', 'expected-close-brace', 1],
    ['', 'no-server-block', 1],
    ['a, {\n}\n', 'extra-comma', 1],
    ['{$ZONE} {\n}\n', 'environment-variable', 1],
    ['. {\n  log "x\n}\n', 'expected-close-brace', 2],
  ])('rejects the Corefile %j, with an error code and a line', (text, code, line) => {
    expect(refused(() => throwIfUneditable(parse(text)))).toEqual([code, line]);
  });

  test.each([
    ['cache 30\ncache 10', 'cache-twice', 3],
    ['import other', 'import-may-hold-cache', 2],
  ])('rejects a server block that has, or may import, a cache that cannot be edited: %j', (lines, code, line) => {
    expect(refused(() => ownCache(parse(`. {\n${lines}\n}\n`).blocks[0]))).toEqual([code, line]);
  });

  test('rejects a cache that comes from a snippet, and accepts a server block without a cache', () => {
    const file = parse('(shared) {\n  cache 30\n}\n. {\n  import shared\n}\n');
    expect(refused(() => ownCache(file.blocks[0]))?.[0]).toBe('cache-in-snippet');
    expect(ownCache(parse('. {\n  log\n}\n').blocks[0])).toBeUndefined();
  });

  test.each([
    ['cache {\n  import more\n}', 'import-in-cache', 3],
    ['cache {$TTL}', 'environment-variable', 2],
    ['cache {\n  disable all\n}', 'cache-malformed', 3],
    ['cache {\n  denial x\n}', 'cache-malformed', 3],
    ['cache {\n  success 1 }', 'cache-malformed', 3],
  ])('rejects cache options that are malformed or depend on a variable or an import: %j', (lines, code, line) => {
    expect(refused(() => refuseUnreadable(cacheOf(lines)))).toEqual([code, line]);
  });

  test('rejects a cache with prefetch, which would cache negative answers again, unless "disable success" is set', () => {
    const leak = (lines: string) => refused(() => throwIfRefreshCachesDenials(cacheOf(lines), ['cluster.local']));
    expect(leak('cache {\n  prefetch 10\n}')).toEqual(['refresh-leaks', 3]);
    expect(leak('cache {\n  prefetch 10\n  disable success cluster.local\n}')).toBeUndefined();
    expect(leak('cache 30')).toBeUndefined();
    expect(cacheOptions(cacheOf('cache 30')).refresh).toBeUndefined();
  });

  test('rejects a comment without a space before it only if it is on a line that would change', () => {
    const file = parse('. {\n  cache 30#now\n  log\n}\n');
    expect(refused(() => throwIfCommentLacksSpace(file, new Set([2])))).toEqual(['glued-comment', 2]);
    expect(refused(() => throwIfCommentLacksSpace(file, new Set([3])))).toBeUndefined();
  });
});

describe('the verification of an edited Corefile', () => {
  const before = parse('. {\n cache 30 {\n  keepttl\n  disable denial a.test\n }\n loop\n}');
  const [cache] = before.blocks[0].directives;
  const check = (text: string) => () =>
    verify(
      before,
      parse(text),
      new Map([[cache, { zones: ['b.test'], disable: ['denial' as const], denial: { capacity: 1, ttl: 5 } }]]),
    );
  const options = (...lines: string[]) => `. {\n cache 30 {\n${lines.join('\n')}\n }\n loop\n}`;

  test('accepts an edit that does what was requested', () => {
    expect(check(options('keepttl', 'disable denial a.test b.test', 'denial 1 5'))).not.toThrow();
  });

  test('throws if a disable line remains although the request was to remove them', () => {
    const cleared = (text: string) => () =>
      verify(before, parse(text), new Map([[cache, { zones: ['b.test'], disable: [], withoutDisable: true }]]));
    expect(cleared(options('keepttl'))).not.toThrow();
    expect(cleared(options('keepttl', 'disable denial a.test'))).toThrow('a line of disable is left');
  });

  test.each([
    ['. {', 'is broken'],
    [options('keepttl', 'disable denial a.test b.test', 'denial 1 5').replace('loop', 'loop x'), 'something other'],
    [options('keepttl', 'disable denial a.test b.test', 'denial 1 5').replace('30', '60'), 'something other'],
    [options('disable denial a.test b.test', 'denial 1 5'), 'another option'],
    [options('keepttl', 'disable denial b.test', 'denial 1 5'), 'is lost'],
    [options('keepttl', 'disable denial a.test b.test c.test', 'denial 1 5'), 'came in'],
    [options('keepttl', 'disable denial a.test b.test', 'denial 1 6'), 'too long'],
  ])('throws for the wrong result %j, with the message "%s"', (text, message) => expect(check(text)).toThrow(message));
});
