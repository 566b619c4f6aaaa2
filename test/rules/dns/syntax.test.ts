import { RULES } from '../../../src/rules';
import { corefileBraceGlued } from '../../../src/rules/dns/corefile-brace-glued';
import { corefileBraceNextLine } from '../../../src/rules/dns/corefile-brace-next-line';
import { corefileClusterZone } from '../../../src/rules/dns/corefile-cluster-zone';
import { corefileCustomSuffix } from '../../../src/rules/dns/corefile-custom-suffix';
import { corefileInvalid } from '../../../src/rules/dns/corefile-invalid';
import { corefileKeyComma } from '../../../src/rules/dns/corefile-key-comma';
import { corefileOneLineBlock } from '../../../src/rules/dns/corefile-one-line-block';
import { corefilePluginOnce } from '../../../src/rules/dns/corefile-plugin-once';
import { corefilePluginSetup } from '../../../src/rules/dns/corefile-plugin-setup';
import { corefileServerBlockKeys } from '../../../src/rules/dns/corefile-server-block-keys';
import { corefileUnpaired } from '../../../src/rules/dns/corefile-unpaired';
import { corefileZoneTwice } from '../../../src/rules/dns/corefile-zone-twice';
import { judge } from '../../../src/rules/runner/run';
import { STARTING, withLine } from '../../model/corefile/start-cases';
import { findings } from '../harness';
import { configMap, corefile, holdsForPage, ofCorefile, ofKeys } from '../page';

describe('corefile-brace-glued', () => {
  holdsForPage(corefileBraceGlued, {
    path: 'data.Corefile',
    message: 'line 7, column 11: "30{" is one word, so no block opens here: CoreDNS exits at its next start',
    fix: 'write "30 {"',
  });

  test.each([
    ['a zone', '.:53{\n  whoami\n}\n', 'write ".:53 {"'],
    ['a plugin without arguments', '. {\n  health{\n  }\n}\n', 'write "health {"'],
    ['the last argument', '. {\n  kubernetes cluster.local{\n    pods insecure\n  }\n}\n', 'write "cluster.local {"'],
  ])('fails a brace that is glued to %s', (_, text, fix) =>
    expect(ofCorefile(corefileBraceGlued, text).map((finding) => finding.fix)).toEqual([fix]),
  );

  test.each([
    ['a variable', corefile('  cache {$TTL}')],
    ['an empty pair', corefile('  cache 30 {}')],
    ['quoted text', corefile('  log . "{"')],
    ['a double brace of a template', corefile('  template IN A a.test {\n    answer {{ .Name }}\n  }')],
  ])('%s is accepted', (_, text) => expect(ofCorefile(corefileBraceGlued, text)).toEqual([]));

  test.each([
    ['another zone than the root', 'a.test:53{\n  whoami\n}\n'],
    ['an argument without options', '. {\n  cache 30{\n  }\n}\n'],
    ['an argument before an option that is a plugin too', '. {\n  hosts /etc/hosts{\n    reload 15s\n  }\n}\n'],
  ])('fails a brace that is glued to %s with a warning', (_, text) => {
    expect(ofCorefile(corefileBraceGlued, text)).toEqual([
      expect.objectContaining({
        severity: 'warning',
        message: expect.stringMatching(
          /^line \d, column \d+: ".+" is one word, so no block opens here: CoreDNS reads the brace as part of the name$/,
        ),
      }),
    ]);
  });
});

describe('corefile-brace-next-line', () => {
  holdsForPage(corefileBraceNextLine, {
    path: 'data.Corefile',
    message:
      'line 8, column 5: the "{" of cache is on the next line, so CoreDNS reads it as a second cache and exits at its next start',
  });

  test('fails a plugin that takes the brace for one more of its kind with a warning', () => {
    expect(ofCorefile(corefileBraceNextLine, corefile('  log\n  {\n    class error\n  }'))).toEqual([
      expect.objectContaining({
        severity: 'warning',
        message:
          'line 7, column 3: the "{" of log is on the next line, so CoreDNS reads it as a second log, and drops the options if it starts',
      }),
    ]);
  });

  test('a server block may open on the next line', () => {
    expect(ofCorefile(corefileBraceNextLine, '.:53\n{\n  whoami\n}\n')).toEqual([]);
    expect(ofCorefile(corefileBraceNextLine, corefile('  cache 30 {\n  }'))).toEqual([]);
  });
});

describe('corefile-cluster-zone', () => {
  holdsForPage(corefileClusterZone, {
    path: 'data.Corefile',
    message:
      'line 1, column 1: no server block has the kubernetes plugin: no pod or Service name resolves anywhere in the cluster',
  });

  const of = (text: string) => ofCorefile(corefileClusterZone, text);

  test('kubernetes for the domain, for all zones of its server block or for a parent of the domain passes', () => {
    expect(of(corefile('  cache 30'))).toEqual([]);
    expect(of('.:53 {\n  kubernetes\n}\n')).toEqual([]);
    expect(of('cluster.local:53 {\n  kubernetes\n}\n. {\n  forward . 1.1.1.1\n}\n')).toEqual([]);
    expect(of('.:53 {\n  kubernetes local\n}\n')).toEqual([]);
  });

  test('fails with a warning kubernetes for another domain than the manifests are checked for', () => {
    const text = '.:53 {\n  kubernetes corp.example in-addr.arpa\n}\n';
    expect(of(text)).toMatchObject([
      {
        severity: 'warning',
        message: expect.stringContaining(
          'line 2, column 3: kubernetes serves corp.example in-addr.arpa, but the manifests are checked for a cluster with the domain cluster.local',
        ),
      },
    ]);
    expect(findings(corefileClusterZone, [configMap('coredns', { Corefile: text })], 28, 'corp.example')).toEqual([]);
  });

  test('what an imported file or a variable decides, a CoreDNS that hands the domain on, and one in front of another are not judged', () => {
    expect(of('.:53 {\n  errors\n}\nimport custom/*.server\n')).toEqual([]);
    expect(of('.:53 {\n  errors\n  import /etc/coredns/more\n}\n')).toEqual([]);
    expect(of('.:53 {\n  kubernetes {$DOMAIN}\n}\n')).toEqual([]);
    expect(of('cluster.local:53 {\n  forward . 10.0.0.10\n}\n')).toEqual([]);
    expect(
      findings(corefileClusterZone, [configMap('node-local-dns', { Corefile: '.:53 {\n  forward . 1.1.1.1\n}\n' })]),
    ).toEqual([]);
    expect(
      findings(corefileClusterZone, [
        configMap('coredns-custom', { 'a.server': 'corp.example {\n  forward . 1.1.1.1\n}\n' }),
      ]),
    ).toEqual([]);
  });

  test('fails a Corefile whose snippet brings no kubernetes', () => {
    expect(of('(common) {\n  errors\n}\n.:53 {\n  import common\n}\n')).toHaveLength(1);
  });
});

describe('corefile-custom-suffix', () => {
  holdsForPage(corefileCustomSuffix, {
    name: 'coredns-custom',
    path: 'data["corp.override"]',
    message:
      'line 1, column 1: "corp.test:53" is a zone, not a plugin: corp.override is read inside a server block, and CoreDNS exits at its next start',
  });

  const custom = (key: string, text: string) =>
    ofKeys(corefileCustomSuffix, 'coredns-custom', { [key]: text }).map(({ severity, message }) => [severity, message]);

  test('fails a server block in an .include too', () => {
    expect(custom('a.include', 'log\na.test {\n  whoami\n}\n').map(([severity]) => severity)).toEqual(['error']);
  });

  test('fails plugins in a .server with a warning', () => {
    expect(custom('a.server', '# logging\nlog\n')).toEqual([
      [
        'warning',
        'line 2, column 1: no "{" is on the line of "log": a.server is read after the server blocks, so CoreDNS reads the words on this line as zones',
      ],
    ]);
  });

  test.each([
    ['a.override', 'log\nhosts {\n  10.0.0.1 a.test\n  fallthrough\n}\nrewrite name a.test b.test\n'],
    ['a.override', '#\n'],
    ['a.server', '#\n'],
    ['a.override', '{$PLUGIN}\n'],
    ['a.server', 'a.test:53 {\n  forward . 10.0.0.1\n}\n'],
    ['a.server', 'a.test\n{\n  whoami\n}\n'],
  ])('%s with %j is accepted', (key, text) => expect(custom(key, text)).toEqual([]));

  test('a Corefile without braces is one server block, and accepted', () => {
    expect(ofCorefile(corefileCustomSuffix, '.:53\nwhoami\n')).toEqual([]);
  });
});

describe('corefile-invalid', () => {
  holdsForPage(corefileInvalid, {
    path: 'data.Corefile',
    message:
      "line 7, column 14: Unexpected '}' because no matching opening brace: CoreDNS keeps running with its old Corefile and exits at its next start",
    fix: 'write each "}" alone on its line, one for every "{"',
  });

  test.each([
    [
      'a zone too few',
      'a.test, {\n whoami\n}\n',
      "line 1, column 9: Expected another address but had '{' - check for extra comma: ",
    ],
    ['an open block at the end', '. {\n cache 30 {\n', 'line 2, column 11: Unexpected EOF: '],
    [
      'an import of nothing',
      '. {\n import\n}\n',
      "line 2, column 2: Wrong argument count or unexpected line ending after 'import': ",
    ],
    [
      'a snippet said twice',
      '(a) {\n whoami\n}\n(a) {\n whoami\n}\n',
      'line 4, column 5: redeclaration of previously declared snippet a: ',
    ],
    [
      'a quote that nothing closes',
      '. {\n cache "30\n}\n',
      "line 2, column 8: Unexpected token '30 } ', expecting '}': ",
    ],
  ])('fails %s, at its place', (_, text, message) => {
    const found = ofCorefile(corefileInvalid, text);
    expect(found.map((finding) => finding.message)).toEqual([
      expect.stringMatching(/: CoreDNS keeps running with its old Corefile and exits at its next start$/),
    ]);
    expect(found[0].message.slice(0, message.length)).toBe(message);
  });

  test('the place in an override is that of its own text', () => {
    expect(
      ofKeys(corefileInvalid, 'coredns-custom', { 'a.override': 'log\nimport a b\n' }).map(({ path, message }) => [
        path,
        message.slice(0, 17),
      ]),
    ).toEqual([['data["a.override"]', 'line 2, column 10']].map(([path, place]) => [path, place.padEnd(17, ':')]));
  });

  test('an override is plugins, and a server file is server blocks: both are read as they are imported', () => {
    expect(
      ofKeys(corefileInvalid, 'coredns-custom', {
        'a.override': 'log\n',
        'a.include': 'log',
        'b.server': 'a.test:53 {\n  forward . 10.0.0.1\n}\n',
      }),
    ).toEqual([]);
  });

  test('texts of every platform are accepted, and unknown plugins are no matter of reading', () => {
    expect(ofCorefile(corefileInvalid, corefile('  cache 30'))).toEqual([]);
    expect(ofCorefile(corefileInvalid, corefile('  import custom/*.override\n  my-plugin { x }'))).toEqual([]);
  });
});

describe('corefile-key-comma', () => {
  holdsForPage(corefileKeyComma, {
    path: 'data.Corefile',
    message:
      'line 1, column 1: "cluster.local:53,in-addr.arpa:53" is one zone with a comma in its name, so CoreDNS serves none of its parts',
    fix: 'write "cluster.local:53, in-addr.arpa:53"',
  });

  test.each([
    'a.test:53, b.test:53 {\n whoami\n}\n',
    'a.test:53,\nb.test:53 {\n whoami\n}\n',
    'a.test b.test {\n whoami\n}\n',
  ])('zones apart are accepted: %j', (text) => {
    expect(ofCorefile(corefileKeyComma, text)).toEqual([]);
  });
});

describe('corefile-one-line-block', () => {
  holdsForPage(corefileOneLineBlock, {
    path: 'data.Corefile',
    message:
      'line 7, column 30: the "}" follows denial on the same line, so CoreDNS reads it as an argument of denial and exits at its next start',
  });

  const said = (lines: string) =>
    ofCorefile(corefileOneLineBlock, corefile(lines)).map(({ severity, message }) => [
      severity,
      message.replace(/^.*reads it as an argument of /, ''),
    ]);

  test.each([
    [
      'the brace of a longer block',
      '  cache 30 {\n    disable denial a.test\n    denial 9984 5 }',
      'error',
      'denial and exits at its next start',
    ],
    ['a bare disable', '  cache 30 { disable }', 'error', 'disable and exits at its next start'],
    ['keepttl', '  cache 30 { keepttl }', 'error', 'keepttl and exits at its next start'],
    ['health', '  health { lameduck 5s }', 'error', 'lameduck and exits at its next start'],
    [
      'an option of kubernetes that takes one word',
      '  kubernetes b.test { pods insecure }',
      'error',
      'pods and exits at its next start',
    ],
    [
      'an option of kubernetes that takes more',
      '  kubernetes b.test { ttl 30 }',
      'warning',
      'ttl; some options accept it, and others make CoreDNS exit at its next start',
    ],
    [
      'a disable, whose zone the brace becomes',
      '  cache 30 { disable denial }',
      'warning',
      'disable, as its only zone: nothing else is switched off',
    ],
    [
      'a disable with zones, which the brace joins',
      '  cache 30 { disable denial a.test }',
      'warning',
      'disable, as one more zone',
    ],
    [
      'another plugin',
      '  forward . 10.0.0.1 { max_concurrent 1000 }',
      'warning',
      'max_concurrent; some options accept it, and others make CoreDNS exit at its next start',
    ],
  ])('fails %s', (_, lines, severity, message) => expect(said(lines)).toEqual([[severity, message]]));

  test.each([
    ['an empty block', '  cache 30 { }'],
    ['the first option on the line of the brace', '  cache 30 { denial 9984 5\n  }'],
    ['a quoted word with braces', '  template IN A a.test {\n    answer "{{ .Name }} 5 IN A 10.0.0.1"\n  }'],
  ])('%s is accepted', (_, lines) => expect(said(lines)).toEqual([]));

  test('a block of a snippet is one mistake, however many server blocks import it', () => {
    expect(
      ofCorefile(
        corefileOneLineBlock,
        '(neg) {\n cache 30 { denial 9984 5 }\n}\na.test {\n import neg\n}\nb.test {\n import neg\n}\n',
      ),
    ).toHaveLength(1);
  });
});

describe('corefile-plugin-once', () => {
  holdsForPage(corefilePluginOnce, {
    path: 'data.Corefile',
    message: 'line 8, column 5: cache appears a second time in this server block: CoreDNS exits at its next start',
  });

  test.each(['errors', 'hosts', 'kubernetes', 'loop', 'prometheus', 'ready'])('fails a second %s', (plugin) => {
    expect(ofCorefile(corefilePluginOnce, `. {\n ${plugin}\n ${plugin}\n}\n`).map(({ fix }) => fix)).toEqual([
      `keep one ${plugin}, with the options of both`,
    ]);
  });

  test('fails a cache beside one that an import of a snippet brings', () => {
    expect(ofCorefile(corefilePluginOnce, '(neg) {\n cache 5\n}\n. {\n cache 30\n import neg\n}\n')).toHaveLength(1);
  });

  test('a cache in each of two server blocks is accepted, and so are plugins that may repeat', () => {
    expect(ofCorefile(corefilePluginOnce, 'a.test {\n cache 30\n}\nb.test {\n cache 30\n}\n')).toEqual([]);
    expect(
      ofCorefile(
        corefilePluginOnce,
        corefile('  forward a.test 10.0.0.1\n  log\n  log\n  template IN A a.test\n  template IN A b.test'),
      ),
    ).toEqual([]);
  });
});

describe('corefile-plugin-setup', () => {
  holdsForPage(corefilePluginSetup, {
    path: 'data.Corefile',
    message:
      'line 4, column 9: CoreDNS does not start with ttl 99999 of kubernetes: running CoreDNS pods keep their old Corefile, and new ones exit',
    fix: 'give ttl a whole number of seconds from 0 to 3600',
  });

  const said = (text: string) =>
    ofCorefile(corefilePluginSetup, text).map(
      ({ severity, message }) => `${severity} ${message.split(': running')[0]}`,
    );

  test.each<[string, string, string]>([
    [
      'an unknown plugin',
      '  chache 30',
      'error line 6, column 3: chache: CoreDNS has no plugin with this name and does not start',
    ],
    [
      'a plugin that was taken out',
      '  proxy . 10.0.0.1',
      'error line 6, column 3: proxy: stock CoreDNS 1.5 and later no longer has this plugin and does not start',
    ],
    ['an interval that is too short', '  reload 0', 'error line 6, column 10: CoreDNS does not start with reload 0'],
    [
      'reverse zones alone',
      '}\nb.test {\n  kubernetes 10.0.0.0/8',
      'error line 8, column 14: kubernetes 10.0.0.0/8 has only reverse zones: CoreDNS does not start',
    ],
    [
      'a zone that is no name',
      '}\na..test {\n  whoami',
      'error line 7, column 1: a..test: the zone is not a domain name, and CoreDNS does not start',
    ],
    [
      'a plugin of a custom build, mildly',
      '  lighthouse',
      'info line 6, column 3: lighthouse: it is not a plugin of stock CoreDNS: an image that is not built with it does not start',
    ],
  ])('fails %s', (_, lines, message) => expect(said(corefile(lines))).toEqual([message]));

  test.each([
    ['a second cache', '  cache 30\n  cache 60'],
    ['a glued brace and what follows', '  cache 30{\n    denial 9984 5\n  }'],
    ['a brace on the next line', '  forward . 10.0.0.1\n  {\n    max_concurrent 5\n  }'],
    ['a one-line block', '  health { lameduck 5s }'],
    ['an option of cache', '  cache 30 {\n    negative 5\n  }'],
  ])('%s is accepted: another rule says it', (_, lines) => expect(said(corefile(lines))).toEqual([]));

  test.each(STARTING)('%j is accepted', (line) => expect(said(withLine(line))).toEqual([]));
});

describe('corefile-server-block-keys', () => {
  const NONE =
    'there is no server block with a zone, so CoreDNS serves its built-in default, whoami: no name in the cluster resolves';

  holdsForPage(corefileServerBlockKeys, { path: 'data.Corefile', message: `line 1, column 1: ${NONE}` });

  test.each([
    ['no text', ''],
    ['comments alone', '# . {\n# }\n'],
    ['snippets alone', '(a) {\n  whoami\n}\n'],
  ])('fails %s', (_, text) => {
    expect(ofCorefile(corefileServerBlockKeys, text)).toEqual([
      expect.objectContaining({ severity: 'error', message: `line 1, column 1: ${NONE}` }),
    ]);
  });

  test('fails a block without zones beside others with a warning', () => {
    expect(ofCorefile(corefileServerBlockKeys, `${corefile('  cache 30')}{\n  whoami\n}\n`)).toEqual([
      expect.objectContaining({
        severity: 'warning',
        message:
          'line 9, column 1: there is no zone before this "{", so CoreDNS drops the server block without warning',
      }),
    ]);
    expect(
      ofKeys(corefileServerBlockKeys, 'coredns-custom', { 'a.server': '{\n  whoami\n}\n' }).map(
        ({ severity }) => severity,
      ),
    ).toEqual(['warning']);
  });

  test('a file whose blocks come by import is accepted, and so is an empty file that is imported', () => {
    expect(ofCorefile(corefileServerBlockKeys, 'import custom/*.server\n')).toEqual([]);
    expect(ofCorefile(corefileServerBlockKeys, 'a.test\n{\n  whoami\n}\n')).toEqual([]);
    expect(
      ofKeys(corefileServerBlockKeys, 'coredns-custom', { 'a.server': '# none\n', 'a.override': '# none\n' }),
    ).toEqual([]);
  });
});

describe('corefile-unpaired', () => {
  holdsForPage(corefileUnpaired, {
    path: 'data.Corefile',
    message:
      'line 9, column 1: this "}" closes nothing: CoreDNS starts, but the lines that follow end up in the wrong block',
  });

  test.each([
    [
      'a server block that only the end of the file closes',
      '. {\n cache 30 {\n  denial 9984 5\n }\n',
      'line 1, column 3: nothing closes this "{"',
    ],
    [
      'a quote behind the last block',
      '. {\n whoami\n}\n"',
      'line 4, column 1: this quote is never closed, so it includes the rest of the file',
    ],
  ])('fails %s', (_, text, message) =>
    expect(ofCorefile(corefileUnpaired, text)[0].message).toBe(
      `${message}: CoreDNS starts, but the lines that follow end up in the wrong block`,
    ),
  );

  test('fails an override that takes the brace of the server block around it, at its own place', () => {
    const object = configMap('coredns-custom', { 'a.override': 'hosts {\n  10.0.0.1 a.test\n' });
    expect(
      judge([object], RULES, { minor: 28, clusterDomain: 'cluster.local' }).map(({ finding }) => [
        finding.ruleId,
        finding.path,
        finding.message.slice(0, 33),
      ]),
    ).toEqual([['corefile-unpaired', 'data["a.override"]', 'line 1, column 7: nothing closes ']]);
  });

  test('pairs are accepted, and what stops CoreDNS is said by another rule', () => {
    expect(ofCorefile(corefileUnpaired, corefile('  cache 30 {\n    denial 9984 5\n  }'))).toEqual([]);
    expect(ofCorefile(corefileUnpaired, corefile('  cache 30 }'))).toEqual([]);
    expect(ofCorefile(corefileUnpaired, corefile('  cache 30{\n    denial 9984 5\n  }'))).toEqual([]);
    expect(ofKeys(corefileUnpaired, 'coredns-custom', { 'a.override': 'hosts {\n  10.0.0.1 a.test\n}\n' })).toEqual([]);
  });
});

describe('corefile-zone-twice', () => {
  holdsForPage(corefileZoneTwice, {
    path: 'data.Corefile',
    message: 'line 8, column 1: ".:53" is already served by Corefile line 1, column 1: CoreDNS exits at its next start',
  });

  const two = (a: string, b: string, lines = ' whoami\n') =>
    ofCorefile(corefileZoneTwice, `${a} {\n${lines}}\n${b} {\n${lines}}\n`);

  test.each([
    ['a.test', 'a.test:53'],
    ['A.test.', 'a.test'],
    ['dns://a.test', 'a.test:53'],
    ['a.test b.test', 'b.test'],
  ])('fails %s and %s', (a, b) => {
    expect(two(a, b)).toHaveLength(1);
  });

  test.each([
    ['a.test', 'b.a.test'],
    ['a.test', 'a.test:54'],
    ['tls://a.test', 'a.test'],
    ['{$ZONE}', '{$ZONE}'],
  ])('%s and %s are accepted', (a, b) => expect(two(a, b)).toEqual([]));

  test('one zone at other addresses, or parted by a view, is accepted', () => {
    expect(two('.:53', '.:53', ' bind 127.0.0.1\n')).toEqual([]);
    expect(two('.:53', '.:53', ' view one {\n  expr true\n }\n')).toEqual([]);
  });

  test('fails two keys of coredns-custom with one zone, and one that the Corefile serves and imports', () => {
    const server = '.:53 {\n whoami\n}\n';
    expect(
      ofKeys(corefileZoneTwice, 'coredns-custom', { 'a.server': server, 'b.server': server }).map(
        ({ path, message }) => [path, message.slice(0, 61)],
      ),
    ).toEqual([['data["b.server"]', 'line 1, column 1: ".:53" is already served by a.server line 1']]);
    const custom = configMap('coredns-custom', { 'a.server': server });
    expect(
      findings(corefileZoneTwice, [
        custom,
        configMap('coredns', { Corefile: `${server}import custom/*.server\n` }),
      ]).map(({ name }) => name),
    ).toEqual(['coredns-custom']);
    expect(findings(corefileZoneTwice, [configMap('coredns', { Corefile: server }), custom])).toEqual([]);
    expect(
      findings(corefileZoneTwice, [
        configMap('coredns', { Corefile: server }),
        configMap('node-local-dns', { Corefile: server }),
      ]),
    ).toEqual([]);
  });
});
