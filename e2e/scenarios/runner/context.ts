import { setTimeout } from 'timers/promises';
import { App, Chart } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { Kubectl } from './kubectl';
import { Measured } from './result';
import { PlatformDefaults } from '../../../src/workload/defaults/platform-defaults';
import type { PlatformDefaultsOptions } from '../../../src/workload/defaults/platform-defaults-options';
import { ApiClient } from '../../harness/control-plane/api-client';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import type { Recorder } from '../../harness/ledger/recorder';
import { Ended, waitFor } from '../../harness/process/wait';

/** The pods did not start, perhaps because the machine is busy. Only this error makes the runner retry a scenario. */
export class NotStarted extends Error {}

/** The rendered objects, and the construct that declared them. */
export interface Rendered<T> {
  readonly declared: T;
  readonly objects: readonly KubernetesObject[];
}

type Probe<T> = () => Promise<T | undefined | false> | T | undefined | false;

/** Milliseconds between two polls. No scenario asserts anything that happens faster. */
const EVERY = 200;
/** For `eventually`: time for an election and a stale DNS answer on a busy machine, and few tries, since each starts a process in a pod. */
const EVENTUALLY = { seconds: 180, every: 2000 };

export interface ContextOptions {
  /** @default - the scenario may use all nodes */
  readonly nodes?: string;
  /** @default 1 */
  readonly rounds?: number;
  /** @default - the run is not recorded */
  readonly recorder?: Recorder;
}

/** Gives a scenario access to its namespace, the cluster and this machine. The dry run replaces all of that. */
export class Context {
  public readonly measured: Measured[] = [];
  /** The version that each program in the pods has reported. */
  public readonly programs: Record<string, string> = {};
  /** The label selector for this scenario's nodes, or undefined if the scenario may use all nodes. */
  public readonly nodes?: string;
  /** How often to repeat the measurements that have no limit. */
  public readonly rounds: number;
  /** Writes into the ledger, if the run is recorded. */
  public readonly recorder?: Recorder;
  /** What `synth()` adds to every app, in a run with `--defaults`. */
  public defaults?: PlatformDefaultsOptions;
  private readonly last: (() => Promise<unknown>)[] = [];
  private ending?: Promise<void>;
  /** The reason why the scenario was halted. */
  private halted?: string;

  public constructor(
    public readonly namespace: string,
    public readonly client: ApiClient,
    public readonly kubectl: Kubectl,
    private readonly tell: (line: string) => void,
    { nodes, rounds = 1, recorder }: ContextOptions = {},
  ) {
    this.nodes = nodes;
    this.rounds = rounds;
    this.recorder = recorder;
  }

  /** A context with the same cluster, nodes and log for another namespace. This does not create the namespace. */
  public inNamespace(namespace: string): Context {
    const other = new Context(namespace, this.client, this.kubectl, this.tell, this);
    other.defaults = this.defaults;
    return other;
  }

  /** Prints a line of progress. */
  public step(text: string): void {
    this.tell(text);
  }

  /**
   * Registers a step that undoes a change outside the namespace. The steps always run at the end, in reverse order.
   *
   * @throws Ended if the run was interrupted, so that the caller does not make the change
   */
  public atEnd(step: () => Promise<unknown>): void {
    this.goesOn();
    this.last.unshift(step);
  }

  /**
   * Runs each step of `atEnd()` once, and continues after a step fails.
   *
   * @throws one error that lists all failures
   */
  public end(): Promise<void> {
    return (this.ending ??= this.takeBack());
  }

  /** Makes all waits and all later calls of `atEnd()` fail. If it is called twice, the first reason is reported. */
  public halt(reason = 'the run has been asked to end'): void {
    this.halted ??= reason;
  }

  /** Synthesizes a chart of this namespace in this process. */
  public synth<T>(declare: (chart: Chart) => T): Rendered<T> {
    const app = new App();
    if (this.defaults) PlatformDefaults.of(app).add(this.defaults);
    const declared = declare(new Chart(app, 'scenario', { namespace: this.namespace }));
    return { declared, objects: parseAllDocuments(app.synthYaml()).map((document) => document.toJS()) };
  }

  /** Applies the objects with server-side apply. */
  public async apply({ objects }: { readonly objects: readonly KubernetesObject[] }): Promise<void> {
    await this.client.apply(objects);
  }

  /** Names the objects that another program applies, so that the dry run checks their images too. */
  public appliesElsewhere(_objects: readonly object[]): void {}

  /** Takes a step that starts a program, opens a connection or touches a node. The dry run leaves it out. */
  public onHost<T>(step: () => T): T {
    return step();
  }

  /**
   * Asks the cluster for a value that later manifests contain, such as the name of a backup.
   *
   * @param _example the value with which the dry run goes on
   */
  public async forManifests<T>(_example: T, ask: () => T | Promise<T>): Promise<T> {
    return ask();
  }

  /** Lets time pass, for a fault that must last or a measurement. To wait for something, use `until()`. */
  public async pause(seconds: number): Promise<void> {
    await setTimeout(seconds * 1000);
  }

  /**
   * Polls until the probe returns a value other than false or undefined.
   *
   * @param what completes the sentence: waited 60 s for …
   */
  public until<T>(what: string, seconds: number, probe: Probe<T>, every = EVERY): Promise<T> {
    return waitFor(
      what,
      seconds,
      () => {
        this.goesOn();
        return probe();
      },
      every,
    );
  }

  /** Repeats a command or an assertion until it does not throw. */
  public async eventually(what: string, attempt: () => Promise<unknown>): Promise<void> {
    this.step(`waiting for ${what}`);
    await waitFor(
      what,
      EVENTUALLY.seconds,
      () => {
        this.goesOn();
        return attempt().then(() => true);
      },
      EVENTUALLY.every,
    );
  }

  /**
   * Like `until()`, but for the setup of a scenario, which the runner retries after a timeout.
   *
   * @throws NotStarted, unless the scenario was halted
   */
  public started<T>(what: string, seconds: number, probe: Probe<T>): Promise<T> {
    return this.until(what, seconds, probe).catch((error) => {
      throw this.halted ? error : new NotStarted(error.message);
    });
  }

  /** Records and prints a duration, and fails if the duration exceeds `most`. */
  public measure(what: string, seconds: number, most?: number): void {
    const rounded = Math.round(seconds * 100) / 100;
    this.measured.push({ what, seconds: rounded, ...(most !== undefined && { most }) });
    this.step(`${what}: ${rounded} s${most === undefined ? '' : ` (at most ${most})`}`);
    if (most !== undefined && rounded > most) throw new Error(`${what}: ${rounded} s, and not at most ${most} s`);
  }

  /** Records the version that a program reports, which can differ from the tag of its image. */
  public runs(program: string, version: string): void {
    this.programs[program] = version;
  }

  /**
   * The API path of a resource in this namespace.
   *
   * @param resource for example `pods`, `pods/etcd-0`, `apps/v1/statefulsets/etcd`
   */
  public path(resource: string): string {
    const [, group = '', rest] = /^(?:([^/]+\/v\d\w*)\/)?(.+)$/.exec(resource)!;
    return `${group ? `/apis/${group}` : '/api/v1'}/namespaces/${this.namespace}/${rest}`;
  }

  /** The cluster's minor version, such as 28 for v1.28.15. */
  public async minorVersion(): Promise<number> {
    return Number((await this.client.get('/version')).gitVersion.split('.')[1]);
  }

  /** Runs a command in a pod, and returns its standard output. */
  public exec(pod: string, command: readonly string[], seconds = 30, input?: string): Promise<string> {
    return this.kubectl.run(
      ['exec', `--namespace=${this.namespace}`, ...(input === undefined ? [] : ['--stdin']), pod, '--', ...command],
      seconds,
      input,
    );
  }

  private goesOn(): void {
    if (this.halted) throw new Ended(this.halted);
  }

  private async takeBack(): Promise<void> {
    const problems: string[] = [];
    for (const step of this.last) {
      try {
        await step();
      } catch (error) {
        // In an interrupted run, a step undoes its change but cannot wait for the effect. That is not a failure.
        if (!(this.halted && error instanceof Ended)) problems.push((error as Error).message);
      }
    }
    if (problems.length > 0) throw new Error(problems.join('\n'));
  }
}
