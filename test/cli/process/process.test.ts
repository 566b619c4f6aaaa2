import { spawnSync } from 'child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { attempt } from '../../../src/cli/process/attempt';
import { Exit, refusalLine, report, UnusableInput } from '../../../src/cli/process/output';
import { PLATFORMS } from '../../../src/dns/advice/platforms';
import { yamlText } from '../../../src/dns/advice/yaml-text';
import { screenOf } from '../../../src/io/screen';
import { manifest } from '../../check/manifests';
import { compiled, modules } from '../../compiled';
import { kubeadm } from '../../model/corefile/corefiles';
import { ran } from '../terminal';

describe('attempt()', () => {
  test('returns the value on success, and the reason on failure', () => {
    expect(attempt(() => 3)).toEqual({ value: 3 });
    expect(
      attempt(() => {
        throw new Error('no such file');
      }),
    ).toEqual({ problem: 'no such file' });
  });

  test('translates system error codes into plain words', () => {
    const failing = (code: string) =>
      attempt(() => {
        throw Object.assign(new Error(`${code}: x`), { code });
      }).problem;
    expect(attempt(() => readFileSync('/no/such/file')).problem).toBe('there is no such file or directory');
    expect(attempt(() => readFileSync('/')).problem).toBe('expected a file, got a directory');
    expect(['EACCES', 'ELOOP', 'EIO'].map(failing)).toEqual([
      'it cannot be read: permission denied',
      'its symbolic links form a loop',
      'EIO: x',
    ]);
  });
});

describe('the cdk8s-stateful executable', () => {
  const ROOT = join(__dirname, '..', '..', '..');
  const folder = mkdtempSync(join(tmpdir(), 'cli-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  const NODE = `"${process.execPath}" "${compiled("import './src/cli/main';")}"`;
  const library = modules();
  const sh = (line: string, input = '') => {
    const { status, stdout, stderr } = spawnSync(
      'bash',
      ['-c', `set -o pipefail; ${line.replace('cdk8s-stateful', NODE)}`],
      { cwd: ROOT, input, encoding: 'utf8' },
    );
    return { status, stdout, stderr };
  };
  const CM = yamlText({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns', namespace: 'kube-system' },
    data: { Corefile: kubeadm('cache 30') },
  });
  const PATCH = 'cdk8s-stateful corefile patch --platform kubeadm --kubernetes-version 1.31 --for redis.prod';

  test('patches a CoreDNS ConfigMap from stdin to stdout', () => {
    const { status, stdout } = sh(`${PATCH} --format corefile -`, CM);
    expect([status, stdout]).toEqual([
      0,
      kubeadm(
        'cache 30 {\n       disable success redis.prod.svc.cluster.local\n       disable denial redis.prod.svc.cluster.local\n    }',
      ),
    ]);
  }, 30_000);

  test('writes files to the --out directory, and does not create it if the patch is refused', () => {
    expect(sh(`${PATCH} --out ${join(folder, 'out')} -`, CM)).toMatchObject({ status: 0, stdout: '' });
    expect(readdirSync(join(folder, 'out'))).toEqual(['coredns.patch.json']);
    writeFileSync(join(folder, 'env'), kubeadm('cache {$TTL}'));
    expect(sh(`${PATCH} --out ${join(folder, 'refused')} ${join(folder, 'env')}`)).toMatchObject({
      status: 1,
      stdout: '',
    });
    expect(readdirSync(folder)).not.toContain('refused');
  }, 30_000);

  test('does not fail if the reader of its output closes the pipe early', () => {
    const many = Array.from({ length: 3000 }, (_, at) => `--for s${at}.prod`).join(' ');
    const { status, stderr } = sh(
      `{ ${PATCH} ${many} --format corefile -; echo "status $?" >&2; } | head -c 10 >/dev/null`,
      CM,
    );
    expect(status).toBe(0);
    expect(stderr).not.toContain('EPIPE');
    expect(stderr).toMatch(/status 0\n$/);
  }, 60_000);

  test('exits with 2 if stdin is empty', () => {
    expect(sh('cdk8s-stateful corefile explain -')).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/^unusable: standard input: the input is empty; provide the output of/),
    });
  }, 30_000);

  test('loads neither cdk8s nor the rules at startup', () => {
    const probe = `require(${JSON.stringify(join(library, 'cli', 'main.js'))}); console.log(Object.keys(require.cache).filter((file) => /node_modules.(cdk8s|constructs)|src.rules/.test(file)).join())`;
    const { stdout } = spawnSync(process.execPath, ['-e', probe], { cwd: ROOT, encoding: 'utf8' });
    expect(stdout).toBe('\n');
  }, 30_000);

  test('leaves check, diff and the DNS advisor unloaded when only the library is imported', () => {
    const probe = `require(${JSON.stringify(join(library, 'index.js'))}); console.log(Object.keys(require.cache).join('\\n'))`;
    const loaded = spawnSync(process.execPath, ['-e', probe], { cwd: ROOT, encoding: 'utf8' }).stdout.split('\n');
    expect(loaded.filter((file) => file.endsWith('stateful-workload.js'))).toHaveLength(1);
    expect(loaded.filter((file) => /engine.index\.js|advise\.js|js-yaml|picomatch/.test(file))).toEqual([]);
  }, 30_000);

  test('exits from check with 0 without errors, with 1 for errors, and with 2 for invalid input', () => {
    expect(sh('cdk8s-stateful check -', manifest())).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('1 StatefulSet among 2 objects'),
    });
    expect(sh('cdk8s-stateful check -', manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }))).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('error governing-service-headless'),
    });
    expect(sh('cdk8s-stateful check --format xml -')).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/^error: --format xml is not one of text, json/),
    });
  }, 60_000);
});

describe('the output of the corefile commands', () => {
  test('uses the exit codes 0 for success, 1 for a refusal and 2 for invalid input', () =>
    expect([Exit.DONE, Exit.REFUSED, Exit.UNUSABLE]).toEqual([0, 1, 2]));

  test('puts a label, such as "cost:", before each line of a section', () =>
    expect([report('cost', ['a', 'b']), report('cost', [])]).toEqual(['cost: a\ncost: b\n', '']));

  test('gives the location, the problem and the fix for a refusal and for invalid input', () => {
    expect(refusalLine({ code: 'x', where: 'line 1', message: 'it is broken', fix: 'mend it' })).toBe(
      'line 1: it is broken; mend it',
    );
    expect(new UnusableInput('file', 'it is empty', 'fill it').message).toBe('file: it is empty; fill it');
  });
});

describe('the command line', () => {
  test.each(['corefile explain --help', 'corefile patch --help'])(
    'prints every DNS platform, examples and the exit codes for `%s`',
    async (line) => {
      const { status, out, err } = await ran(line);
      expect([status, err]).toEqual([0, '']);
      for (const { id } of PLATFORMS) expect(out).toContain(`  ${id} `);
      expect(out).toContain('Examples:\n');
      expect(out).toContain(
        'Exit code: 0 on success or if there is nothing to do, 1 if the change is refused (nothing is written), 2 for invalid input.',
      );
    },
  );

  test('lists the subcommands for --help, and for corefile without arguments', async () => {
    expect(await ran('corefile')).toMatchObject({ status: 2, out: '', err: expect.stringContaining('explain') });
    expect(await ran('--help')).toMatchObject({ status: 0, out: expect.stringContaining('corefile') });
  });

  test('lists every command, and has help for the arguments of each', async () => {
    const { out } = await ran('--help');
    expect([...out.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name)).toEqual([
      'init',
      'adopt',
      'check',
      'diff',
      'rehearse',
      'images',
      'rules',
      'corefile',
      'help',
    ]);
    expect(await ran('help corefile')).toMatchObject({
      status: 0,
      out: expect.stringMatching(/ explain .*\[file\][^]* patch /),
    });
    expect(await ran('init --help')).toMatchObject({ status: 0, out: expect.stringContaining('--out <directory>') });
    expect(await ran('check --help')).toMatchObject({ status: 0, out: expect.stringContaining('--closed-world') });
    expect(await ran('diff --help')).toMatchObject({ status: 0, out: expect.stringContaining('--git <revision>') });
    expect(await ran('rules --help')).toMatchObject({
      status: 0,
      out: expect.stringContaining('--kubernetes-version'),
    });
    expect((await ran('--version')).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  test.each([
    ['check', 'error: nothing to check: pass files, directories or globs, or - for stdin\n'],
    ['check --explain no-rule', 'error: there is no rule no-rule'],
    ['rules --format yaml', 'error: --format yaml is neither text nor json\n'],
    ['check --no-option', "error: unknown option '--no-option'\n"],
  ])('exits with 2 for %s, and says why', async (line, why) => {
    const { status, out, err } = await ran(line);
    expect([status, out]).toEqual([2, '']);
    expect(err.startsWith(why)).toBe(true);
  });

  test('exits with 2 for an unknown command', async () => {
    expect(await ran('corefile mend')).toMatchObject({ status: 2, out: '' });
  });
});

describe('detecting the terminal', () => {
  const screen = (stream: object, env: NodeJS.ProcessEnv = {}) =>
    screenOf({ isTTY: true, hasColors: () => true, columns: 100, ...stream } as any, env);

  test('uses neither colors nor a width for a pipe or a file, even if COLUMNS is set', () => {
    expect(screen({ isTTY: undefined }, { COLUMNS: '120' })).toEqual({ colours: false });
  });

  test('takes the width from COLUMNS, then from the terminal, and otherwise uses 80 columns', () => {
    expect(screen({}, { COLUMNS: '120' }).width).toBe(120);
    for (const odd of ['', '0', '-5', 'wide', '1.5']) expect(screen({}, { COLUMNS: odd }).width).toBe(100);
    expect(screen({ columns: 0 }).width).toBe(80);
  });

  test('uses colors if Node.js reports that the terminal supports them', () => {
    expect([screen({}).colours, screen({ hasColors: () => false }).colours]).toEqual([true, false]);
  });
});
