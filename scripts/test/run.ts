// `npm test`: runs the type check and the linter beside Jest. With arguments, it passes them to Jest and uses no batches.
import { spawn } from 'child_process';
import { join, resolve } from 'path';
import { batchedTests, testFiles } from './write-batches';

const ROOT = resolve(__dirname, '../..');

interface Outcome {
  readonly passed: boolean;
  readonly output: string;
}

/** Runs a program of node_modules. Its output is collected instead of printed if it must not mix with that of another. */
function run(program: string, args: readonly string[], stdio: 'inherit' | 'pipe'): Promise<Outcome> {
  const child = spawn(process.execPath, [join(ROOT, 'node_modules', program), ...args], { cwd: ROOT, stdio });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => (output += chunk));
  return new Promise((done, fail) => {
    child.on('error', fail);
    child.on('close', (status) => done({ passed: status === 0, output }));
  });
}

async function main(args: readonly string[]): Promise<void> {
  const [lint, tests] = await Promise.all([
    run('projen/bin/projen', ['lint'], 'pipe'),
    run('jest/bin/jest.js', ['--ci', ...(args.length > 0 ? args : batchedTests('batches', testFiles()))], 'inherit'),
  ]);
  console.log(`\n${lint.output}`);
  console.log(`${lint.passed ? 'passed' : 'FAILED'}  the type check and the linter`);
  console.log(`${tests.passed ? 'passed' : 'FAILED'}  the tests`);
  process.exitCode = lint.passed && tests.passed ? 0 : 1;
}

void main(process.argv.slice(2));
