// What the slow tests add to node:test. docs/contributing/slow-tests.md shows how to use it.
import { fail } from 'assert';
import { readdirSync } from 'fs';
import { TestContext, after, test } from 'node:test';
import { setImmediate } from 'timers/promises';
import { exitOnSignals } from './process/on-signal';
import { Run } from './process/run';

let selection: readonly string[] = [];
const declaredNames: string[] = [];
/** The runs of the `shared()` servers that have started and not yet stopped. */
const sharedRuns = new Set<Run>();

/** Limits the run to the tests whose names contain one of these texts. Call it before the first `slowTest()`. */
export function selectTests(texts: readonly string[]): void {
  selection = texts;
}

export function isSelected(name: string): boolean {
  return selection.length === 0 || selection.some((text) => name.includes(text));
}

/** Declares a test with its own temporary folder and processes, which are removed when it ends. */
export function slowTest(name: string, body: (run: Run, context: TestContext) => unknown): void {
  if (declaredNames.length === 0) {
    exitOnSignals();
    process.nextTick(refuseUnknownSelection);
  }
  declaredNames.push(name);
  if (!isSelected(name)) return;

  void test(name, async (context) => {
    // Many tests block the event loop, so the reporter first gets a turn to print the previous result.
    await setImmediate();
    const run = new Run();
    try {
      await body(run, context);
    } catch (error) {
      for (const each of [run, ...sharedRuns]) keepLogs(each, context);
      throw error;
    } finally {
      await run.stop();
    }
  });
}

export interface FinishedCase {
  readonly name: string;
  /** What was observed or measured. */
  readonly seen: string;
  readonly passed: boolean;
  /** Why the case failed. */
  readonly why?: string;
}

/** Reports a result as a subtest. This is for cases that must run together, such as those that share a long wait. */
export async function reportCase(context: TestContext, { name, seen, passed, why }: FinishedCase): Promise<void> {
  await context.test(name, (subtest) => {
    if (seen !== '') subtest.diagnostic(seen);
    if (!passed) fail(why);
  });
}

/**
 * Declares something that several tests use, such as a server. It starts when the first test asks for it, and stops
 * after the enclosing `describe()`, or after the last test of the file.
 *
 * @param stop releases whatever is not a process or a file of the run
 */
export function shared<T>(start: (run: Run) => T | Promise<T>, stop?: (value: T) => unknown): () => Promise<T> {
  let run: Run | undefined;
  let started: Promise<T> | undefined;
  const release = async (): Promise<void> => {
    try {
      // If the start has failed, the tests have already reported that.
      await started?.then(stop, () => undefined);
    } finally {
      if (run) sharedRuns.delete(run);
      await run?.stop();
    }
  };
  after(() => release().catch(failRun));
  return () => {
    run ??= new Run();
    sharedRuns.add(run);
    started ??= Promise.resolve(run).then(start);
    return started;
  };
}

function keepLogs({ folder }: Run, context: TestContext): void {
  const hasLogs = readdirSync(folder.file('logs')).length > 0;
  if (hasLogs) context.diagnostic(`The logs are in ${folder.keepLogs()}`);
}

/** If a top-level `after()` throws, Node skips the later hooks and exits with 0. */
function failRun(error: unknown): void {
  console.error(error);
  process.exitCode = 1;
}

/** Without this, a misspelled name would run nothing and pass. */
function refuseUnknownSelection(): void {
  const unknown = selection.find((text) => !declaredNames.some((name) => name.includes(text)));
  if (unknown === undefined) return;
  console.error(`error: no test has "${unknown}" in its name; the tests are:\n${declaredNames.join('\n')}`);
  process.exit(2);
}
