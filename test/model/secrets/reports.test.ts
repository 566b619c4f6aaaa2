import { JsonPatch, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { ManifestAssertions, ManifestChecker, ManifestDiff, StatefulWorkload } from '../../../src';
import { Check, REPORTS } from '../../../src/check/engine';
import { CHANGE_REPORTS, Texts, compareTexts } from '../../../src/diff/pipeline';
import { Secrets } from '../../../src/model/secrets';
import { sample, sampleSize, sampledTest } from '../../sample';
import { db as workloadOfThree } from '../../support';

/** No report has three of the letters in a row that the passwords are made of, so a piece of one is found too. */
const PIECE = /.{0,80}[QXZJ]{3}.{0,40}/;
const letters = fc.stringMatching(/^[QXZJ]{3,40}$/);
const passwordWith = (...signs: string[]) =>
  fc.tuple(letters, fc.constantFrom(...signs), letters).map((parts) => parts.join(''));
const anyPassword = passwordWith(
  '',
  '-',
  '!',
  ' ',
  '"',
  "'",
  '\\',
  ': ',
  ', ',
  ' #',
  '}',
  '\n',
  '\u00a0',
  '\ufffd',
  'ä',
  '$',
  '@',
);
const oneWord = passwordWith('', '-', '!', '+', '=', '/', '%', '$', '@', ':', '\u200b');

interface Planted {
  readonly container?: object;
  readonly annotations?: object;
  readonly secret?: object;
}

const variable = (name: string, value: unknown): Planted => ({
  container: {
    env: [
      { name: 'A', value: 'b' },
      { name, value },
    ],
  },
});
const probes = (...command: string[]): Planted => ({
  container: { livenessProbe: { exec: { command } }, readinessProbe: { exec: { command } } },
});

/** Most come with a mistake, so that a finding is about the place of the password. */
const PLACES: Array<[string, fc.Arbitrary<string>, (password: string) => Planted]> = [
  ['an environment variable', anyPassword, (password) => variable('DB_PASSWORD', password)],
  ['an environment variable whose value is a list', anyPassword, (password) => variable('DB_PASSWORD', [password])],
  [
    'an environment variable with both value and valueFrom',
    anyPassword,
    (value) => ({
      container: {
        env: [
          { value, name: 'TOKEN', valueFrom: {} },
          { name: 'TOKEN', value },
        ],
      },
    }),
  ],
  [
    'an environment variable with a misspelt key',
    anyPassword,
    (vaule) => ({ container: { env: [{ name: 'TOKEN', vaule }] } }),
  ],
  [
    'environment variables that are written as a mapping',
    anyPassword,
    (password) => ({ container: { env: { DB_PASSWORD: password } } }),
  ],
  [
    'environment variables in the style of Docker Compose',
    anyPassword,
    (password) => ({ container: { env: [`DB_PASSWORD=${password}`] } }),
  ],
  ['an argument', anyPassword, (password) => ({ container: { args: ['--requirepass', password, 1] } })],
  ['a flag', anyPassword, (password) => ({ container: { args: [`--password=${password}`, 1] } })],
  [
    'a variable that an argument uses',
    oneWord,
    (value) => ({ container: { args: ['--requirepass', '$(WORD)'], env: [{ name: 'WORD', value }] } }),
  ],
  ['a probe', anyPassword, (password) => probes('redis-cli', '-a', password, 'ping')],
  ['a script', oneWord, (password) => probes('sh', '-c', `set -e\nmysqladmin -uroot -p${password} -h db-7.db ping`)],
  [
    'the URL of a missing member',
    oneWord,
    (password) => variable('URL', `postgres://app:${password}@db-7.db:5432/app`),
  ],
  [
    'a long URL with a missing value',
    oneWord,
    (password) => variable('URL', `postgres://app:${password}@undefined:5432/${'a'.repeat(60)}`),
  ],
  ['an annotation', anyPassword, (password) => ({ annotations: { check: JSON.stringify({ password }), port: 1 } })],
  ['the data of a Secret', anyPassword, (password) => ({ secret: { data: { a: `${password}!` } } })],
  ['the stringData of a Secret', anyPassword, (password) => ({ secret: { stringData: { 'a b': password, 'c': 1 } } })],
  [
    'a Secret that lacks a key',
    anyPassword,
    (password) => ({ secret: { type: 'kubernetes.io/tls', stringData: { a: password } } }),
  ],
];

function objects({ container, annotations, secret }: Planted, name = 'db'): object[] {
  const [metadata, labels] = [{ name: 'db' }, { app: 'db' }];
  const template = {
    metadata: { labels, annotations },
    spec: { containers: [{ ...container, name, image: 'postgres:17.1' }] },
  };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: 'None', selector: labels } },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: { serviceName: 'db', replicas: 3, selector: { matchLabels: labels }, template },
    },
    { ...secret, apiVersion: 'v1', kind: 'Secret', metadata },
  ];
}

const yaml = (options: object) => (all: object[]) =>
  all.map((object) => stringify(object, { aliasDuplicateObjects: false, ...options })).join('---\n');
const json = (indent: number) => (items: object[]) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, indent);
const block = yaml({});
const layout = fc.constantFrom(
  block,
  yaml({ collectionStyle: 'flow', lineWidth: 0 }),
  yaml({ indentSeq: false, defaultStringType: 'QUOTE_SINGLE' }),
  json(0),
  json(2),
);

function checked(text: string) {
  const check = new Check();
  check.add({ file: 'db.yaml', text });
  return { ...check.run(), version: '1', colours: false };
}

function compared(...texts: string[]) {
  const [before, after] = texts.map((text) => {
    const all = new Texts();
    all.add({ file: 'db.yaml', text });
    return all;
  });
  return { ...compareTexts(before, after, 37), minor: 37, isChosen: true, colours: false };
}

/** What a call returns or throws. */
function outcome(call: () => unknown): string {
  try {
    return JSON.stringify(call()) ?? '';
  } catch (error) {
    return (error as Error).message;
  }
}

function allOutput(old: string, now: string): string {
  const [findings, changes] = [checked(now), compared(old, now)];
  return [
    ...Object.values(REPORTS).map((format) => format(findings)),
    ...Object.values(CHANGE_REPORTS).flatMap((format) => [format(changes), format({ ...changes, showsAll: true })]),
    outcome(() => new ManifestChecker().checkYaml(now)),
    outcome(() => new ManifestDiff().compareYaml(old, now)),
    outcome(() => ManifestAssertions.expectNoWarnings(now)),
    outcome(() => ManifestAssertions.expectSafeUpdate(old, now)),
  ].join('\n');
}

test.each(sample(PLACES, Math.max(2, sampleSize(PLACES.length))))(
  'no output of check or diff leaks any part of a password in %s',
  async (_, password, plant) => {
    await fc.assert(
      fc.property(password, password, layout, fc.constantFrom('db', 'renamed'), (old, now, write, name) => {
        expect(
          PIECE.exec(allOutput(write(objects(plant(old))), write(objects(plant(now), name))))?.[0],
        ).toBeUndefined();
      }),
      { numRuns: sampleSize(8), endOnFailure: true },
    );
  },
);

test('the output of check and diff does show the value of an environment variable that is not secret', () => {
  expect(allOutput(block(objects(variable('COLOUR', 'red'))), block(objects(variable('COLOUR', 'QXZJ'))))).toMatch(
    PIECE,
  );
});

sampledTest.each([
  '*QXZJ',
  '*QXZ,JJJ',
  '@QXZJ',
  '`QXZJ',
  '%QXZJ',
  '!QXZ!JJJ',
  '!QXZ^JJJ',
  '!!int QXZJ',
  '"QXZJ',
  "'QXZ'JJJ'",
  '"QXZ\\qJJJ"',
  'QXZ: JJJ',
  '{QXZJ',
  '{QXZJ}',
  '[QXZJ]',
  '|QXZJ',
  '\u201cQXZJ\u201d',
  '{{ .Values.password | default "QXZJ" }}',
  '12345 # was QXZJ',
])('no output leaks the password %s, which YAML does not parse as a plain string', (password) => {
  for (const planted of [
    variable('DB_PASSWORD', 'HERE'),
    { secret: { stringData: { a: 'HERE' } } },
    { container: { args: ['--requirepass', 'HERE'] } },
  ]) {
    const text = block(objects(planted));
    expect(PIECE.exec(allOutput(text, text.replace('HERE', password)))?.[0]).toBeUndefined();
  }
});

test('a report of diff says that a hidden value changed, even if a visible part changed too', () => {
  const change = (old: Planted, now: Planted) =>
    CHANGE_REPORTS.text(compared(block(objects(old)), block(objects(now))));
  const args = (...words: string[]) => ({ container: { args: words } });
  expect(change(variable('TOKEN', 'a'), variable('TOKEN', 'b'))).toContain('variable TOKEN: [hidden] (changed)\n');
  expect(change(variable('URL', 'amqp://u:a@mq'), variable('URL', 'amqp://u:b@mq'))).toContain(
    '"amqp://u:[hidden]@mq" (a hidden part changed)\n',
  );
  expect(change(args('--token=a', '-x'), args('--token=b', '-y'))).toContain(
    'args: ["-x"] → ["-y"] (a hidden part changed too)\n',
  );
});

test('a report of diff still names the image postgres when the password is "postgres" too', () => {
  const text = block(objects(variable('POSTGRES_PASSWORD', 'postgres')));
  expect(CHANGE_REPORTS.text(compared(text, text.replace('17.1', '17.2')))).toContain('image postgres:17.1 → 17.2');
});

describe('a finding about a password that is a number', () => {
  const report = checked(block(objects(variable('DB_PASSWORD', 4711))));
  const findings = report.findings.filter(({ path }) => path.endsWith('env[1].value'));

  test('shows the source line with [hidden], and suggests no corrected line', () => {
    const text = REPORTS.text({ ...report, findings });
    expect(text).toMatch(/^( +)value: \[hidden\]\n\1 {7}\^$/m);
    expect(text).not.toMatch(/4711|^\+/m);
  });

  test('has no SARIF fingerprint that is computed from the line with the password', () => {
    expect(
      Object.keys(JSON.parse(REPORTS.sarif({ ...report, findings })).runs[0].results[0].partialFingerprints),
    ).toEqual(['field/v1']);
  });

  test('keeps the field path that identifies the finding in a baseline', () => {
    expect(findings.map(report.fieldOf)).toEqual(['spec.template.spec.containers.db.env.DB_PASSWORD.value']);
  });
});

test('the caret in a report still points to the right value when a secret earlier on the line is hidden', () => {
  const text = block(objects({ container: { args: 'HERE' } })).replace(
    'HERE',
    '[--requirepass, "a long password", 6379]',
  );
  expect(REPORTS.text(checked(text))).toMatch(/^( +)- args: \[--requirepass, "\[hidden\]", 6379\]\n\1 {36}\^$/m);
});

test.each([
  [
    'a finding',
    (db: StatefulWorkload) =>
      db.containers[0].env.addVariable('URL', kplus.EnvValue.fromValue('amqp://app:QXZJ@undefined/')),
  ],
  [
    'a failed JSON patch',
    (db: StatefulWorkload) =>
      (db.node.defaultChild as any).addJsonPatch(JsonPatch.replace('/spec/env/9/value', 'QXZJ')),
  ],
])('a synth hides a password in the message about %s', (_, mistake) => {
  const stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  const chart = Testing.chart();
  mistake(new StatefulWorkload(chart, 'db', { containers: [{ image: 'example.org/db:1', portNumber: 1 }] }));
  const output = outcome(() => void Testing.synth(chart)) + stderr.mock.calls.join('');
  stderr.mockRestore();
  expect(output).toContain('[hidden]');
  expect(output).not.toMatch(PIECE);
});

test('a synth searches for secrets only when the text of a finding is printed or read', () => {
  const search = jest.spyOn(Secrets.prototype, 'repeatedIn');
  const { chart, workload, container } = workloadOfThree({ untracked: false });
  container.env.addVariable('TOKEN', kplus.EnvValue.fromValue('QXZJQXZJ'));
  Testing.synth(chart);
  expect(search).not.toHaveBeenCalled();

  const { findings } = workload;
  expect([...new Set(findings.map(({ severity }) => severity))]).toEqual(['info']);
  expect(search).toHaveBeenCalledWith(findings[0].fix);
  search.mockRestore();
});

test('the error for an argument of the wrong type hides the secrets in that argument', () => {
  expect(() => new ManifestChecker().checkObjects({ kind: 'Secret', data: { a: 'QXZJ' } } as any)).toThrow(
    '{"kind":"Secret","data":{"a":"[hidden]"}}',
  );
});
