import { join } from 'path';
import { manifest } from './manifests';
import { BROKEN, VALID, TEXTS, UNKNOWN_VERSION, written, writtenWith } from './reports/written';
import { suggestionsFor } from './suggested-lines';
import { pagesIn, readBlocks } from '../../e2e/linter/oracle/manifests/page-blocks';
import { Check } from '../../src/check/engine/check';
import { CheckResult } from '../../src/check/engine/check-result';
import { correctionIn, splitMessage } from '../../src/check/engine/custom-rules/foreign-wording';
import { correctedLine } from '../../src/check/reports/corrected-line';
import { difference } from '../../src/check/reports/difference';
import { lineHashes } from '../../src/check/reports/line-hashes';
import { counted, subject } from '../../src/check/reports/report';
import { leftOut } from '../../src/check/reports/sarif';
import { scalarLength } from '../../src/check/reports/scalar-length';
import { wrapped } from '../../src/text/columns';
import { partsOf } from '../../src/text/message';

describe('wrapping text', () => {
  test('breaks lines at spaces so that they fit the width', () => {
    expect(wrapped('one two three four', 9)).toEqual(['one two', 'three', 'four']);
    expect(wrapped('one two', 7)).toEqual(['one two']);
  });

  test('does not split a word that is longer than the width', () => {
    expect(wrapped('see https://example.org/page now', 10)).toEqual(['see', 'https://example.org/page', 'now']);
  });

  test('counts a wide character as two columns', () => {
    expect(wrapped('日本 日本', 8)).toEqual(['日本', '日本']);
    expect(wrapped('日本 日本', 9)).toEqual(['日本 日本']);
  });
});

describe('the corrected line that a report suggests', () => {
  const PAGES = join(__dirname, '../../docs/rules');

  function judged(text: string): CheckResult {
    const check = new Check();
    check.add({ file: 'x.yaml', text });
    return check.run();
  }

  const corrected = pagesIn(PAGES, () => true).flatMap((id) => suggestionsFor(readBlocks(PAGES, id)[0].yaml));

  test('is available for more than 25 of the sample findings', () => {
    expect(corrected.length).toBeGreaterThan(25);
    expect(corrected.map(({ id, line }) => `${id} ${line}`)).toEqual(
      expect.arrayContaining([
        'cluster-ip-none-case clusterIP: None',
        'pdb-never-evictable maxUnavailable: 1',
        'unknown-field minReadySeconds: 10',
        'pdb-unhealthy-policy unhealthyPodEvictionPolicy: AlwaysAllow',
        'text-fields env: [{ name: MYSQL_TCP_PORT, value: "3306" }]',
      ]),
    );
  });

  test.each(corrected)(
    'reads $line for a sample finding of the rule $id, and using it removes the finding without causing an error or a warning',
    ({ remains, added }) => {
      expect({ remains, added }).toEqual({ remains: false, added: [] });
    },
  );

  test('is omitted if it is too long to read, as in minified JSON', () => {
    const line = (blanks: number) =>
      correctedLine({ correction: { word: 'a', by: 'b' }, path: 'x' } as any, {
        lineOf: () => `x: a${' '.repeat(blanks)}`,
      });
    expect([line(0), line(1000)]).toEqual(['x: b', undefined]);
  });

  test.each([
    [
      'the fix takes more than one line',
      'spec:\n  clusterIP: 10.0.0.7\n',
      'write clusterIP: None, and a second Service',
      'spec.clusterIP',
    ],
    ['the value has nested fields', 'spec:\n  clusterIP:\n    a: 1\n', 'write clusterIP: None', 'spec.clusterIP'],
    ['the enclosing mapping is written on one line', 'spec: {a: 1}\n', 'write clusterIP: None', 'spec.clusterIP'],
  ])('is omitted if %s', (_, text, fix, path) => {
    const lines = text.split('\n');
    const at = Math.max(
      lines.findIndex((line) => line.includes('clusterIP')),
      0,
    );
    const column = /[a-z]\w*:(?: (?=\d))?/.exec(lines[at])!;
    const finding: any = {
      correction: correctionIn(fix),
      path,
      line: at + 1,
      column: column.index + 1 + (column[0].endsWith(' ') ? column[0].length : 0),
    };
    expect(correctedLine(finding, { lineOf: ({ line }) => lines[line! - 1] ?? '' })).toBeUndefined();
  });

  test('replaces a single wrong host name, but is omitted for a list of several wrong names', () => {
    const line = (source: string) =>
      correctedLine({ correction: { word: 'a-0.old.svc', by: 'a-0.new' }, path: 'spec.x[0]' } as any, {
        lineOf: () => source,
      });
    expect([line('- --host=a-0.old.svc:80'), line('- a-0.old.svc,a-1.old.svc')]).toEqual([
      '- --host=a-0.new:80',
      undefined,
    ]);
  });

  test.each([
    ['podManagementPolicy: parallel', 'podManagementPolicy: Parallel'],
    ['updateStrategy: { type: "onDelete" }', 'updateStrategy: { type: OnDelete }'],
  ])(
    'replaces the misspelled value in %s with the closest valid value, not with the first valid one',
    (written, line) => {
      const result = judged(`apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: a }\nspec:\n  ${written}\n`);
      expect(
        result.findings.filter((finding) => finding.line === 5).map((finding) => correctedLine(finding, result)),
      ).toEqual([`  ${line}`]);
    },
  );
});

describe('the excerpt that shows how the messages of two similar findings differ', () => {
  const MESSAGE = 'container "redis" of the 3 pods has no probe';

  test.each([
    ['empty if both are the same', MESSAGE, ''],
    ['the name that differs, with the word before it', 'container "web" of the 3 pods has no probe', 'container "web"'],
    ['a number together with what it counts', 'container "redis" of the 5 pods has no probe', 'the 5 pods'],
    [
      'everything from the first to the last word that differs',
      'container "web" of the 5 pods has no probe',
      'container "web" of the 5 pods',
    ],
    [
      'the whole message if it is a shortened form of the other',
      'container "redis" of the 3',
      'container "redis" of the 3',
    ],
  ])('is %s', (_, text, expected) => {
    expect(difference(MESSAGE, 'cache', text, 'cache')).toBe(expected);
  });

  test('is empty if the messages differ only in the names of the objects that they are about', () => {
    expect(difference('"a" is not headless', 'a', '"b" is not headless', 'b')).toBe('');
    expect(difference('no "x" for this', 'a', 'no "b" for this', 'b')).toBe('no "b"');
  });

  test('does not include the word after a number that is an identifier, such as a node port', () => {
    expect(difference('nodePort 1 is taken', '', 'nodePort 2 is taken', '')).toBe('nodePort 2');
  });
});

describe('the github format', () => {
  test('prints findings and their summary as in the snapshot', () => {
    expect(written('github', TEXTS)).toMatchSnapshot();
  });

  test('prints a run without findings as in the snapshot', () => {
    expect(written('github', VALID)).toMatchSnapshot();
  });

  test('escapes special characters in a file name, such as commas', () => {
    const command = written('github', BROKEN)
      .split('\n')
      .find((text) => text.includes('yaml-syntax'))!;
    expect(command).toMatch(/^::error file=b%2C1\.yaml,line=1,col=5,title=yaml-syntax::/);
  });

  test('omits the file from the annotation if a finding is about the settings', () => {
    expect(written('github', VALID, false, UNKNOWN_VERSION)).toMatch(
      /^::notice title=input-version::Kubernetes 1\.40 is newer /,
    );
  });
});

describe('the json format', () => {
  test('prints findings and their summary as in the snapshot', () => {
    expect(written('json', TEXTS)).toMatchSnapshot();
  });

  test('prints a run without findings as in the snapshot', () => {
    expect(written('json', VALID)).toMatchSnapshot();
  });

  test('prints the documented fields of each finding in a fixed order', () => {
    const { findings, summary } = JSON.parse(written('json', BROKEN));
    for (const finding of findings) {
      expect(Object.keys(finding)).toEqual([
        'ruleId',
        'severity',
        'message',
        'fix',
        'apiVersion',
        'kind',
        'namespace',
        'name',
        'path',
        'file',
        'line',
        'column',
        'docsUrl',
      ]);
    }
    expect(summary).toEqual({
      files: 2,
      objects: 2,
      statefulSets: 1,
      errors: 2,
      warnings: expect.any(Number),
      infos: expect.any(Number),
      unknownImages: ['example.org/db:1.2.3'],
    });
  });
});

describe('the junit format', () => {
  test('prints findings and their summary as in the snapshot', () => {
    expect(written('junit', TEXTS)).toMatchSnapshot();
  });

  test('prints a run without findings as in the snapshot', () => {
    expect(written('junit', VALID)).toMatchSnapshot();
  });

  test('reports only errors as failures', () => {
    const text = written('junit', BROKEN);
    expect([text.match(/<failure /g)?.length, text.match(/^<testsuites [^>]*failures="2"/m)?.length]).toEqual([2, 1]);
  });

  test('puts a finding about the settings into a test suite named settings', () => {
    const text = written('junit', VALID, false, UNKNOWN_VERSION);
    expect(text).toContain('<testsuite name="settings" tests="1" failures="0" errors="0" skipped="1">');
    expect(text).toContain('<skipped>info: kubernetesVersion&#10;Kubernetes 1.40 is newer ');
    expect(text).not.toContain('undefined');
  });

  test('reports warnings and infos as skipped tests that contain the message', () => {
    const text = written('junit', TEXTS);
    expect(text).toContain('<skipped>warning: ./deploy/x.yaml:6:14&#10;the key &quot;a&quot; appears twice');
    expect(text).toContain('<testsuite name="./deploy/x.yaml" tests="2" failures="1" errors="0" skipped="1">');
  });

  test('gives every finding a name that is unique even without punctuation, since GitLab merges equal names', () => {
    const twice = 'kind: A\nmetadata: {name: a}\nx: {a: 1, a: 2, b: 1, b: 2, "b-": 1, "b-": 2}\n';
    const text = written('junit', {
      'x.yaml': twice,
      'y.yaml': twice,
      'z.yaml': 'kind: A\nmetadata: {name: b}\nx: 1\nx: 2\n',
    });
    const names = [...text.matchAll(/classname="([^"]+)" name="([^"]+)"/g)].map(([, classname, name]) =>
      `${classname}_${name}`.replace(/[^0-9A-Za-z]/g, '-'),
    );
    expect([names.length, new Set(names).size]).toEqual([7, 7]);
    expect(text).toContain('name="A b"');
  });

  test('adds the file to the name of a finding if another file has a finding with the same name', () => {
    const text = written('junit', { 'x.yaml': 'kind: A\nx: 1\nx: 2\n', 'y.yaml': 'kind: A\nx: 1\nx: 2\n' });
    expect([...text.matchAll(/ name="(A[^"]*)"/g)].map(([, name]) => name)).toEqual(['A in x.yaml', 'A in y.yaml']);
  });
});

describe('the hash of a line in SARIF', () => {
  const hashes = (text: string, ...lines: number[]) => [...lineHashes(text, new Set(lines))];

  // Expected values are those of codeql-action, src/fingerprints.ts, for the same texts.
  test('equals the hash that the upload to GitHub code scanning computes', () => {
    expect(hashes('kind: A\r\n  kind: B\n', 1, 2)).toEqual([
      [1, '2af1551edb0f8602:1'],
      [2, 'b87739dc1e1f386f:1'],
    ]);
  });

  test('has a counter that distinguishes identical lines', () => {
    expect(hashes('a\n'.repeat(120), 1, 2, 3)).toEqual([
      [1, '83d4df87b9db256:1'],
      [2, '83d4df87b9db256:2'],
      [3, '83d4df87b9db256:3'],
    ]);
  });

  test('stays the same when the line moves, and is absent for a line that does not exist', () => {
    const [[, before]] = hashes('a: 1\nb: 2\n', 2);
    expect(hashes('# new\n\na: 1\n   b: 2\n', 4)).toEqual([[4, before]]);
    expect(hashes('a: 1\n', 7)).toEqual([]);
  });
});

describe('splitting a message into the problem and its consequence', () => {
  test.each([
    [
      'clusterIP is not set, so "db" is not headless; its name resolves to one IP',
      'clusterIP is not set, so "db" is not headless',
      'its name resolves to one IP',
    ],
    ['no budget selects the 3 pods: drains may evict all', 'no budget selects the 3 pods', 'drains may evict all'],
    ['replicas is 0: no pod runs; claims stay', 'replicas is 0: no pod runs', 'claims stay'],
    ['"a; b" is no name', '"a; b" is no name', undefined],
    [
      '"zk-0.zk": the pods have other names; it never resolves',
      '"zk-0.zk": the pods have other names',
      'it never resolves',
    ],
    [
      'container "redis": it sleeps too long (60 s; 30 are left): it is killed',
      'container "redis": it sleeps too long (60 s; 30 are left)',
      'it is killed',
    ],
    [
      'the selector {"app":"a very long… matches more; it counts wrong',
      'the selector {"app":"a very long… matches more',
      'it counts wrong',
    ],
    [
      'line 7, column 11: "30{" is one word, so no block opens here: CoreDNS exits',
      'line 7, column 11: "30{" is one word, so no block opens here',
      'CoreDNS exits',
    ],
  ])('returns the expected problem and consequence for the message: %s', (message, what, why) => {
    expect(partsOf(splitMessage(message))).toEqual({ what, ...(why !== undefined && { why }) });
  });
});

describe('the wording of reports', () => {
  const about = (kind: string, namespace: string, name: string) => subject({ kind, namespace, name } as any);

  test('an object is identified by as much of its kind, namespace and name as it has', () => {
    expect([
      about('Service', 'prod', 'db'),
      about('Service', '', 'db'),
      about('Service', 'prod', ''),
      about('', '', ''),
    ]).toEqual(['Service prod/db', 'Service db', 'Service', '']);
    expect(about('Service', 'prod', 'db\n::error::x')).toBe('Service prod/db\\n::error::x');
  });

  test('a noun is singular for a count of 1, and plural for any other count', () => {
    expect([counted(0, 'error'), counted(1, 'error'), counted(2, 'error')]).toEqual([
      '0 errors',
      '1 error',
      '2 errors',
    ]);
  });
});

describe('the sarif format', () => {
  test('prints findings and their summary as in the snapshot', () => {
    expect(written('sarif', TEXTS)).toMatchSnapshot();
  });

  test('prints a run without findings as in the snapshot', () => {
    expect(written('sarif', VALID)).toMatchSnapshot();
  });

  test('gives every result a listed rule, a relative URI and a line', () => {
    const {
      runs: [
        {
          tool: { driver },
          results,
        },
      ],
    } = JSON.parse(written('sarif', BROKEN));
    for (const result of results) {
      expect(driver.rules[result.ruleIndex].id).toBe(result.ruleId);
      const { artifactLocation, region } = result.locations[0].physicalLocation;
      expect(artifactLocation.uri).toMatch(/^(deploy\/x\.yaml|b,1\.yaml)$/);
      expect(region.startLine).toBeGreaterThanOrEqual(1);
    }
  });

  test('keeps the fingerprint of a finding when lines move', () => {
    const prints = (text: string) =>
      JSON.parse(written('sarif', { 'x.yaml': text })).runs[0].results.map(
        ({ partialFingerprints }: any) => partialFingerprints['field/v1'],
      );
    expect(prints(`# a\n# b\n${BROKEN['./deploy/x.yaml']}`)).toEqual(prints(BROKEN['./deploy/x.yaml']));
  });

  test('gives a finding about the settings the location "arguments"', () => {
    const { results } = JSON.parse(written('sarif', VALID, false, UNKNOWN_VERSION)).runs[0];
    expect(results).toMatchObject([
      {
        ruleId: 'input-version',
        level: 'note',
        locations: [{ physicalLocation: { artifactLocation: { uri: 'arguments' } } }],
      },
    ]);
  });

  test('ends a result where its key or value ends, and includes the line hash that GitHub uses to track it', () => {
    const { results } = JSON.parse(written('sarif', { 'x.yaml': 'kind: A\nx: {a: 1, "a": 2}\n' })).runs[0];
    expect(results[0].locations[0].physicalLocation.region).toEqual({
      startLine: 2,
      startColumn: 11,
      endLine: 2,
      endColumn: 14,
    });
    expect(results[0].partialFingerprints.primaryLocationLineHash).toMatch(/^[0-9a-f]+:1$/);
  });

  test("uses the Why section of a rule's page as its description, and the whole page as its help", () => {
    const page = (id: string) => `## Why\n\nWhat ${id}\nbreaks.\n\n## Correct\n\nx`;
    const [rule] = JSON.parse(written('sarif', BROKEN, false, {}, page)).runs[0].tool.driver.rules;
    expect(rule).toMatchObject({
      fullDescription: { text: `What ${rule.id} breaks.` },
      help: { markdown: `${page(rule.id)}\n\nMore: ${rule.helpUri}` },
    });
  });

  test('keeps the 5,000 most severe results, which is the limit of code scanning, and says what was left out', () => {
    const many = `${BROKEN['./deploy/x.yaml']}---\nkind: A\n${'x: 1\n'.repeat(5100)}`;
    const [{ results, invocations }] = JSON.parse(written('sarif', { 'x.yaml': many })).runs;
    expect([results.length, results[0].level, invocations[0].toolExecutionNotifications[0].message.text]).toEqual([
      5000,
      'error',
      expect.stringMatching(
        /^code scanning only shows 5000 results of a run, so these are the most severe of 510\d; left out: 10\d warnings, \d infos?$/,
      ),
    ]);
    expect(leftOut([])).toBeUndefined();
  });

  test('marks results as new if there is a baseline, and omits the findings in the baseline', () => {
    const states = (text: string) => JSON.parse(text).runs[0].results.map(({ baselineState }: any) => baselineState);
    expect([states(writtenWith('sarif', 0)), states(written('sarif', TEXTS))]).toEqual([
      ['new', 'new', 'new'],
      [undefined, undefined, undefined],
    ]);
  });
});

describe('the length of the YAML key or value at the start of a text', () => {
  test.each([
    ['None', 4],
    ['None # no address', 4],
    ['"a, b" }', 6],
    ["'it''s' }", 7],
    ['a b, c: 1}', 3],
    ['None }', 4],
    ['spec:', 4],
    ['[a, b]', 6],
    ['', 0],
  ])('for the text "%s" is %i characters', (rest, length) => {
    expect(scalarLength(rest)).toBe(length);
  });
});

describe('the text format', () => {
  test('prints findings and their summary as in the snapshot', () => {
    expect(written('text', TEXTS)).toMatchSnapshot();
  });

  test('prints a run without findings as in the snapshot', () => {
    expect(written('text', VALID)).toMatchSnapshot();
  });

  test('prints the position, severity, rule, object and problem on one line, followed by the source, a caret, the consequence and the fix', () => {
    const lines = written('text', BROKEN).split('\n');
    const at = lines.findIndex((text) => text.includes('governing-service-headless'));
    expect(lines[at]).toBe(
      './deploy/x.yaml:8:14 error governing-service-headless Service prod/db: clusterIP is "10.0.0.7", so "db" is not headless',
    );
    expect(lines.slice(at + 1, at + 3)).toEqual(['    clusterIP: 10.0.0.7', '               ^']);
    expect(lines[at + 3]).toMatch(/^  its name resolves to one virtual IP /);
    expect(lines[at + 4]).toMatch(/^  fix: set clusterIP: None, /);
    expect(lines[at + 5]).toBe('');
  });

  test("prints the problem below the source line on a terminal, and wraps it at the terminal's width", () => {
    const lines = written('text', BROKEN, false, {}, undefined, 60).split('\n');
    const at = lines.findIndex((text) => text.includes('governing-service-headless'));
    expect(lines.slice(at, at + 6)).toEqual([
      './deploy/x.yaml:8:14 error governing-service-headless Service prod/db',
      '    clusterIP: 10.0.0.7',
      '               ^',
      '  clusterIP is "10.0.0.7", so "db" is not headless',
      '  its name resolves to one virtual IP instead of the pod',
      '    IPs, and whether per-pod DNS names resolve depends on',
    ]);
  });

  test('treats a very narrow terminal as 40 columns wide', () => {
    expect(written('text', BROKEN, false, {}, undefined, 3)).toBe(written('text', BROKEN, false, {}, undefined, 40));
  });

  const gadgets = (count: number, key = () => 'a') =>
    Object.fromEntries(
      Array.from({ length: count }, (_, i) => [
        `${i}.yaml`,
        `kind: Gadget\nmetadata: {name: g${i}}\n${key()}: 1\n${key()}: 2\n`,
      ]),
    );
  const PLACE = /^(\d+)\.yaml:4:1 warning yaml-duplicate-key Gadget g\1(?:: (.*))?$/;

  test('prints identical findings in full once, and then one line for each further position', () => {
    const lines = written('text', gadgets(30)).split('\n');
    expect(lines.filter((line) => line.startsWith('  fix: '))).toEqual(['  fix: remove one of the two']);
    expect(lines).toContain('  also at 29 more places:');
    expect(lines.flatMap((line) => PLACE.exec(line)?.[2] ?? [])).toEqual(
      Array.from({ length: 30 }, () => 'the key "a" appears twice in one mapping'),
    );
  });

  test('groups findings whose messages differ only in the name of their own object', () => {
    const sets = ['a', 'b']
      .map((name) =>
        manifest()
          .split('---\n')[1]
          .replace(/\bdb\b/g, name),
      )
      .join('---\n');
    const lines = written('text', { 'x.yaml': sets }, false, {}, undefined, undefined, true).split('\n');
    expect(lines.filter((line) => line.includes('add a headless Service'))).toEqual([
      expect.stringContaining('Service "a" to the manifests'),
    ]);
    expect(lines.filter((line) => line.includes('Service "b" is not in the manifests')).length).toBe(1);
  });

  test('prints a finding about a Service once even if its StatefulSet appears twice', () => {
    const [service, set] = manifest({ 'selector: {app: db}': 'selector: {app: other}' }).split('---\n');
    const lines = written('text', { 'service.yaml': service, 'a.yaml': set, 'b.yaml': set }).split('\n');
    expect(lines.filter((line) => line.startsWith('service.yaml:'))).toEqual([
      expect.stringContaining('warning service-selector-matches-template Service prod/db: '),
    ]);
  });

  test('shortens a long list of positions on a terminal, says how many are left, and shows how each message differs', () => {
    let made = 0;
    const lines = written(
      'text',
      gadgets(30, () => (made++ < 40 ? 'a' : 'b')),
      false,
      {},
      undefined,
      100,
    ).split('\n');
    const places = lines.filter((line) => PLACE.test(line));
    expect(places.length).toBe(9);
    expect(places[8]).toBe('8.yaml:4:1 warning yaml-duplicate-key Gadget g8');
    expect(lines).toContain('  … and at 21 more; --format json lists all of them');
    const ten = written('text', gadgets(10), false, {}, undefined, 100);
    expect(ten.split('\n').filter((line) => PLACE.test(line)).length).toBe(10);
    made = 0;
    expect(
      written(
        'text',
        gadgets(2, () => (made++ < 2 ? 'a' : 'b')),
        false,
        {},
        undefined,
        100,
      ),
    ).toContain('\n1.yaml:4:1 warning yaml-duplicate-key Gadget g1: key "b"\n');
  });

  test('shows the corrected line if the fix changes a single line', () => {
    const lines = written('text', { 'x.yaml': manifest({ 'clusterIP: None': 'clusterIP: none # no address' }) }).split(
      '\n',
    );
    const fix = lines.indexOf('  fix: write clusterIP: None with a capital N');
    expect(lines[fix + 1]).toBe('+   clusterIP: None # no address');
  });

  test('prints the same text with and without colors', () => {
    // eslint-disable-next-line no-control-regex
    expect(written('text', BROKEN, true).replace(/\u001b\[[0-9]+m/g, '')).toBe(written('text', BROKEN));
    expect(written('text', BROKEN, true)).toContain('\u001b[31merror\u001b[39m');
  });

  test('keeps the tabs of the source line, so that the caret is under the right column', () => {
    expect(written('text', { 'x.yaml': '{\n\t"kind": "A", "kind": "B"}\n' })).toContain(
      '  \t"kind": "A", "kind": "B"}\n  \t             ^',
    );
  });

  test.each([
    ['日本語', 6],
    ['ひらカナ한글', 12],
    ['，（）', 6],
    ['𠮷😀', 4],
    ['ｶﾅ', 2],
    ['é', 1],
    ['e\u0301', 1],
    ['ж→', 2],
  ])('accounts for the display width of the characters in %s when it places the caret', (letters, columns) => {
    const [, source, caret] = written('text', { 'x.yaml': `{kind: A, x: "${letters}", y: 1, y: 2}\n` }).split('\n');
    expect(source).toBe(`  {kind: A, x: "${letters}", y: 1, y: 2}`);
    expect(caret).toBe(`${' '.repeat('  {kind: A, x: "", y: 1, '.length + columns)}^`);
  });

  test('shows only the part of a very long line around the column', () => {
    const shown = written('text', {
      'x.yaml': `{kind: A, x: "${'a'.repeat(500)}", y: 1, y: 2, z: "${'b'.repeat(500)}"}\n`,
    }).split('\n');
    expect(shown[1].length).toBeLessThanOrEqual(142);
    expect(shown[1][shown[2].indexOf('^')]).toBe('y');
  });

  test('shortens a line that the terminal would wrap, so that the caret is under the right column', () => {
    const text = `{kind: A, x: "${'a'.repeat(100)}", y: 1, y: 2}\n`;
    const shown = written('text', { 'x.yaml': text }, false, {}, undefined, 60).split('\n');
    expect(shown[1].length).toBeLessThanOrEqual(60);
    expect(shown[1][shown[2].indexOf('^')]).toBe('y');
    expect(written('text', { 'x.yaml': text }).split('\n')[1]).toBe(`  ${text.trimEnd()}`);
  });

  test('does not pass control characters from a manifest to the terminal', () => {
    // eslint-disable-next-line no-control-regex
    expect(written('text', { 'x.yaml': 'kind: "\\e[31mA"\nx: 1\nx: 2\n' })).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/);
  });

  test('prints the name of the setting instead of a file for a finding about the settings', () => {
    expect(written('text', VALID, false, UNKNOWN_VERSION)).toMatch(
      /^kubernetesVersion info input-version: Kubernetes 1\.40 is newer /,
    );
  });

  test('says in the summary line how many findings are in the baseline', () => {
    const counts = (baseline: number) => writtenWith('text', baseline).split('\n').at(-3);
    expect([0, 1, 2].map(counts)).toEqual(
      ['', '; 1 more finding in the baseline', '; 2 more findings in the baseline'].map(
        (more) =>
          `2 errors, 1 warning, 0 infos: 0 StatefulSets among 1 object in 2 files${more}; some of the input could not be read`,
      ),
    );
  });
});
