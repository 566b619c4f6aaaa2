import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import * as fc from 'fast-check';
import { PLANTED, allReports, apiOutput, checkReports, diffReports, objectsIn, planted, yamlOf } from './planting';
import { pagesIn, readBlocks } from '../../../e2e/linter/oracle/manifests/page-blocks';
import { ManifestChecker, ManifestDiff } from '../../../src';
import { DEFAULT_SETTINGS, type Settings } from '../../../src/check/engine';
import { foreignRules } from '../../../src/check/engine/custom-rules/foreign-rules';
import { withoutValues } from '../../../src/diff/reports/without-values';
import type { ManifestRule } from '../../../src/rules/manifest-rule';
import { ran } from '../../cli/terminal';
import { sample, sampleSize, sampledTest } from '../../sample';

const ROOT = join(__dirname, '../../..');
const MANIFESTS = readFileSync(join(ROOT, 'test/fixtures/values-everywhere.yaml'), 'utf8');
const OBJECTS = objectsIn(MANIFESTS);

const word = fc.stringMatching(/^(?:[qxzj]{4,9}|[QXZJ]{4,9}|Q[qxzj]{3,6}2001)$/);
const secret = fc.oneof(
  word,
  fc
    .tuple(word, fc.constantFrom(' ', '-', '.', '/', ': ', '; ', '"', '\n', '=', '\u00a0'), word)
    .map((a) => a.join('')),
);
/** Most ways keep a part of the value, so that rules and hazards still recognize it, and quote it. */
const way = secret.chain((text) =>
  fc.constantFrom<(value: string) => unknown>(
    () => text,
    (value) => value + text,
    (value) => text + value,
    (value) => `${value} ${text}`,
    (value) => `${value}/${text}`,
    (value) => value.replace(/[a-z]+/, text),
    (value) => value.replace(/$/gm, text),
    () => 735190,
    () => ({ [text]: null }),
  ),
);
const unchanged = fc.constant((value: string): unknown => value);
const everywhere = fc.array(way, { minLength: 1, maxLength: 5 });
const hereAndThere = fc
  .tuple(way, fc.array(unchanged, { minLength: 2, maxLength: 9 }), fc.nat(9))
  .map(([one, rest, at]) => {
    return [...rest.slice(0, at), one, ...rest.slice(at)];
  });
const ways = fc.oneof(everywhere, hereAndThere, hereAndThere);

/** Changes that cause hazards and manual steps. */
const CHANGES: Array<(text: string) => string> = [
  (text) => text,
  (text) => text.replace('postgres:17.1', 'postgres:18.0'),
  (text) => text.replace('replicas: 3', 'replicas: 2'),
  (text) => text.replace('serviceName: db', 'serviceName: other'),
  (text) => text.replace(/(kind: StatefulSet\s+metadata:\s+name: db)/, '$1-new'),
  (text) => text.replace('enabled: true', 'enabled: false'),
  (text) => text.slice(0, text.indexOf('apiVersion: helm')),
];

describe('with hideValues', () => {
  test('no report of check or diff prints any part of a field value that is not a name', async () => {
    await fc.assert(
      fc.property(ways, ways, fc.constantFrom(...CHANGES), (inOld, inNew, change) => {
        const [old, next] = [yamlOf(planted(OBJECTS, inOld)), change(yamlOf(planted(OBJECTS, inNew)))];
        expect(PLANTED.exec(allReports(old, next))?.[0]).toBeUndefined();
      }),
      { numRuns: sampleSize(25), endOnFailure: true },
    );
  });

  test('no report of check prints a field value from the incorrect example in the documentation of any rule', async () => {
    const folder = join(ROOT, 'docs/rules');
    const examples = pagesIn(folder, () => true).map((id) => readBlocks(folder, id)[0].yaml);
    expect(examples.length).toBeGreaterThan(100);
    const samples = await fc.sample(ways, { numRuns: examples.length });
    const leaks = sample([...examples.entries()], 10).flatMap(([i, example]) => {
      const reports = checkReports(yamlOf(planted(objectsIn(example), samples[i])));
      return PLANTED.exec(Object.values(reports).join('\n'))?.[0] ?? [];
    });
    expect(leaks).toEqual([]);
  });

  test('no report prints a value from a line that is invalid YAML, or that YAML reads in an unintended way', async () => {
    const lines = MANIFESTS.split('\n');
    const stray = fc.constantFrom(
      ...['§', '- §', '*§', '&§ §', '!§ §', '!!int §', '"§', "'§'§'", '"§\\q"', '{§', '{§}', '[§]', '|§', '@§', '%§'],
      ...['§ §: §', '§:§', 'a: §: §', '{{ § }}', '${§}', '\t§', '§\u200b', '§\ufffd', '# §', '--- §', '... §'],
    );
    const place = fc.tuple(fc.nat(lines.length - 1), fc.nat(18), fc.boolean());
    await fc.assert(
      fc.property(stray, word, place, (pattern, text, [at, indent, isValue]) => {
        const written = pattern.replaceAll('§', text);
        // A bare word in the place of a name is a name.
        const isName = /(?:name|namespace|kind|apiVersion|image|key|port|Name):/.test(lines[at]);
        const line = isValue && !isName ? lines[at].replace(/: .*/, () => `: ${written}`) : lines[at];
        const added = isValue ? [] : [' '.repeat(indent) + written];
        const next = [...lines.slice(0, at), line, ...added, ...lines.slice(at + 1)].join('\n');
        expect(PLANTED.exec(allReports(MANIFESTS, next))?.[0]).toBeUndefined();
      }),
      { numRuns: sampleSize(60), endOnFailure: true },
    );
  });

  test('neither the results of the API nor the message of a failed assertion contain any part of a field value', async () => {
    await fc.assert(
      fc.property(ways, fc.constantFrom(...CHANGES), fc.constantFrom('', 'a: *qxzj'), (inNew, change, end) => {
        const next = change(yamlOf(planted(OBJECTS, inNew))) + end;
        expect(PLANTED.exec(apiOutput(MANIFESTS, next))?.[0]).toBeUndefined();
      }),
      { numRuns: sampleSize(6), endOnFailure: true },
    );
  });

  sampledTest.each([
    ['the command of a probe', '[pg_isready, -U, app]', '[qxzj, -U, app]'],
    ['a changed line of a Corefile', 'forward . 10.0.0.1', 'forward . qxzj'],
    ['the zone of a Corefile', 'example.com:53', 'qxzj.com:53'],
  ])('no report prints %s, although it is printed without the option', (_, from, to) => {
    const other = MANIFESTS.replace(from, to);
    expect(allReports(MANIFESTS, other, false)).toMatch(PLANTED);
    expect(PLANTED.exec(allReports(MANIFESTS, other) + allReports(other, MANIFESTS))?.[0]).toBeUndefined();
  });

  test('check and diff do print a value from a peer list if the option is set to false', () => {
    const next = MANIFESTS.replace('db-5.db', 'db-5.db,qxzj');
    expect(checkReports(next, false).text).toMatch(PLANTED);
    expect(diffReports(MANIFESTS, next, false).text).toMatch(PLANTED);
  });
});

describe('with hideValues, text from code that is unaware of the option is filtered', () => {
  const text = MANIFESTS.replace('value: app', 'value: qxzj');
  const withRule = (set: ManifestRule['set']): Settings => {
    const rule = { id: 'acme/user', severity: 'error', title: 'the user is not shared', source: 'our policy', set };
    return { ...DEFAULT_SETTINGS, rules: foreignRules(['acme.js'], () => ({ exported: [rule] })).rules };
  };
  const userOf = (object: any): string => object.spec.template.spec.containers[0].env[2].value;

  test('a field value in the message, fix or path of a custom rule is not printed', () => {
    const settings = withRule(({ object }, report) => {
      const user = userOf(object);
      report({ object, path: ['spec', user], message: `the user is ${user.toUpperCase()}`, fix: `remove ${user}` });
    });
    const reports = checkReports(text, true, settings);
    expect(Object.values(reports).join('\n')).not.toMatch(PLANTED);
    expect(reports.text).toContain(
      'error acme/user StatefulSet prod/db: spec.[hidden] breaks the rule that the user is not shared\n',
    );
  });

  test('a field value in an exception that a custom rule throws is not printed', () => {
    const settings = withRule(({ object }) => {
      throw new Error(userOf(object));
    });
    expect(() => checkReports(text, true, settings)).toThrow(
      /^acme\.js: acme\/user: it fails, and the reason may quote a value; to see it, run the command with --no-hide-values/,
    );
  });

  test('a value is removed from a diff result even if it is in an unknown hazard, an unknown property, a note or a manual step', () => {
    const about = { kind: 'StatefulSet', namespace: '', name: 'db', path: 'spec', from: 'qxzj', to: null };
    const change = { ...about, ruleId: 'diff-new', severity: 'error', effect: 'hazard', message: 'qxzj is lost' };
    const steps = [{ what: 'log in', command: 'psql qxzj', check: 'true', prints: '' }];
    const compared: any = {
      changes: [{ ...change, procedure: ['psql qxzj'], more: { list: ['qxzj'] } }],
      notices: ['qxzj'],
      procedures: [{ namespace: '', name: 'db', ruleIds: [], before: [], steps, back: [] }],
      ...{ forecasts: [], notJudged: [], sets: 1, entries: () => [], more: 'qxzj' },
    };
    const result = withoutValues(compared, undefined, new Set(['StatefulSet', 'db']));
    expect(JSON.stringify(result)).not.toMatch(PLANTED);
    expect(result.changes).toMatchObject([{ ruleId: 'diff-new', effect: 'hazard', name: 'db', from: '[hidden]' }]);
    expect(result.notices).toEqual([
      expect.stringContaining('the text of 1 note is hidden'),
      expect.stringContaining('there is a procedure with manual steps for StatefulSet db'),
    ]);
  });
});

describe('a report with hideValues', () => {
  const changed = (from: string, to: string) => diffReports(MANIFESTS, MANIFESTS.replace(from, to));
  const unwrapped = (text: string) => text.replace(/\s+/g, ' ');

  test('has the same findings, changes and forecasts as a report without the option, apart from their wording and values', () => {
    const next = CHANGES[2](MANIFESTS.replace('data/pgdata', 'data/other'));
    const verdicts = (hideValues: boolean) => {
      const { changes, forecasts } = new ManifestDiff({ hideValues }).compareYaml(MANIFESTS, next);
      return [
        new ManifestChecker({ hideValues }).checkYaml(next).map(({ message, fix, ...rest }) => rest),
        changes.map(({ message, from, to, procedure, ...rest }) => rest),
        forecasts,
      ];
    };
    expect(verdicts(true)).toEqual(verdicts(false));
  });

  test('shows a message unchanged if it quotes only names and numeric fields', () => {
    expect(checkReports(MANIFESTS).text).toContain(
      'warning spread-present StatefulSet prod/db: neither topologySpreadConstraints nor a pod anti-affinity spreads the 3 pods',
    );
    expect(unwrapped(changed('postgres:17.1', 'postgres:18.0').text)).toContain(
      'Postgres 18.0 cannot open data written by 17.1',
    );
  });

  test('replaces a value that a message quotes with [hidden], and keeps the rest of the message', () => {
    expect(checkReports(MANIFESTS.replace('[ReadWriteOnce]', '[qxzj]')).text).toContain(
      '"[hidden]" is not an access mode',
    );
  });

  test('replaces a message whose wording depends on a value with the field and a description of the rule', () => {
    expect(checkReports(MANIFESTS).text).toContain(
      'spec.template.spec.containers.db.env.PEERS.value breaks the rule that a peer name in a container',
    );
    expect(unwrapped(changed('data/pgdata', 'data/other').text)).toContain(
      'hazard container db, variable PGDATA: "[hidden]" → "[hidden]" (db.yaml:73:22) the data directory, its mount or its volume changes',
    );
  });

  test('describes in the JSON of diff which rule the new manifests break', () => {
    const { changes } = JSON.parse(
      changed('- name: POSTGRES_USER\n              value: app', '- name: POSTGRES_USER\n              value: 4711')
        .json,
    );
    expect(changes.filter(({ ruleId }: any) => ruleId === 'diff-new-error')).toMatchObject([
      {
        message: expect.stringMatching(
          /^the new manifests break the rule that environment variable values, .* are strings;/,
        ),
      },
    ]);
  });

  test.each([
    ['a:\n\tb: qxzj\n', 'this is not valid YAML: tab characters must not be used in indentation'],
    ['a: qxzj: qxzj\n', 'this is not valid YAML: bad indentation of a mapping entry'],
    ['a: !qxzj!qxzj b\n', 'this is not valid YAML: undeclared tag handle'],
    ['a: !<qxzj{}> b\n', 'this is not valid YAML: tag name cannot contain such characters'],
    ['%TAG !qxzj! a\n%TAG !qxzj! b\n', 'this is not valid YAML: there is a previously declared suffix'],
    ['a: *qxzj\n', 'this alias refers to an anchor that is not defined before it'],
    ['a: !!int qxzj\n', 'the value is not of the type that its tag names'],
    ['a: qxzj\u0007\n', 'there is a control character here, which is not allowed in YAML'],
    ['a: b\n--- qxzj\n', 'this is a document separator with more text after it'],
    ['```qxzj\na: b\n```\n', 'a Markdown code fence is not valid YAML'],
  ])('gives the cause of the YAML error in %j without quoting it', (text, cause) => {
    const [{ message }] = JSON.parse(checkReports(text).json).findings;
    expect(message).toBe(`${cause}; kubectl rejects the whole file`);
    expect(allReports(MANIFESTS, text)).not.toMatch(PLANTED);
  });

  test.each([
    ['an unknown plugin', '.:53 {\n  kubernetes cluster.local\n  forwardqxzj . 10.0.0.1\n}\n', 'line 3, column 3: '],
    [
      'a wrong option of cache',
      '.:53 {\n  kubernetes cluster.local\n  cache {\n    qxzj 1\n  }\n}\n',
      'line 4, column 5: ',
    ],
  ])('gives the line inside a Corefile with %s', (_, Corefile, place) => {
    const metadata = { name: 'coredns', namespace: 'kube-system' };
    const { text } = checkReports(yamlOf([{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { Corefile } }]));
    expect(text).toContain(`${place}data.Corefile breaks the rule`);
    expect(text).not.toMatch(PLANTED);
  });

  test.each([
    ['postgresql', 'the chart postgresql no longer keeps the data of Postgres on a PVC, so new pods start empty'],
    ['qxzj-postgresql', 'a database is no longer deployed, or no longer keeps its data on a PVC'],
  ])('says what persistence.enabled: false does in the chart %s', (chart, sentence) => {
    const release = (enabled: boolean) => {
      const spec = { chart: { spec: { chart } }, values: { primary: { persistence: { enabled } } } };
      return yamlOf([{ apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata: { name: 'db' }, spec }]);
    };
    const { text, json } = diffReports(release(true), release(false));
    expect(unwrapped(text)).toContain(sentence);
    expect(json).toContain(sentence);
    expect(text + json).not.toMatch(PLANTED);
  });

  test('says where a file in a ConfigMap changes, and by how many lines', () => {
    expect(unwrapped(changed('exec postgres', 'cd /\n    exec env postgres').text)).toMatch(
      /ConfigMap settings, key start.sh \(run by the command of container db\): \[hidden\] \(1 line removed, 2 lines added\) \(db.yaml:40:5\)/,
    );
  });

  test('shows the manual steps for a change in full if they quote only names', () => {
    const stepsOf = (hideValues: boolean) =>
      JSON.parse(diffReports(MANIFESTS, CHANGES[3](MANIFESTS), hideValues).json).procedures;
    expect(stepsOf(true)).toHaveLength(1);
    expect(stepsOf(true)).toEqual(stepsOf(false));
  });
});

describe('hiding values on the command line', () => {
  let folder: string;
  const file = (name: string) => join(folder, name);

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'hide-values-'));
    writeFileSync(file('old.yaml'), MANIFESTS);
    writeFileSync(file('new.yaml'), MANIFESTS.replace('db-5.db', 'db-5.db,qxzj'));
    writeFileSync(file('broken.yaml'), MANIFESTS.replace('value: app', 'value: *qxzj'));
    writeFileSync(file('on.yaml'), 'hideValues: true\n');
    writeFileSync(file('wrong.yaml'), 'hideValues: always\n');
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const output = async (line: string) => {
    const { out, err } = await ran(line.replace(/\S+\.(?:yaml|jsonl)/g, file));
    return out + err;
  };

  test.each(['check new.yaml', 'check broken.yaml', 'diff old.yaml new.yaml', 'diff old.yaml broken.yaml'])(
    '`%s` hides values with --hide-values or the setting hideValues, and --no-hide-values overrides the setting',
    async (line) => {
      expect(await output(`${line} --hide-values`)).not.toMatch(PLANTED);
      expect(await output(`${line} --config on.yaml`)).not.toMatch(PLANTED);
      expect(await output(`${line} --config on.yaml --no-hide-values`)).toMatch(PLANTED);
    },
  );

  test('a baseline that was recorded without --hide-values still applies with it', async () => {
    await output('check new.yaml --record-baseline --baseline known.jsonl');
    expect(await output('check new.yaml --baseline known.jsonl --hide-values')).toMatch(/^0 errors, 0 warnings/);
  });

  test.each([
    ['the name of a variable', MANIFESTS.replace('- name: POSTGRES_USER', '- name: PASSWORD=qxzj')],
    ['an unknown field', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata:\n  a.yaml: |\nqxzj: b\n'],
  ])(
    'a baseline does not store a value that has slipped into %s, and matches with and without the option',
    async (_, text) => {
      writeFileSync(file('slip.yaml'), text);
      await output('check slip.yaml --record-baseline --baseline open.jsonl');
      await output('check slip.yaml --record-baseline --baseline hidden.jsonl --hide-values');
      expect(readFileSync(file('open.jsonl'), 'utf8')).toMatch(PLANTED);
      expect(readFileSync(file('hidden.jsonl'), 'utf8')).not.toMatch(PLANTED);

      for (const options of ['open.jsonl --hide-values', 'hidden.jsonl --hide-values', 'hidden.jsonl']) {
        const report = await output(`check slip.yaml --baseline ${options}`);
        expect(report).toMatch(/^0 errors, 0 warnings, 0 infos/);
        expect(report).not.toContain('--prune-baseline');
      }
      await output('check slip.yaml --record-baseline --baseline open.jsonl --hide-values');
      expect(readFileSync(file('open.jsonl'), 'utf8')).not.toMatch(PLANTED);
    },
  );

  test('a hideValues that is neither true nor false is rejected, so that values are not shown by accident', async () => {
    expect(await output('check new.yaml --config wrong.yaml')).toContain('"always" is neither true nor false');
    expect(() => new ManifestChecker({ hideValues: 'yes' as any })).toThrow('is neither true nor false');
    expect(() => new ManifestDiff({ hideValues: 'yes' as any })).toThrow('is neither true nor false');
  });
});
