import { Cluster } from './cluster';
import { ensureAccount, ensureNamespace } from './ensure';
import { Isolated } from './isolated';
import { ApiError } from '../../../harness/control-plane/api-error';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { waitFor } from '../../../harness/process/wait';

/**
 * The timeout in seconds, which is far more than any step needs. A timeout ends the run and says what it waited for.
 */
const LIMIT = 240;
const EVERY = 25;

/** The API server's errors and warnings for the objects of an example. */
export interface Applied {
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
}

/** The objects of one example from a rule's page, applied to an API server in their own namespaces. */
export class Bench {
  public warnings: readonly string[] = [];
  private fences = 0;

  public constructor(
    public readonly cluster: Cluster,
    public readonly isolated: Isolated,
  ) {}

  public get namespace(): string {
    return this.isolated.namespace;
  }

  public get client() {
    return this.cluster.plane.client;
  }

  /** Makes the namespaces. */
  public async prepare(): Promise<void> {
    for (const name of this.isolated.namespaces) await ensureNamespace(this.client, name);
  }

  /**
   * Sends the objects one by one, as `kubectl apply` does. A rejected object does not stop the others, and existing
   * objects are updated.
   *
   * @param dryRun only validate the objects
   */
  public async apply(dryRun: boolean): Promise<Applied> {
    const [refusals, warnings]: string[][] = [[], []];
    for (const object of this.isolated.objects) {
      try {
        // A Namespace is created even in a dry run, because the following objects need it.
        await this.send(object, dryRun && object.kind !== 'Namespace', (warning) =>
          warnings.push(this.isolated.reported(warning)),
        );
      } catch (error) {
        refusals.push(this.isolated.reported(refusal(error)));
      }
    }
    this.warnings = warnings;
    return { refusals, warnings };
  }

  /** A new name that no object of the example has. */
  public fenceName(): string {
    return `fence-${this.fences++}`;
  }

  /** Polls until the probe returns a result. */
  public until<T>(what: string, probe: () => Promise<T | undefined | false> | T | undefined | false): Promise<T> {
    return waitFor(what, LIMIT, probe, EVERY);
  }

  /** All objects of a kind in the namespaces of the example. */
  public all(kind: string): KubernetesObject[] {
    const spaces = new Set(
      this.isolated.objects
        .map(({ metadata }) => metadata.namespace)
        .filter((name) => name !== undefined)
        .concat(this.namespace),
    );
    return [...spaces].flatMap((space) => this.cluster.all(kind, space!));
  }

  /** The only object of this kind and name. */
  public one(kind: string, name: string): KubernetesObject | undefined {
    return this.all(kind).find(({ metadata }) => metadata.name === name);
  }

  public event(text: string): KubernetesObject | undefined {
    return this.all('Event').find(({ message }) => this.isolated.reported(message ?? '').includes(text));
  }

  /** The object as the server has it now. */
  public async read(object: KubernetesObject): Promise<KubernetesObject> {
    return this.client.get(await this.client.pathOf(object));
  }

  /** Whether the server has no such object. */
  public async gone(object: KubernetesObject): Promise<boolean> {
    return this.read(object).then(
      () => false,
      (error) => {
        if (error instanceof ApiError && error.code === 404) return true;
        throw error;
      },
    );
  }

  private async send(object: KubernetesObject, dryRun: boolean, warned: (warning: string) => void): Promise<void> {
    try {
      await this.client.create(object, { dryRun, warned });
      if (object.kind === 'Namespace') await ensureAccount(this.client, object.metadata.name);
    } catch (error) {
      if (!(error instanceof ApiError && error.reason === 'AlreadyExists')) throw error;
      await this.client.patch(await this.client.pathOf(object), object);
    }
  }
}

/** The API server's error message, without the method and path of the request. */
export function refusal(error: unknown): string {
  if (!(error instanceof ApiError)) return (error as Error).message;
  return error.message.replace(/^[A-Z]+ \S+: \d+: /, '');
}
