import { spawnSync } from 'child_process';
import { join } from 'path';

/** Runs the dry run in its own process, and returns its exit code and a line for each scenario. */
export function dryRun(...args: string[]): { status: number | null; lines: string[] } {
  const command = ['--require', 'tsx/cjs', 'e2e/scenarios/dry-run/run.ts', ...args];
  const options = { cwd: join(__dirname, '..'), encoding: 'utf8', maxBuffer: 1 << 26 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, command, options);
  // The warnings of the synths are on stderr, so it matters only if nothing else says what went wrong.
  return { status, lines: (stdout || stderr).trim().split(/\n(?! )/) };
}
