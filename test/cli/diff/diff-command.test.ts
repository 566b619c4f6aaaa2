import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, unlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { sides } from '../../../src/cli/diff/diff-sides';
import { DiffArguments, runDiff } from '../../../src/cli/diff/run-diff';
import { gitInputs } from '../../../src/cli/git/git-files';
import { GitRevision } from '../../../src/cli/git/git-revision';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { sampledTest } from '../../sample';
import { ran } from '../terminal';

describe('the diff command', () => {
  test('lists every option, the exit codes and examples in its help', async () => {
    const { status, out } = await ran('diff --help');
    expect(status).toBe(0);
    for (const text of [
      '--git',
      '--format',
      '--kubernetes-version',
      '--config',
      'Exit code: 0 if no hazard is found (pods may still restart), 1 if',
      'Examples:\n',
    ]) {
      expect(out).toContain(text);
    }
  });

  test.each([
    ['diff', 'error: diff needs two paths, but got 0; write diff OLD NEW, or diff --git main dist/\n'],
    ['diff - -', 'error: stdin can only be read once; pass either the old or the new manifests as a path\n'],
    ['diff --format xml a b', 'error: --format xml is not one of text, markdown, json\n'],
    [
      'diff --git main',
      'error: --git compares a path with the same path at a revision, but got 0 paths; write diff --git main dist/\n',
    ],
  ])('exits with 2 for `%s`, and prints nothing to stdout', async (line, message) => {
    expect(await ran(line)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) });
  });
});

describe('reading the old manifests with diff --git', () => {
  let folder: string;
  const before = process.cwd();
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args]);

  beforeAll(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'git-files-')));
    process.chdir(folder);
    git('init', '-q');
    mkdirSync('dist/.hidden', { recursive: true });
    writeFileSync('dist/a.yaml', 'kind: A\n');
    writeFileSync('dist/é b.yml', 'kind: B\n');
    writeFileSync('dist/package.json', '{}');
    writeFileSync('dist/notes.txt', 'x');
    writeFileSync('dist/.hidden/c.yaml', 'kind: C\n');
    symlinkSync('a.yaml', 'dist/link.yaml');
    symlinkSync('gone', 'dist/loose.yaml');
    for (const name of ['shared/db', 'prod', 'staging']) mkdirSync(name, { recursive: true });
    writeFileSync('shared/db/set.yaml', 'kind: D\n');
    writeFileSync('shared/web.yaml', 'kind: W\n');
    symlinkSync('../shared/db', 'prod/db');
    symlinkSync('.', 'prod/circle');
    symlinkSync('../uncommitted', 'staging/db');
    git('add', '.');
    git('commit', '-qm', 'x');
    rmSync('dist', { recursive: true });
  });
  afterAll(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  const read = (path: string) =>
    gitInputs(new GitRevision('HEAD'), path).map(
      ({ file, problem, read: text }) => `${file} ${problem ?? text!().toString().trim()}`,
    );

  test('reads the manifests of a directory as they were in the revision, and a linked file only once', () => {
    expect(read('dist/')).toEqual([
      'HEAD:dist/a.yaml kind: A',
      'HEAD:dist/loose.yaml the symbolic link points to no file in that revision',
      'HEAD:dist/é b.yml kind: B',
    ]);
  });

  test('reads a named file whatever its extension, also from another working directory', () => {
    expect(read('dist/notes.txt')).toEqual(['HEAD:dist/notes.txt x']);
    mkdirSync('other');
    process.chdir('other');
    expect(read('../dist/a.yaml')).toEqual(['HEAD:../dist/a.yaml kind: A']);
    process.chdir(folder);
  });

  test.each(['prod', 'prod/db', 'prod/db/set.yaml', 'prod/**/*.yaml', './p*/db/*.yaml'])(
    'finds a StatefulSet behind a symbolic link to a directory when given %s',
    (path) => {
      expect(read(path)).toContain('HEAD:prod/db/set.yaml kind: D');
    },
  );

  test('reports a link to a directory that is not committed, so that its StatefulSets do not appear to be new', () => {
    mkdirSync('uncommitted');
    writeFileSync('uncommitted/set.yaml', 'kind: E\n');
    expect(read('staging')).toEqual([
      'HEAD:staging/db it is a symbolic link to a directory that is not committed in this repository, so its old manifests are unknown',
    ]);
  });

  test('matches a glob against the files of the revision, including files that were deleted since', () => {
    expect(read('dist/*.yml')).toEqual(['HEAD:dist/é b.yml kind: B']);
    expect(read(join(folder, 'shared/*.yaml'))).toEqual(['HEAD:shared/web.yaml kind: W']);
    expect(() => read('dist/*.toml')).toThrow('dist/*.toml matches no file in HEAD');
  });

  test('asks to quote the glob if the shell expanded it to several files, instead of comparing one file with another', () => {
    const files = ['shared/db/set.yaml', 'shared/web.yaml'];
    expect(() => sides(files, 'HEAD')).toThrow("put a glob in quotes: diff --git HEAD 'dist/*.yaml'");
    expect(() => sides([...files, 'third.yaml'], 'HEAD')).toThrow('put a glob in quotes');
  });

  test('treats two paths as the old and the new location, and adds a note if the old path still exists', () => {
    expect(sides(['dist/a.yaml', 'shared/web.yaml'], 'HEAD').notes).toBeUndefined();
    expect(sides(['shared/web.yaml', 'new.yaml'], 'HEAD').notes).toEqual([
      expect.stringContaining('shared/web.yaml in HEAD is compared with new.yaml;'),
    ]);
  });

  test('fails for a revision or a path that does not exist, and says what to do', () => {
    expect(() => gitInputs(new GitRevision('nope'), 'dist')).toThrow(
      '--git nope: there is no such revision in this repository; if this is a shallow clone, get the revision with git fetch',
    );
    expect(() => gitInputs(new GitRevision('--output=x'), 'dist')).toThrow(
      'there is no such revision in this repository',
    );
    expect(() => gitInputs(new GitRevision('HEAD'), 'build')).toThrow(
      'build does not exist in HEAD; if the manifests are generated and not committed, render HEAD into a separate directory and run diff OLD NEW',
    );
    expect(() => gitInputs(new GitRevision('HEAD'), '-')).toThrow('pass a file or a directory');
    expect(() => gitInputs(new GitRevision('HEAD'), '..')).toThrow('--git HEAD: .. is outside the repository');
  });

  test('fails if git is not installed', () => {
    const { PATH } = process.env;
    process.env.PATH = folder;
    try {
      expect(() => gitInputs(new GitRevision('HEAD'), 'dist')).toThrow(
        '--git HEAD: git cannot be run: it is not installed',
      );
    } finally {
      process.env.PATH = PATH;
    }
  });
});

describe('running diff', () => {
  let folder: string;
  const before = process.cwd();

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'diff-')));
    process.chdir(folder);
  });
  afterEach(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  const run = async (args: Partial<DiffArguments> = {}) => {
    let written = '';
    const code = await runDiff({ paths: ['old.yaml', 'new.yaml'], format: 'json', build: false, ...args }, (text) => {
      written += text;
    });
    return { code, ...JSON.parse(written) };
  };
  const write = (old: string, now: string) => {
    writeFileSync('old.yaml', old);
    writeFileSync('new.yaml', now);
  };

  test('exits with 0 for a rolling restart, and with 1 for a rejected change or a hazard', async () => {
    write(manifest(), manifest({ 'db:1.2.3': 'db:1.2.4' }));
    expect(await run()).toMatchObject({ code: 0, forecasts: [{ restarts: '2, 1, 0' }] });
    write(manifest(), manifest({ 'serviceName: db': 'serviceName: other' }));
    expect(await run()).toMatchObject({ code: 1, changes: [{ effect: 'rejected' }] });
    write(manifestWithClaim(), manifestWithClaim({ 'replicas: 3': 'replicas: 2' }));
    expect(await run()).toMatchObject({ code: 1, changes: [{ effect: 'hazard' }] });
  });

  test('rejects more replicas than a cluster can run, in the old or the new manifests', async () => {
    const huge = manifest({ 'replicas: 3': 'replicas: 2000000000' });
    write(manifest(), huge);
    await expect(run()).rejects.toThrow(
      'StatefulSet "db" has 2000000000 replicas in the new manifests, but a cluster runs at most 150000 pods',
    );
    write(huge, manifest());
    await expect(run()).rejects.toThrow('replicas in the old manifests');
  });

  test('takes the Kubernetes version from the option, then from the settings, and otherwise uses the newest', async () => {
    write(manifest(), manifest({ 'replicas: 3': 'replicas: 3\n  revisionHistoryLimit: 3' }));
    expect(await run()).toMatchObject({ code: 0, kubernetesVersion: '1.38' });
    writeFileSync('.cdk8s-stateful.yaml', 'kubernetesVersion: "1.30"\n');
    expect(await run()).toMatchObject({ code: 1, kubernetesVersion: '1.30' });
    expect(await run({ kubernetesVersion: '1.33' })).toMatchObject({ code: 0, kubernetesVersion: '1.33' });
  });

  test('compares the objects of two directories regardless of which files they are in', async () => {
    const [service, set] = manifest().split('---\n');
    mkdirSync('old');
    mkdirSync('new');
    writeFileSync('old/all.yaml', manifest());
    writeFileSync('new/a.yaml', set);
    writeFileSync('new/b.yaml', service);
    expect(await run({ paths: ['old', 'new'] })).toMatchObject({ code: 0, changes: [] });
  });

  test('refuses manifests that are partly unreadable, since the unread objects would appear to be removed', async () => {
    write(manifest(), `${manifest()}---\na: b: c\n`);
    await expect(run()).rejects.toThrow(/^the new manifests, new\.yaml:\d+:\d+: /);
    write(manifest(), '# nothing\n');
    await expect(run()).rejects.toThrow(
      'the new manifests, new.yaml:1:1: the input contains no Kubernetes object (with apiVersion and kind): there is nothing to compare',
    );
    await expect(run({ paths: ['gone.yaml', 'old.yaml'] })).rejects.toThrow(
      'the old manifests, gone.yaml: there is no such file or directory',
    );
    write(manifest(), 'kind: {{ .x }}\n');
    await expect(run()).rejects.toThrow('cdk8s-stateful diff OLD -');
  });

  test('exits with 0 for a change that needs review, and with 1 if --fail-on-review is set', async () => {
    write(manifest(), manifest({ 'db:1.2.3': 'db:2.0.0' }));
    expect(await run()).toMatchObject({ code: 0, notJudged: [{ topic: 'version', field: 'container db, image' }] });
    expect(await run({ failOnReview: true })).toMatchObject({ code: 1 });
    write(manifest(), manifest({ 'db:1.2.3': 'db:1.2.4' }));
    expect(await run({ failOnReview: true })).toMatchObject({ code: 0 });
  });

  test('rejects an unknown tool in --applied-by and in the appliedBy setting', async () => {
    write(manifest(), manifest());
    await expect(run({ appliedBy: 'argo' })).rejects.toThrow(
      '--applied-by argo is not a known tool; write one of helm, argo-cd, flux, kubectl',
    );
    writeFileSync('.cdk8s-stateful.yaml', 'appliedBy: argo\n');
    await expect(run()).rejects.toThrow('appliedBy: "argo" is not a known tool');
  });

  describe('with a YAML file that is not a manifest', () => {
    const compareFolders = (name: string, text: string) => {
      for (const side of ['old', 'new']) {
        mkdirSync(side);
        writeFileSync(`${side}/db.yaml`, manifest());
      }
      writeFileSync(`new/${name}`, text);
      return run({ paths: ['old', 'new'] });
    };

    test.each(['--- []\n', 'token: !secret token\n', 'name: {{ name }}\n', 'just words\n'])(
      'skips the file with a note if it contains %j',
      async (text) => {
        expect(await compareFolders('app.yaml', text)).toMatchObject({
          code: 0,
          notices: ['skipped, because it contains no Kubernetes object: new/app.yaml'],
        });
      },
    );

    test.each([
      ['the file is a broken manifest', 'app.yaml', 'kind: Service\na: b: c\n'],
      [
        'the file looks like a manifest without a kind',
        'app.yaml',
        'apiVersion: v1\nknd: Service\nmetadata: { name: a }\n',
      ],
      ['the old version of the file contained objects', 'db.yaml', 'Error: the chart: is missing\n'],
    ])('fails if %s', async (_, name, text) => {
      await expect(compareFolders(name, text)).rejects.toThrow(`the new manifests, new/${name}:`);
    });

    test('fails if the directory contains no other file', async () => {
      write(manifest(), '');
      mkdirSync('new');
      writeFileSync('new/app.yaml', 'a: b\n');
      await expect(run({ paths: ['old.yaml', 'new'] })).rejects.toThrow('there is nothing to compare');
    });
  });

  describe('with --git', () => {
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args]);
    const againstHead = (...paths: string[]) => run({ paths, git: 'HEAD' });

    beforeEach(() => {
      git('init', '--quiet');
      mkdirSync('app');
      writeFileSync(
        'app/db.yaml',
        `${manifest()}---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: db, namespace: prod }\n`,
      );
      git('add', '.');
      git('commit', '--quiet', '-m', 'first');
    });

    test.each([
      ['folder', () => rmSync('app', { recursive: true })],
      ['last file', () => rmSync('app/db.yaml')],
      ['content', () => writeFileSync('app/db.yaml', '')],
    ])('treats a deleted %s as the removal of its objects, and lists them', async (_, remove) => {
      remove();
      const { code, changes, notices } = await againstHead('app');
      expect([code, changes.map(({ ruleId }: any) => ruleId)]).toEqual([1, ['diff-removed', 'diff-sts-removed']]);
      expect(notices).toEqual([
        expect.stringContaining('everything that it had counts as removed'),
        'this object also changes, but diff does not check it: ConfigMap prod/db (removed)',
      ]);
    });

    test('treats a directory that is not in the revision as new, unless git ignores it', async () => {
      mkdirSync('other');
      writeFileSync('other/db.yaml', manifest());
      writeFileSync('.gitignore', 'other\n');
      await expect(againstHead('other')).rejects.toThrow('other does not exist in HEAD');
      rmSync('.gitignore');
      expect(await againstHead('other')).toMatchObject({
        code: 0,
        changes: [{ ruleId: 'diff-added' }, { ruleId: 'diff-added' }],
      });
    });

    describe.each(['app', '.'])('and Kustomize sources in %s that are not built', (path) => {
      const KUSTOMIZATION = 'resources: [db.yaml]\npatches: [{ path: patch.yaml }, { path: ops.yaml }]\n';
      const patch = (replicas: number) =>
        `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: db }\nspec: { replicas: ${replicas} }\n`;
      const ops = (replicas: number) => `- { op: replace, path: /spec/replicas, value: ${replicas} }\n`;
      const writeAll = (files: Record<string, string>) =>
        Object.entries(files).forEach(([name, text]) => writeFileSync(`${folder}/app/${name}`, text));

      sampledTest.each<[string, Record<string, string>, string[]]>([
        [
          'a new namespace',
          { 'kustomization.yaml': `${KUSTOMIZATION}namespace: b\n` },
          ['kustomization.yaml: is changed'],
        ],
        [
          'a dropped resource',
          { 'kustomization.yaml': KUSTOMIZATION.replace('db.yaml', '') },
          ['kustomization.yaml: is changed', 'db.yaml: is removed'],
        ],
        ['a patch', { 'patch.yaml': patch(1) }, ['patch.yaml: is changed']],
        ['a JSON patch', { 'ops.yaml': ops(1) }, ['ops.yaml: is changed']],
        ['comments', { 'kustomization.yaml': `# A.\n${KUSTOMIZATION}`, 'patch.yaml': `# A.\n${patch(2)}` }, []],
        [
          'a new file with its entry',
          {
            'kustomization.yaml': KUSTOMIZATION.replace('db.yaml', 'a.yaml, db.yaml'),
            'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n',
          },
          ['kustomization.yaml: is changed', 'a.yaml: is added'],
        ],
      ])('lists exactly the expected files for review if the change is %s', async (_, files, expected) => {
        writeAll({ 'kustomization.yaml': KUSTOMIZATION, 'patch.yaml': patch(2), 'ops.yaml': ops(2) });
        if (path === '.') {
          process.chdir('app');
          git('init', '--quiet');
        }
        git('add', '.');
        git('commit', '--quiet', '-m', 'second');
        writeAll(files);
        const { notJudged } = await againstHead(path);
        expect(
          notJudged.map(({ field, message }: any) => `${field.replace('app/', '')}: ${message.split(';')[0]}`),
        ).toEqual(expected);
      });
    });

    test('fails for a misspelled second path instead of reporting a removal', async () => {
      await expect(againstHead('app', 'ap')).rejects.toThrow('there is no such file or directory');
    });
  });

  test('notes that Kustomize sources may differ from what is applied, and suggests kustomize build', async () => {
    mkdirSync('k');
    writeFileSync('k/a.yaml', manifest());
    writeFileSync('k/kustomization.yaml', 'resources: [a.yaml]\n');
    write(manifest(), '');
    const { notices } = await run({ paths: ['old.yaml', 'k'] });
    expect(notices).toEqual([
      'the kustomization in k was not built, so its files were only compared as they are written: building is turned off; ' +
        'build the files yourself: kustomize build k for both versions, and compare the results with diff OLD NEW',
    ]);
    expect((await run({ paths: ['k', 'k'] })).notices).toEqual([
      '1 kustomization was skipped, because none of its files has changed',
    ]);
  });
});

describe('a symbolic link to a directory that is not checked out', () => {
  const before = process.cwd();
  let folder: string;

  beforeAll(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'dangling-')));
    process.chdir(folder);
    for (const side of ['old', 'same', 'moved']) {
      mkdirSync(side);
      writeFileSync(`${side}/app.yaml`, 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: app }\n');
      symlinkSync('vendor/contracts', `${side}/contracts`);
    }
    for (const command of [
      ['init', '-q'],
      ['add', '.'],
      ['commit', '-qm', 'x'],
    ]) {
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...command]);
    }
    unlinkSync('moved/contracts');
    symlinkSync('vendor/other', 'moved/contracts');
  });
  afterAll(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  test.each(['diff old', 'diff --git HEAD'])('stops `%s` only if its target has changed', async (command) => {
    expect(await ran(`${command} same`)).toMatchObject({ status: 0, out: expect.stringContaining('same/contracts') });
    expect(await ran(`${command} moved`)).toMatchObject({ status: 2 });
  });
});
