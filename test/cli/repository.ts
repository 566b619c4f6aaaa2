import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { type CheckArguments, runCheck } from '../../src/cli/check/run-check';
import { type DiffArguments, runDiff } from '../../src/cli/diff/run-diff';

export interface Outcome {
  readonly code: number;
  readonly out: string;
}

/** The result must not depend on whether the machine has Kustomize. */
const WITHOUT_BUILDS = { build: false };

/** Runs each test in an empty working directory of its own, and discards what it writes to stderr. */
export function useEmptyDirectory(): void {
  const before = process.cwd();
  let folder: string;
  let stderr: jest.SpyInstance;
  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'repository-')));
    process.chdir(folder);
    stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  });
  afterEach(() => {
    stderr.mockRestore();
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
}

export function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
}

export async function check(args: Partial<CheckArguments> = {}): Promise<Outcome> {
  let out = '';
  const code = await runCheck(
    { paths: ['.'], format: 'json', minSeverity: 'info', ...WITHOUT_BUILDS, ...args },
    (text) => (out += text),
  );
  return { code, out };
}

export async function diff(args: Partial<DiffArguments> = {}): Promise<Outcome> {
  let out = '';
  const code = await runDiff(
    { paths: ['old', 'new'], format: 'json', ...WITHOUT_BUILDS, ...args },
    (text) => (out += text),
  );
  return { code, out };
}
