import { mkdirSync, renameSync, rmSync, writeFileSync } from 'fs';
import { CLAIM_FOLDERS, newDisk } from './new-disk';
import { POD_FOLDERS, withLocalPaths } from './paths';
import { RenderedContainer, Variables, commandOf, configMapData, containersIn } from './rendered';
import { Outcome, execute } from '../process/execute';
import type { RunningProcess } from '../process/processes';
import type { Run } from '../process/run';

/** Every Secret holds this password, unless the pod has `passwordOf`. */
export const PASSWORD = 'secret';

export interface LocalPodOptions {
  /** The folder with the programs that the image would bring. */
  readonly programs?: string;
  /** Variables for all containers. They win over the rendered ones. */
  readonly variables?: Variables;
  /** The password in the Secret with this name. */
  readonly passwordOf?: (secret: string) => string;
  /** A command that runs its arguments as the user of the pod. */
  readonly asUser?: readonly string[];
}

export interface CommandOptions {
  /** The container whose variables the command gets. By default, it is that of the server. */
  readonly container?: RenderedContainer;
  /** These win over all other variables. */
  readonly variables?: Variables;
}

/** Runs rendered containers as plain processes, with local folders in place of their mounts. */
export class LocalPod {
  public readonly variables: Record<string, string>;
  protected objects: readonly any[] = [];

  /** @param name pods with the same name share their files, like a pod and its replacement */
  public constructor(
    private readonly run: Run,
    public readonly name: string,
    private readonly options: LocalPodOptions = {},
  ) {
    for (const folder of [...POD_FOLDERS, '/bin']) mkdirSync(this.file(folder), { recursive: true });
    for (const folder of POD_FOLDERS.filter((each) => CLAIM_FOLDERS.includes(each))) newDisk(this.file(folder));
    const PATH = [this.file('bin'), options.programs, process.env.PATH].filter(Boolean).join(':');
    this.variables = { PATH, POD_NAME: name, ...options.variables };
  }

  /** Takes the containers and the scripts from the objects of a server. */
  public apply(objects: readonly any[]): this {
    for (const mount of ['scripts', 'databases']) {
      const files = configMapData(objects, mount);
      for (const [name, text] of Object.entries(files)) this.replaceFile(`${mount}/${name}`, text);
      const removed = Object.keys(configMapData(this.objects, mount)).filter((name) => !(name in files));
      for (const name of removed) rmSync(this.file(`${mount}/${name}`), { force: true });
    }
    this.objects = objects;
    return this;
  }

  /** The path on this machine of a file in the pod. */
  public file(place: string): string {
    return this.run.folder.file(this.name, place);
  }

  /** Writes a file, and changes the pod's paths in its text to those on this machine. Programs belong in `bin`. */
  public write(place: string, text: string): void {
    writeFileSync(this.file(place), this.localized(text), { mode: 0o755 });
  }

  /** Replaces the volume at this folder with a new one. */
  public loseDisk(folder: string): void {
    rmSync(this.file(folder), { recursive: true });
    newDisk(this.file(folder));
  }

  /** The first container with this name. */
  public container(name: string): RenderedContainer {
    const container = this.findContainer(name);
    if (!container) throw new Error(`there is no container ${name}`);
    return container;
  }

  /** The first container that has this script as its command. */
  public containerOf(script: string): RenderedContainer {
    const container = containersIn(this.objects).find(({ command }) => command?.[0].endsWith(`/${script}`));
    if (!container) throw new Error(`no container runs ${script}`);
    return container;
  }

  /** Runs the container that has this script as its command, until it ends. */
  public runContainer(script: string, variables?: Variables): Promise<Outcome> {
    const container = this.containerOf(script);
    return this.exec(commandOf(container), { container, variables });
  }

  public startContainer(container: RenderedContainer, variables?: Variables): RunningProcess {
    const first = this.spawn(container.name, commandOf(container), { container, variables });
    // When the first process of a container ends, all others are killed.
    void first.ended.then(() => first.signal('SIGKILL'));
    return first;
  }

  /** Runs a command as `kubectl exec` does. */
  public exec(command: readonly string[], options: CommandOptions = {}, input = ''): Promise<Outcome> {
    return execute(this.commandLine(command), this.environment(options), input);
  }

  /** Starts a command that keeps running. `name` is for its log. */
  public spawn(name: string, command: readonly string[], options: CommandOptions = {}): RunningProcess {
    const [program, ...args] = this.commandLine(command);
    const env = this.environment(options);
    return this.run.processes.start(`${this.name}-${name}`, program, args, { env, graceSeconds: 0 });
  }

  /** The containers of the StatefulSet. The first one is the server. */
  protected get memberContainers(): any[] {
    return this.objects.find(({ kind }) => kind === 'StatefulSet')?.spec.template.spec.containers ?? [];
  }

  protected findContainer(name: string): RenderedContainer | undefined {
    return containersIn(this.objects).find((container) => container.name === name);
  }

  /** As with a ConfigMap, a script that is running goes on reading its old file. */
  private replaceFile(place: string, text: string): void {
    this.write(`${place}.new`, text);
    renameSync(this.file(`${place}.new`), this.file(place));
  }

  private commandLine(command: readonly string[]): string[] {
    return [...(this.options.asUser ?? []), ...command.map((word) => this.localized(word))];
  }

  private environment({ container = this.memberContainers[0], variables }: CommandOptions): Variables {
    const { passwordOf = () => PASSWORD } = this.options;
    const rendered: Record<string, string> = {};
    for (const { name, value, valueFrom } of container?.env ?? []) {
      if (value !== undefined) rendered[name] = this.localized(value);
      else if (valueFrom?.secretKeyRef) rendered[name] = passwordOf(valueFrom.secretKeyRef.name);
    }
    return { ...rendered, ...this.variables, ...variables };
  }

  private localized(text: string): string {
    return withLocalPaths(text, this.run.folder.path, (folder) => this.file(folder));
  }
}
