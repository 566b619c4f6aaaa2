import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { availableParallelism } from 'os';
import { basename, dirname, join, posix, relative, resolve, sep } from 'path';
import { batchSnapshots, batchText, inBatches, TestFile } from './batches';

const ROOT = resolve(__dirname, '../..');
/** Each further batch loads the library again and searches the servers' scripts again, but every core needs one. */
const BATCH_COUNT = availableParallelism();

export const JEST = join(ROOT, 'node_modules/jest/bin/jest.js');

/** The test files that Jest would run with these arguments. */
export function testFiles(selection: readonly string[] = []): TestFile[] {
  const listed = execFileSync(process.execPath, [JEST, '--listTests', '--json', ...selection], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  const files: string[] = JSON.parse(listed);
  return files.sort().map((file) => ({
    path: relative(ROOT, file).replaceAll(sep, '/'),
    text: readFileSync(file, 'utf8'),
    snapshots: existsSync(snapshotFileOf(file)) ? readFileSync(snapshotFileOf(file), 'utf8') : undefined,
  }));
}

function snapshotFileOf(testFile: string): string {
  return join(dirname(testFile), '__snapshots__', `${basename(testFile)}.snap`);
}

/**
 * Writes the batches, and returns the arguments with which Jest runs each of their tests once.
 *
 * @param name the folder for the batches, below `test-reports`
 */
export function batchedTests(name: string, files: readonly TestFile[]): string[] {
  const folder = `test-reports/${name}`;
  const { alone, together } = inBatches(files, BATCH_COUNT);
  rmSync(join(ROOT, folder), { recursive: true, force: true });
  mkdirSync(join(ROOT, folder, '__snapshots__'), { recursive: true });
  const batches = together.map((batch, index) => {
    const file = `${folder}/${index + 1}.js`;
    writeFileSync(join(ROOT, file), batchText(batch, posix.relative(folder, '.')));
    const snapshots = batchSnapshots(batch);
    if (snapshots !== undefined) writeFileSync(snapshotFileOf(join(ROOT, file)), snapshots);
    return file;
  });
  const matches = [...alone, ...batches].map((path) => `--testMatch=<rootDir>/${path}`);
  return [`--testSequencer=${join(__dirname, 'batches-first.js')}`, ...matches];
}
