import { mkdirSync } from 'fs';
import { RunningProcess } from '../../harness/process/processes';
import { Run } from '../../harness/process/run';
import { within } from '../../harness/process/wait';
import { shown } from '../../linter/oracle/shown';

export interface RealToken {
  readonly line: number;
  readonly text: string;
}

export interface RealBlock {
  readonly keys: readonly string[];
  /** The tokens of each directive. Those of directives with the same name are concatenated. */
  readonly directives: Readonly<Record<string, readonly RealToken[]>>;
}

/** What the lexer and the parser of CoreDNS read from a text. */
export interface RealReading {
  readonly tokens: readonly RealToken[];
  /** The server blocks. If there is an error, these are the ones before it. */
  readonly blocks: readonly RealBlock[];
  /** Empty if the text is accepted. */
  readonly error: string;
}

export interface RealOptions {
  /** The environment variables. By default, there are none. */
  readonly env?: Readonly<Record<string, string>>;
  /** The names of empty files to create, so that imports find them. */
  readonly files?: readonly string[];
  /** The directives that the parser accepts. By default, it accepts any. */
  readonly directives?: readonly string[];
}

/** The timeout in seconds. */
const ANSWER_LIMIT = 60;

/** Runs the Go program in `caddyfile/`, which wraps the parser of CoreDNS, in its own folder. */
export class RealParser {
  /** Where relative imports are looked for. */
  public readonly folder: string;
  private readonly program: RunningProcess;
  private readonly waiting: { resolve(line: string): void; reject(error: Error): void }[] = [];
  private unfinished = '';

  public constructor(run: Run, binary: string) {
    this.folder = run.folder.file('caddyfile');
    mkdirSync(this.folder);
    this.program = run.processes.start('caddyfile', binary, [], {
      cwd: this.folder,
      dialogue: true,
      onStdout: (text) => this.hear(text),
    });
    void this.program.ended.then(() => this.waiting.splice(0).forEach(({ reject }) => reject(this.program.error!)));
  }

  public async read(text: string, options: RealOptions = {}): Promise<RealReading> {
    this.program.check();
    const answer = new Promise<string>((resolve, reject) => this.waiting.push({ resolve, reject }));
    this.program.write(`${JSON.stringify({ text, ...options })}\n`);
    return JSON.parse(
      await within(ANSWER_LIMIT, `the parser of CoreDNS to read ${shown(text)}`, answer),
    ) as RealReading;
  }

  /** The program prints one line for each request, in the order of the requests. */
  private hear(text: string): void {
    const lines = (this.unfinished + text).split('\n');
    this.unfinished = lines.pop()!;
    for (const line of lines) this.waiting.shift()?.resolve(line);
  }
}
