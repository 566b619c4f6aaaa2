// `npm test`: runs Jest in batches, with a sample of the slow cases. With arguments, it runs all cases.
import { spawnSync } from 'child_process';
import { resolve } from 'path';
import { TestFile } from './batches';
import { IS_LINUX, needsLinux } from './linux-files';
import { isIncluded, longestFirst } from './slow-files';
import { JEST, batchedTests, testFiles } from './write-batches';

const args = process.argv.slice(2);
const runsEveryFile = args.every((arg) => arg === '--coverage');
const ALL_CASES = process.env.ALL_CASES ?? (args.length === 0 ? '0' : '1');

function filesToRun(): TestFile[] {
  // Jest needs seconds to find these files, and only the rest depends on them.
  const sampling = ALL_CASES === 'rest' ? testFiles(['--findRelatedTests', 'test/sample.ts']) : [];
  const takesSample = new Set(sampling.map(({ path }) => path));
  return testFiles()
    .filter((file) => IS_LINUX || !needsLinux(file))
    .filter(({ path }) => isIncluded(ALL_CASES, path, takesSample.has(path)));
}

const batches = runsEveryFile ? batchedTests('batches', longestFirst(filesToRun())) : [];

const { status, error } = spawnSync(process.execPath, [JEST, '--ci', ...args, ...batches], {
  cwd: resolve(__dirname, '../..'),
  env: { ...process.env, ALL_CASES },
  stdio: 'inherit',
});
if (error) throw error;
if (ALL_CASES === '0') {
  console.log('The slowest tests were left out or ran a sample. `ALL_CASES=1 npm test` runs everything.');
}
if (!IS_LINUX && runsEveryFile) {
  console.log("The tests of the pods' shell scripts and of the test cluster were left out, because they need Linux.");
}
process.exitCode = status ?? 1;
