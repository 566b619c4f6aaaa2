import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { BaselineArguments, openBaseline } from '../../../src/cli/check/baseline-file';
import { CheckArguments, runCheck } from '../../../src/cli/check/run-check';
import { fromFile, minorOf } from '../../../src/cli/options/settings-file';
import { findConfig } from '../../../src/io/config-file';
import { manifest } from '../../check/manifests';

describe('check with a baseline file', () => {
  const NAME = '.cdk8s-stateful-baseline.jsonl';
  const BROKEN = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' });
  const RULE = 'governing-service-headless';

  let folder: string;
  let said: string[];
  let stderr: jest.SpyInstance;
  const before = process.cwd();

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'baseline-')));
    process.chdir(folder);
    said = [];
    stderr = jest.spyOn(process.stderr, 'write').mockImplementation((text) => said.push(String(text).trimEnd()) > 0);
    file('deploy/db.yaml', BROKEN);
  });
  afterEach(() => {
    stderr.mockRestore();
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  function file(name: string, text: string): void {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }

  /** Exit code, rules and fields that are reported, and what stands on stderr. */
  async function check(
    args: Partial<CheckArguments> = {},
  ): Promise<{ code: number; reported: string[]; fields: string[]; said: string[]; summary: any }> {
    let written = '';
    said.length = 0;
    const code = await runCheck({ paths: ['deploy'], format: 'json', minSeverity: 'info', ...args }, (text) => {
      written += text;
    });
    const { findings, summary } = JSON.parse(written);
    return {
      code,
      reported: findings.map(({ ruleId }: any) => ruleId),
      fields: findings.map(({ path }: any) => path),
      said: [...said],
      summary,
    };
  }

  const record = (args: Partial<CheckArguments> = {}) => check({ recordBaseline: true, ...args });
  const recorded = (name = NAME) =>
    readFileSync(join(folder, name), 'utf8')
      .split('\n')
      .slice(1, -1)
      .map((line) => JSON.parse(line));

  test('reports and counts only the findings that are not recorded', async () => {
    const { summary, code } = await check();
    const all = summary.errors + summary.warnings + summary.infos;
    expect([code, summary.errors]).toEqual([1, 1]);
    expect(await record()).toMatchObject({
      code: 0,
      reported: [],
      said: [`${NAME}: written with ${all} findings (previously 0)`],
    });
    expect(await check({ maxWarnings: '0' })).toMatchObject({
      code: 0,
      reported: [],
      said: [],
      summary: { errors: 0, warnings: 0, infos: 0, baseline: all },
    });
    file('deploy/db.yaml', BROKEN.replace('replicas: 3', 'replicas: -1'));
    const { reported } = await check();
    expect(reported.length).toBeGreaterThan(0);
    expect(reported).not.toContain(RULE);
  });

  test('still recognizes a recorded finding after lines or containers move, or the working directory changes', async () => {
    const number = 'env: [{name: A, value: 1}]';
    const text = BROKEN.replace('          image:', `          ${number}\n          image:`);
    file('deploy/db.yaml', text);
    await record();
    file('deploy/db.yaml', `# a comment\n\n${text}`);
    expect((await check()).reported).toEqual([]);
    process.chdir('deploy');
    expect([
      (await check({ paths: ['.'] })).reported,
      (await check({ paths: [join(folder, 'deploy/db.yaml')] })).reported,
    ]).toEqual([[], []]);
    file(
      'deploy/db.yaml',
      text.replace(
        '      containers:\n',
        `      containers:\n        - name: first\n          image: example.org/first:1\n          ${number}\n`,
      ),
    );
    const { reported, fields } = await check({ paths: ['.'] });
    expect([reported, fields]).toEqual([['text-fields'], ['spec.template.spec.containers[0].env[0].value']]);
  });

  test('says that a recorded finding is fixed, and removes it with --prune-baseline', async () => {
    await record();
    const { length } = recorded();
    file('deploy/db.yaml', manifest());
    const corrected = `${NAME}: ${RULE} of Service prod/db is fixed; remove it with --prune-baseline`;
    expect(await check()).toMatchObject({ code: 0, reported: [], said: [corrected] });
    expect(await check({ pruneBaseline: true })).toMatchObject({
      code: 0,
      reported: [],
      said: [`${NAME}: written with ${length - 1} findings (previously ${length})`],
    });
    expect((await check()).said).toEqual([]);
    file('deploy/db.yaml', BROKEN);
    expect(await check()).toMatchObject({ code: 1, reported: [RULE] });
  });

  test('treats the findings of deleted files as fixed, and leaves those of files outside the run unchanged', async () => {
    const [service, set] = BROKEN.split('---\n');
    file('deploy/db.yaml', set);
    file('deploy/service.yaml', service);
    file('other/db.yaml', manifest().replace(/prod/g, 'other'));
    await record({ paths: ['deploy', 'other'] });
    const all = recorded();
    expect((await check({ paths: ['deploy'] })).said).toEqual([]);
    expect((await check({ paths: ['deploy/db.yaml'], disable: ['pdb-present'] })).said).toEqual([]);
    await record({ paths: ['other'] });
    expect(recorded()).toEqual(all);
    rmSync(join(folder, 'other'), { recursive: true });
    await check({ pruneBaseline: true });
    expect(recorded()).toEqual(all.filter((known) => !known.file.startsWith('other/')));
  });

  test('records the findings of a single rule with --record-rule', async () => {
    const { reported } = await check({ recordRule: [RULE] });
    expect(recorded().map(({ rule }) => rule)).toEqual([RULE]);
    expect(reported.length).toBeGreaterThan(0);
    await check({ recordRule: ['pdb-present'] });
    expect(recorded().map(({ rule }) => rule)).toEqual([RULE, 'pdb-present']);
    await expect(check({ recordRule: ['pdb-presnt'] })).rejects.toThrow(
      '--record-rule pdb-presnt: there is no such rule; write an id that cdk8s-stateful rules lists, for example pdb-present',
    );
  });

  test('never hides a finding about unreadable input, and does not write the baseline in that case', async () => {
    await record();
    const text = readFileSync(join(folder, NAME), 'utf8');
    file('deploy/odd.yaml', 'a: b: c\n');
    for (const args of [{ recordBaseline: true }, { pruneBaseline: true }]) {
      expect(await check(args)).toMatchObject({
        code: 2,
        reported: ['yaml-syntax'],
        said: [`${NAME}: nothing was written, because some of the input could not be read`],
      });
    }
    expect(readFileSync(join(folder, NAME), 'utf8')).toBe(text);
    file(NAME, `${text}{"file":"deploy/odd.yaml","rule":"yaml-syntax","object":"","field":""}\n`);
    expect(await check()).toMatchObject({ code: 2, reported: ['yaml-syntax'] });
  });

  test('stores the baseline beside the settings file, and does not record suppressed findings', async () => {
    file(
      '.cdk8s-stateful.yaml',
      `suppressions:\n- {rule: ${RULE}, reason: a proxy in front}\n- {rule: pdb-present, reason: ''}\n`,
    );
    process.chdir('deploy');
    const {
      said: [line],
    } = await record({ paths: ['.'] });
    expect(line).toMatch(/^\.\.\/\.cdk8s-stateful-baseline\.jsonl: written/);
    expect(recorded().map(({ rule }) => rule)).not.toContain(RULE);
    expect(recorded()[0]).toMatchObject({ file: '.cdk8s-stateful.yaml', rule: 'acknowledgement' });
    expect(await check({ paths: ['.'] })).toMatchObject({ code: 0, reported: [] });
    file('.cdk8s-stateful.yaml', `suppressions:\n- {rule: ${RULE}, reason: a proxy in front}\n`);
    expect((await check({ paths: ['.'] })).said).toEqual([expect.stringContaining('acknowledgement is fixed')]);
  });

  test('uses another file with --baseline, and none with --no-baseline', async () => {
    await record({ baseline: 'ci/known.jsonl' });
    expect(recorded('ci/known.jsonl')[0].file).toBe('../deploy/db.yaml');
    expect((await check()).code).toBe(1);
    expect((await check({ baseline: 'ci/known.jsonl' })).code).toBe(0);
    await record();
    expect((await check({ baseline: false })).code).toBe(1);
  });

  test.each<[BaselineArguments, string]>([
    [{ baseline: 'gone' }, '--baseline gone: the baseline file does not exist; create it with --record-baseline'],
    [{ baseline: '.' }, '--baseline .: expected a file, got a directory'],
    [{ baseline: 'deploy/db.yaml' }, 'deploy/db.yaml:1:1 this line is not a JSON object'],
    [{ pruneBaseline: true }, '--prune-baseline: the baseline file does not exist; create it with --record-baseline'],
    [
      { recordBaseline: true, pruneBaseline: true },
      '--record-baseline and --prune-baseline cannot be used together; pass only one of them',
    ],
    [
      { baseline: false, recordRule: [RULE] },
      '--no-baseline and --record-rule cannot be used together; pass only one of them',
    ],
  ])('rejects the options %j, and writes nothing', (args, message) => {
    expect(() => openBaseline(args)).toThrow(message);
    expect(existsSync(join(folder, NAME))).toBe(false);
  });

  test('fails before reporting anything if the baseline cannot be written', async () => {
    await expect(record({ baseline: 'deploy/db.yaml/known.jsonl' })).rejects.toThrow(
      /^--baseline deploy\/db\.yaml\/known\.jsonl: /,
    );
  });
});

describe('finding the settings file', () => {
  test('reads .cdk8s-stateful.yml, but prefers .cdk8s-stateful.yaml and prints a note if both exist', () => {
    const folder = mkdtempSync(join(tmpdir(), 'config-'));
    const [short, long] = ['yml', 'yaml'].map((ending) => join(folder, `.cdk8s-stateful.${ending}`));
    const stderr = jest.spyOn(process.stderr, 'write').mockImplementation(() => true);
    const closedWorld = () => fromFile(join(folder, findConfig(folder)!)).target.closedWorld;
    try {
      writeFileSync(short, 'closedWorld: true\n');
      expect([closedWorld(), stderr.mock.calls]).toEqual([true, []]);
      writeFileSync(long, '');
      expect([closedWorld(), stderr.mock.calls]).toEqual([
        false,
        [[`note: ${short} is not read, because ${long} is; merge the two files\n`]],
      ]);
    } finally {
      stderr.mockRestore();
      rmSync(folder, { recursive: true });
    }
  });

  test('returns the relative path of the nearest file in the directory or its parents', () => {
    const folder = mkdtempSync(join(tmpdir(), 'config-'));
    try {
      mkdirSync(join(folder, 'a/b/c'), { recursive: true });
      expect(findConfig(join(folder, 'a/b/c'))).toBeUndefined();
      writeFileSync(join(folder, '.cdk8s-stateful.yaml'), '');
      expect(findConfig(join(folder, 'a/b/c'))).toBe('../../../.cdk8s-stateful.yaml');
      writeFileSync(join(folder, 'a/b/.cdk8s-stateful.yaml'), '');
      expect(findConfig(join(folder, 'a/b/c'))).toBe('../.cdk8s-stateful.yaml');
      expect(findConfig(join(folder, 'a/b'))).toBe('.cdk8s-stateful.yaml');
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

describe('the options for settings', () => {
  test('accept a Kubernetes version such as 1.31 or v1.31.4-gke.1, and reject one that is too old', () => {
    expect([minorOf('1.31'), minorOf('v1.31.4-gke.1'), minorOf(undefined)]).toEqual([31, 31, undefined]);
    expect(() => minorOf('1.20')).toThrow(
      '--kubernetes-version 1.20 is not a Kubernetes version of 1.27 or later; write a version such as 1.31',
    );
  });

  test('fail if --config names a file that does not exist', () => {
    expect(() => fromFile('gone.yaml')).toThrow('--config gone.yaml: there is no such file or directory');
  });
});
