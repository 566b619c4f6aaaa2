import { mkdirSync, rmSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { Resolver } from './resolver';
import { goBinary } from '../build/go-binary';
import { coreDns, CoreDnsVersion } from '../build/programs';
import { PrivateFolder } from '../process/private-folder';
import { Processes, RunningProcess } from '../process/processes';
import { Ended, within } from '../process/wait';

/** The folder and process list that CoreDNS runs in: a `ControlPlane` or a `Run`. */
export interface Host {
  readonly folder: PrivateFolder;
  readonly processes: Processes;
}

export interface CoreDnsOptions {
  readonly version: CoreDnsVersion;
  /** The files to write to CoreDNS's working directory, by name. They must include `Corefile`. */
  readonly files: Readonly<Record<string, string>>;
  /** The default port of server blocks, to which test queries are sent. */
  readonly port: number;
  /**
   * The complete environment of CoreDNS, whose variables the Corefile can refer to.
   *
   * @default - empty; nothing is inherited from this process
   */
  readonly env?: Readonly<Record<string, string>>;
}

/** Seconds to wait for CoreDNS to serve or exit. Its kubernetes plugin waits five seconds for the API server. */
const LIMIT = 60;
/** Matches log lines that are neither a served zone nor a startup error. */
const REMARK = /^(?:maxprocs: |\[|Warning: |[IWE]\d{4} )/;

let started = 0;
const programs = new Map<CoreDnsVersion, string>();

/** The path of the CoreDNS binary. It is cached, because each lookup runs `go version`. */
function program(version: CoreDnsVersion): string {
  const found = programs.get(version) ?? goBinary(coreDns(version));
  programs.set(version, found);
  return found;
}

function spoken(text: string): string[] {
  return text.split('\n').filter((line) => !REMARK.test(line));
}

/** A local CoreDNS process with its own folder and log. */
export class CoreDns {
  /** A new folder for the files of one CoreDNS. */
  public static folder(host: Host, version: CoreDnsVersion): string {
    const folder = host.folder.file(`coredns-${version}-${started++}`);
    mkdirSync(folder);
    return folder;
  }

  /**
   * Starts CoreDNS, and waits until it either serves or exits.
   *
   * @param folder see `CoreDns.folder`
   * @throws if it does neither in time
   */
  public static async start(host: Host, folder: string, options: CoreDnsOptions): Promise<CoreDns> {
    for (const [name, text] of Object.entries(options.files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text, { mode: 0o600 });
    }
    const dns = new CoreDns(host, folder, options);
    try {
      await within(
        LIMIT,
        `CoreDNS ${options.version} to serve or to end`,
        Promise.race([dns.serving, dns.process.ended]),
      );
      // An empty log means that the binary did not run at all, rather than that it rejected the Corefile.
      if (!dns.started && dns.log === '') dns.process.check();
      return dns;
    } catch (error) {
      await dns.stop();
      throw error instanceof Ended
        ? error
        : new Error(`${(error as Error).message}; the end of its log:\n${dns.lastLines}`);
    }
  }

  /** Sends queries to this server on `options.port`. */
  public readonly resolver: Resolver;
  private readonly process: RunningProcess;
  private readonly serving: Promise<void>;
  private said = '';

  private constructor(
    { folder: { path }, processes }: Host,
    private readonly folder: string,
    private readonly options: CoreDnsOptions,
  ) {
    const { version, port, env = {} } = options;
    this.resolver = new Resolver(port);
    let serves: () => void;
    this.serving = new Promise((resolve) => {
      serves = resolve;
    });
    this.process = processes.start(
      folder.slice(path.length + 1),
      program(version),
      ['-conf', 'Corefile', '-dns.port', `${port}`],
      {
        cwd: folder,
        env,
        graceSeconds: 0,
        onStdout: (text) => {
          this.said += text;
          if (this.started) serves();
        },
      },
    );
  }

  public get port(): number {
    return this.options.port;
  }

  /** Whether CoreDNS has printed its version, which it does once all servers listen and all plugins have started. */
  public get started(): boolean {
    return `\n${this.said}`.includes(this.banner);
  }

  /** The zones that CoreDNS serves, with their ports, sorted. */
  public get served(): readonly string[] {
    return this.started
      ? spoken(`\n${this.said}`.split(this.banner)[0])
          .filter((line) => line !== '')
          .sort()
      : [];
  }

  /** The startup error with the working directory removed from paths, or undefined if CoreDNS started. */
  public get refusal(): string | undefined {
    return this.started ? undefined : spoken(this.process.log).join('\n').trim().replaceAll(`${this.folder}/`, '');
  }

  public get log(): string {
    return this.process.log;
  }

  /** The last lines of the log. */
  public get lastLines(): string {
    return this.process.lastLines;
  }

  /** An error with the exit reason and the end of the log, or undefined while CoreDNS is running. */
  public get ended(): Error | undefined {
    return this.process.error;
  }

  /** Stops CoreDNS and removes its folder, but keeps its log. */
  public async stop(): Promise<void> {
    this.resolver.close();
    await this.process.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private get banner(): string {
    return `\nCoreDNS-${this.options.version}\n`;
  }
}
