import { spawn, spawnSync } from 'child_process';
import { once } from 'events';
import { rmSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import { Entry, StandIn, tar } from './stand-in';
import { readConfig } from '../../../src/check/engine';
import { compiled } from '../../compiled';
import { largeTest, sampledTest } from '../../sample';
import { Ran, ran } from '../terminal';

const APP = 'registry.invalid/team/app';
const PASSWD: Entry = { path: 'etc/passwd', text: 'root:x:0:0::/:\nnobody:x:65534:0::/:\napp:x:10001:7::/:\n' };
const digest = (digit: string) => `sha256:${digit.repeat(64)}`;

const { PATH } = process.env;
let crane: StandIn;
beforeEach(() => {
  crane = new StandIn();
  process.env.PATH = crane.folder;
});
afterEach(() => {
  process.env.PATH = PATH;
  crane.remove();
});

function manifest(names: readonly unknown[], initImages: readonly string[] = []): string {
  const [containers, initContainers] = [names, initImages].map((all) =>
    all.map((image, i) => ({ name: `c${i}`, image })),
  );
  const spec = { template: { spec: { containers, initContainers } } };
  return crane.file(JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }));
}

function images(names: readonly unknown[], options = ''): Promise<Ran> {
  return ran(`images ${manifest(names)} ${options}`);
}

/** The entries of a section, as the settings read them. */
function readBack({ out }: Ran): object {
  return Object.fromEntries(readConfig('settings.yaml', out).images.entries);
}

function linesOf({ err }: Ran, word: string): string[] {
  return err.split('\n').filter((line) => line.startsWith(`${word}: `));
}

describe('images', () => {
  test('prints only the section to stdout, and nothing else of the configuration', async () => {
    const config = { User: 'app', Volumes: { '/var/log/app': {}, '/srv': {} }, Env: ['TOKEN=secret'] };
    crane.has(`${APP}:1.0`, config, PASSWD);
    expect(await images([`${APP}:1.0`, `${APP}:1.0`])).toEqual({
      status: 0,
      out: [
        'images:',
        '  registry.invalid/team/app:',
        '    # Read from the tag 1.0.',
        '    user: app',
        '    runAs: 10001',
        '    volumes: [/srv, /var/log/app]',
        '    # dataDirectories: []  # Fill in the directories that must be on a PVC.',
        '',
      ].join('\n'),
      err: `note: asking the registry for 1 image\nnote: ${APP}:1.0: downloading layers to read /etc/passwd\n`,
      written: {},
    });
    expect(crane.calls).toEqual([`manifest -- ${APP}:1.0`, `config -- ${APP}:1.0`, `export -- ${APP}:1.0`]);
  });

  test('also asks for the images of init containers and helpers', async () => {
    crane.has(`${APP}-init`, { User: '1' });
    crane.has(`${APP}-exporter`, { User: '2' });
    expect(readBack(await ran(`images ${manifest([`${APP}-exporter`], [`${APP}-init`])}`))).toEqual({
      [`${APP}-init`]: { user: 1, runAs: 1 },
      [`${APP}-exporter`]: { user: 2, runAs: 2 },
    });
  });

  sampledTest.each([
    ['app:staff', { user: 'app', runAs: 10001 }, true],
    ['1000:1000', { user: 1000, runAs: 1000 }, false],
    ['1000:app', { user: 1000, runAs: 1000 }, false],
    ['', { user: 'root' }, true],
    ['0:0', { user: 'root' }, true],
    [':5', { user: 'root' }, true],
    ['root', { user: 'root' }, true],
    ['stranger', { user: 'stranger' }, true],
  ])('reads USER "%s" as %j, and downloads layers: %s', async (User, facts, downloads) => {
    crane.has(APP, { User }, PASSWD);
    expect(readBack(await images([APP]))).toEqual({ [APP]: facts });
    expect(crane.calls.includes(`export -- ${APP}`)).toBe(downloads);
  });

  sampledTest.each<[string, string, Entry[]]>([
    ['the image starts as root. Likely users, if it can start without root: 10001 ("app").', '', [PASSWD]],
    ['the image starts as root. It has no /etc/passwd.', '', []],
    ['the image starts as root. It has no user for a server.', '', [{ ...PASSWD, text: '_apt:x:42:0::/:' }]],
    ['the image has no /etc/passwd.', 'app', [{ ...PASSWD, path: 'usr/etc/passwd' }]],
    ['/etc/passwd does not list this user.', 'ap', [PASSWD]],
    ['this user is root under another name. It has no user for a server.', 'app', [{ ...PASSWD, text: 'app:x:0:0' }]],
  ])('says that the ID is unknown, because %s', async (reason, User, files) => {
    crane.has(APP, { User }, ...files);
    const { status, out } = await images([APP]);
    expect([status, out.split('\n')[4]]).toEqual([0, `    # The ID for runAs is unknown, because ${reason}`]);
  });

  test('warns that Kustomize may replace the images', async () => {
    const resources = [basename(manifest([]))];
    writeFileSync(
      join(crane.folder, 'kustomization.yaml'),
      JSON.stringify({ resources, images: [{ name: APP, newTag: '2' }] }),
    );
    expect((await ran(`images ${crane.folder}`)).err).toContain('warning: Kustomize may replace the images');
  });

  test('does not wait for an agent that a successful crane has started', async () => {
    crane.has(APP, { User: '1' });
    crane.runs('manifest', APP, 'sleep 60 >/dev/null & echo $! >pids; echo {}');
    const { status } = await images([APP], '--timeout 4');
    process.kill(Number(crane.lines('pids')[0]));
    expect(status).toBe(0);
  });

  test('asks for several images at the same time', async () => {
    for (const tag of [1, 2]) {
      crane.has(`${APP}:${tag}`, { User: '1' });
      crane.runs(
        'manifest',
        `${APP}:${tag}`,
        `touch began-${tag}; until [ -f began-${3 - tag} ]; do sleep 0.01; done; echo {}`,
      );
    }
    expect((await images([`${APP}:1`, `${APP}:2`], '--timeout 4')).status).toBe(0);
  });
});

describe('/etc/passwd', () => {
  const MOVED = { ...PASSWD, path: 'usr/lib/passwd' };

  sampledTest.each<[string, Entry[]]>([
    ['a relative link', [MOVED, { path: 'etc/passwd', symbolicLink: '../usr/lib/passwd' }]],
    ['an absolute link', [{ path: './etc/passwd', symbolicLink: '/usr/lib/passwd' }, MOVED]],
    ['a link in place of /etc', [MOVED, { path: 'etc', symbolicLink: 'usr/lib' }]],
  ])('is found behind %s', async (_, files) => {
    crane.has(APP, { User: 'app' }, ...files);
    expect(readBack(await images([APP]))).toEqual({ [APP]: { user: 'app', runAs: 10001 } });
  });

  const HARD_LINK = { path: 'etc/passwd', hardLink: 'usr/lib/passwd' };

  sampledTest.each<[string, string, Entry[]]>([
    ['whose target a later layer may have replaced', 'app', [MOVED, HARD_LINK]],
    ['whose target is deleted', 'app', [HARD_LINK]],
    [
      'behind a symbolic link',
      'app',
      [MOVED, { ...HARD_LINK, path: 'users' }, { path: 'etc/passwd', symbolicLink: '/users' }],
    ],
    ['in an image that starts as root', 'root', [MOVED, HARD_LINK]],
  ])('gives no ID if it is a hard link %s', async (_, User, files) => {
    crane.has(APP, { User }, ...files);
    const { status, out } = await images([APP]);
    expect(status).toBe(0);
    expect(out).toContain('/etc/passwd is a hard link, for which crane may export the wrong content.');
    expect(out).not.toContain('10001');
  });

  sampledTest.each<[string, Buffer, string]>([
    ['it leads through more than 4 links', tar({ path: 'etc/passwd', symbolicLink: 'passwd' }), ''],
    ['/etc/passwd is larger than 1 MiB', tar({ ...PASSWD, text: 'x'.repeat(2 ** 20 + 1) }), ''],
    [
      'the layers are not a valid tar archive (TAR_BAD_ARCHIVE: Unrecognized archive format)',
      Buffer.alloc(600, 'x'),
      '',
    ],
    [
      'the layers are not a valid tar archive (TAR_BAD_ARCHIVE: Truncated input (needed 512 more bytes, only 8 available))',
      tar(PASSWD).subarray(0, 520),
      '',
    ],
    ['crane says: BLOB_UNKNOWN', tar(), 'echo Error: BLOB_UNKNOWN >&2; exit 1'],
  ])('is reported as unreadable if %s, and the user is still printed', async (reason, archive, end) => {
    crane.has(APP, { User: 'app' });
    crane.runs('export', APP, `cat '${crane.file(archive)}'; ${end}`);
    const result = await images([APP]);
    expect([result.status, readBack(result)]).toEqual([1, { [APP]: { user: 'app' } }]);
    expect(linesOf(result, 'error')).toEqual([`error: ${APP}: /etc/passwd could not be read: ${reason}`]);
  });

  test('ends the download as soon as it has been read', async () => {
    crane.has(APP, { User: 'app' });
    crane.runs('export', APP, `cat '${crane.file(tar(PASSWD))}'; sleep 60`);
    expect(readBack(await images([APP]))).toEqual({ [APP]: { user: 'app', runAs: 10001 } });
  });
});

describe('an index', () => {
  function index(...platforms: string[]): void {
    const manifests = platforms.map((platform, i) => {
      const [os, architecture] = platform.split('/');
      crane.has(`${APP}:1@${digest(String(i))}`, { User: String(100 + i) });
      return { digest: digest(String(i)), platform: { os, architecture } };
    });
    crane.prints('manifest', `${APP}:1`, JSON.stringify({ manifests }));
  }

  test.each([
    [['linux/arm64', 'windows/amd64', 'linux/amd64'], 'linux/amd64', 102],
    [['linux/s390x', 'linux/arm64'], 'linux/arm64', 101],
    [['unknown/unknown', 'linux/riscv64'], 'linux/riscv64', 101],
  ])('of %j is read for %s', async (platforms, chosen, user) => {
    index(...platforms);
    expect((await images([`${APP}:1`])).out).toContain(`# Read from the tag 1 (${chosen}).\n    user: ${user}\n`);
  });

  test('without an image for Linux is reported', async () => {
    index('windows/amd64');
    expect(linesOf(await images([`${APP}:1`]), 'error')).toEqual([`error: ${APP}:1: its index has no image for Linux`]);
  });
});

describe('several images of one repository', () => {
  const [ONE, TWO] = [1, 2].map((user) => ({ user, runAs: user }));

  sampledTest.each<[string, Record<string, number>, object]>([
    ['share an entry if they agree', { ':a': 1, ':b': 1, [`@${digest('1')}`]: 1 }, { [APP]: ONE }],
    [
      'get an entry each if they differ',
      { '': 1, [`:b@${digest('1')}`]: 2 },
      { [`${APP}:latest`]: ONE, [`${APP}:b`]: TWO },
    ],
  ])('%s', async (_, users, entries) => {
    for (const [suffix, user] of Object.entries(users)) crane.has(APP + suffix, { User: String(user) });
    const result = await images(Object.keys(users).map((suffix) => APP + suffix));
    expect([result.status, readBack(result)]).toEqual([0, entries]);
  });

  test('share an entry if they are spelled differently', async () => {
    for (const name of ['team/app:1', 'docker.io/team/app:2']) crane.has(name, { User: '1' });
    expect(readBack(await images(['team/app:1', 'docker.io/team/app:2']))).toEqual({ 'team/app': ONE });
  });

  test('get no entry that also speaks for a tag that could not be read', async () => {
    crane.has(`${APP}:a`, { User: '1' });
    expect(readBack(await images([`${APP}:a`, `${APP}:missing`]))).toEqual({ [`${APP}:a`]: ONE });
  });

  test('are reported if only their digests tell them apart', async () => {
    const names = [`${APP}:a`, `${APP}:b@${digest('1')}`, `${APP}:b@${digest('2')}`, `${APP}@${digest('3')}`];
    names.forEach((name, i) => crane.has(name, { User: String(i + 1) }));
    const result = await images(names);
    expect([result.status, readBack(result)]).toEqual([1, { [`${APP}:a`]: ONE }]);
    expect(linesOf(result, 'error').map((line) => line.split(': only its digest')[0])).toEqual(
      names.slice(1).map((name) => `error: ${name}`),
    );
  });
});

describe('an image with facts', () => {
  const DATA = '/var/lib/postgresql/data';
  const settings = (facts: string) => `--config ${crane.file(`images: {${APP}: {${facts}}}`)}`;
  const whatDiffers = (result: Ran) => linesOf(result, 'warning').map((line) => line.split(/: |;/)[2]);

  sampledTest.each<[string, string, object, string[]]>([
    ['postgres:17', '', { Volumes: { [`${DATA}/`]: {}, '/var/log': {} } }, []],
    ['bitnami/redis:8', '', { User: '1001' }, []],
    ['redis:7.4', '', { Volumes: { '/data': {} } }, []],
    ['redis:8.0', '', {}, []],
    ['redis:8.2', '', { Volumes: { '/data': {} } }, ['its data is in the VOLUME "/data", which the rules do not know']],
    [APP, 'builtFrom: "redis:7"', { Volumes: { '/data': {} } }, []],
    [
      'postgres:17',
      '',
      { User: '26' },
      ['it starts as 26, but the rules assume "root"', `it has no VOLUME "${DATA}", but the rules assume one`],
    ],
    [
      'bitnami/redis:8',
      '',
      { User: '1001', Volumes: { '/bitnami': {} } },
      ['its data is in the VOLUME "/bitnami", which the rules do not know'],
    ],
    [APP, 'user: app, volumes: [/a]', { User: 'app:app', Volumes: { '/a': {} } }, []],
    [APP, 'user: app, volumes: [/a]', { User: 'app' }, ['it has no VOLUME "/a", but the rules assume one']],
    [
      APP,
      'user: root, dataDirectories: [/a, /b/c]',
      { Volumes: { '/b': {} } },
      ['its data is in the VOLUME "/b", which the rules do not know'],
    ],
    [
      APP,
      'builtFrom: "postgres:17"',
      { User: 'postgres', Volumes: { [DATA]: {} } },
      ['it starts as "postgres", but the rules assume "root"'],
    ],
  ])('%s {%s} is compared with %j, without a layer or an entry', async (image, facts, config, expected) => {
    crane.has(image, config);
    const result = await images([image], facts && settings(facts));
    expect([result.status, result.out, whatDiffers(result)]).toEqual([expected.length > 0 ? 1 : 0, '', expected]);
    expect(crane.calls).toHaveLength(2);
  });

  test('gets an entry if its user is not among those facts', async () => {
    crane.has(APP, { User: 'app' }, PASSWD);
    const result = await images([APP], settings('dataDirectories: [/a]'));
    expect(result.out).toContain('runAs: 10001\n    # Your settings already have an entry for this image.');
  });
});

describe('failures', () => {
  test("are all reported in one run, in crane's words, and the other images are printed", async () => {
    crane.has(APP, { User: '1' });
    crane.runs('manifest', `${APP}-private`, 'echo "Error: UNAUTHORIZED" >&2; exit 1');
    crane.runs('manifest', `${APP}-silent`, 'exit 3');
    const result = await images([APP, `${APP}-private`, `${APP}-silent`, 'postgres:404']);
    expect([result.status, readBack(result)]).toEqual([1, { [APP]: { user: 1, runAs: 1 } }]);
    expect(linesOf(result, 'error')).toEqual([
      'error: postgres:404: crane says: postgres:404: MANIFEST_UNKNOWN',
      `error: ${APP}-private: crane says: UNAUTHORIZED`,
      `error: ${APP}-silent: crane ended with exit code 3`,
    ]);
  });

  sampledTest.each([
    ["the registry's answer is not JSON", '{"Env": TOKEN=secret'],
    ["the registry's answer is larger than 8 MiB", ' '.repeat(2 ** 23 + 1)],
    ['this is not a container image', '{"name":"a-helm-chart"}'],
    ['this is an image for "windows", not for Linux', '{"os":"windows","rootfs":{}}'],
  ])('include that %s', async (reason, config) => {
    crane.has(APP, {});
    crane.prints('config', APP, config);
    expect(linesOf(await images([APP]), 'error')).toEqual([`error: ${APP}: ${reason}`]);
  });

  sampledTest.each([
    '--insecure',
    '-',
    'app --verbose',
    '${IMAGE}',
    '{{ .Values.image }}',
    'IMAGE',
    'app:<tag>',
    'me:secret@host/app',
    '',
    5,
  ])('include the image name %j, which crane never gets', async (name) => {
    const result = await images([name]);
    expect([result.status, result.out, crane.calls]).toEqual([1, '', []]);
    expect(result.err).toBe(
      'error: container "c0" of StatefulSet "db" has no valid image name; if it has a placeholder, pass the manifests in which that has been filled in\n',
    );
  });

  test('end the command with one message if crane is missing', async () => {
    rmSync(join(crane.folder, 'crane'));
    const result = await images([APP, 'postgres:17']);
    expect([result.status, result.out]).toEqual([2, '']);
    expect(linesOf(result, 'error')).toEqual([
      expect.stringMatching(/crane, which was not found; install it with "brew/),
    ]);
  });

  sampledTest.each([
    ['--timeout 0', '--timeout 0 is not a number of seconds from 1 to 86400'],
    ['--timeout 2m', '--timeout 2m is not a number of seconds'],
    ['no-such-file.yaml', 'no-such-file.yaml: there is no such file or directory'],
    ['--config no-such-file.yaml', '--config no-such-file.yaml: there is no such file'],
  ])('end the command before crane runs, for %s', async (options, message) => {
    expect(await images([APP], options)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) });
    expect(crane.calls).toEqual([]);
  });

  test('include a Helm template that has not been rendered', async () => {
    const template = 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: {{ .Release.Name }}\n';
    expect(await ran(`images ${crane.file(template)}`)).toMatchObject({
      status: 2,
      err: expect.stringContaining('helm template'),
    });
  });
});

describe('text from an image or a registry', () => {
  const HOSTILE = 'x\u001b[2J\nevil: true\r\u0085\u2028\u202e\n::error::y ##[error]z';

  sampledTest.each([
    'no',
    'null',
    '1e3',
    '0x10',
    '*a',
    '&a',
    '!!binary',
    '[a]',
    '#a',
    'a,b',
    '"',
    "'",
    '\\',
    '##[error]',
    'é',
  ])('is read back as the same text: %s', async (text) => {
    crane.has(APP, { User: text, Volumes: { [`/${text}`]: {}, '/a: b #c': {} } });
    const volumes = [`/${text}`, '/a: b #c'].sort();
    expect(readBack(await images([APP]))).toEqual({ [APP]: { user: text, volumes } });
  });

  test('adds no line, control character or CI command to either output', async () => {
    const volumes = { [`/${HOSTILE}`]: {}, 'relative': {}, '/good': {} };
    crane.has(`${APP}-a`, { User: HOSTILE, Volumes: volumes });
    crane.has(`${APP}-b`, {}, { ...PASSWD, text: '\u001b[2J\u0085\r##[error]:x:5:5' });
    crane.has(`${APP}-c`, { User: '-1' });
    crane.runs('manifest', `${APP}-d`, `cat '${crane.file(HOSTILE)}' >&2; exit 1`);
    crane.has('postgres:17', { User: HOSTILE });
    const result = await images([...'abcd'].map((letter) => `${APP}-${letter}`).concat('postgres:17'));
    expect(readBack(result)).toEqual({
      [`${APP}-a`]: { volumes: ['/good'] },
      [`${APP}-b`]: { user: 'root' },
      [`${APP}-c`]: { volumes: [] },
    });
    expect(result.out).toContain('# VOLUME "relative" is left out, because it is not valid in the settings.');
    expect(result.out + result.err).not.toMatch(/[^\n -~\ufffd]|##\[|^\s*(::|evil)/m);
  });
});

describe('a crane that hangs, and its credential helper,', () => {
  beforeEach(() => crane.runs('manifest', APP, 'sleep 60 & printf "%s\\n%s\\n" $$ $! >pids; wait'));

  async function until(condition: () => boolean): Promise<void> {
    for (let tries = 0; tries < 500 && !condition(); tries++) await new Promise((done) => setTimeout(done, 20));
    expect(condition()).toBe(true);
  }

  /** An ended process stays a zombie until its new parent collects it. */
  function isRunning(pid: string): boolean {
    const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8', env: { PATH } });
    return /^\s*[^Z\s]/.test(stdout);
  }

  test('are ended at the time limit', async () => {
    const result = await images([APP], '--timeout 1');
    expect([result.status, linesOf(result, 'error')]).toEqual([
      1,
      [`error: ${APP}: crane did not finish within 1 s; allow more time with --timeout`],
    ]);
    await until(() => crane.lines('pids').length === 2 && !crane.lines('pids').some(isRunning));
  }, 30_000);

  largeTest.each(['SIGINT', 'SIGTERM'] as const)(
    'are ended when the command gets %s',
    async (signal) => {
      const args = [compiled("import './src/cli/main';"), 'images', manifest([APP])];
      const command = spawn(process.execPath, args, { env: { PATH: crane.folder }, stdio: 'ignore' });
      await until(() => crane.lines('pids').filter(isRunning).length === 2);
      command.kill(signal);
      expect(await once(command, 'exit')).toEqual([null, signal]);
      await until(() => !crane.lines('pids').some(isRunning));
    },
    30_000,
  );
});
