import type { RunningKubectl, Kubectl, RunOptions } from './kubectl';
import { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import { LIVE_RESOURCES } from '../../rehearse/checks/live';
import type { PodChange } from '../../rehearse/checks/order';
import type { Ended } from '../../rehearse/checks/words';
import { type ObjectName, nameOf } from '../../rehearse/names';
import type { LogSource } from '../../rehearse/report/evidence';
import { attempt } from '../process/attempt';

/** How much of the beginning and of the end of a long log is read. */
const LOG_BYTES = 500_000;
const LOG_LINES = 1000;

/** The operations of a rehearsal inside the namespaces that it has created. */
export class Cluster {
  /** @param signal interrupts every operation */
  constructor(
    private readonly kubectl: Kubectl,
    private readonly namespaces: readonly string[],
    readonly signal: AbortSignal,
  ) {}

  /** The same operations with a time limit in place of the signal, so that they work after an interruption. */
  forSeconds(seconds: number): Cluster {
    return new Cluster(this.kubectl, this.namespaces, AbortSignal.timeout(seconds * 1000));
  }

  async read(resources: readonly string[] = LIVE_RESOURCES): Promise<ObjectSet> {
    const objects: Json[] = [];
    for (const namespace of this.namespaces) {
      const list = await this.run(['get', resources.join(), `--namespace=${namespace}`, '--output=json']);
      objects.push(...JSON.parse(list).items);
    }
    return new ObjectSet(objects);
  }

  /** Reports every change of a pod from now on, and returns the function that ends this. */
  async watchPods(seconds: number, onChange: (change: PodChange) => void): Promise<() => void> {
    const watches: string[] = [];
    for (const namespace of this.namespaces) {
      const pods = podsPath(namespace);
      const { resourceVersion } = JSON.parse(await this.run(['get', `--raw=${pods}?limit=1`])).metadata;
      watches.push(`--raw=${pods}?watch=true&resourceVersion=${resourceVersion}&timeoutSeconds=${seconds}`);
    }
    const running = watches.map((watch) =>
      this.kubectl.startInteractive(['get', watch], (line) => {
        // The last line is cut off if the connection ends.
        const { value: change } = attempt((): PodChange => JSON.parse(line));
        if (change) onChange(change);
      }),
    );
    return () => running.forEach((watch) => watch.stop());
  }

  /**
   * A client-side apply copies each object into an annotation, which is too small for a large ConfigMap or Secret.
   * A server-side apply rejects repeated variables and ports, which are common in workloads and work with other tools.
   */
  async apply(objects: readonly Json[]): Promise<void> {
    const isData = ({ kind }: Json) => kind === 'ConfigMap' || kind === 'Secret';
    await this.applyList(objects.filter(isData), ['--server-side', '--force-conflicts']);
    await this.applyList(
      objects.filter((object) => !isData(object)),
      [],
    );
  }

  async patch({ namespace, name }: ObjectName, spec: Json): Promise<void> {
    const patch = `--patch=${JSON.stringify({ spec })}`;
    await this.run(['patch', `statefulsets.apps/${name}`, `--namespace=${namespace}`, '--type=merge', patch]);
  }

  /**
   * Begins to delete the objects, without waiting for them to be gone.
   *
   * @param isRecreated whether a controller creates them again, so that a second try could delete their successors
   */
  async delete(objects: readonly ObjectName[], { isRecreated = false } = {}): Promise<void> {
    for (const [namespace, inNamespace] of Map.groupBy(objects, (object) => object.namespace)) {
      const names = inNamespace.map(({ kind, name }) => `${kind}/${name}`);
      const args = ['delete', ...names, `--namespace=${namespace}`, '--ignore-not-found', '--wait=false'];
      await (isRecreated ? this.kubectl.run(args, { signal: this.signal }) : this.run(args));
    }
  }

  /** `kubectl debug` cannot give the container the variables of another one in every version of kubectl. */
  async addEphemeralContainer(pod: Json, container: Json): Promise<void> {
    const { namespace, name } = nameOf(pod);
    const ephemeralContainers = [...(pod.spec.ephemeralContainers ?? []), container];
    const metadata = { ...pod.metadata, resourceVersion: undefined };
    const input = JSON.stringify({ ...pod, metadata, spec: { ...pod.spec, ephemeralContainers } });
    await this.run(['replace', `--raw=${podsPath(namespace)}/${name}/ephemeralcontainers`, '--filename=-'], { input });
  }

  exec(pod: ObjectName, container: string, command: readonly string[], seconds: number): Promise<Ended> {
    return this.kubectl.attempt([...execIn(pod, container), '--', ...command], { seconds, signal: this.signal });
  }

  startInteractive(
    pod: ObjectName,
    container: string,
    command: readonly string[],
    onLine: (line: string) => void,
  ): RunningKubectl {
    return this.kubectl.startInteractive([...execIn(pod, container), '--stdin', '--', ...command], onLine);
  }

  /** There is an `end` only if the log is too long to be read whole. */
  async log({ namespace, pod, container, previous }: LogSource): Promise<{ beginning: string; end?: string }> {
    const source = [`pod/${pod}`, `--namespace=${namespace}`, `--container=${container}`, `--previous=${previous}`];
    const beginning = await this.run(['logs', ...source, `--limit-bytes=${LOG_BYTES}`]);
    if (Buffer.byteLength(beginning) < LOG_BYTES) return { beginning };
    return { beginning, end: await this.run(['logs', ...source, `--tail=${LOG_LINES}`]) };
  }

  private async applyList(items: readonly Json[], options: readonly string[]): Promise<void> {
    if (items.length === 0) return;
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.run(['apply', ...options, '--filename=-'], { input });
  }

  private run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    return this.kubectl.runWithRetries(args, { ...options, signal: this.signal });
  }
}

function podsPath(namespace: string): string {
  return `/api/v1/namespaces/${namespace}/pods`;
}

function execIn({ namespace, name }: ObjectName, container: string): string[] {
  return ['exec', `pod/${name}`, `--namespace=${namespace}`, `--container=${container}`];
}
