// Runs `check` and `diff` in this process, in a directory and with a PATH of the caller's choice.
import { execFileSync } from 'child_process';
import { devNull } from 'os';
import { delimiter, dirname } from 'path';
import { type CheckArguments, runCheck } from '../../../src/cli/check/run-check';
import { type DiffArguments, runDiff } from '../../../src/cli/diff/run-diff';
import type { Json } from '../../../src/model/values/json';
import { kustomizeBinary } from '../../harness/build/renderers';

export interface Outcome {
  readonly code: number;
  readonly text: string;
  /** The report, unless another format than JSON was chosen. */
  readonly json: Json;
}

/** Lets the commands find the pinned Kustomize before any other. */
export function putKustomizeOnPath(): void {
  process.env.PATH = `${dirname(kustomizeBinary())}${delimiter}${process.env.PATH}`;
}

export function check(folder: string, args: Partial<CheckArguments> = {}): Promise<Outcome> {
  return runIn(folder, args.format, (out) =>
    runCheck({ paths: ['.'], format: 'json', minSeverity: 'info', ...args }, out),
  );
}

/** Without other arguments, it compares the directory with its last commit. */
export function diff(folder: string, args: Partial<DiffArguments> = {}): Promise<Outcome> {
  return runIn(folder, args.format, (out) => runDiff({ paths: ['.'], git: 'HEAD', format: 'json', ...args }, out));
}

export function hazardsOf({ json }: Outcome): string[] {
  const stopping = json.changes.filter(({ effect }: Json) => effect === 'hazard' || effect === 'rejected');
  return stopping.map(({ ruleId, builds }: Json) => `${ruleId} ${builds}`);
}

export function kustomizeBuild(directory: string, ...options: string[]): string {
  return execFileSync(kustomizeBinary(), ['build', directory, ...options], {
    encoding: 'utf8',
    maxBuffer: Infinity,
    stdio: 'pipe',
  });
}

export function git(folder: string, ...args: string[]): string {
  const env = { ...process.env, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  return execFileSync('git', [...identity, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
    maxBuffer: Infinity,
    stdio: 'pipe',
  });
}

/** A mirror may lack large files, for which Git fails after it has written the others. */
export function switchTo(folder: string, commit: string): void {
  try {
    git(folder, 'checkout', '--quiet', '--force', '--detach', commit);
  } catch (error) {
    if (git(folder, 'rev-parse', 'HEAD').trim() !== commit) throw error;
  }
}

async function runIn(
  folder: string,
  format: string | undefined,
  command: (out: (text: string) => void) => Promise<number>,
): Promise<Outcome> {
  const before = process.cwd();
  let text = '';
  process.chdir(folder);
  try {
    const code = await command((part) => (text += part));
    return { code, text, json: format === undefined ? JSON.parse(text) : undefined };
  } finally {
    process.chdir(before);
  }
}
