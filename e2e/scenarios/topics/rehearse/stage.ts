// Runs the command `rehearse` of this checkout as a user does: as a process, on files, with kubectl on its PATH.
import { ok } from 'assert';
import { ChildProcess, spawn } from 'child_process';
import { once } from 'events';
import { mkdirSync, rmSync, writeFileSync } from 'fs';
import { dirname, resolve } from 'path';
import { createInterface } from 'readline';
import { App, Chart } from 'cdk8s';
import { buildSync } from 'esbuild';
import { parseAllDocuments } from 'yaml';
import { declareProgram } from '../../../../scripts/declare-program';
import { REHEARSAL_LABEL } from '../../../../src/model/identity/labels';
import type { Report } from '../../../../src/rehearse/report/report';
import { reportText } from '../../../../src/rehearse/report/text';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';

const ROOT = resolve(__dirname, '../../../..');
/** Seconds for a step on a busy machine. */
const PATIENCE = 600;

export interface Ran {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

export interface Running {
  readonly process: ChildProcess;
  readonly ended: Promise<Ran>;
  /** What the command has printed to stderr so far. */
  progress(): string;
}

let bundle: string | undefined;

/** The command as one file. It is inside the checkout, so that it finds its dependencies. */
function command(): string {
  if (bundle !== undefined) return bundle;
  const outfile = `${ROOT}/.cache/command-${process.pid}.js`;
  const entryPoints = [`${ROOT}/src/cli/main.ts`];
  buildSync({ entryPoints, outfile, bundle: true, platform: 'node', packages: 'external', logLevel: 'error' });
  process.once('exit', () => rmSync(outfile, { force: true }));
  return (bundle = outfile);
}

/** A folder for manifests, and a namespace that does not exist yet. */
export class Stage {
  public static async of(context: Context): Promise<Stage> {
    const stage = new Stage(context, (await context.kubectl.run(['config', 'current-context'])).trim());
    // The rehearsal's namespace gets the Pod Security level and the nodes of the scenario's own.
    const { labels, annotations } = (await context.client.get(`/api/v1/namespaces/${context.namespace}`)).metadata;
    const { 'kubernetes.io/metadata.name': _name, ...own } = labels;
    const metadata = { name: stage.namespace, labels: own, annotations };
    stage.write('namespace.json', JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata }));
    context.atEnd(async () => {
      await stage.removeNamespace();
      stage.folder.remove();
    });
    return stage;
  }

  public readonly namespace: string;
  private readonly folder = new PrivateFolder();

  private constructor(
    public readonly context: Context,
    public readonly contextName: string,
  ) {
    this.namespace = `${context.namespace}-stage`;
  }

  public get path(): string {
    return this.folder.path;
  }

  /** A context for the namespace of the rehearsal. */
  public inside(): Context {
    const { context } = this;
    const inside = context.inNamespace(this.namespace);
    context.atEnd(async () => inside.halt());
    return inside;
  }

  /** Writes a file, and returns its name. */
  public write(name: string, text: string): string {
    mkdirSync(dirname(this.folder.file(name)), { recursive: true });
    writeFileSync(this.folder.file(name), text);
    return name;
  }

  /** Synthesizes a chart of the rehearsal's namespace into a file, and returns the file's name. */
  public synth(name: string, declare: (chart: Chart) => unknown): string {
    const app = new App();
    declare(new Chart(app, 'stage', { namespace: this.namespace }));
    return this.writeApp(name, app);
  }

  /** The same for the source code of a `MyChart` in the namespace `prod`. */
  public synthProgram(name: string, program: string): string {
    const app = new App();
    declareProgram(app, program, this.namespace);
    return this.writeApp(name, app);
  }

  /** Runs a line of shell in which `cdk8s-stateful` is this checkout's command. The arguments are appended to it. */
  public start(line: string, args: readonly string[] = []): Running {
    return this.context.onHost(() => this.spawn(line, args));
  }

  public run(...args: string[]): Promise<Ran> {
    return this.start('cdk8s-stateful rehearse', args).ended;
  }

  /** Runs a rehearsal, asserts its exit code and that it leaves no namespace behind, and returns its report. */
  public async report(
    status: number | readonly number[],
    args: readonly string[],
    line = 'cdk8s-stateful rehearse',
  ): Promise<Report> {
    const ran = await this.start(line, [...args, '--format=json']).ended;
    const report: Report | undefined = ran.out === '' ? undefined : JSON.parse(ran.out);
    if (report) this.context.step(`the report:\n${reportText(report)}`);
    ok([status].flat().includes(ran.status), `the exit code is ${ran.status} instead of ${status}`);
    ok(!(await this.hasNamespace()), 'the namespace is still there');
    return report!;
  }

  public async hasNamespace(): Promise<boolean> {
    return (await this.context.kubectl.run(['get', `namespace/${this.namespace}`, '--ignore-not-found'])) !== '';
  }

  private spawn(line: string, args: readonly string[]): Running {
    const script = line.replace(/^(npx )?cdk8s-stateful/, `exec '${process.execPath}' '${command()}'`);
    const common = [`--context=${this.contextName}`, '--with=namespace.json', `--timeout=${PATIENCE}`];
    const child = spawn('sh', ['-c', `${script} "$@"`, 'sh', ...common, ...args], {
      cwd: this.folder.path,
      env: this.context.kubectl.environment,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let [out, err] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (text) => (out += text));
    createInterface({ input: child.stderr }).on('line', (text) => {
      err += `${text}\n`;
      this.context.step(text);
    });
    const ended = once(child, 'close').then(([status]) => ({ status, out, err }));
    this.context.atEnd(async () => {
      child.kill('SIGINT');
      await ended;
    });
    return { process: child, ended, progress: () => err };
  }

  private writeApp(name: string, app: App): string {
    const manifests = app.synthYaml();
    this.context.appliesElsewhere(parseAllDocuments(manifests).map((document) => document.toJS()));
    return this.write(name, manifests);
  }

  private async removeNamespace(): Promise<void> {
    const selectors = [`--selector=${REHEARSAL_LABEL}`, `--field-selector=metadata.name=${this.namespace}`];
    await this.context.kubectl.run(['delete', 'namespaces', ...selectors], PATIENCE);
  }
}

/** The result of each step, such as `start passed`. */
export function resultsOf({ steps }: Report): string[] {
  return steps.map(({ step, result }) => `${step} ${result}`);
}

export const ALL_PASSED = [
  'start passed',
  'delete-first-pod passed',
  'rolling-restart passed',
  'stop-and-start passed',
];
