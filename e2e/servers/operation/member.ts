import { LocalPod } from '../../harness/pod/local-pod';
import { commandOf } from '../../harness/pod/rendered';
import { Outcome, succeeded } from '../../harness/process/execute';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { NOT_ROOT } from '../../linter/settings/postgres';

/** Stands in for the image of a server. */
export interface LocalImage {
  /** Installs the programs, and returns the folder that has them. */
  readonly install: () => string;
  /** Writes the files that the image would bring, and returns the variables that it would set. */
  readonly prepare: (pod: Member) => Record<string, string>;
  /** The user ID of the pod's processes. By default, they have one with a name on this machine. */
  readonly userId?: number;
}

/** The address of a member on the loopback interface. */
export function addressOf(ordinal: number): string {
  return `127.0.0.${10 + ordinal}`;
}

/** A local pod of the StatefulSet, which a test starts, probes and kills as a kubelet would. */
export class Member extends LocalPod {
  private readonly running = new Map<string, RunningProcess>();

  public constructor(
    run: Run,
    image: LocalImage,
    objects: readonly any[],
    public readonly ordinal = 0,
  ) {
    const asUser = image.userId === undefined ? NOT_ROOT : ['unshare', `--map-user=${image.userId}`, '--map-group=1'];
    super(run, `db-${ordinal}`, { programs: image.install(), asUser });
    this.apply(objects);
    Object.assign(this.variables, image.prepare(this));
  }

  /** All that the server's container has logged, in all its starts. */
  public get log(): string {
    return this.running.get(this.memberContainers[0].name)!.log;
  }

  public start(): void {
    for (const container of this.memberContainers) this.running.set(container.name, this.startContainer(container));
  }

  /** Starts only the container of the server. */
  public startServer(): void {
    const [server] = this.memberContainers;
    this.running.set(server.name, this.startContainer(server));
  }

  /** Does nothing if the pod has no such container. */
  public async runInitContainer(name: string): Promise<void> {
    const container = this.findContainer(name);
    if (container) succeeded(await this.exec(commandOf(container), { container }));
  }

  /** Kills the containers. Their volumes stay, as they do when the kubelet restarts a container. */
  public async kill(): Promise<void> {
    for (const container of this.running.values()) await container.stop();
  }

  /** Runs the readiness probe of a container, by default that of the server. */
  public probe(container = this.memberContainers[0]): Promise<Outcome> {
    return this.exec(container.readinessProbe.exec.command, { container });
  }

  /** Runs the preStop hook of the server's container. */
  public preStop(): Promise<Outcome> {
    return this.exec(this.memberContainers[0].lifecycle.preStop.exec.command);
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

  /** Runs the container of the Job of `addDatabase()`. */
  public runJob(): Promise<Outcome> {
    return this.runContainer('databases.sh');
  }

  /** Runs the container of a backup that dumps the server. */
  public runBackup(): Promise<Outcome> {
    return this.runContainer('backup.sh', { BACKUP_FILE: this.file('notes/backup') });
  }
}
