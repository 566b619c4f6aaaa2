import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, relative } from 'path';
import { CheckArguments, explain, runCheck } from '../../../src/cli/check/run-check';
import { pathFrom, relativePaths } from '../../../src/cli/files/relative-paths';
import { Progress } from '../../../src/cli/process/progress';
import { run } from '../../../src/cli/program';
import { CATALOGUE } from '../../../src/diff/changes/catalogue';
import { PROVED_MINORS } from '../../../src/rules/runner/target';
import { manifest } from '../../check/manifests';
import { ran } from '../terminal';

describe('the check command', () => {
  const CHART = join(__dirname, '../../../examples/etcd/manifests/etcd.k8s.yaml');
  test('lists every option, the exit codes and examples in its help', async () => {
    const { status, out } = await ran('check --help');
    expect(status).toBe(0);
    for (const text of [
      '--format',
      '--kubernetes-version',
      '--closed-world',
      '--config',
      '--disable',
      '--min-severity',
      '--max-warnings',
      '--baseline',
      '--no-baseline',
      '--record-baseline',
      '--record-rule',
      '--prune-baseline',
      '--explain',
      'Exit code: 0 if there are no errors, 1 if there are errors or too many warnings (--max-warnings),\n2 for',
      'Examples:\n',
    ]) {
      expect(out).toContain(text);
    }
  });

  test('prints a summary and exits with 0 for manifests without errors', async () => {
    const { status, out, err } = await ran(`check ${CHART} --min-severity error`);
    expect([status, err]).toEqual([0, '']);
    expect(out).toMatch(
      /^0 errors, .* 1 StatefulSet among \d+ objects in 1 file\nchecked for Kubernetes 1\.35 to 1\.38 \(set kubernetesVersion in .cdk8s-stateful.yaml for another version\)\n$/,
    );
  });

  test('accepts --disable several times and with comma-separated lists', async () => {
    expect(await ran(`check ${CHART} --disable pdb-present --disable pdb-quorum,replicas-zero`)).toMatchObject({
      status: 0,
    });
  });

  test('accepts a list for --disable that contains spaces or is empty', async () => {
    const ended = (...disable: string[]) =>
      run(['check', CHART, '--disable', ...disable], { out: () => undefined, err: () => undefined } as any);
    expect([await ended('pdb-present, pdb-quorum ,'), await ended('')]).toEqual([0, 0]);
  });

  test('explains a rule with --explain, without reading manifests', async () => {
    expect(await ran('check --explain pdb-quorum')).toMatchObject({
      status: 0,
      out: expect.stringMatching(/^pdb-quorum \(error; /),
    });
  });

  test.each([
    ['autoscaler-missing', 'a finding that a synth reports', 'guides/findings.md'],
    ['declaration', 'a finding that a synth reports', 'guides/findings.md'],
  ])('says for --explain %s that the id is not a rule, and which page describes it', async (id, kind, page) => {
    const { status, out, err } = await ran(`check --explain ${id}`);
    expect([status, out]).toEqual([2, '']);
    expect(err).toMatch(new RegExp(`^error: ${id} is not a rule of check.* ${kind}`));
    expect(err).toContain(`; see node_modules/cdk8s-stateful/docs/${page}\n`);
  });

  test('describes an id of diff for --explain, also with the suffix of an acceptance', async () => {
    expect(await ran('check --explain diff-data-format-9134e5d4')).toMatchObject({
      status: 0,
      out:
        'diff-data-format (a change that diff reports, and that can be a hazard)\n\n' +
        'Incompatible version: the new version or image cannot open the existing data\n\n' +
        'page:   node_modules/cdk8s-stateful/docs/reference/hazards.md#servers\n',
    });
  });

  test('describes every id of diff, and refuses a misspelt one', async () => {
    for (const id of Object.keys(CATALOGUE)) expect(explain(id, undefined, jest.fn())).toBe(0);
    const { status, err } = await ran('check --explain diff-vct-sise');
    expect(status).toBe(2);
    expect(err).toMatch(/^error: diff has no id diff-vct-sise.*diff-vct-size/);
  });

  test.each([
    ['check', 'including those that --min-severity hides'],
    ['diff', 'if they have moved, pass the old and the new path'],
    ['diff', 'kubectl get sts,svc,pdb,pvc,configmaps,secrets '],
    ['corefile patch', 'cluster.local if it is among them, or else the first'],
    ...['check', 'diff', 'adopt', 'rules'].map((command) => [
      command,
      `the rules cover 1.${PROVED_MINORS.join(' to 1.')}`,
    ]),
  ])('the output of %s --help contains "%s"', async (command, text) => {
    expect((await ran(`${command} --help`)).out.replace(/\s+/g, ' ')).toContain(text);
  });

  test.each([
    ['check', 'error: nothing to check: pass files, directories or globs, or - for stdin\n'],
    ['check --format xml x', 'error: --format xml is not one of text, json, sarif, github, junit\n'],
    ['check --bogus', "error: unknown option '--bogus'\n"],
    [
      'check --explain pdb-hp',
      'error: there is no rule pdb-hp; write an id that cdk8s-stateful rules lists, for example pdb-hpa\n',
    ],
    [
      'check --explain kind',
      'error: there is no rule kind; write an id that cdk8s-stateful rules lists, for example stateful-set-kind',
    ],
    ['check --explain gone', 'error: there is no rule gone; write an id that cdk8s-stateful rules lists\n'],
  ])('exits with 2 for `%s`, and prints nothing to stdout', async (line, message) => {
    expect(await ran(line)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) });
  });
});

describe('progress messages', () => {
  function shown(isTTY: boolean, waited: number): string[] {
    const written: string[] = [];
    const now = jest.spyOn(Date, 'now').mockReturnValue(0);
    const progress = new Progress({ isTTY, columns: 10, write: (text: any) => written.push(text) > 0 });
    now.mockReturnValue(waited);
    progress.show('reading 1 of 2');
    progress.show('reading 2 of 2');
    progress.clear();
    now.mockRestore();
    return written;
  }

  test('appear on a terminal after a delay, at most ten times a second, and are erased at the end', () => {
    expect(shown(true, 1000)).toEqual(['\r\u001b[Kreading 1', '\r\u001b[K']);
  });

  test('do not appear if the work finishes quickly', () => {
    expect(shown(true, 500)).toEqual([]);
  });

  test('are not written to a file or a pipe', () => {
    expect(shown(false, 5000)).toEqual([]);
  });
});

describe('the relative path of an input file', () => {
  const top = realpathSync(mkdtempSync(join(tmpdir(), 'paths-')));
  beforeAll(() => {
    mkdirSync(join(top, 'repo/deploy'), { recursive: true });
    symlinkSync(join(top, 'repo'), join(top, 'link'));
    symlinkSync(join(top, 'repo/deploy'), join(top, 'repo/current'));
  });
  afterAll(() => rmSync(top, { recursive: true }));

  test('is the same whether the file is given by an absolute path, a relative path or a symbolic link', () => {
    const paths = relativePaths([join(top, 'repo')]);
    const whole = join(top, 'repo/deploy/db.yaml');
    for (const named of [whole, relative(process.cwd(), whole), join(top, 'link/deploy/db.yaml')]) {
      expect(paths(named)).toEqual(['deploy/db.yaml']);
    }
  });

  test('has two forms, unresolved and resolved, if it passes through a symbolic link inside the directory of the settings file', () => {
    expect(relativePaths([join(top, 'repo')])(join(top, 'repo/current/db.yaml'))).toEqual([
      'current/db.yaml',
      'deploy/db.yaml',
    ]);
  });

  test('is absolute for a file outside the settings directory, and is - for stdin', () => {
    const paths = relativePaths([join(top, 'repo')]);
    expect([paths(join(top, 'db.yaml')), paths('-'), paths('')]).toEqual([[join(top, 'db.yaml')], ['-'], ['']]);
  });

  test('is returned once for each base directory, even if a base directory is given twice', () => {
    expect(relativePaths([top, join(top, 'repo'), top])(join(top, 'repo/a.yaml'))).toEqual(['repo/a.yaml', 'a.yaml']);
  });

  test('does not depend on symbolic links to the base directory, and uses .. for a file outside it', () => {
    const path = pathFrom(join(top, 'link/ci'));
    const from = pathFrom(join(top, 'link'));
    expect([
      from(join(top, 'repo/deploy/db.yaml')),
      from(join(top, 'link/deploy/db.yaml')),
      from(join(top, 'db.yaml')),
    ]).toEqual(['deploy/db.yaml', 'deploy/db.yaml', '../db.yaml']);
    expect([path('-'), path('')]).toEqual(['-', '']);
  });
});

describe('running check', () => {
  let folder: string;
  let written: string;
  const before = process.cwd();

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'check-')));
    process.chdir(folder);
    written = '';
  });
  afterEach(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  const out = (text: string) => {
    written += text;
  };
  const file = (name: string, content: string | Buffer) => {
    writeFileSync(join(folder, name), content);
    return name;
  };
  const run = async (args: Partial<CheckArguments>) => ({
    code: await runCheck({ paths: ['x.yaml'], format: 'json', minSeverity: 'info', ...args }, out),
    ...JSON.parse(written || '{}'),
  });
  const ids = (findings: any[]) => findings.map(({ ruleId }) => ruleId);

  const BROKEN = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' });

  test('exits with 0 without errors, with 1 for errors, and with 2 for unreadable input', async () => {
    file('x.yaml', manifest());
    expect((await run({})).code).toBe(0);
    written = '';
    file('x.yaml', BROKEN);
    expect((await run({})).code).toBe(1);
    written = '';
    file('y.yaml', 'a: b: c\n');
    expect((await run({ paths: ['x.yaml', 'y.yaml'] })).code).toBe(2);
  });

  test('still counts the findings that --min-severity hides in the summary', async () => {
    file('x.yaml', BROKEN);
    const { code, findings, summary } = await run({ minSeverity: 'error' });
    expect([code, ids(findings), summary.infos > 0]).toEqual([1, ['governing-service-headless'], true]);
  });

  test('exits with 1 and says why on stderr if there are more warnings than --max-warnings, even hidden ones', async () => {
    const [, set] = manifest().split('---\n');
    file('x.yaml', set);
    const said: string[] = [];
    const stderr = jest.spyOn(process.stderr, 'write').mockImplementation((text) => said.push(String(text)) > 0);
    const code = async (maxWarnings?: string, minSeverity = 'info') => {
      written = '';
      return (await run({ maxWarnings, minSeverity })).code;
    };
    try {
      expect(await code()).toBe(0);
      const { warnings } = JSON.parse(written).summary;
      expect(warnings).toBeGreaterThan(1);
      expect([await code(`${warnings}`), await code('-1'), said]).toEqual([0, 0, []]);
      expect([await code(`${warnings - 1}`), await code('0', 'error')]).toEqual([1, 1]);
      expect(said).toEqual([
        `too many warnings: found ${warnings}, but --max-warnings allows ${warnings - 1}\n`,
        `too many warnings: found ${warnings}, but --max-warnings allows 0\n`,
      ]);
    } finally {
      stderr.mockRestore();
    }
  });

  test('passes --disable, --kubernetes-version and --closed-world on to the rules', async () => {
    const [, set] = BROKEN.split('---\n');
    file('x.yaml', set);
    const { findings } = await run({ disable: ['pdb-present'], closedWorld: true, kubernetesVersion: '1.36' });
    expect(ids(findings)).not.toContain('pdb-present');
    expect(findings.find(({ ruleId }: any) => ruleId === 'governing-service-exists').severity).toBe('error');
  });

  test('reports an error and keeps the finding if --disable names a rule that the API server enforces', async () => {
    file(
      'x.yaml',
      manifest({ 'kind: StatefulSet\nmetadata:\n  name: db': 'kind: StatefulSet\nmetadata:\n  name: DB' }),
    );
    const { code, findings } = await run({ disable: ['sts-name-dns-label'], minSeverity: 'error' });
    expect([code, ids(findings)]).toEqual([1, ['acknowledgement', 'sts-name-dns-label']]);
    expect(findings[0]).toMatchObject({
      path: '--disable',
      message:
        'sts-name-dns-label reports something that cannot be applied to Kubernetes 1.38, so suppressing the finding does not help',
      fix: 'fix what sts-name-dns-label reports, and remove the rule from --disable',
    });
  });

  test('combines the settings file with the command-line options', async () => {
    file('.cdk8s-stateful.yaml', 'closedWorld: true\ndisable: [pdb-present]\n');
    const [, set] = BROKEN.split('---\n');
    file('x.yaml', set);
    const { findings } = await run({ disable: ['readiness-probe-present'] });
    expect(ids(findings)).not.toContain('pdb-present');
    expect(ids(findings)).not.toContain('readiness-probe-present');
    expect(findings.find(({ ruleId }: any) => ruleId === 'governing-service-exists').severity).toBe('error');
  });

  test.each([
    ['binary data', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 1, 2]), 'input-not-text'],
    ['UTF-16 without a byte order mark', Buffer.from('kind: A\n', 'utf16le'), 'input-not-text'],
    ['an unrendered template', 'kind: {{ .x }}\n', 'yaml-template'],
  ])('exits with 2 and reports a finding for %s', async (_, content, id) => {
    file('x.yaml', content);
    const { code, findings } = await run({});
    expect([code, ids(findings)]).toEqual([2, [id]]);
  });

  test.each([
    ['UTF-16', Buffer.from(`\uFEFF${BROKEN}`, 'utf16le')],
    ['Latin-1 with a non-ASCII comment', Buffer.from(`# drei Stück\n${BROKEN}`, 'latin1')],
  ])('reports the same findings for a file in %s as for the same file in UTF-8', async (_, content) => {
    file('x.yaml', content);
    const { code, findings } = await run({ minSeverity: 'error' });
    expect([code, ids(findings)]).toEqual([1, ['governing-service-headless']]);
  });

  test('reports a StatefulSet without a kind, and one in a List whose kind is misspelled', async () => {
    file('x.yaml', BROKEN.replace('kind: StatefulSet\n', ''));
    expect(await run({ minSeverity: 'error' })).toMatchObject({
      code: 1,
      findings: [{ ruleId: 'input-kind', name: 'db', line: 14 }],
    });
    written = '';
    file(
      'x.yaml',
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'list',
        items: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'DB' } }],
      }),
    );
    // The StatefulSet has neither a selector nor an image, so its own findings are warnings.
    expect(ids((await run({ minSeverity: 'warning' })).findings)).toEqual(
      expect.arrayContaining(['input-kind', 'sts-name-dns-label']),
    );
  });

  test('matches the file pattern of a suppression relative to the settings file, however the paths are given', async () => {
    mkdirSync(join(folder, 'deploy'));
    file('deploy/x.yaml', BROKEN);
    file(
      '.cdk8s-stateful.yaml',
      'suppressions:\n- {rule: governing-service-headless, reason: a proxy in front, file: deploy/**}\n',
    );
    const code = async (path: string, config?: string) => {
      written = '';
      return (await run({ paths: [path], config })).code;
    };
    expect([await code('deploy'), await code('./deploy/x.yaml'), await code(join(folder, 'deploy'))]).toEqual([
      0, 0, 0,
    ]);
    process.chdir('deploy');
    expect([await code('.'), await code('x.yaml'), await code('.', '../.cdk8s-stateful.yaml')]).toEqual([0, 0, 0]);
  });

  test('exits with 2 and reports a file that does not exist, and still checks the other files', async () => {
    file('x.yaml', BROKEN);
    const { code, findings } = await run({ paths: ['gone.yaml', 'x.yaml'] });
    expect([code, ids(findings).slice(0, 2)]).toEqual([2, ['input-unreadable', 'governing-service-headless']]);
  });

  test.each<[Partial<CheckArguments>, string]>([
    [{ paths: [] }, 'nothing to check: pass files, directories or globs, or - for stdin'],
    [{ format: 'xml' }, '--format xml is not one of text, json, sarif, github, junit'],
    [{ minSeverity: 'fatal' }, '--min-severity fatal is not one of error, warning, info'],
    [{ maxWarnings: 'few' }, '--max-warnings few is not a whole number; write 0 to fail on any warning'],
    [
      { kubernetesVersion: '2.0' },
      '--kubernetes-version 2.0 is not a Kubernetes version of 1.27 or later; write a version such as 1.31',
    ],
    [
      { disable: ['pdb-presnt'] },
      '--disable pdb-presnt: there is no such rule; write an id that cdk8s-stateful rules lists, for example pdb-present',
    ],
    [{ config: 'gone' }, '--config gone: there is no such file or directory'],
    [{ config: '.' }, '--config .: expected a file, got a directory'],
  ])('rejects the options %j, and prints nothing', async (args, message) => {
    file('x.yaml', BROKEN);
    await expect(run(args)).rejects.toThrow(message);
    expect(written).toBe('');
  });

  test('rejects invalid settings with their positions', async () => {
    file('x.yaml', BROKEN);
    file('c.yaml', 'closedWorld: maybe\n');
    await expect(run({ config: 'c.yaml' })).rejects.toThrow(
      'c.yaml:1:14 closedWorld: "maybe" is neither true nor false; write true or false',
    );
  });

  test('prints for --explain the severity of the rule, whether the API server enforces it, its page and its source', () => {
    expect(explain('mount-volume-exists', '1.34', out)).toBe(0);
    const parts = [
      'mount-volume-exists (error; the API server of 1.34 rejects a manifest that breaks this rule)\n\nevery volume mount and volume device names a pod volume or a volume claim template\n\n## Why\n\n',
      '\n## Example\n\n```diff\n',
      '\nWithout the fix, Kubernetes 1.28 accepts the manifest, but cannot create the pods.',
      '\n## When to turn it off\n',
      'source: kubernetes v1.36.3',
      'page:   https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/rules/mount-volume-exists.md\n',
    ];
    const places = parts.map((part) => written.indexOf(part));
    expect(places.every((place, i) => place >= 0 && place > (places[i - 1] ?? -1))).toBe(true);
    expect(written).not.toContain('<!--');
  });

  test("turns the relative links of a rule's page into full URLs for --explain", () => {
    explain('pdb-present', undefined, out);
    expect(written).toContain(
      '[how to acknowledge a finding](https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/guides/findings.md#acknowledging)',
    );
  });

  test('does not mention the API server when it explains a rule about input files', () => {
    explain('yaml-syntax', undefined, out);
    expect(written).toContain('yaml-syntax (error)\n\nevery document is YAML that kubectl can read\n\nsource:');
  });

  test('suggests the closest rule when it is asked to explain one that does not exist', () => {
    expect(() => explain('mount-volume-exist', undefined, out)).toThrow(
      'there is no rule mount-volume-exist; write an id that cdk8s-stateful rules lists, for example mount-volume-exists',
    );
  });
});
