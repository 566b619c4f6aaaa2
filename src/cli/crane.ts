// Runs crane, which knows the user's logins, credential helpers and proxies.
import { ChildProcess, spawn } from 'child_process';
import type { Crane } from './registry/questions';
import { UsageError } from './usage-error';

/** Outside Windows, each crane gets a process group, so that its credential helpers can be ended with it. */
const HAS_GROUPS = process.platform !== 'win32';
const ENDING_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
/** The number of characters that are kept from the end of crane's standard error. */
const LONGEST_COMPLAINT = 2000;
const HOW_TO_INSTALL =
  'install it with "brew install crane", "conda install -c conda-forge crane" or ' +
  '"go install github.com/google/go-containerregistry/cmd/crane@latest", and make sure that it is on your PATH';

const running = new Set<ChildProcess>();

/**
 * A crane whose runs share one time limit, which starts now.
 *
 * Its runs throw a `UsageError` if crane cannot be started at all.
 */
export function craneWithin(seconds: number): Crane {
  const deadline = AbortSignal.timeout(seconds * 1000);
  return async function* (command, image) {
    try {
      // After `--`, crane takes nothing for an option.
      yield* outputOf([command, '--', image], deadline);
    } catch (error) {
      if (!deadline.aborted) throw error;
      throw new Error(`crane did not finish within ${seconds} s; allow more time with --timeout`);
    }
  };
}

/** Ends every crane if this process ends during `work`. In its own group, crane does not get the terminal's Ctrl-C. */
export async function leavingNoCrane<T>(work: () => Promise<T>): Promise<T> {
  const killAll = () => running.forEach(kill);
  const passOn = (signal: NodeJS.Signals) => {
    killAll();
    // The listener is gone by now, so the signal has its usual effect.
    process.kill(process.pid, signal);
  };
  process.once('exit', killAll);
  for (const signal of ENDING_SIGNALS) process.once(signal, passOn);
  try {
    return await work();
  } finally {
    killAll();
    process.off('exit', killAll);
    for (const signal of ENDING_SIGNALS) process.off(signal, passOn);
  }
}

/** Yields what crane prints. If the caller stops reading, crane is ended, and with it the download. */
async function* outputOf(args: readonly string[], deadline: AbortSignal): AsyncGenerator<Buffer> {
  deadline.throwIfAborted();
  const child = spawn('crane', args, { env: process.env, stdio: ['ignore', 'pipe', 'pipe'], detached: HAS_GROUPS });
  const stop = () => kill(child);
  const failure = failureOf(child);
  running.add(child);
  deadline.addEventListener('abort', stop);
  try {
    yield* child.stdout;
    const error = await failure;
    if (error) throw error;
  } finally {
    deadline.removeEventListener('abort', stop);
    stop();
    await failure;
    running.delete(child);
  }
}

/** Waits until crane has ended, and returns the error if it has failed. */
function failureOf(child: ChildProcess): Promise<Error | undefined> {
  let complaint = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    complaint = (complaint + text).slice(-LONGEST_COMPLAINT);
  });
  return new Promise((resolve) => {
    child.once('error', ({ code, message }: NodeJS.ErrnoException) => {
      const what = code === 'ENOENT' ? 'was not found' : `cannot be started (${message})`;
      resolve(new UsageError(`this command needs the program crane, which ${what}; ${HOW_TO_INSTALL}`));
    });
    // After a success, do not wait for standard error, which an agent for credentials may keep open.
    child.once('exit', (code) => code === 0 && resolve(undefined));
    child.once('close', (code, signal) => {
      const words = lastWords(complaint);
      const message = words ? `crane says: ${words}` : `crane ended with ${signal ?? `exit code ${code}`}`;
      resolve(new Error(message));
    });
  });
}

/** crane's error as one line, without the log of the retries that came before it. */
function lastWords(complaint: string): string {
  const error = complaint.split(/^Error: /m).at(-1)!;
  return error.trim().replace(/\s+/g, ' ');
}

function kill(child: ChildProcess): void {
  const hasEnded = child.exitCode !== null || child.signalCode !== null;
  // A crane that has ended by itself may have started an agent for its credentials, which is meant to stay.
  if (child.pid !== undefined && !hasEnded) {
    try {
      process.kill(HAS_GROUPS ? -child.pid : child.pid, 'SIGKILL');
    } catch {
      // It has ended in the meantime.
    }
  }
  // Do not wait for a helper that has left the group and still holds the pipes.
  child.stdout?.destroy();
  child.stderr?.destroy();
}
