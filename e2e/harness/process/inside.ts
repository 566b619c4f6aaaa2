import { ChildProcess, spawn } from 'child_process';
import { guardGroup } from './guard';
import { within } from './wait';

/** Seconds between SIGTERM and SIGKILL. This is longer than the child's own cleanup timeout. */
const STOP = 60;

/** The command line of this process, used to run it again, for example in other Linux namespaces. */
export function thisCommand(): string[] {
  return [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
}

export interface RunInsideOptions {
  /** Environment variables to add to those of this process. */
  readonly env: Readonly<Record<string, string>>;
  /** Describes the command in error messages. */
  readonly what: string;
  /** The command's timeout in seconds. */
  readonly limit: number;
}

/** A child process that takes over this process's work. It inherits stdio, and is killed when this process exits. */
export class RunInside {
  /** Resolves to the child's exit code. */
  public readonly ended: Promise<number>;
  private readonly child: ChildProcess;

  public constructor(
    [program, ...args]: readonly string[],
    private readonly options: RunInsideOptions,
  ) {
    const { env, what, limit } = options;
    // The child gets its own process group, which the guard kills even if this process dies from SIGKILL.
    this.child = spawn(program, args, { stdio: 'inherit', detached: true, env: { ...process.env, ...env } });
    const guard = this.child.pid === undefined ? undefined : guardGroup(this.child.pid);
    const ended = new Promise<number>((resolve, reject) => {
      this.child.once('error', reject).once('exit', (code) => {
        guard?.release();
        resolve(code ?? 1);
      });
    });
    this.ended = within(limit, `${what} to end`, ended);
  }

  public get hasEnded(): boolean {
    return this.child.exitCode !== null || this.child.signalCode !== null;
  }

  /** Sends SIGTERM so that the child can clean up, and SIGKILL if that takes too long. */
  public async stop(): Promise<void> {
    this.child.kill('SIGTERM');
    await within(STOP, `${this.options.what} to stop`, this.ended).catch((error) => {
      console.error(`error: ${error.message}`);
      this.child.kill('SIGKILL');
    });
  }
}
