/**
 * Runs the same sources and tests against the cdk8s-plus that `cdk8s init` installs. They use the same snapshots,
 * because both versions must render the same bytes.
 *
 * Only the tests that import cdk8s-plus, directly or not, can have another result, so only those run. By default, it
 * checks the types and runs the tests of rendering, which is quick. `--rest` runs the others. Other arguments are passed to jest.
 */
import { strictEqual } from 'node:assert';
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import * as path from 'node:path';
import type { TestFile } from '../../scripts/test/batches';
import { batchedTests, testFiles } from '../../scripts/test/write-batches';
import { slowTest } from '../harness/slow-test';

const PUBLISHED = 'cdk8s-plus-28';
const NEXT = 'cdk8s-plus-33';
const ROOT = path.resolve(__dirname, '../..');
const WORK = path.join(ROOT, 'node_modules/.cache/plus-next');
const MODULES = path.join(ROOT, 'node_modules');

function write(file: string, content: unknown): string {
  const target = path.join(WORK, file);
  fs.mkdirSync(WORK, { recursive: true });
  fs.writeFileSync(target, JSON.stringify(content, undefined, 2));
  return target;
}

function typecheckConfig(): string {
  return write('tsconfig.json', {
    extends: path.join(ROOT, 'test/tsconfig.json'),
    compilerOptions: {
      rootDir: ROOT,
      typeRoots: [path.join(MODULES, '@types')],
      paths: { [PUBLISHED]: [path.join(MODULES, NEXT)], 'cdk8s-stateful': [path.join(ROOT, 'src')] },
    },
    include: ['src', 'test'].map((dir) => path.join(ROOT, dir, '**/*.ts')),
  });
}

function jestConfig(): string {
  const { jest } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  return write('jest.config.json', {
    ...jest,
    rootDir: ROOT,
    collectCoverage: false,
    // Write no report file, which would overwrite that of the run with the usual cdk8s-plus.
    reporters: ['default'],
    moduleNameMapper: { ...jest.moduleNameMapper, [`^${PUBLISHED}$`]: path.join(MODULES, NEXT) },
  });
}

/** The files that import cdk8s-plus. jest finds the tests that depend on them. */
function importing(): string[] {
  const files = ['src', 'test', 'examples'].flatMap((dir) =>
    fs.readdirSync(path.join(ROOT, dir), { recursive: true, encoding: 'utf8' }).map((name) => path.join(dir, name)),
  );
  const found = files.filter(
    (file) =>
      file.endsWith('.ts') &&
      !file.includes('node_modules') &&
      fs.readFileSync(path.join(ROOT, file), 'utf8').includes(`'${PUBLISHED}'`),
  );
  if (found.length === 0) throw new Error(`no file imports ${PUBLISHED}`);
  return found;
}

/** The tests of the workload's own parts and of the examples, and all that compare a stored snapshot. */
function testsRendering({ path: file, text }: TestFile): boolean {
  return /^test\/(workload\/parts|examples)\//.test(file) || text.includes('.toMatchSnapshot(');
}

function expectSuccess(bin: string, args: string[], minutes: number): void {
  const { status, error } = spawnSync(process.execPath, [path.join(MODULES, bin), ...args], {
    cwd: ROOT,
    stdio: 'inherit',
    timeout: minutes * 60_000,
  });
  if (error) throw error;
  strictEqual(status, 0, `${bin} exited with ${status}`);
}

const { version } = JSON.parse(fs.readFileSync(path.join(MODULES, NEXT, 'package.json'), 'utf8'));
const isRest = process.argv.includes('--rest');
const forJest = process.argv.slice(2).filter((arg) => arg !== '--rest');
const tests = testFiles(['--findRelatedTests', ...importing()]).filter((file) => testsRendering(file) !== isRest);
if (!isRest) {
  slowTest(`src and test pass the type check with ${NEXT} ${version}`, () => {
    expectSuccess('@typescript/native/bin/tsc', ['--noEmit', '-p', typecheckConfig()], 5);
  });
}
slowTest(`${tests.length} test files pass with ${NEXT} ${version}`, () => {
  const args = ['--ci', '--config', jestConfig(), ...forJest, ...batchedTests('plus-next', tests)];
  expectSuccess('jest/bin/jest.js', args, 20);
});
