// Runs crane, which knows the user's logins, credential helpers and proxies.
import type { ChildProcess } from 'child_process';
import { startProgram, stopProgram } from '../process/child-programs';
import { UsageError } from '../process/usage-error';
import type { Crane } from '../registry/questions';

/** The number of characters that are kept from the end of crane's standard error. */
const LONGEST_COMPLAINT = 2000;
const HOW_TO_INSTALL =
  'install it with "brew install crane", "conda install -c conda-forge crane" or ' +
  '"go install github.com/google/go-containerregistry/cmd/crane@latest", and make sure that it is on your PATH';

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

/** Yields what crane prints. If the caller stops reading, crane is ended, and with it the download. */
async function* outputOf(args: readonly string[], deadline: AbortSignal): AsyncGenerator<Buffer> {
  deadline.throwIfAborted();
  const child = startProgram('crane', args, process.env);
  const stop = () => stopProgram(child);
  const failure = failureOf(child);
  deadline.addEventListener('abort', stop);
  try {
    yield* child.stdout;
    const error = await failure;
    if (error) throw error;
  } finally {
    deadline.removeEventListener('abort', stop);
    stop();
    await failure;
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
      const words = finalErrorLine(complaint);
      const message = words ? `crane says: ${words}` : `crane ended with ${signal ?? `exit code ${code}`}`;
      resolve(new Error(message));
    });
  });
}

/** crane's error as one line, without the log of the retries that came before it. */
function finalErrorLine(complaint: string): string {
  const error = complaint.split(/^Error: /m).at(-1)!;
  return error.trim().replace(/\s+/g, ' ');
}
