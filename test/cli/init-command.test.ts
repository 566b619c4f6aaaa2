import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { ran } from './terminal';
import { installedFrom, library } from '../../src/cli/installed-from';
import { present, writeNew } from '../../src/cli/new-files';
import { runInit } from '../../src/cli/run-init';

describe('init', () => {
  test('help tells that nothing is written over, and gives examples', async () => {
    const { status, out } = await ran('init --help');
    expect(status).toBe(0);
    for (const text of ['[software]', '--out <directory>', 'init never overwrites a file', 'Examples:\n']) {
      expect(out).toContain(text);
    }
  });

  test('without a name every server is listed, and nothing is written', async () => {
    const { status, out } = await ran('init');
    expect(status).toBe(0);
    expect(out).toMatch(/^zookeeper {3}ZooKeeper 3\.9, as a cluster of three pods\n/);
    expect(out).toMatch(/^memcached {3}/m);
  });

  test.each([
    [
      'init zookeper',
      'error: init does not know the server "zookeper" (did you mean zookeeper?); choose one of zookeeper, kafka, mysql, redis, etcd, postgres, nats, prometheus, memcached, mariadb\n',
    ],
    [
      'init cassandra',
      'error: init does not know the server "cassandra"; choose one of zookeeper, kafka, mysql, redis, etcd, postgres, nats, prometheus, memcached, mariadb\n',
    ],
  ])('fails with 2 on `%s`, and says what there is', async (line, message) => {
    expect(await ran(line)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) });
  });
});

describe('the attributes of git', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'attributes-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test('mark the manifests as generated, and not the program', () => {
    const git = (...args: string[]) => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
    expect(runInit('redis', folder)).not.toContain('add this line');
    git('init', '--quiet');
    expect(git('check-attr', 'linguist-generated', 'dist/app.k8s.yaml', 'main.ts')).toBe(
      'dist/app.k8s.yaml: linguist-generated: set\nmain.ts: linguist-generated: unspecified\n',
    );
  });

  test('stay as they are if the directory has them, and init prints the line to add', () => {
    writeFileSync(join(folder, '.gitattributes'), '* text=auto\n');
    expect(runInit('redis', folder)).toContain(
      'add this line to your .gitattributes: dist/** linguist-generated gitlab-generated\n',
    );
    expect(readFileSync(join(folder, '.gitattributes'), 'utf8')).toBe('* text=auto\n');
  });
});

describe('installed from', () => {
  const folder = mkdtempSync(join(tmpdir(), 'installed-from-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  const GIT = 'git+https://example.org/cdk8s-stateful.git';
  const released = { ...library(), version: '1.2.3' };

  function write(file: string, value: object): void {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), JSON.stringify(value));
  }

  /** For an app in `apps/mine` beside a project that has the package as `spec`. */
  function from(spec: string, field = 'dependencies', installed = 'project/node_modules/cdk8s-stateful'): string {
    write('project/package.json', { [field]: { 'cdk8s-stateful': spec } });
    return installedFrom(released, join(folder, 'apps/mine'), join(folder, installed));
  }

  test('a tarball is named by its path from the app', () => {
    for (const spec of ['file:../packed/x.tgz', '../packed/x.tgz', `file:${join(folder, 'packed/x.tgz')}`]) {
      expect(from(spec)).toBe('file:../../packed/x.tgz');
    }
  });

  test('a folder behind a link is left the way that it lies', () => {
    mkdirSync(join(folder, 'far/away'), { recursive: true });
    symlinkSync(join(folder, 'far/away'), join(folder, 'near'));
    write('project/package.json', { dependencies: { 'cdk8s-stateful': 'file:../packed/x.tgz' } });
    expect(
      installedFrom(released, join(folder, 'near/mine'), join(folder, 'project/node_modules/cdk8s-stateful')),
    ).toBe('file:../../../packed/x.tgz');
  });

  test('a repository and an address are taken over as they are', () => {
    for (const spec of [GIT, 'github:x/y#main', 'x/y', 'https://example.org/x.tgz']) {
      expect(from(spec, 'devDependencies')).toBe(spec);
    }
  });

  test('of a registry it is the version that runs', () => {
    for (const spec of ['^1.0.0', 'latest', '>=1 <2', '*']) expect(from(spec)).toBe('^1.2.3');
  });

  test('pnpm has its packages in a folder further down', () => {
    expect(from(GIT, 'dependencies', 'project/node_modules/.pnpm/cdk8s-stateful@1/node_modules/cdk8s-stateful')).toBe(
      GIT,
    );
  });

  test('a clone or a global install gives the app a tarball, because no registry is known to have the package', () => {
    const nowhere = join(folder, 'nowhere/cdk8s-stateful');
    expect(installedFrom(released, folder, nowhere)).toBe('file:cdk8s-stateful-1.2.3.tgz');
  });

  test.each(['workspace:*', 'link:../library'])('a package from %s gives the app a tarball', (spec) => {
    expect(from(spec)).toBe('file:cdk8s-stateful-1.2.3.tgz');
  });
});

describe('new files', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'new-files-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test('a name is taken by a file, a folder, a link to nothing, and a file where a folder is wanted', () => {
    writeFileSync(join(folder, 'file'), '');
    mkdirSync(join(folder, 'folder'));
    symlinkSync('nothing', join(folder, 'link'));
    expect(present(folder, ['file', 'folder', 'link', 'file/a', 'file/b', 'folder/a', 'new', 'new/a'])).toEqual([
      'file',
      'folder',
      'link',
    ]);
  });

  test('files are written with their folders', () => {
    writeNew(join(folder, 'a/b'), [
      { fileName: 'c/d', text: 'one' },
      { fileName: 'e', text: 'two' },
    ]);
    expect([readFileSync(join(folder, 'a/b/c/d'), 'utf8'), readFileSync(join(folder, 'a/b/e'), 'utf8')]).toEqual([
      'one',
      'two',
    ]);
  });

  test('no file is written over, and none stays where one cannot be written', () => {
    writeFileSync(join(folder, 'b'), 'before');
    expect(() =>
      writeNew(folder, [
        { fileName: 'a', text: '' },
        { fileName: 'b', text: 'after' },
      ]),
    ).toThrow('EEXIST');
    expect(readdirSync(folder)).toEqual(['b']);
    expect(readFileSync(join(folder, 'b'), 'utf8')).toBe('before');
    expect(existsSync(join(folder, 'a'))).toBe(false);
  });
});

describe('run init', () => {
  const home = process.cwd();
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'run-init-'));
    process.chdir(folder);
  });
  afterEach(() => {
    process.chdir(home);
    rmSync(folder, { recursive: true });
  });

  test('the app is written into this folder, and the last lines are what to type next', () => {
    const reported = runInit('redis', '.');
    expect(readFileSync('main.ts', 'utf8')).toContain("new Redis(this, 'redis', {");
    expect(reported).toMatch(/^Created a cdk8s app for Redis: main\.ts, /);
    expect(reported).toMatch(/\n\n {2}npm install .*[^]*\n {2}kubectl apply -f dist\/ .*\n$/);
  });

  test('settings of npm that are there stay, where they say what the app needs', () => {
    writeFileSync('.npmrc', 'color=false\nallow-git=root\n');
    jest.isolateModules(() => {
      jest.doMock('../../src/cli/installed-from', () => ({ library, installedFrom: () => 'github:x/y' }));
      expect(jest.requireActual('../../src/cli/run-init').runInit('redis', '.')).toContain('from github:x/y');
      jest.dontMock('../../src/cli/installed-from');
    });
    expect(readFileSync('.npmrc', 'utf8')).toBe('color=false\nallow-git=root\n');
  });

  test('an app that a clone writes installs a tarball in its own folder, and says so if that is missing', () => {
    expect(runInit('redis', 'without')).toContain(
      'from file:cdk8s-stateful-0.6.0.tgz. Put that file there first: run npm pack',
    );
    writeFileSync('cdk8s-stateful-0.6.0.tgz', '');
    expect(runInit('redis', '.')).toContain(
      '\nCommit cdk8s-stateful-0.6.0.tgz, because npm ci installs the library from it.\n',
    );
  });

  test('a tarball outside the app is not one to commit with it', () => {
    writeFileSync('library.tgz', '');
    jest.isolateModules(() => {
      jest.doMock('../../src/cli/installed-from', () => ({ library, installedFrom: () => 'file:../library.tgz' }));
      expect(jest.requireActual('../../src/cli/run-init').runInit('redis', 'app')).toContain(
        '\nnpm ci installs the library from ../library.tgz, so CI needs it at that path too.\n',
      );
      jest.dontMock('../../src/cli/installed-from');
    });
  });

  test('another folder is made, gives the app its name, and is entered first', () => {
    expect(runInit('postgresql', 'My Database')).toContain('\n\n  cd "My Database"\n  npm install ');
    expect(JSON.parse(readFileSync('My Database/package.json', 'utf8')).name).toBe('my-database');
  });

  test('all files that are there are named at once, and nothing is written', () => {
    for (const file of ['package.json', 'main.ts']) writeFileSync(file, 'mine');
    expect(() => runInit('redis', '.')).toThrow(
      'this directory already contains main.ts, package.json, and init never overwrites a file; use a different directory: init redis --out my-redis',
    );
    expect(readdirSync('.').sort()).toEqual(['main.ts', 'package.json']);
    expect(readFileSync('main.ts', 'utf8')).toBe('mine');
  });
});
