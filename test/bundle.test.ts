import { execFileSync, spawnSync } from 'child_process';
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { ModuleKind, transpileModule } from 'typescript';
import { compiled, modules } from './compiled';

const ROOT = join(__dirname, '..');
const { version, peerDependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

let library: string;
let index: string;
let namesOfPlainIndex: string[];

function node(...args: string[]): string {
  return execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' });
}

/** Runs a program in which `lib` is the library, and returns the value of its last expression. */
function resultOf<T>(program: string, from = index): T {
  return JSON.parse(node('-p', `const lib = require(${JSON.stringify(from)}); ${program}`));
}

/** Copies the bundled library, and returns the path of the copy's index. */
function copyOfLibrary(name: string, change = (code: string) => code): string {
  const folder = `${library}-${name}`;
  cpSync(library, folder, { recursive: true });
  writeFileSync(join(folder, 'bundle.js'), change(readFileSync(join(folder, 'bundle.js'), 'utf8')));
  return join(folder, 'index.js');
}

/** The modules of the library that have run after an app with this declaration has been synthesized. */
function loadedBy(declaration: string): string[] {
  const recording = copyOfLibrary('recording', (code) =>
    code.replace(/^ {2}"src\/(.+\.js)"\(.*\) \{\n {4}"use strict";$/gm, '$&(globalThis.loaded ??= []).push("$1");'),
  );
  const program = `
    const { App, Chart, Size } = require('cdk8s');
    const app = new App();
    const chart = new Chart(app, 'chart', { namespace: 'prod' });
    ${declaration};
    app.synthYaml();
    JSON.stringify(globalThis.loaded)`;
  return resultOf(program, recording);
}

function matching(files: readonly string[], pattern: RegExp): string[] {
  return files.filter((file) => pattern.test(file)).sort();
}

beforeAll(() => {
  library = modules();
  index = join(library, 'index.js');
  // The script reads the output of the TypeScript compiler, which differs from that of esbuild.
  const { outputText } = transpileModule(readFileSync(join(ROOT, 'src/index.ts'), 'utf8'), {
    compilerOptions: { module: ModuleKind.CommonJS },
  });
  writeFileSync(index, outputText);
  namesOfPlainIndex = resultOf('JSON.stringify(Object.keys(lib))');
  const bundler = compiled(`
    import { bundle } from './scripts/build/bundle';
    void bundle(process.argv[1], ${JSON.stringify(Object.keys(peerDependencies))});`);
  // The script would bundle the package's own folder if it were the main module.
  node('-e', `require(${JSON.stringify(bundler)})`, library);
}, 300_000);

test('the index of the bundle exports the same names as the plainly compiled index, both to CommonJS and to ES modules', () => {
  expect(namesOfPlainIndex).toContain('StatefulWorkload');
  expect(resultOf('JSON.stringify(Object.keys(lib).filter((name) => lib[name]))')).toEqual(namesOfPlainIndex);

  const program = `import { ${namesOfPlainIndex.join(', ')} } from ${JSON.stringify(index)}; console.log(Postgres.name)`;
  expect(node('--input-type=module', '-e', program)).toBe('Postgres\n');
});

test('an app with only a StatefulWorkload loads the modules of the rules, but not those of the CLI commands, server classes, recipes or server settings', () => {
  const loaded = loadedBy(`
    new lib.StatefulWorkload(chart, 'db', {
      replicas: 3,
      runAs: 1000,
      containers: [{ image: 'example/db:1.0', portNumber: 5000 }],
    })`);

  expect(loaded).toContain('rules/index.js');
  expect(matching(loaded, /^(adopt|check|cli|diff|dns|servers|facts\/settings|workload\/recipes)\//)).toEqual([]);
});

test('an app with only a Postgres does not load the modules of the CLI commands, or the class or settings of another server', () => {
  const loaded = loadedBy(`
    new lib.Postgres(chart, 'db', {
      version: '17.11-trixie',
      storage: Size.gibibytes(1),
      credentials: lib.Credentials.fromSecretName('postgres-password'),
      settings: { work_mem: '8MB' },
    })`);

  expect(matching(loaded, /^(adopt|check|cli|diff|dns|workload\/recipes)\//)).toEqual([]);
  expect(
    matching(loaded, /^servers\/.*(etcd|kafka|mariadb|memcached|mysql|nats|postgres|prometheus|redis|zookeeper)/),
  ).toEqual(['servers/postgres.js']);
  expect(matching(loaded, /^facts\/settings\/known-/)).toEqual(['facts/settings/known-postgres.js']);
});

test('the package has its code only once, in a bundle that the library and the command share', () => {
  const files = readdirSync(library, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js'));
  expect(files.sort()).toEqual(['bundle.js', join('cli', 'main.js'), 'index.js']);
  expect(node(join(library, 'cli', 'main.js'), '--version')).toBe(`${version}\n`);
});

test('the bundle has only ASCII, and its regular expressions still match the characters that were escaped', () => {
  const code = readFileSync(join(library, 'bundle.js'), 'utf8');
  expect(code.match(/[\u0080-\uffff]/g)).toBeNull();
  const [durationPart] = /\/.*\(ns\|us\|.*\/g/.exec(code)!;
  expect(node('-p', `'1µs 2μs'.match(${durationPart}).join()`)).toBe('1µs,2μs\n');
});

test("the bundle leaves room for the shapes of the app's own objects in the table that V8 keeps of them", () => {
  const literals = Array.from({ length: 500 }, (_, number) => `{ key${number}: 0 }`);
  // When the table is full, two objects with the same new properties no longer have the same shape.
  const program = `
    require(${JSON.stringify(index)});
    globalThis.ofApp = [${literals.join()}];
    const extended = () => Object.assign({ last: 0 }, { added: 0 });
    %HaveSameMap(extended(), extended())`;
  expect(node('--allow-natives-syntax', '-p', program)).toBe('true\n');
});

test('every exported class has its own name', () => {
  const renamed = "Object.entries(lib).filter(([name, value]) => typeof value === 'function' && value.name !== name)";
  expect(resultOf(`JSON.stringify(${renamed}.map(([name]) => name))`)).toEqual([]);
});

test('the command runs without loading cdk8s', () => {
  const program = `
    process.argv = ['node', 'cdk8s-stateful', '--version'];
    require(${JSON.stringify(join(library, 'cli', 'main.js'))});
    process.on('exit', () => console.log(Object.keys(require.cache).filter((file) => /node_modules.cdk8s/.test(file))))`;
  expect(node('-e', program)).toBe(`${version}\n[]\n`);
});

test('a stack trace names the method that has thrown, and points to a readable line', () => {
  const stack = resultOf<string>(`
    try { lib.PlatformDefaults.of(require('cdk8s').Testing.app()).remove('nothing') } catch (e) { JSON.stringify(e.stack) }`);
  const [, line] = /at PlatformDefaults\.refuse \(.*bundle\.js:(\d+):\d+\)/.exec(stack)!;
  expect(readFileSync(join(library, 'bundle.js'), 'utf8').split('\n')[Number(line) - 1]).toMatch(
    /^ +throw new Error\(/,
  );
});

const DECLARE = `
  const { Chart, Size, Testing } = require('cdk8s');
  const app = Testing.app();
  const chart = new Chart(app, 'chart', { namespace: 'prod' });
  function declare({ StatefulWorkload }, id) {
    const db = new StatefulWorkload(chart, id, { replicas: 3, runAs: 1000 });
    db.claim('data', { storage: Size.gibibytes(1) }).mount(db.addContainer({ image: 'db:1', portNumber: 80 }), '/data');
    return db;
  }`;

test('exports that are first read after a reset of the module cache still see the same workloads and the same cdk8s', () => {
  const [snapshot, manifests, isOfSamePlus] = resultOf<[string, string, boolean]>(`
    ${DECLARE}
    const kplus = require('cdk8s-plus-28');
    const resetModules = () => Object.keys(require.cache).forEach((file) => delete require.cache[file]);
    resetModules();
    lib.PlatformDefaults.of(app).add({ storageClassName: 'fast' });
    resetModules();
    const db = declare(lib, 'db');
    resetModules();
    JSON.stringify([lib.IdentitySnapshot.of(app).text, app.synthYaml(), db instanceof kplus.Workload])`);

  expect(snapshot).toContain('db-0');
  expect(manifests).toContain('storageClassName: fast');
  expect(isOfSamePlus).toBe(true);
});

describe('an app with two copies of the package', () => {
  /** The warnings about copies that a program prints, in which `lib` and `other` are the two copies. */
  function warningsOf(program: string, other: string): string[] {
    const copies = `const lib = require(${JSON.stringify(index)}), other = require(${JSON.stringify(other)});`;
    const { stderr, status } = spawnSync(process.execPath, ['-e', `${copies} ${DECLARE} ${program}; app.synthYaml()`], {
      cwd: ROOT,
      encoding: 'utf8',
    });
    expect(status).toBe(0);
    return stderr.split('\n').filter((line) => line.includes('two copies'));
  }

  test.each([
    ['workloads', "declare(lib, 'a'); declare(other, 'b'); declare(other, 'c')"],
    ['defaults', "other.PlatformDefaults.of(app).add({ storageClassName: 'fast' }); declare(lib, 'a')"],
    ['snapshot', "declare(lib, 'a'); other.IdentitySnapshot.of(app)"],
    ['Services for CoreDNS', "declare(lib, 'a'); other.CoreDnsPatch.servicesOf(app)"],
  ])('gets one warning that names both if it takes its %s from the second copy', (_, program) => {
    const copy = `version ${version} in ${ROOT}`;
    expect(warningsOf(program, copyOfLibrary('second'))).toEqual([
      expect.stringContaining(`this app uses two copies of cdk8s-stateful: ${copy}, and ${copy}. Each copy sees only`),
    ]);
  });

  test('gets a warning that names the workload of an older copy, which does not announce itself', () => {
    const older = copyOfLibrary('older', (code) => code.replace('"cdk8s-stateful.copies"', '"unknown"'));
    const program = "lib.PlatformDefaults.of(app).add({ storageClassName: 'fast' }); declare(other, 'b')";
    expect(warningsOf(program, older)).toEqual([expect.stringContaining('an older version, which declares chart/b.')]);
  });

  test('gets no warning if both names lead to the same copy', () => {
    expect(warningsOf("declare(lib, 'a'); declare(other, 'b')", index)).toEqual([]);
  });
});
