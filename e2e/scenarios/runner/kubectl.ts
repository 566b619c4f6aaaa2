import { ChildProcess, ExecFileException, execFile, spawn } from 'child_process';
import { dirname } from 'path';
import { createInterface } from 'readline';
import { promisify } from 'util';
import { guardGroup } from '../../harness/process/guard';
import { within } from '../../harness/process/wait';

/** A command that failed. The message has the end of what it printed. */
export class CommandFailed extends Error {}

/** How many lines of a failed command's output are shown. */
const SHOWN_LINES = 30;

/** The end of both streams: some programs, such as redis-cli, print their errors to the standard output. */
function outputOf(stdout: string, stderr: string): string {
  const lastLines = (text: string) => text.trim().split('\n').slice(-SHOWN_LINES).join('\n');
  return [stderr, stdout]
    .map(lastLines)
    .filter((text) => text !== '')
    .join('\n');
}

/** Runs kubectl with one kubeconfig. */
export class Kubectl {
  public constructor(
    private readonly program: string,
    private readonly kubeconfig: string,
  ) {}

  /** The variables with which another program finds this kubectl and kubeconfig. */
  public get environment(): NodeJS.ProcessEnv {
    return { ...process.env, PATH: `${dirname(this.program)}:${process.env.PATH}`, KUBECONFIG: this.kubeconfig };
  }

  /**
   * @param seconds the timeout, after which kubectl is killed
   * @param input the standard input
   * @returns the standard output
   * @throws CommandFailed with the last lines of the output
   */
  public run(args: readonly string[], seconds = 60, input = ''): Promise<string> {
    return new Promise((resolve, reject) => {
      const child = execFile(
        this.program,
        [`--kubeconfig=${this.kubeconfig}`, ...args],
        { timeout: seconds * 1000, maxBuffer: 1 << 26 },
        (error, stdout, stderr) => {
          if (!error) return resolve(stdout);
          const why = error.killed ? `has not ended after ${seconds} s` : 'failed';
          return reject(
            new CommandFailed(`kubectl ${args.join(' ')} ${why}: ${outputOf(stdout, stderr) || error.message}`),
          );
        },
      );
      child.stdin!.on('error', () => undefined).end(input);
    });
  }

  /** Runs shell commands with this kubectl and kubeconfig, and stops at the first command that fails. */
  public async shell(commands: string, folder: string, seconds: number): Promise<string> {
    const running = promisify(execFile)('bash', ['-e', '-o', 'pipefail', '-c', commands], {
      cwd: folder,
      env: this.environment,
      timeout: seconds * 1000,
    });
    running.child.stdin!.end();
    try {
      return (await running).stdout;
    } catch (error) {
      const { killed, stdout = '', stderr = '', message } = error as ExecFileException;
      const why = killed ? `have not ended after ${seconds} s` : 'failed';
      throw new CommandFailed(
        `these commands ${why}:\n${commands}\n${outputOf(String(stdout), String(stderr)) || message}`,
      );
    }
  }

  /**
   * Starts a kubectl command that runs until it is stopped, such as `logs --follow`.
   *
   * @param onLine called for each line of the standard output
   */
  public follow(args: readonly string[], onLine: (line: string) => void): { stop(): void } {
    const { child, stop } = this.spawn(args);
    child.on('error', () => undefined);
    child.stderr!.resume();
    createInterface({ input: child.stdout! }).on('line', onLine);
    return { stop };
  }

  /** Starts `kubectl proxy`, which handles every kind of authentication that a kubeconfig can have. */
  public async proxy(): Promise<{ readonly url: string; stop(): void }> {
    const { child, stop } = this.spawn(['proxy', '--port=0']);
    const address = await within(
      30,
      'kubectl proxy to serve',
      new Promise<string>((resolve, reject) => {
        let said = '';
        let complained = '';
        child.stderr!.setEncoding('utf8').on('data', (text: string) => {
          complained = `${complained}${text}`.slice(-1000);
        });
        child.stdout!.setEncoding('utf8').on('data', (text: string) => {
          said += text;
          const [, found] = /Starting to serve on (\S+)/.exec(said) ?? [];
          if (found) resolve(found);
        });
        child
          .once('error', reject)
          .once('exit', (code) => reject(new Error(`kubectl proxy ended with code ${code}: ${complained.trim()}`)));
      }),
    );
    return { url: `http://${address}`, stop };
  }

  /** Starts kubectl with a guard that kills it when this process exits, even after SIGKILL. */
  private spawn(args: readonly string[]): { readonly child: ChildProcess; stop(): void } {
    const child = spawn(this.program, [`--kubeconfig=${this.kubeconfig}`, ...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    const guard = child.pid === undefined ? undefined : guardGroup(child.pid);
    child.once('exit', () => guard?.release());
    return {
      child,
      stop: () => {
        child.kill('SIGKILL');
      },
    };
  }
}
