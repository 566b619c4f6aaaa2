import { mkdirSync, writeFileSync } from 'fs';
import { App, Chart } from 'cdk8s';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { NOT_ROOT } from '../../linter/settings/postgres';
import { Outcome, execute } from '../databases/local-server';

/** Every Secret holds this password. */
export const PASSWORD = 'secret';

/** The folders of a pod that the scripts, the arguments and the variables name. */
const FOLDERS = 'scripts databases notes data tmp run/redis var/run/mysqld var/lib/mysql usr/share/zoneinfo'
  .split(' ')
  .concat('var/run/postgresql', 'var/lib/postgresql/data');
const PATHS = new RegExp(`(?<![\\w./})])/(${FOLDERS.join('|')})(?![\\w.-])`, 'g');

/** Stands in for the image of a server. */
export interface LocalImage {
  /** Installs the programs, and returns the folder that has them. */
  readonly install: () => string;
  /** Writes the files that the image would bring, and returns the variables that it would set. */
  readonly prepare: (pod: LocalPod) => Record<string, string>;
  /** The user ID of the pod's processes. By default, they have one with a name on this machine. */
  readonly userId?: number;
}

/** Renders a chart. The server in it must be called `db`. */
export function render(declare: (chart: Chart) => unknown, namespace = 'prod'): any[] {
  const chart = new Chart(new App(), 'chart', { namespace });
  declare(chart);
  return chart.toJson();
}

/** The address of a member on the loopback interface. */
export function addressOf(ordinal: number): string {
  return `127.0.0.${10 + ordinal}`;
}

/** A member whose rendered containers run as plain processes, with local folders in place of their mounts. */
export class LocalPod {
  public readonly name: string;
  private readonly variables: Record<string, string>;
  private readonly asUser: readonly string[];
  private readonly running = new Map<string, RunningProcess>();

  public constructor(
    private readonly run: Run,
    image: LocalImage,
    private readonly objects: readonly any[],
    public readonly ordinal = 0,
  ) {
    this.name = `db-${ordinal}`;
    this.asUser = image.userId === undefined ? NOT_ROOT : ['unshare', `--map-user=${image.userId}`, '--map-group=1'];
    for (const folder of [...FOLDERS, 'bin']) mkdirSync(this.file(folder), { recursive: true });
    for (const mount of ['scripts', 'databases']) {
      const files = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === `db-${mount}`);
      for (const [name, text] of Object.entries<string>(files?.data ?? {})) this.write(`${mount}/${name}`, text);
    }
    const PATH = `${this.file('bin')}:${image.install()}:${process.env.PATH}`;
    this.variables = { PATH, POD_NAME: this.name, ...image.prepare(this) };
  }

  /** All that the server's container has logged, in all its starts. */
  public get log(): string {
    return this.running.get(this.containers[0].name)!.log;
  }

  /** The path on this machine of a file in the pod. */
  public file(place: string): string {
    return this.run.folder.file(this.name, place);
  }

  /** Writes a file, and changes the pod's paths in its text to those on this machine. Programs belong in `bin`. */
  public write(place: string, text: string): void {
    writeFileSync(this.file(place), this.moved(text), { mode: 0o755 });
  }

  public start(): void {
    for (const container of this.containers) {
      const first = this.spawn(container.name, commandOf(container), container);
      // When the first process of a container ends, all others are killed.
      void first.ended.then(() => first.signal('SIGKILL'));
      this.running.set(container.name, first);
    }
  }

  /** Kills the containers. Their volumes stay, as they do when the kubelet restarts a container. */
  public async kill(): Promise<void> {
    for (const container of this.running.values()) await container.stop();
  }

  /** Runs the readiness probe of a container, by default that of the server. */
  public probe(container = this.containers[0]): Promise<Outcome> {
    return this.exec(container.readinessProbe.exec.command, container);
  }

  public async untilReady(): Promise<void> {
    const isReady = async () => {
      for (const container of this.running.values()) container.check();
      const { ok, output } = await this.probe();
      if (!ok) throw new Error(`${output}\n${this.log}`);
      return true;
    };
    await waitFor(`${this.name} to be ready`, 300, isReady, 500);
  }

  /** Runs a command as `kubectl exec` does. */
  public exec(command: readonly string[], container = this.containers[0]): Promise<Outcome> {
    return execute([...this.asUser, ...command.map((word) => this.moved(word))], this.environment(container));
  }

  /** Starts a command that keeps running. `name` is for its log. */
  public spawn(name: string, command: readonly string[], container = this.containers[0]): RunningProcess {
    const words = [...this.asUser, ...command.map((word) => this.moved(word))];
    const options = { env: this.environment(container), graceSeconds: 0 };
    return this.run.processes.start(`${this.name}-${name}`, 'env', words, options);
  }

  /** Runs the container of the Job of `addDatabase()`. */
  public runJob(): Promise<Outcome> {
    const [container] = this.objects.find(({ kind }) => kind === 'Job').spec.template.spec.containers;
    return this.exec(commandOf(container), container);
  }

  /** Runs the container of a backup that dumps the server. */
  public runBackup(): Promise<Outcome> {
    const { template } = this.objects.find(({ kind, metadata }) => kind === 'CronJob' && metadata.name === 'db-backup')
      .spec.jobTemplate.spec;
    const { initContainers = [], containers } = template.spec;
    const dump = [...initContainers, ...containers].find(({ command }) => command[0].endsWith('/backup.sh'));
    return this.exec(['env', 'BACKUP_FILE=/notes/backup', ...commandOf(dump)], dump);
  }

  private get containers(): any[] {
    return this.objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  }

  private environment({ env = [] }: any): Record<string, string> {
    const values = env
      .filter(({ valueFrom }: any) => !valueFrom?.fieldRef)
      .map(({ name, value = PASSWORD }: any) => [name, this.moved(value)]);
    return { ...Object.fromEntries(values), ...this.variables };
  }

  private moved(text: string): string {
    return text.replace(PATHS, (path) => this.file(path));
  }
}

function commandOf({ command, args = [] }: any): string[] {
  return [...command, ...args];
}
