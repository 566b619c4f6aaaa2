import { ControlPlane } from '../../../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../../../harness/control-plane/resource-paths';
import { pause } from '../../../../harness/process/wait';
import { Ended, Kubectl } from '../rendering/kubectl';

export const APPLY_KINDS = ['client-side', 'server-side'] as const;
export type ApplyKind = (typeof APPLY_KINDS)[number];

/** A tool that `diff` takes to use each kind of apply. */
export const TOOL_OF = { 'client-side': 'kubectl', 'server-side': 'flux' } as const;

/** Flux and Argo CD force conflicts too. */
const FLAGS = { 'client-side': [], 'server-side': ['--server-side', '--force-conflicts'] };
/** The milliseconds for which a batch stays open. */
const GATHERING = 200;

/** Either the stored object or the reason why the apply has failed. */
export interface Applied {
  readonly stored?: KubernetesObject;
  readonly refused?: string;
}

interface Batch {
  readonly objects: KubernetesObject[];
  /** The kinds and names of the objects that were applied. */
  readonly applied: Promise<ReadonlySet<string>>;
}

/** Applies objects with the real kubectl. Starting it costs more than an apply, so concurrent calls share one process. */
export class Applier {
  private open?: Batch;

  public constructor(
    private readonly plane: ControlPlane,
    private readonly kubectl: Kubectl,
    public readonly kind: ApplyKind,
  ) {}

  /** Objects are applied in the order of the calls. Their names must differ, even in different namespaces. */
  public async apply(object: KubernetesObject): Promise<Applied> {
    const batch = (this.open ??= this.newBatch());
    batch.objects.push(object);
    if ((await batch.applied).has(`${object.kind.toLowerCase()}/${object.metadata.name}`)) {
      const { client } = this.plane;
      return { stored: await client.get(await client.pathOf(object)) };
    }
    // The errors of a batch do not always name their objects.
    return { refused: (await this.run([object], '--dry-run=server')).output };
  }

  /** @throws if the apply fails */
  public async store(object: KubernetesObject): Promise<KubernetesObject> {
    const { stored, refused } = await this.apply(object);
    if (stored === undefined) throw new Error(`${this.kind} apply of ${keyOf(object)} fails: ${refused}`);
    return stored;
  }

  private newBatch(): Batch {
    const objects: KubernetesObject[] = [];
    const send = async (): Promise<Set<string>> => {
      await pause(GATHERING);
      this.open = undefined;
      // With any format but `name`, kubectl prints nothing if one object fails.
      const { output } = await this.run(objects, '--output=name');
      return new Set(output.split('\n').map((line) => line.replace(/^(\w+)\.[^/]*/, '$1')));
    };
    return { objects, applied: send() };
  }

  private run(objects: readonly KubernetesObject[], flag: string): Promise<Ended> {
    return this.kubectl.run('apply', '--validate=false', ...FLAGS[this.kind], flag, '-f', this.kubectl.file(objects));
  }
}

export function keyOf({ kind, metadata }: KubernetesObject): string {
  return `${kind} ${metadata.namespace ?? ''}/${metadata.name}`;
}
