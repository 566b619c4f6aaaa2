import { ChildProcess, spawn } from 'child_process';
import { appendFileSync, closeSync, mkdirSync, openSync, readFileSync } from 'fs';
import { join } from 'path';
import { Readable } from 'stream';
import { Guard, guardGroup } from './guard';
import { Ended } from './wait';

/** The number of log lines that an error message includes. */
const SHOWN = 25;

export interface StartOptions {
  /**
   * Working directory.
   *
   * @default - this process's
   */
  readonly cwd?: string;
  /**
   * The program's complete environment.
   *
   * @default - this process's
   */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * The time between SIGTERM and SIGKILL when the program is stopped. With 0, it is killed immediately.
   *
   * @default 5
   */
  readonly graceSeconds?: number;
  /**
   * Called with the program's standard output, which is also logged. Only for programs without child processes.
   *
   * @default - the output is only logged
   */
  readonly onStdout?: (text: string) => void;
  /**
   * Opens the program's standard input for `write`, and keeps the output passed to `onStdout` out of the log.
   *
   * @default false
   */
  readonly dialogue?: boolean;
}

/** A program in a process group of its own. */
export class RunningProcess {
  public readonly ended: Promise<void>;
  private readonly child: ChildProcess;
  private readonly guard?: Guard;
  private failure?: string;
  private running = true;

  public constructor(
    public readonly name: string,
    private readonly logFile: string,
    program: string,
    args: readonly string[],
    private readonly options: StartOptions,
  ) {
    const { cwd, env, onStdout, dialogue } = options;
    const output = openSync(logFile, 'a');
    this.child = spawn(program, args, {
      cwd,
      env,
      stdio: [dialogue ? 'pipe' : 'ignore', onStdout ? 'pipe' : output, output],
      detached: true,
    });
    closeSync(output);
    if (this.child.pid !== undefined) this.guard = guardGroup(this.child.pid);
    this.child.stdin?.on('error', () => undefined);
    if (onStdout) this.listen(onStdout);
    this.ended = new Promise((resolve) => {
      const over = (how: string) => {
        this.running = false;
        this.failure ??= how;
        this.guard?.release();
        resolve();
      };
      this.child.once('error', (error) => over(`cannot be started: ${error.message}`));
      // Unlike 'exit', 'close' fires only after all piped output has been delivered.
      this.child.once(onStdout ? 'close' : 'exit', (code, signal) =>
        over(signal ? `was ended by ${signal}` : `ended with code ${code}`),
      );
    });
  }

  /** @throws Ended if the program could not be started */
  public get pid(): number {
    if (this.child.pid === undefined) throw this.error ?? new Ended(`${this.name} was not started`);
    return this.child.pid;
  }

  public get hasEnded(): boolean {
    return !this.running;
  }

  /** Everything that the program has written. */
  public get log(): string {
    return readFileSync(this.logFile, 'utf8');
  }

  /** The last lines of the log, indented for an error message. */
  public get lastLines(): string {
    return this.log
      .trimEnd()
      .split('\n')
      .slice(-SHOWN)
      .map((line) => `  ${line}`)
      .join('\n');
  }

  /** Writes to the standard input of a program that was started with `dialogue`. */
  public write(text: string): void {
    this.child.stdin!.write(text);
  }

  /** An error with the exit reason and the end of the log, or undefined while the program is running. */
  public get error(): Ended | undefined {
    return this.running ? undefined : new Ended(`${this.name} ${this.failure}; the end of its log:\n${this.lastLines}`);
  }

  /** @throws Ended, with the end of the log, if the program does not run any more */
  public check(): void {
    if (this.error) throw this.error;
  }

  /** Ends the program and everything that it has started. */
  public async stop(): Promise<void> {
    if (!this.running) return;
    const { graceSeconds = 5 } = this.options;
    if (graceSeconds > 0) this.signal('SIGTERM');
    const late = setTimeout(() => this.signal('SIGKILL'), graceSeconds * 1000);
    await this.ended;
    clearTimeout(late);
    this.signal('SIGKILL');
  }

  /** Sends a signal to the program's whole process group. */
  public signal(signal: NodeJS.Signals): void {
    try {
      if (this.child.pid !== undefined) process.kill(-this.child.pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }

  private listen(onStdout: (text: string) => void): void {
    const stdout = this.child.stdout!.setEncoding('utf8');
    if (!this.options.dialogue) this.keepLines(stdout);
    stdout.on('data', onStdout);
  }

  /** Logs stdout in whole lines. stderr goes directly to the same file, and must not land in the middle of a line. */
  private keepLines(stdout: Readable): void {
    let unfinished = '';
    stdout.on('data', (piece: string) => {
      const text = unfinished + piece;
      const end = text.lastIndexOf('\n') + 1;
      appendFileSync(this.logFile, text.slice(0, end));
      unfinished = text.slice(end);
    });
    stdout.on('end', () => {
      if (unfinished !== '') appendFileSync(this.logFile, unfinished);
    });
  }
}

/**
 * The programs of one run. Whatever ends this process ends them too: the end of the script, an error that nobody
 * catches, Ctrl-C, or SIGKILL.
 */
export class Processes {
  private readonly all = new Set<RunningProcess>();
  private readonly logs: string;
  private readonly atExit: () => void;

  /** @param folder where `logs/` is made */
  public constructor(folder: string) {
    this.logs = join(folder, 'logs');
    mkdirSync(this.logs, { recursive: true });
    this.atExit = () => this.all.forEach((each) => each.signal('SIGKILL'));
    // Kill the processes before another exit listener removes their folder.
    process.prependOnceListener('exit', this.atExit);
  }

  public start(name: string, program: string, args: readonly string[], options: StartOptions = {}): RunningProcess {
    const started = new RunningProcess(name, join(this.logs, `${name}.log`), program, args, options);
    this.all.add(started);
    void started.ended.then(() => this.all.delete(started));
    return started;
  }

  /** Stops all programs, in the reverse of their start order. */
  public async stop(): Promise<void> {
    for (const each of [...this.all].reverse()) await each.stop();
    process.off('exit', this.atExit);
  }
}
