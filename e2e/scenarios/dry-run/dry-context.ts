import { setImmediate } from 'timers/promises';
import type { Chart } from 'cdk8s';
import { UNKNOWN, reads } from './unknown';
import type { ApiClient } from '../../harness/control-plane/api-client';
import { Context, Rendered } from '../runner/context';
import type { Kubectl } from '../runner/kubectl';

const MINOR_VERSION = 34;

/** What the dry run learns about one scenario, in all of its namespaces. */
export class Observations {
  /** The images of the applied objects. */
  public readonly images = new Set<string>();
  private readsAtSynth = 0;

  /** Whether the scenario has looked at no answer of the cluster since its last synth. */
  public get isOnlyLibrary(): boolean {
    return reads.count === this.readsAtSynth;
  }

  public noteSynth(): void {
    this.readsAtSynth = reads.count;
  }

  public noteImages(value: any): void {
    if (typeof value !== 'object' || value === null) return;
    for (const { image } of [...(value.initContainers ?? []), ...(value.containers ?? [])]) {
      if (typeof image === 'string') this.images.add(image);
    }
    for (const inner of Object.values(value)) this.noteImages(inner);
  }
}

/** Lets the loops of a scenario take turns, as a real wait does. */
async function answer(): Promise<any> {
  await setImmediate();
  return UNKNOWN;
}

function stubClient(seen: Observations): ApiClient {
  const write = (objects: unknown) => (seen.noteImages(objects), answer());
  const reading = { get: answer, open: answer, pathOf: answer };
  return {
    ...reading,
    apply: write,
    create: write,
    replace: write,
    patch: answer,
    post: answer,
    delete: answer,
  } as any;
}

const STUB_KUBECTL = { run: answer, shell: answer, follow: () => UNKNOWN, environment: {} } as unknown as Kubectl;

/** A context without a cluster. The library is real, every wait is over at once, and every answer is `UNKNOWN`. */
export class DryContext extends Context {
  public constructor(
    namespace: string,
    private readonly seen: Observations,
  ) {
    super(namespace, stubClient(seen), STUB_KUBECTL, () => undefined);
  }

  public override inNamespace(namespace: string): Context {
    return new DryContext(namespace, this.seen);
  }

  public override synth<T>(declare: (chart: Chart) => T): Rendered<T> {
    const rendered = super.synth(declare);
    this.seen.noteSynth();
    return rendered;
  }

  public override appliesElsewhere(objects: readonly object[]): void {
    this.seen.noteImages(objects);
  }

  public override onHost<T>(): T {
    reads.count++;
    return UNKNOWN;
  }

  public override async forManifests<T>(example: T): Promise<T> {
    reads.count++;
    return example;
  }

  public override until<T>(): Promise<T> {
    return answer();
  }

  public override eventually(): Promise<void> {
    return answer();
  }

  public override pause(): Promise<void> {
    return answer();
  }

  public override measure(): void {}

  public override async minorVersion(): Promise<number> {
    return MINOR_VERSION;
  }
}
