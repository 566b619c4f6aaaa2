// Runs kubectl, which knows the user's clusters and logins.
import { createInterface } from 'readline';
import { pause } from './waiting';
import { isConnectionLost } from '../../rehearse/checks/connection';
import type { Ended } from '../../rehearse/checks/words';
import { startProgram, stopProgram } from '../process/child-programs';
import { UsageError } from '../process/usage-error';

const USUAL_SECONDS = 60;
/** A command that prints without end must not fill the memory. */
const MOST_CHARACTERS = 256 * 1024 * 1024;
/** The seconds before each further try of a call that has lost its connection. */
const RETRY_PAUSES = [1, 2, 4, 8];
/** A call that hangs each time is not repeated after this long. */
const RETRY_SECONDS = 100;

/** A kubectl that goes on running. */
export interface RunningKubectl {
  /** Resolves after the last line of its output. */
  readonly ended: Promise<unknown>;
  say(line: string): void;
  stop(): void;
}

export interface RunOptions {
  readonly input?: string;
  readonly seconds?: number;
  /** Stops kubectl, and makes the run throw the signal's reason. */
  readonly signal?: AbortSignal;
}

/** kubectl has failed. What it has printed may quote a manifest, so that is kept out of the message. */
export class KubectlError extends Error {
  constructor(
    verb: string,
    readonly ended: Ended,
  ) {
    super(`kubectl ${verb} ${ended.exitCode === undefined ? 'did not end in time' : 'has failed'}`);
  }
}

export class Kubectl {
  constructor(readonly context: string) {}

  /** Returns the standard output, and throws a `KubectlError` unless kubectl succeeds. */
  async run(args: readonly string[], options?: RunOptions): Promise<string> {
    const ended = await this.attempt(args, options);
    if (ended.exitCode !== 0) throw new KubectlError(args[0], ended);
    return ended.stdout;
  }

  /** Like `run()`, but tries again after a lost connection. The call must be safe to repeat even if it has arrived. */
  async runWithRetries(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const deadline = performance.now() + RETRY_SECONDS * 1000;
    for (const seconds of RETRY_PAUSES) {
      const ended = await this.attempt(args, options);
      if (ended.exitCode === 0) return ended.stdout;
      if (!isConnectionLost(ended) || performance.now() > deadline) throw new KubectlError(args[0], ended);
      await pause(seconds, options.signal);
    }
    return this.run(args, options);
  }

  async attempt(args: readonly string[], { input, seconds = USUAL_SECONDS, signal }: RunOptions = {}): Promise<Ended> {
    signal?.throwIfAborted();
    const child = this.start(args, input);
    const stop = () => stopProgram(child);
    const printed = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        printed[stream] += text;
        if (printed[stream].length > MOST_CHARACTERS) stop();
      });
    }
    const timer = setTimeout(stop, seconds * 1000);
    signal?.addEventListener('abort', stop);
    try {
      const exitCode = await new Promise<number | null>((resolve, reject) => {
        child.once('error', (error) => reject(notStarted(error))).once('close', resolve);
      });
      signal?.throwIfAborted();
      return { exitCode: exitCode ?? undefined, ...printed };
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
      stop();
    }
  }

  /** Starts a command that goes on reading and printing lines. */
  startInteractive(args: readonly string[], onLine: (line: string) => void): RunningKubectl {
    const child = this.start(args, null);
    child.on('error', () => undefined).stderr.resume();
    createInterface({ input: child.stdout }).on('line', onLine);
    return {
      ended: new Promise((resolve) => child.once('close', resolve)),
      say: (line) => child.stdin.write(`${line}\n`),
      stop: () => stopProgram(child),
    };
  }

  private start(args: readonly string[], input?: string | null) {
    // A user's kuberc can give kubectl's commands other defaults, such as a question before each deletion.
    return startProgram('kubectl', [`--context=${this.context}`, ...args], { ...process.env, KUBERC: 'off' }, input);
  }
}

function notStarted({ code, message }: NodeJS.ErrnoException): UsageError {
  const what = code === 'ENOENT' ? 'was not found' : `cannot be started (${message})`;
  return new UsageError(`this command needs the program kubectl, which ${what}; install it, and add it to your PATH`);
}
