import { corefile, kubeadm } from './corefiles';
import { advise } from '../../../src/dns/advice/advise';
import { readCurrent } from '../../../src/dns/advice/current';
import { platformOf } from '../../../src/dns/advice/platforms';
import { answerTtl, fallsThrough, kubernetesOf } from '../../../src/model/corefile/answer-ttl';
import { cachesAutopathAnswer } from '../../../src/model/corefile/autopath';
import { refusedWord } from '../../../src/model/corefile/cache-arguments';
import { cacheOptions, disableLines, integer } from '../../../src/model/corefile/cache-options';
import { cacheReading } from '../../../src/model/corefile/cache-reading';
import { negativeSeconds, positiveSeconds } from '../../../src/model/corefile/caching';
import { patchCache } from '../../../src/model/corefile/edit';
import { goDuration } from '../../../src/model/corefile/go-duration';
import { parse } from '../../../src/model/corefile/parse';

describe('the TTL of an answer from CoreDNS', () => {
  const block = (kubernetes: string) => parse(`. {\n ${kubernetes}\n}`).blocks[0];
  const NAME = 'a.b.svc.cluster.local';

  test('comes from the kubernetes plugin that serves the name, and is capped at 300 seconds only for negative answers', () => {
    const ttl = (kind: 'success' | 'denial', option: string) =>
      answerTtl(block(`kubernetes cluster.local {\n${option}\n}`), NAME, kind, undefined).ttl;
    expect([
      ttl('denial', ''),
      ttl('denial', 'ttl 30'),
      ttl('denial', 'ttl 3600'),
      ttl('success', 'ttl 3600'),
      ttl('denial', 'ttl 7\nttl 9'),
    ]).toEqual([5, 30, 300, 3600, 9]);
  });

  test('comes from the upstream server if no kubernetes plugin serves the name, and is inexact if that TTL is unknown', () => {
    expect(answerTtl(block('kubernetes a.test'), NAME, 'denial', 12)).toEqual({
      ttl: 12,
      exact: true,
      because: 'the upstream server returns a TTL of 12',
    });
    expect(answerTtl(block('forward . 1.1.1.1'), NAME, 'denial', undefined)).toMatchObject({ ttl: 3600, exact: false });
  });

  test('may come from a later plugin if fallthrough lists the zone of the name, or lists no zones', () => {
    const through = (options: string) =>
      fallsThrough(kubernetesOf(block(`kubernetes cluster.local {\n${options}\n}`), NAME)!, NAME);
    expect([
      through('fallthrough'),
      through('fallthrough cluster.local'),
      through('fallthrough in-addr.arpa'),
      through(''),
    ]).toEqual([true, true, false, false]);
  });

  /** plugin/kubernetes/xfr.go, plugin/backend_lookup.go and plugin/pkg/dnsutil/ttl.go of these tags. */
  test('ignores the default ttl of the kubernetes plugin for negative answers before CoreDNS 1.3.1', () => {
    const ttl = (...version: [number, number, number]) =>
      answerTtl(block('kubernetes cluster.local'), NAME, 'denial', undefined, version).ttl;
    expect([ttl(1, 0, 6), ttl(1, 2, 4), ttl(1, 2, 6), ttl(1, 3, 0), ttl(1, 3, 1), ttl(1, 15, 0)]).toEqual([
      30, 30, 300, 30, 5, 5,
    ]);
    expect(answerTtl(block('kubernetes cluster.local'), NAME, 'success', undefined, [1, 2, 6]).ttl).toBe(5);
  });
});

describe('the autopath plugin of CoreDNS', () => {
  const NAME = 'redis-0.redis.prod.svc.cluster.local';
  const keeps = (autopath: string, pods = 'verified', reading = {}) =>
    cachesAutopathAnswer(
      parse(`. {\n kubernetes cluster.local {\n pods ${pods}\n }\n ${autopath}\n cache 30\n}`, reading),
      NAME,
    );

  /** Run with CoreDNS 1.11.1 and 1.15.0: an address changed under `db-0.db.prod` was answered for 30 s by the first, and at once by the second. */
  test('causes answers to be cached under names from the search path up to CoreDNS 1.14.6, but not later', () => {
    expect([
      keeps('autopath @kubernetes'),
      keeps('autopath @kubernetes', 'verified', { version: [1, 14, 6] }),
      keeps('autopath @kubernetes', 'verified', { version: [1, 14, 7] }),
    ]).toEqual([true, true, false]);
  });

  test('causes no extra caching if it does not apply to the name', () => {
    expect([
      keeps('autopath @kubernetes', 'insecure'),
      keeps('autopath /etc/resolv.conf', 'insecure'),
      keeps('autopath a.test @kubernetes'),
      keeps('autopath cluster.local @kubernetes'),
      keeps('loop'),
    ]).toEqual([false, true, false, true, false]);
  });
});

describe('validating the arguments of the CoreDNS cache plugin', () => {
  const corefile = (cache: string) =>
    `.:53 {\n    kubernetes cluster.local {\n        ttl 30\n    }\n    ${cache}\n}\n`;
  const block = (option: string) => corefile(`cache 30 {\n        ${option}\n    }`);
  const word = (text: string) => refusedWord(parse(text).blocks[0].directives[1])?.text;

  /** CoreDNS 1.15.0 exits with each of them. */
  const REFUSED: ReadonlyArray<readonly [text: string, word: string]> = [
    [corefile('cache 0'), '0'],
    [corefile('cache -5'), '-5'],
    [block('denial 9984 0'), 'denial'],
    [block('success 9984 0'), 'success'],
    [block('denial 9984 5 -1'), 'denial'],
    [block('foo'), 'foo'],
    [block('prefetch x'), 'prefetch'],
    [block('servfail 10m'), 'servfail'],
    [block('serve_stale 1h foo'), 'serve_stale'],
    [block('disable negative'), 'disable'],
  ];

  test.each(REFUSED)('refuses to patch the Corefile %j, because CoreDNS does not start with it', (text, expected) => {
    expect(word(text)).toBe(expected);
    expect(
      patchCache(text, { zones: ['db.prod.svc.cluster.local'], disable: ['success', 'denial'] }).refusal?.code,
    ).toBe('cache-malformed');
    const advice = advise({
      platform: platformOf('kubeadm')!,
      current: readCurrent(text) as any,
      services: [{ service: 'db', namespace: 'prod', domain: 'cluster.local' }],
      scope: 'service',
      denialOnly: false,
      aboutToUpgrade: false,
      kubernetesVersion: '1.31',
    } as any);
    expect([advice.kind, advice.refusals.map(({ code }) => code)]).toEqual(['refused', ['cache-malformed']]);
  });

  test('accepts the arguments that CoreDNS accepts, and skips those that are environment variables', () => {
    for (const text of [
      corefile('cache'),
      corefile('cache 30'),
      corefile('cache cluster.local'),
      block('denial 9984 1 0'),
      block('prefetch 10 1m 20%'),
      block('servfail 5m'),
      block('serve_stale 1h verify'),
      block('disable denial a.test'),
      block('keepttl'),
      block('denial {$N}'),
      block('{$OPTION}'),
    ]) {
      expect(word(text)).toBeUndefined();
    }
  });
});

describe('reading the options of the CoreDNS cache plugin', () => {
  const of = (cache: string) => cacheOptions(parse(`. {\n${cache}\n}\n`).blocks[0].directives[0]);

  test('without options, a negative answer is cached for at least five seconds and at most half an hour', () => {
    expect(of('cache')).toMatchObject({ denialTtl: 1800, denialMinTtl: 5, disabled: { success: [], denial: [] } });
    expect(of('cache').zones).toBeUndefined();
  });

  test('a leading number is the maximum TTL, and the other arguments are zones', () => {
    expect(of('cache 30')).toMatchObject({ denialTtl: 30 });
    expect(of('cache 30 Cluster.Local. example.org')).toMatchObject({
      denialTtl: 30,
      zones: ['cluster.local', 'example.org'],
    });
    expect(of('cache example.org').zones).toEqual(['example.org']);
    expect(of('cache "" ').zones).toEqual(['""']);
  });

  test('a later denial line overrides only the numbers that it gives', () => {
    expect(of('cache 30 {\n denial 9984 10\n denial 100\n}')).toMatchObject({ denialTtl: 10, denialMinTtl: 5 });
    expect(of('cache 30 {\n denial 9984 10 2\n denial 1 7\n}')).toMatchObject({ denialTtl: 7, denialMinTtl: 2 });
    expect(of('cache 30 {\n denial 9984 10\n}').denial?.args.map(({ text }) => text)).toEqual(['9984', '10']);
  });

  test('the last disable line for an answer type gives the zones, and a line without zones means all zones', () => {
    expect(of('cache {\n disable denial\n}').disabled).toEqual({ success: [], denial: [''] });
    expect(
      of('cache {\n disable denial a.example\n disable denial B.example.\n disable success c.example\n}').disabled,
    ).toEqual({ success: ['c.example'], denial: ['b.example'] });
  });

  test('every disable line is listed, including those that a later line overrides', () => {
    const lines = (cache: string) =>
      disableLines(parse(`. {\n${cache}\n}\n`).blocks[0].directives[0]).map(({ name }) => name.line);
    expect([lines('cache {\n disable denial a.test\n success 1\n disable denial\n}'), lines('cache 30')]).toEqual([
      [3, 5],
      [],
    ]);
  });

  test('prefetch and serve_stale are recognized as options that refresh the cache in the background', () => {
    expect(of('cache {\n prefetch 10\n}').refresh?.name.text).toBe('prefetch');
    expect(of('cache {\n serve_stale\n}').refresh?.name.text).toBe('serve_stale');
    expect(of('cache {\n success 1\n}').refresh).toBeUndefined();
  });

  test.each([
    ['30', 30],
    ['+5', 5],
    ['-1', -1],
    ['30s', undefined],
    ['', undefined],
    ['1.5', undefined],
    [undefined, undefined],
  ])('the argument %j is parsed as the integer %j, as in Go', (text, value) => {
    expect(integer(text)).toBe(value);
  });
});

describe('working out which names the CoreDNS cache plugin caches', () => {
  const reading = (...lines: string[]) => cacheReading(parse(`. {\n ${lines.join('\n ')}\n}`).blocks[0].directives[0]);

  test('the cache applies only to the zones that it lists, or to all names if it lists none', () => {
    const limited = reading('cache 30 a.test');
    expect([limited.holds('x.a.test'), limited.holds('b.test'), reading('cache 30').holds('b.test')]).toEqual([
      true,
      false,
      true,
    ]);
  });

  test('"disable denial" and "disable success" each apply only to the zones that they list', () => {
    const { disabled } = reading('cache {', 'disable denial a.test', 'disable success b.test', '}');
    expect([
      disabled('denial', 'x.a.test'),
      disabled('success', 'x.a.test'),
      disabled('success', 'b.test'),
      disabled('denial', 'ba.test'),
    ]).toEqual([true, false, true, false]);
  });

  test('the result is unknown if the cache uses an environment variable or imports a file', () => {
    expect(
      [reading('cache 30'), reading('cache {$TTL}'), reading('cache {', 'import x/*', '}')].map(
        ({ unknown }) => unknown,
      ),
    ).toEqual([undefined, '{$TTL} of cache depends on the environment of CoreDNS', 'cache imports options from x/*']);
  });

  test('the result is unknown if the closing brace is on the line of an option, where CoreDNS misreads it', () => {
    expect(reading('cache 30 { disable denial }').unknown).toBe(
      'line 2: CoreDNS reads "}" of cache differently from how it looks',
    );
  });

  test('the result is computed only once for each cache directive', () => {
    const [cache] = parse('. {\n cache\n}').blocks[0].directives;
    expect(cacheReading(cache)).toBe(cacheReading(cache));
  });
});

describe('how long CoreDNS caches an answer', () => {
  const POD = 'pod-9.sem.default.svc.cluster.local';

  function block(...options: string[]): string {
    return `cache 30 {\n${options.map((option) => `       ${option}\n`).join('')}    }`;
  }

  test.each<[string, string, number, number]>([
    ['ttl 30', 'cache 30', 30, 30],
    ['', 'cache 30', 5, 5],
    ['ttl 0', 'cache 30', 5, 5],
    ['ttl 0', block('denial 9984 30 0'), 0, 0],
    ['ttl 30', block('denial 9984 5'), 5, 5],
    ['ttl 30', block('denial 9984 5 0'), 5, 5],
    ['ttl 30', block('denial 9984 5 5'), 5, 5],
    ['ttl 30', block('denial 9984 1'), 1, 1],
    ['ttl 30', block('denial 9984 1 0'), 1, 1],
    ['ttl 30', block('denial 9984 1 5'), 1, 1],
    ['ttl 5', block('denial 9984 30 15'), 15, 15],
    ['ttl 3600', 'cache', 300, 300],
    ['ttl 30', block('disable denial cluster.local'), 0, 30],
    ['ttl 30', block('denial 9984 2', 'disable denial cluster.local'), 0, 2],
  ])(
    'with the kubernetes option "%s" and "%s", a negative answer is cached for %i seconds and has a TTL of %i',
    (ttl, cache, seconds, handedOut) => {
      expect(negativeSeconds(kubeadm(cache, ttl), POD)).toMatchObject({ seconds, handedOut, exact: true });
    },
  );

  test.each<[string, string, string, number, boolean]>([
    ['cache 30', 'ttl 30', 'cache 30', 30, true],
    ['cache (no TTL)', 'ttl 30', 'cache', 30, true],
    ['cache 3600, ttl 3600', 'ttl 3600', 'cache 3600', 300, true],
    ['cache, ttl 3600', 'ttl 3600', 'cache', 300, true],
    ['cache 3', 'ttl 30', 'cache 3', 3, true],
    ['denial 0', 'ttl 30', block('denial 0'), 30, true],
    ['denial 9984 1', 'ttl 30', block('denial 9984 1'), 1, true],
    ['denial 9984 1 0', 'ttl 30', block('denial 9984 1 0'), 1, true],
    ['denial 9984 1 5 (MINTTL above TTL)', 'ttl 30', block('denial 9984 1 5'), 1, true],
    ['disable denial cluster.local', 'ttl 30', block('disable denial cluster.local'), 30, false],
    ['disable denial CLUSTER.local.', 'ttl 30', block('disable denial CLUSTER.local.'), 30, false],
    ['disable denial (no zone)', 'ttl 30', block('disable denial'), 30, false],
    [
      'disable denial cluster.local + denial 9984 2',
      'ttl 30',
      block('disable denial cluster.local', 'denial 9984 2'),
      2,
      false,
    ],
    [
      'disable success denial cluster.local (one line)',
      'ttl 30',
      block('disable success denial cluster.local'),
      30,
      true,
    ],
    [
      'disable denial cluster.local THEN disable denial other.test',
      'ttl 30',
      block('disable denial cluster.local', 'disable denial other.test'),
      30,
      true,
    ],
    [
      'disable denial sem.default.svc.cluster.local (one service)',
      'ttl 30',
      block('disable denial sem.default.svc.cluster.local'),
      30,
      false,
    ],
    ['ttl 0, cache 30', 'ttl 0', 'cache 30', 5, true],
    ['ttl 0, denial 9984 30 0', 'ttl 0', block('denial 9984 30 0'), 0, false],
    ["cache '30' (single quotes)", 'ttl 30', "cache '30'", 30, false],
    ['cache 30#x 40 example.org', 'ttl 30', 'cache 30#x 40 example.org', 30, false],
    ['keepttl', 'ttl 30', block('keepttl'), 30, true],
  ])('the prediction matches what was measured on CoreDNS 1.15.0 with %s', (_, ttl, cache, first, cached) => {
    const { seconds, handedOut } = negativeSeconds(kubeadm(cache, ttl), POD);
    expect([handedOut, seconds! > 0]).toEqual([first, cached]);
  });

  test.each<[Parameters<typeof corefile>[0], string, number, boolean]>([
    ['kubeadm to 1.31', 'cache 30', 30, true],
    ['kubeadm to 1.31', block('disable success cluster.local', 'disable denial cluster.local'), 0, true],
    ['k3s', 'cache 30', 5, true],
    ['AKS', 'cache 30', 30, true],
    ['kOps', 'cache 30', 30, true],
    ['RKE2', 'cache  30', 30, true],
    ['OpenShift', 'cache 900 {\n        denial 9984 30\n    }', 5, true],
    ['NodeLocal', 'cache {\n            success 9984 30\n            denial 9984 5\n    }', 5, true],
  ])('the Corefile of %s with "%s" caches a negative answer for %i seconds', (platform, cache, seconds, exact) => {
    expect(negativeSeconds(corefile(platform, cache), POD)).toMatchObject({ seconds, exact });
  });

  test('the result explains which settings determine the time', () => {
    const because = (cache: string, ttl = 'ttl 30') => negativeSeconds(kubeadm(cache, ttl), POD).because;
    expect(because('cache 30')).toBe('kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds');
    expect(because('cache', 'ttl 3600')).toBe(
      'kubernetes has ttl 3600, capped at 300; cache keeps it at least 5 and at most 1800 seconds',
    );
    expect(because('cache 30', '')).toBe(
      'kubernetes has its default ttl 5; cache keeps it at least 5 and at most 30 seconds',
    );
    expect(because('cache 30 example.org .')).toBe(
      'kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
    );
    expect(because('cache 30 example.org')).toBe('cache is limited to example.org');
    expect(because('')).toBe('there is no cache plugin');
    expect(because(block('disable denial'))).toBe('cache has disable denial for the name');
  });

  test('negative answers are cached despite "disable denial" if prefetch or serve_stale is set, unless "disable success" covers the name too', () => {
    const seconds = (...options: string[]) => negativeSeconds(kubeadm(block(...options)), POD).seconds;
    expect(seconds('disable denial', 'serve_stale')).toBe(30);
    expect(seconds('disable denial', 'prefetch 1 1m 90%', 'disable success a.test')).toBe(30);
    expect(seconds('disable denial', 'prefetch 1 1m 90%', 'disable success cluster.local')).toBe(0);
  });

  test('the time is marked as inexact if it depends on an upstream server, a fallthrough or an imported file', () => {
    const reading = (text: string) => negativeSeconds(text, POD);
    expect(reading('. {\n forward . 1.1.1.1\n cache 60\n}')).toMatchObject({ seconds: 60, exact: false });
    expect(reading('. {\n kubernetes {\n fallthrough\n }\n cache 60\n}')).toMatchObject({ seconds: 60, exact: false });
    expect(reading('. {\n kubernetes {\n fallthrough a.test\n }\n cache 60\n}')).toMatchObject({
      seconds: 5,
      exact: true,
    });
    expect(reading('. {\n kubernetes\n import custom/*.override\n}')).toMatchObject({ seconds: 0, exact: false });
  });

  test.each<[string, string]>([
    ['. {\n kubernetes\n cache 30 {\n  import custom/*.cache\n }\n}', 'cache imports options from custom/*.cache'],
    ['. {\n kubernetes\n cache {$TTL}\n}', '{$TTL} of cache depends on the environment of CoreDNS'],
    ['. {\n kubernetes {$DOM}\n cache 30\n}', '{$DOM} of kubernetes depends on the environment of CoreDNS'],
    [
      '. {\n kubernetes {\n  ttl {$TTL}\n }\n cache 30\n}',
      '{$TTL} of kubernetes depends on the environment of CoreDNS',
    ],
    ['{$ZONE} {\n kubernetes\n cache 30\n}', 'the zone {$ZONE} depends on the environment of CoreDNS'],
    [
      '. {\n kubernetes\n cache 30 {\n  disable denial }\n}',
      'line 4: CoreDNS reads "}" of cache differently from how it looks',
    ],
    [
      '. {\n kubernetes\n cache 30\n cache 30 {\n  disable denial\n }\n}',
      'line 4: a second cache in one server block: CoreDNS does not start',
    ],
    [
      '. {\n kubernetes\n cache 30 { disable denial cluster.local; denial 9984 1 }\n reload 0\n}',
      'line 4: CoreDNS does not start with reload 0',
    ],
  ])(
    'the time is unknown, with a reason, for a Corefile that is invalid or depends on variables or imports: %j',
    (text, because) => {
      expect(negativeSeconds(text, POD)).toMatchObject({ seconds: undefined, exact: false, because });
    },
  );

  test('the time is still known if an environment variable in the Corefile cannot affect it', () => {
    const reading = (...lines: string[]) =>
      negativeSeconds(`. {\n kubernetes {\n  ttl {$TTL}\n }\n ${lines.join('\n ')}\n}`, POD);
    expect(reading('cache 30 {', 'disable denial', '}')).toMatchObject({ seconds: 0, handedOut: undefined });
    expect(reading('cache 30 {', 'denial 9984 1', '}')).toMatchObject({ seconds: 1, handedOut: 1, exact: true });
  });

  test('"prefetch 0" and "serve_stale 0" turn refreshing off, and the last prefetch line wins', () => {
    const seconds = (...options: string[]) => negativeSeconds(kubeadm(block('disable denial', ...options)), POD);
    expect(['prefetch 0', 'serve_stale 0'].map((option) => seconds(option))).toEqual([
      expect.objectContaining({ seconds: 0, exact: true }),
      expect.objectContaining({ seconds: 0, exact: true }),
    ]);
    expect(seconds('prefetch 10', 'prefetch 0').seconds).toBe(0);
    expect(seconds('prefetch 0', 'prefetch 10')).toMatchObject({ seconds: 30, exact: false });
  });

  test('a cache that is imported from a snippet is taken into account', () => {
    expect(
      negativeSeconds('(neg) {\n cache 30 {\n denial 9984 1\n }\n}\n. {\n kubernetes\n import neg\n}', POD).seconds,
    ).toBe(1);
  });

  test('the server block with the most specific zone decides, and among equal blocks the longest time is used', () => {
    expect(
      negativeSeconds(
        '. {\n kubernetes\n cache 30\n}\nsem.default.svc.cluster.local {\n kubernetes cluster.local\n}',
        POD,
      ).seconds,
    ).toBe(0);
    expect(negativeSeconds('.:53 {\n kubernetes\n}\n.:5353 {\n kubernetes\n cache 3\n}', POD).seconds).toBe(3);
  });

  test('the time is unknown if the Corefile is invalid or no server block serves the name', () => {
    expect(negativeSeconds('. {', POD)).toMatchObject({
      seconds: undefined,
      because: "CoreDNS rejects the Corefile: line 1: Unexpected token '{', expecting '}'",
    });
    expect(negativeSeconds('', POD)).toMatchObject({
      seconds: undefined,
      because: 'no server block answers for the name',
    });
    expect(negativeSeconds('a.test {\n whoami\n}', POD)).toMatchObject({ seconds: undefined });
  });

  test.each<[string, string, number]>([
    ['ttl 30', 'cache 30', 30],
    ['ttl 30', 'cache', 30],
    ['ttl 3600', 'cache 3600', 3600],
    ['ttl 3600', 'cache', 3600],
    ['ttl 30', 'cache 3', 3],
    ['ttl 30', block('denial 9984 1'), 30],
    ['ttl 0', 'cache 30', 5],
    ['ttl 0', block('denial 9984 30 0'), 5],
    ['ttl 0', block('success 9984 30 0'), 0],
    ['', 'cache 30', 5],
    ['ttl 5', block('success 9984 30 15'), 15],
  ])(
    'with the kubernetes option "%s" and "%s", the address of a deleted pod is cached for %i seconds',
    (ttl, cache, seconds) => {
      expect(positiveSeconds(kubeadm(cache, ttl), POD)).toMatchObject({ seconds, handedOut: seconds, exact: true });
    },
  );

  test('"disable success" stops addresses from being cached, unless prefetch puts them back', () => {
    const positive = (...options: string[]) => positiveSeconds(kubeadm(block(...options)), POD);
    expect(positive('disable denial')).toMatchObject({ seconds: 30, exact: true });
    expect(positive('disable success cluster.local')).toMatchObject({
      seconds: 0,
      handedOut: 30,
      because: 'cache has disable success for the name',
    });
    expect(positive('disable success', 'prefetch 1')).toMatchObject({ seconds: 30, exact: false });
    expect(positive('disable success', 'disable denial', 'prefetch 1')).toMatchObject({ seconds: 0, exact: true });
  });

  test('the time is inexact with serve_stale, because an expired answer may be served again', () => {
    expect(positiveSeconds(kubeadm(block('serve_stale')), POD)).toMatchObject({ seconds: 30, exact: false });
    expect(negativeSeconds(kubeadm(block('serve_stale')), POD)).toMatchObject({ seconds: 30, exact: false });
  });

  test('fallthrough makes the time inexact only for negative answers', () => {
    const text = '. {\n kubernetes {\n fallthrough\n }\n cache 60\n}';
    expect(positiveSeconds(text, POD)).toMatchObject({ seconds: 5, exact: true });
    expect(negativeSeconds(text, POD)).toMatchObject({ exact: false });
  });

  test('NodeLocal DNSCache caches an answer for the upstream TTL, within its own minimum and maximum', () => {
    const front = corefile('NodeLocal', 'cache {\n            success 9984 30\n            denial 9984 5\n    }');
    expect(negativeSeconds(front, POD, { ttl: 30 })).toMatchObject({ seconds: 5, exact: true });
    expect(negativeSeconds(front, POD, { ttl: 1 })).toMatchObject({ seconds: 5, exact: true });
    expect(positiveSeconds(front, POD, { ttl: 10 })).toMatchObject({ seconds: 10, exact: true });
  });

  test('the result says whether keepttl makes the cache return the original TTL', () => {
    expect(negativeSeconds(kubeadm(block('keepttl')), POD).keepsTtl).toBe(true);
    expect(negativeSeconds(kubeadm('cache 30'), POD).keepsTtl).toBe(false);
  });

  test('the time is inexact if the ttl comes from an environment variable', () => {
    expect(negativeSeconds(kubeadm('cache 30', 'ttl {$TTL}'), POD)).toMatchObject({ exact: false });
  });
});

describe('parsing a Go duration', () => {
  test.each([
    ['30s', 30],
    ['1m30s', 90],
    ['1.5h', 5400],
    ['.5s', 0.5],
    ['0', 0],
    ['-1s', -1],
    ['+2m', 120],
    ['250ms', 0.25],
  ])('%s is %d seconds', (text, seconds) => {
    expect(goDuration(text)).toBe(seconds);
  });

  test.each(['', '-', '30', '30 s', '1d', 's', '1m 30s', '1,5s', '1m30'])('"%s" is not a valid duration', (text) =>
    expect(goDuration(text)).toBeUndefined(),
  );
});
