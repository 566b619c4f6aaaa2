import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Context } from './context';
import { Kubectl } from './kubectl';
import { everyDefault } from './platform-defaults';
import { Place } from './runner';
import { Scenario } from './scenario';
import type { PlatformDefaultsOptions } from '../../../src';
import { NODE_SELECTOR } from '../../harness/cluster/nodes';
import { ApiClient } from '../../harness/control-plane/api-client';
import { isGone } from '../../harness/control-plane/api-error';
import type { Recorder } from '../../harness/ledger/recorder';
import { waitFor, within } from '../../harness/process/wait';

/** Seconds until a namespace is empty and gone on a busy machine. */
const LIMIT = 300;
/** Seconds that an interrupted run has to undo its changes. */
const ABANDON = 30;
/** The label that marks a namespace as created by a scenario. */
const OURS = 'cdk8s-stateful.dev/scenario';

/** The labels of a scenario's namespace. They enforce the level `restricted` unless the scenario is `privileged`. */
function labels({ name, privileged = false }: Scenario): Readonly<Record<string, string>> {
  const level = privileged ? 'privileged' : 'restricted';
  return { [OURS]: name, 'pod-security.kubernetes.io/enforce': level, 'pod-security.kubernetes.io/warn': level };
}

export interface PlaceOptions {
  /**
   * For each parallel worker, the label selector of its nodes.
   *
   * @default - all scenarios share all nodes
   */
  readonly nodeSelectors?: readonly string[];
  /**
   * Whether the API server adds a random suffix to each namespace's name, so that no existing namespace is touched.
   *
   * @default false - a namespace that an earlier run of the scenario has left behind is replaced
   */
  readonly generateNames?: boolean;
  /** Runs before each attempt of a scenario, for example to import its images. */
  readonly prepare?: (scenario: Scenario, lane: number) => Promise<void>;
  /** @default 1 */
  readonly rounds?: number;
  /** @default - the run is not recorded */
  readonly recorder?: Recorder;
  /**
   * Turns on all of `PlatformDefaults`. The value holds the options that depend on a registry, and may be empty.
   *
   * @default - the scenarios have no defaults
   */
  readonly defaults?: PlatformDefaultsOptions;
}

/** Creates a namespace for each attempt of a scenario, and deletes it afterwards. */
export class ClusterPlace implements Place {
  /** The contexts of the running scenarios. */
  private readonly entered = new Set<Context>();
  private abandoned = false;

  /** @param logs the folder for the events and logs of failed scenarios */
  public constructor(
    private readonly client: ApiClient,
    private readonly kubectl: Kubectl,
    private readonly logs: string,
    private readonly options: PlaceOptions = {},
  ) {}

  public async enter(
    scenario: Scenario,
    attempt: number,
    lane: number,
    tell: (line: string) => void,
  ): Promise<Context> {
    const { nodeSelectors, rounds, generateNames, prepare, defaults, recorder } = this.options;
    await prepare?.(scenario, lane);
    const nodes = nodeSelectors?.[lane];
    const metadata = { labels: labels(scenario), annotations: nodes === undefined ? {} : { [NODE_SELECTOR]: nodes } };
    const namespace = generateNames
      ? await this.createWithGeneratedName(scenario, metadata)
      : await this.freeFixedName(scenario, attempt);
    const context = new Context(namespace, this.client, this.kubectl, tell, { nodes, rounds, recorder });
    this.entered.add(context);
    try {
      if (this.abandoned) throw new Error('the run has been asked to end');
      if (!generateNames) {
        await this.client.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { ...metadata, name: namespace } });
      }
      // A pod is refused until its namespace has this account.
      await waitFor(`the ServiceAccount default of ${namespace}`, 30, () =>
        this.client.get(`/api/v1/namespaces/${namespace}/serviceaccounts/default`),
      );
      if (defaults) context.defaults = { ...(await everyDefault(context)), ...defaults };
      return context;
    } catch (error) {
      await this.leave(context, false).catch(() => undefined);
      throw error;
    }
  }

  /** Continues after a clean-up step fails, so that no node stays cordoned and no Corefile stays changed. */
  public async leave(context: Context, failed: boolean): Promise<void> {
    const { namespace } = context;
    const problems = await problemsOf([
      async () => {
        if (failed && !this.abandoned) context.step(`what it held: ${await this.keep(namespace)}`);
      },
      () => context.end(),
      () => this.remove(namespace),
    ]);
    this.entered.delete(context);
    if (problems.length > 0) throw new Error(problems.join('\n'));
  }

  /**
   * Undoes what the running scenarios have changed outside their namespaces, and starts to delete the namespaces.
   * Otherwise, Ctrl-C could leave a node cordoned in a cluster that keeps running.
   *
   * @throws one error that lists everything that could not be undone
   */
  public async abandon(): Promise<void> {
    this.abandoned = true;
    const all = [...this.entered];
    for (const context of all) context.halt();
    const problems = await within(
      ABANDON,
      'the scenarios to take back what they have changed',
      Promise.all(
        all.map((context) =>
          problemsOf([
            () => context.end(),
            () =>
              this.client.delete(`/api/v1/namespaces/${context.namespace}`).catch((error) => {
                if (!isGone(error)) throw error;
              }),
          ]),
        ),
      ),
    );
    if (problems.flat().length > 0) throw new Error(problems.flat().join('\n'));
  }

  private async createWithGeneratedName({ name }: Scenario, metadata: object): Promise<string> {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { ...metadata, generateName: `${name}-` } };
    return (await this.client.post('/api/v1/namespaces', namespace)).metadata.name;
  }

  /** Deletes the namespace that a killed run of the scenario may have left behind, and returns its name. */
  private async freeFixedName(scenario: Scenario, attempt: number): Promise<string> {
    const namespace = scenario.namespace ?? (attempt === 1 ? scenario.name : `${scenario.name}-${attempt}`);
    await this.remove(namespace);
    return namespace;
  }

  private async remove(namespace: string): Promise<void> {
    try {
      const { metadata } = await this.client.get(`/api/v1/namespaces/${namespace}`);
      if (metadata.labels?.[OURS] === undefined) {
        throw new Error(
          `the namespace ${namespace} is there already, and was not made by a scenario: it stays as it is`,
        );
      }
      await this.client.delete(`/api/v1/namespaces/${namespace}`);
      // The pods need no clean shutdown, because their data is deleted too. With the usual grace period, the last Kafka
      // brokers would wait two minutes for a quorum that is gone.
      await this.client.delete(`/api/v1/namespaces/${namespace}/pods`, { gracePeriodSeconds: 5 });
    } catch (error) {
      if (!isGone(error)) throw error;
    }
    await waitFor(
      `the namespace ${namespace} to be gone`,
      LIMIT,
      () => this.client.get(`/api/v1/namespaces/${namespace}`).then(() => false, isGone),
      250,
    );
  }

  /** Saves the objects, events and logs of a namespace, and returns the folder that contains them. */
  private async keep(namespace: string): Promise<string> {
    const folder = join(this.logs, namespace);
    mkdirSync(folder, { recursive: true });
    const keep = async (file: string, ...args: string[]) => {
      const text = await this.kubectl.run([`--namespace=${namespace}`, ...args]).catch((error) => error.message);
      writeFileSync(join(folder, file), text);
    };
    await keep(
      'pods.txt',
      'get',
      'pods,statefulsets,poddisruptionbudgets,services,endpointslices,persistentvolumeclaims',
      '--output=wide',
    );
    await keep('pods.yaml', 'get', 'pods', '--output=yaml');
    await keep('events.txt', 'get', 'events', '--sort-by=.lastTimestamp');
    const { items } = await this.client.get(`/api/v1/namespaces/${namespace}/pods`);
    for (const {
      metadata: { name },
    } of items) {
      await keep(`${name}.log`, 'logs', name, '--all-containers', '--prefix', '--timestamps', '--ignore-errors');
    }
    return folder;
  }
}

/** Runs all steps in order, even if some fail, and returns the error messages. */
async function problemsOf(steps: readonly (() => Promise<unknown>)[]): Promise<string[]> {
  const problems: string[] = [];
  for (const step of steps) await step().catch((error: Error) => problems.push(error.message));
  return problems;
}
