import { manifest } from './manifests';
import { catalogue } from '../../src/check/engine/catalogue';
import { Check } from '../../src/check/engine/check';
import { acknowledgementProblems } from '../../src/check/engine/findings/acknowledgements';
import { Baseline, KnownFinding } from '../../src/check/engine/findings/baseline';
import { stableField } from '../../src/check/engine/findings/stable-field';
import { Suppressor } from '../../src/check/engine/findings/suppressions';
import { ruleIds } from '../../src/check/engine/rule-ids';
import { ConfigError, readConfig } from '../../src/check/engine/settings/config';
import { propProblems } from '../../src/check/engine/settings/prop-problems';
import { DEFAULT_SETTINGS, Settings, severityContextOf } from '../../src/check/engine/settings/settings';
import { Finding } from '../../src/rules/finding';
import { RETIRED_IDS } from '../../src/rules/retired-ids';
import { OF_DECLARATIONS } from '../../src/rules/rule';
import { withDecidedSeverity } from '../../src/rules/runner/severity';

describe('the annotations of cdk8s-stateful', () => {
  /** The usual set, with this annotation. */
  function checked(ignore: string) {
    const check = new Check();
    check.add({
      file: 'x.yaml',
      text: manifest({
        '  labels: {app: db}\nspec:\n  serviceName': `  labels: {app: db}\n  annotations:\n    cdk8s-stateful.dev/ignore: ${ignore}\nspec:\n  serviceName`,
      }),
    });
    return check.run();
  }

  const KNOWN = new Set(['pdb-present', 'pdb-quorum']);
  const problems = (ignore: unknown) =>
    acknowledgementProblems({ metadata: { annotations: { 'cdk8s-stateful.dev/ignore': ignore } } }, KNOWN).map(
      ({ message }) => String(message),
    );

  test('acknowledgements with a rule and a reason are accepted, and so are empty lines', () => {
    expect(problems('pdb-present: one node\n\n  pdb-quorum :  a test: really\n')).toEqual([]);
  });

  test.each([
    ['pdb-present', '"pdb-present": an acknowledgement without a reason has no effect'],
    ['pdb-present:  ', '"pdb-present": an acknowledgement without a reason has no effect'],
    ['pdb-presnt: x', '"pdb-presnt": there is no rule with this id: the acknowledgement has no effect'],
    [': x', '"": there is no rule with this id: the acknowledgement has no effect'],
  ])('the malformed acknowledgement %j is reported', (line, message) => {
    expect(problems(line)).toEqual([message]);
  });

  test('each line of a multi-line ignore annotation is a separate acknowledgement', () => {
    const { findings } = checked('|-\n      pdb-present: one\n      readiness-probe-present: two');
    expect(
      findings.filter(({ ruleId }) => /^(pdb-present|readiness-probe-present|acknowledgement)$/.test(ruleId)),
    ).toEqual([]);
  });

  test.each([
    ["'pdb-present: one; readiness-probe-present: two'"],
    ['>-\n      pdb-present: one\n      readiness-probe-present: two'],
    ["'pdb-present: one, readiness-probe-present : two'"],
  ])('a second acknowledgement inside the reason of the first has no effect and gets a warning: %j', (written) => {
    const { findings } = checked(written);
    expect(
      findings
        .filter(({ ruleId }) => /^(pdb-present|readiness-probe-present|acknowledgement)$/.test(ruleId))
        .map(({ severity, ruleId, message }) => [severity, ruleId, message.slice(0, 90)]),
    ).toEqual([
      [
        'warning',
        'acknowledgement',
        '"pdb-present": the reason contains the acknowledgement of readiness-probe-present, which h',
      ],
      ['warning', 'readiness-probe-present', expect.anything()],
    ]);
  });

  test('the reason of an acknowledgement may contain colons and other rule ids', () => {
    expect(problems('pdb-present: see: https://example.org/a:b; note: pdb-quorum is another matter')).toEqual([]);
  });

  test('the members annotation must match a valid value exactly, or it gets a warning', () => {
    const annotated = (key: string, value: unknown) =>
      acknowledgementProblems({ metadata: { annotations: { [key]: value } } }, KNOWN).map(
        ({ severity, message }) => `${severity}: ${message}`,
      );
    expect(annotated('cdk8s-stateful.dev/members', 'quorum')).toEqual([]);
    for (const value of ['Quorum', 'QUORUM', ' quorum', '', 3]) {
      expect(annotated('cdk8s-stateful.dev/members', value)).toEqual([
        `warning: cdk8s-stateful.dev/members is ${JSON.stringify(value)}, which is not a valid value: the members are treated as independent`,
      ]);
    }
  });

  test('an unknown cdk8s-stateful.dev annotation gets a warning, and annotations of other domains are ignored', () => {
    const annotations = {
      'cdk8s-stateful.dev/ignores': 'pdb-present: x',
      'cdk8s-stateful.dev/bootstrap': 'together, 3',
      'cdk8s-stateful.dev/replicas': '3-5',
      'example.org/members': 'Quorum',
    };
    expect(acknowledgementProblems({ metadata: { annotations } }, KNOWN)).toEqual([
      {
        severity: 'warning',
        path: ['metadata', 'annotations', 'cdk8s-stateful.dev/ignores'],
        message: 'no rule reads the annotation cdk8s-stateful.dev/ignores',
        fix: 'write one of cdk8s-stateful.dev/ignore, cdk8s-stateful.dev/members, cdk8s-stateful.dev/bootstrap, cdk8s-stateful.dev/copies, cdk8s-stateful.dev/replicas, cdk8s-stateful.dev/images',
      },
    ]);
  });

  test('an ignore annotation that is missing or not a string is not reported as a malformed acknowledgement', () => {
    expect([problems(3), problems(undefined), acknowledgementProblems({}, KNOWN)]).toEqual([[], [], []]);
  });
});

describe('a baseline', () => {
  const known = (changes: Partial<KnownFinding> = {}): KnownFinding => ({
    file: 'deploy/db.yaml',
    rule: 'pdb-present',
    object: 'StatefulSet prod/db',
    field: 'spec.replicas',
    ...changes,
  });
  const FIELDS = ['a', 'b', 'c'].map((field) => known({ field }));
  const [A, B, C] = FIELDS;
  const read = (text: string) => Baseline.read('b.jsonl', text);

  test('is written as a version line followed by one sorted line for each finding', () => {
    const text = `${Baseline.of([known({ file: 'z.yaml' }), known(), known({ rule: 'a-rule' }), known()])}`;
    expect(text.split('\n').slice(1)).toEqual([
      '{"file":"deploy/db.yaml","rule":"a-rule","object":"StatefulSet prod/db","field":"spec.replicas"}',
      '{"file":"deploy/db.yaml","rule":"pdb-present","object":"StatefulSet prod/db","field":"spec.replicas","count":2}',
      '{"file":"z.yaml","rule":"pdb-present","object":"StatefulSet prod/db","field":"spec.replicas"}',
      '',
    ]);
    expect(JSON.parse(text.split('\n')[0]).version).toBe(1);
  });

  test('can be read in the format of the first release', () => {
    const text =
      '{"version":1,"note":"x"}\n{"file":"-","rule":"pdb-present","object":"StatefulSet db","field":"spec.replicas","count":2}\n';
    expect(read(text).compare([known({ file: '-', object: 'StatefulSet db' })]).old.size).toBe(1);
    expect(read(text).size).toBe(2);
  });

  test('is read back unchanged, even with unusual names or Windows line endings', () => {
    const odd = Baseline.of([
      known({ file: 'a "b"/ü\u2028.yaml', object: 'Service \\n', field: 'data["a: b"]' }),
      known(),
      known(),
    ]);
    expect(read(`${odd}`)).toEqual(odd);
    expect(read(`${odd}`.replace(/\n/g, '\r\n'))).toEqual(odd);
  });

  test('contains the findings of both branches after their files are concatenated in a merge', () => {
    const [ours, theirs] = [Baseline.of([A, B, B]), Baseline.of([B, C])];
    expect(read(`${ours}${theirs}`).size).toBe(4);
    expect(`${read(`${ours}${theirs}`)}`).toBe(`${Baseline.of([A, B, B, C])}`);
  });

  test('recognizes recorded findings in any order', () => {
    const { old, gone } = Baseline.of([A, B]).compare([C, B, A]);
    expect([...old]).toEqual([B, A]);
    expect(gone.size).toBe(0);
  });

  test('still recognizes a recorded finding whose field path has changed, but not one whose object, rule or file has changed', () => {
    expect([...Baseline.of([A, B]).compare([C, A]).old]).toEqual([A, C]);
    expect([
      ...Baseline.of([A]).compare([
        { ...C, object: 'StatefulSet prod/other' },
        { ...C, rule: 'other' },
        { ...C, file: 'other' },
      ]).old,
    ]).toEqual([]);
  });

  test('accepts only as many identical findings as were recorded', () => {
    const same = [known(), known(), known()];
    expect(Baseline.of(same.slice(1)).compare(same).old.size).toBe(2);
    expect(Baseline.of(same).compare(same.slice(1)).gone.size).toBe(1);
  });

  test('can drop the findings that were fixed and keep the rest', () => {
    const baseline = Baseline.of([A, B, B]);
    expect(baseline.without(baseline.compare([B]).gone)).toEqual(Baseline.of([B]));
  });

  test.each([
    ['', 'b.jsonl:1:1 the file is empty; delete the file and run --record-baseline again'],
    ['kind: Service\n', 'b.jsonl:1:1 this line is not a JSON object; delete the file and run --record-baseline again'],
    [
      '{"findings":[]}\n',
      'b.jsonl:1:1 this file is not a baseline, because it does not begin with a version; pass a different file, or delete the file and run --record-baseline again',
    ],
    [
      '{"version":2}\n',
      'b.jsonl:1:1 a later release of cdk8s-stateful wrote this baseline, and this release only reads format version 1; install the later release',
    ],
    [
      `${Baseline.of([A])}<<<<<<< HEAD\n`,
      'b.jsonl:3:1 this is a merge conflict marker; keep the lines of both sides, and delete this line',
    ],
    [
      `${Baseline.of([])}{"file":"a","rule":1}\n`,
      'b.jsonl:2:1 expected a finding with the strings file, rule, object, field; delete the file and run --record-baseline again',
    ],
  ])('is rejected if its content is %j', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });

  test('identifies list items in a field path by name, or by index if they have no name', () => {
    const object = {
      spec: { containers: [{ name: 'a' }, { name: 'my-db', args: ['x'] }], claims: [{ metadata: { name: 'data' } }] },
    };
    expect(stableField(object, ['spec', 'containers', 1, 'args', 0])).toBe('spec.containers["my-db"].args[0]');
    expect(stableField(object, ['spec', 'claims', 0, 'spec'])).toBe('spec.claims.data.spec');
    expect(stableField(object, ['spec', 'gone', 2, 'x'])).toBe('spec.gone[2].x');
  });
});

describe('the settings file', () => {
  const FILE = '.cdk8s-stateful.yaml';
  const BROKEN = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' });

  function check(config: string, text = BROKEN, file = 'deploy/x.yaml') {
    const run = new Check(readConfig(FILE, config));
    run.add({ file, text });
    return run
      .run()
      .findings.filter(({ severity }) => severity === 'error')
      .map(({ file: of, line, column, ruleId }) => `${of}:${line}:${column} ${ruleId}`);
  }

  const HEADLESS = 'deploy/x.yaml:8:14 governing-service-headless';

  test('every supported setting is read', () => {
    const settings = readConfig(
      FILE,
      `kubernetesVersion: '1.31'
clusterDomain: corp.example
closedWorld: true
disable: [pdb-present]
severities: {replicas-zero: error}
suppressions:
  - {rule: pdb-present, reason: a test, kind: StatefulSet, namespace: prod, name: db, file: deploy/**}
images:
  acme/app: {user: app}
`,
    );
    expect({
      ...settings,
      disabled: [...settings.disabled],
      severities: [...settings.severities],
      images: [...settings.images.entries],
    }).toEqual({
      images: [['acme/app', { user: 'app' }]],
      target: { minor: 31, clusterDomain: 'corp.example', closedWorld: true },
      disabled: [['pdb-present', { path: 'disable[0]', file: FILE, line: 4, column: 11 }]],
      severities: [['replicas-zero', 'error']],
      suppressions: [
        {
          rule: 'pdb-present',
          reason: 'a test',
          kind: 'StatefulSet',
          namespace: 'prod',
          name: 'db',
          file: 'deploy/**',
          at: { path: 'suppressions[0]', file: FILE, line: 7, column: 5 },
        },
      ],
      findings: [],
    });
  });

  test('an empty file leaves the findings unchanged', () => {
    expect(check('# nothing yet\n')).toEqual([HEADLESS]);
  });

  test.each([
    ['kind: Service', []],
    ['name: db', []],
    ['namespace: prod', []],
    ['file: deploy/**', []],
    ["file: '*.yaml'", []],
    ['kind: StatefulSet', [HEADLESS]],
    ['name: other', [HEADLESS]],
    ['file: other/**', [HEADLESS]],
  ])('if the suppression of a finding about a Service is limited to %s, check reports %j', (narrowing, left) => {
    expect(
      check(`suppressions:\n- rule: governing-service-headless\n  reason: a proxy in front\n  ${narrowing}\n`),
    ).toEqual(left);
  });

  test('an entry in severities overrides the severity of a rule', () => {
    expect(check('severities: {governing-service-headless: warning}')).toEqual([]);
  });

  test('a suppression without a reason is an error, and suppresses nothing', () => {
    expect(
      check('suppressions:\n- rule: governing-service-headless\n- rule: governing-service-headless\n  reason: " "\n'),
    ).toEqual([`${FILE}:2:3 acknowledgement`, `${FILE}:4:11 acknowledgement`, HEADLESS]);
  });

  test('an unknown rule is an error in disable, in severities and in suppressions', () => {
    expect(
      check('disable: [gone]\nseverities: {away: error}\nsuppressions: [{rule: lost, reason: x}]\n', manifest()),
    ).toEqual([`${FILE}:1:11 acknowledgement`, `${FILE}:2:20 acknowledgement`, `${FILE}:3:23 acknowledgement`]);
  });

  test('suppressing a finding for which the API server rejects the object is an error, and the finding stays', () => {
    const text = manifest({ 'kind: StatefulSet\nmetadata:\n  name: db': 'kind: StatefulSet\nmetadata:\n  name: DB' });
    expect(check('suppressions: [{rule: sts-name-dns-label, reason: x}]', text)).toEqual([
      `${FILE}:1:16 acknowledgement`,
      expect.stringContaining('sts-name-dns-label'),
    ]);
  });

  test('disabling a rule that the API server enforces is an error, and the finding stays', () => {
    const text = manifest({ 'kind: StatefulSet\nmetadata:\n  name: db': 'kind: StatefulSet\nmetadata:\n  name: DB' });
    expect(check('disable: [pdb-present, sts-name-dns-label]', text)).toEqual([
      `${FILE}:1:24 acknowledgement`,
      expect.stringContaining('sts-name-dns-label'),
    ]);
  });

  test('a suppression that matches no finding gets an info, but two that match the same finding do not', () => {
    const run = new Check(
      readConfig(
        FILE,
        'suppressions:\n- {rule: governing-service-headless, reason: x}\n- {rule: governing-service-headless, reason: x, name: db}\n- {rule: governing-service-headless, reason: x, name: dv}\n',
      ),
    );
    run.add({ file: 'x.yaml', text: BROKEN });
    const about = run.run().findings.filter(({ ruleId }) => ruleId === 'acknowledgement');
    expect(about.map(({ severity, line, message }) => [severity, line, message])).toEqual([
      ['info', 4, 'no finding of governing-service-headless matches this suppression, so it has no effect'],
    ]);
  });

  test('a lower severity does not apply to a finding for which the API server rejects the object', () => {
    const text = manifest({ 'kind: StatefulSet\nmetadata:\n  name: db': 'kind: StatefulSet\nmetadata:\n  name: DB' });
    expect(check('severities: {sts-name-dns-label: info}', text)).toEqual([
      expect.stringContaining('sts-name-dns-label'),
    ]);
  });

  test.each([
    'kubernetesVersion: 1.30',
    '\uFEFF# ü\r\nkubernetesVersion:   1.30 # prod\r\n',
    '{ "kubernetesVersion": 1.30 }',
  ])('the version in %j is read as 1.30, and not as the number 1.3', (config) => {
    expect(readConfig(FILE, config).target.minor).toBe(30);
  });

  test('the version 1.3 is rejected, and the error for the severity "off" suggests disable', () => {
    expect(() => readConfig(FILE, 'kubernetesVersion: 1.3')).toThrow('"1.3" is not a Kubernetes version');
    expect(() => readConfig(FILE, 'severities: { pdb-present: off }')).toThrow('or list the rule under disable');
  });

  test('all invalid settings are reported at once, with their positions', () => {
    const config =
      'kubernetesVersion: 1.20\nclosedworld: true\nclosedWorld: 1\ndisable: pdb-present\nseverities: {replicas-zero: fatal}\nsuppressions:\n- reason: x\n- {rule: pdb-present, reason: x, path: y}\n';
    expect(() => readConfig(FILE, config)).toThrow(ConfigError);
    expect(() => readConfig(FILE, config)).toThrow(
      new ConfigError(
        [
          `${FILE}:2:14 closedworld: there is no setting "closedworld", for example closedWorld; write one of kubernetesVersion, clusterDomain, closedWorld, platform, disable, severities, suppressions, rules, images, acceptedHazards, appliedBy, recreatesJobs, hideValues, allowUnbuilt`,
          `${FILE}:1:20 kubernetesVersion: "1.20" is not a Kubernetes version of 1.27 or later; write a version such as '1.31'`,
          `${FILE}:3:14 closedWorld: 1 is neither true nor false; write true or false`,
          `${FILE}:4:10 disable: expected a list of rule ids; write one id per line, each after a dash`,
          `${FILE}:5:29 severities["replicas-zero"]: "fatal" is not a severity; write one of error, warning, info`,
          `${FILE}:7:3 suppressions[0]: this suppression names no rule; write "rule: <id>" with the id that the finding shows`,
          `${FILE}:8:40 suppressions[1].path: "path" is not a known filter, or its value is not a string; write rule, reason, and any of kind, namespace, name, file`,
        ].join('\n'),
      ),
    );
  });

  test.each([
    ['a: b: c\n', /:1:5 this is not valid YAML: bad indentation of a mapping entry$/],
    ['- a\n', /expected a mapping of settings/],
  ])('the invalid settings %j are rejected', (config, message) => {
    expect(() => readConfig(FILE, config)).toThrow(message);
  });

  test.each(['a b', 'Cluster.Local', 'a..b', '', 'cluster_local', 'https://x'])(
    'the invalid cluster domain %j is rejected',
    (domain) => {
      expect(() => readConfig(FILE, `clusterDomain: ${JSON.stringify(domain)}\n`)).toThrow(
        new ConfigError(
          `${FILE}:1:16 clusterDomain: ${JSON.stringify(domain)} is not a valid domain, so no name under it can resolve; write the cluster domain of the kubelet, for example cluster.local`,
        ),
      );
    },
  );

  test('a trailing dot is removed from the cluster domain', () => {
    expect(readConfig(FILE, 'clusterDomain: corp.example.\n').target.clusterDomain).toBe('corp.example');
  });

  test('a rule that is listed twice under disable is rejected, since another rule may have been meant', () => {
    expect(() => readConfig(FILE, 'disable:\n- pdb-present\n- quorum-size\n- pdb-present\n')).toThrow(
      new ConfigError(
        `${FILE}:4:3 disable[2]: "pdb-present" is already in the list; remove one of the two, or correct the id`,
      ),
    );
  });

  test.each(['---', '...\n---'])(
    'a second YAML document after %j is rejected, since its settings would not be read',
    (between) => {
      const first = `# ours\n---\nclosedWorld: true\n${between}\n`;
      expect(() => readConfig(FILE, `${first}disable: [pdb-present]\n`)).toThrow(
        new RegExp(
          `^${FILE}:\\d+:1 a second YAML document begins here, but only one is read; put all settings in one document, without --- between them$`,
        ),
      );
      expect(readConfig(FILE, `${first}# nothing\n`).target.closedWorld).toBe(true);
    },
  );

  test('a setting that appears twice is rejected, since only one of the two would be read', () => {
    expect(() => readConfig(FILE, 'disable: [pdb-present]\nclosedWorld: true\ndisable: [quorum-size]\n')).toThrow(
      new ConfigError(`${FILE}:3:1 "disable" appears twice, but only one is read; remove one of them`),
    );
  });
});

describe('validating the props of ManifestChecker', () => {
  test('accepts props that are omitted, empty or valid', () => {
    expect(
      [
        undefined,
        null,
        {},
        { kubernetesVersion: undefined, disable: null },
        {
          kubernetesVersion: 1.31,
          clusterDomain: 'a.b',
          closedWorld: false,
          disable: ['pdb-present', 'yaml-duplicate-key'],
        },
      ].flatMap((props) => propProblems(props)),
    ).toEqual([]);
  });

  test('reports an unknown prop, and suggests the closest one', () => {
    expect(propProblems({ disabled: [] })).toEqual([
      'there is no property "disabled", for example disable; write any of kubernetesVersion, clusterDomain, closedWorld, platform, disable, rules, images, hideValues',
    ]);
  });

  test('reports props of the wrong type, and says what to write instead', () => {
    expect(propProblems('1.31')).toEqual([
      'expected a mapping of properties, got "1.31"; write any of kubernetesVersion, clusterDomain, closedWorld, platform, disable, rules, images, hideValues, each with a value',
    ]);
    expect(propProblems({ disable: [3] })).toEqual([
      'disable [3] is not a list of rule ids; write them in a list, for example [pdb-present]',
    ]);
  });

  test('reports a rule that is disabled twice, since another rule may have been meant', () => {
    expect(propProblems({ disable: ['pdb-present', 'quorum-size', 'pdb-present'] })).toEqual([
      'disable lists pdb-present twice: remove one of the two, or correct the id',
    ]);
  });

  test('reports a value that JSON cannot represent, such as a BigInt, instead of throwing', () => {
    expect(propProblems({ closedWorld: 10n })).toEqual([
      'closedWorld 10n is neither true nor false; write true or false',
    ]);
  });
});

describe('the known rule ids', () => {
  test('include the rules about objects, about input files and about construct props', () => {
    const listed = catalogue(28)
      .map(({ id }) => id)
      .filter((id) => id !== 'acknowledgement');
    expect([...ruleIds()].sort()).toEqual([...listed, ...OF_DECLARATIONS, ...RETIRED_IDS].sort());
  });
});

describe('suppressions and severities', () => {
  const FINDING: Finding = {
    ruleId: 'a',
    severity: 'error',
    message: 'm',
    fix: 'f',
    apiVersion: 'v1',
    kind: 'Service',
    namespace: 'prod',
    name: 'db',
    path: '',
    acknowledgeable: true,
    file: './deploy/a/x.yaml',
  };
  const at = { path: 'suppressions[0]', file: 'c.yaml', line: 1, column: 1 };
  const suppressor = (settings: Partial<Settings>) => new Suppressor({ ...DEFAULT_SETTINGS, ...settings });
  const accepted = (narrowing: object, finding: Partial<Finding> = {}) =>
    suppressor({ suppressions: [{ rule: 'a', reason: 'r', at, ...narrowing }] }).hides({ ...FINDING, ...finding });

  test('a suppression hides the findings of its rule that match its kind, namespace and name', () => {
    expect([
      accepted({}),
      accepted({}, { ruleId: 'b' }),
      accepted({ kind: 'Service', namespace: 'prod', name: 'db' }),
      accepted({ name: 'other' }),
    ]).toEqual([true, false, true, false]);
  });

  test.each([
    ['deploy/**', true],
    ['**/x.yaml', true],
    ['*.yaml', true],
    ['x.yaml', true],
    ['deploy/*.yaml', false],
    ['y.yaml', false],
  ])('a suppression with the file pattern %s hides a finding in deploy/a/x.yaml: %s', (file, expected) => {
    expect(accepted({ file })).toBe(expected);
  });

  test('a suppression does not hide a finding that cannot be acknowledged, and is itself reported once as an error', () => {
    const futile = suppressor({ suppressions: [{ rule: 'a', reason: 'r', at }] });
    const rejected = { ...FINDING, acknowledgeable: false };
    expect([futile.hides(rejected), futile.hides(rejected)]).toEqual([false, false]);
    expect(futile.findings()).toEqual([
      expect.objectContaining({
        ruleId: 'acknowledgement',
        severity: 'error',
        file: 'c.yaml',
        line: 1,
        path: 'suppressions[0]',
      }),
    ]);
  });

  test('a severity from the settings applies, except to a finding that cannot be acknowledged', () => {
    const context = severityContextOf({ ...DEFAULT_SETTINGS, severities: new Map([['a', 'info']]) });
    const decided = (finding: Finding) => withDecidedSeverity({ finding }, context).finding.severity;
    expect([decided(FINDING), decided({ ...FINDING, acknowledgeable: false })]).toEqual(['info', 'error']);
  });
});
