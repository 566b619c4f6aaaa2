import { DATA } from './member-set';
import { Pod, podOf } from './pod';
import { PodHistory } from './pod-history';
import { StatefulIdentity, StatefulWorkload } from '../../../src';
import { ApiError } from '../../harness/control-plane/api-error';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Context, Rendered } from '../runner/context';

/** Seconds until a server has started, on a machine that is busy with other things. */
const POD = 120;

/** A `StatefulWorkload` that runs in a cluster. */
export class LiveSet {
  /** Applies the objects, and waits until every pod is ready. */
  public static async start(context: Context, rendered: Rendered<StatefulWorkload>): Promise<LiveSet> {
    const set = await LiveSet.apply(context, rendered);
    await set.whenStarted();
    return set;
  }

  /** Applies the objects without waiting for the pods. */
  public static async apply(context: Context, rendered: Rendered<StatefulWorkload>): Promise<LiveSet> {
    const set = new LiveSet(context, rendered.declared);
    await context.apply(rendered);
    return set;
  }

  /** The names of the pods, PVCs and Services, as the library computes them. */
  public readonly identity: StatefulIdentity;
  private readonly name: string;
  private replicas: number;

  private constructor(
    private readonly context: Context,
    workload: StatefulWorkload,
  ) {
    this.identity = workload.identity;
    this.name = workload.statefulSet.name;
    this.replicas = workload.replicas;
  }

  /** The pods in the order of their ordinals, including terminating pods. */
  public async pods(): Promise<Pod[]> {
    const { items } = await this.context.client.get(this.context.path('pods'));
    return items
      .filter((item: KubernetesObject) => this.owns(item))
      .map(podOf)
      .sort((one: Pod, other: Pod) => one.ordinal - other.ordinal);
  }

  public async pod(ordinal: number): Promise<Pod> {
    const found = (await this.pods()).find((each) => each.ordinal === ordinal);
    if (!found) throw new Error(`there is no pod ${this.name}-${ordinal}`);
    return found;
  }

  /** Reads the StatefulSet from the API server. */
  public object(): Promise<KubernetesObject> {
    return this.context.client.get(this.context.path(`apps/v1/statefulsets/${this.name}`));
  }

  /**
   * Starts to record the events of the pods.
   *
   * @param endings whether to record also when a pod starts to terminate
   */
  public follow(endings = false): Promise<PodHistory> {
    return this.context.onHost(() => PodHistory.start(this.context, this.name, endings));
  }

  /**
   * Like `whenComplete()`, but for the setup of a scenario, which the runner retries after a timeout.
   *
   * @throws NotStarted
   */
  public whenStarted(): Promise<readonly Pod[]> {
    return this.context.started(...this.completeness());
  }

  /** Waits until the desired number of pods is ready, and no pod is terminating. */
  public whenComplete(seconds?: number): Promise<readonly Pod[]> {
    return this.context.until(...this.completeness(seconds));
  }

  /** Waits until a new pod with the same name is ready. */
  public whenReplaced({ name, ordinal, uid }: Pod, seconds = POD): Promise<Pod> {
    return this.context.until(`${name} to be ready again`, seconds, async () => {
      const now = (await this.pods()).find((each) => each.ordinal === ordinal);
      return now && now.uid !== uid && now.ready && !now.ending && now;
    });
  }

  /** Deletes a pod with its usual grace period. */
  public async remove({ name }: Pod): Promise<void> {
    await this.context.client.delete(this.context.path(`pods/${name}`));
  }

  /** Deletes a pod and its PVCs, so that the next pod gets empty volumes. */
  public async loseDisk(pod: Pod): Promise<void> {
    for (const claim of this.identity.pod(pod.ordinal).claims) {
      await this.context.client.delete(this.context.path(`persistentvolumeclaims/${claim}`));
    }
    await this.remove(pod);
  }

  /** Requests an eviction, and returns the HTTP status: 201, or 429 if a PodDisruptionBudget forbids it. */
  public evict({ name }: Pod): Promise<201 | 429> {
    const eviction = {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      metadata: { name, namespace: this.context.namespace },
    };
    return this.context.client.post(this.context.path(`pods/${name}/eviction`), eviction).then(
      () => 201,
      (error) => {
        if (error instanceof ApiError && error.code === 429) return 429;
        throw error;
      },
    );
  }

  /** Changes `spec.replicas` alone, as `kubectl scale` does. */
  public async scale(replicas: number): Promise<void> {
    this.replicas = replicas;
    await this.context.client.patch(this.context.path(`apps/v1/statefulsets/${this.name}/scale`), {
      spec: { replicas },
    });
  }

  /** Maps the name of each PVC in the namespace to the name of its PersistentVolume. */
  public async volumes(): Promise<Readonly<Record<string, string>>> {
    const { items } = await this.context.client.get(this.context.path('persistentvolumeclaims'));
    return Object.fromEntries(items.map(({ metadata, spec }: KubernetesObject) => [metadata.name, spec.volumeName]));
  }

  /** Reads a file from a pod's volume. */
  public async read({ name }: Pod, file: string): Promise<string> {
    return (await this.context.exec(name, ['cat', `${DATA}/${file}`])).trim();
  }

  public async write({ name }: Pod, file: string, text: string): Promise<void> {
    await this.context.exec(name, ['sh', '-c', 'printf "%s" "$1" > "$2" && sync', 'write', text, `${DATA}/${file}`]);
  }

  private completeness(seconds = POD * this.replicas): [string, number, () => Promise<readonly Pod[] | false>] {
    const { name, replicas } = this;
    return [
      `${replicas} pods of ${name} to be ready`,
      seconds,
      async () => {
        const { metadata, status } = await this.object();
        const pods = await this.pods();
        const seen = status.observedGeneration === metadata.generation;
        return seen && pods.length === replicas && pods.every(({ ready, ending }) => ready && !ending) && pods;
      },
    ];
  }

  private owns({ metadata }: KubernetesObject): boolean {
    return (
      metadata.ownerReferences?.some(({ kind, name }: any) => kind === 'StatefulSet' && name === this.name) ?? false
    );
  }
}
