import { App, Controller, LIMIT } from './controller';
import { uids } from './fate';
import { renderedSet, REPLICAS } from './rendered-set';
import { isGone } from '../control-plane/api-error';
import { ControlPlane } from '../control-plane/control-plane';
import { isReady } from '../control-plane/pod-status';
import { KubernetesObject } from '../control-plane/resource-paths';
import { waitFor } from '../process/wait';

/** Stays in the repository when the set goes: Argo CD refuses to prune everything that an Application has. */
function other(namespace: string): KubernetesObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', namespace }, data: {} };
}

/** The objects with a life of their own: neither is in the repository. */
export interface Living {
  readonly claims: readonly string[];
  readonly pods: readonly string[];
}

/** One set, and the app of its name. */
export class DeliveredSet {
  private app?: App;

  public constructor(
    private readonly plane: ControlPlane,
    private readonly controller: Controller,
    public readonly name: string,
    private readonly untracked: boolean,
  ) {}

  /** @returns what runs, as soon as all of it does */
  public async start(): Promise<Living> {
    this.app = await this.controller.create(this.name, [other(this.name), ...renderedSet(this.name, this.untracked)]);
    await waitFor(
      `the pods and claims of ${this.name}`,
      LIMIT,
      async () => {
        const [pods, claims] = [await this.list('pods'), await this.list('persistentvolumeclaims')];
        return (
          pods.filter(isReady).length === REPLICAS &&
          claims.filter(({ status }) => status.phase === 'Bound').length === REPLICAS
        );
      },
      500,
    );
    await this.whenSettled();
    return this.living();
  }

  public async living(): Promise<Living> {
    return { claims: uids(await this.list('persistentvolumeclaims')), pods: uids(await this.list('pods')) };
  }

  /** `kubectl delete statefulset --cascade=orphan`, after which the controller makes it again. */
  public async orphan(): Promise<void> {
    const before = await this.set();
    await this.plane.client.delete(this.setPath, { propagationPolicy: 'Orphan' });
    await waitFor(
      `the set ${this.name} to be made again`,
      LIMIT,
      async () => {
        const now = await this.set();
        // Flux does not watch what it has applied.
        if (now === undefined) await this.app!.refresh();
        return now !== undefined && now.metadata.uid !== before!.metadata.uid;
      },
      250,
    );
  }

  /** The next revision changes an immutable field: the set is refused until it is orphaned. */
  public async recreate(): Promise<void> {
    await this.app!.commit([other(this.name), ...renderedSet(this.name, this.untracked, 2)]);
    await this.app!.whenRefused();
    await this.orphan();
    await this.whenSettled();
  }

  /** The next revision does not have the set. */
  public async takeOut(): Promise<void> {
    await this.app!.commit([other(this.name)]);
    await this.whenSettled();
    await waitFor(
      `the set ${this.name} and its pods to be gone`,
      LIMIT,
      async () => !(await this.set()) && (await this.list('pods')).length === 0,
      250,
    );
  }

  /** Deletes the app, with what is its own. */
  public async deleteApplication(): Promise<void> {
    await this.app!.delete();
    this.app = undefined;
  }

  /** The controller has compared everything, and has nothing left to do; at once where there is no app. */
  public async whenSettled(): Promise<void> {
    await this.app?.whenSettled();
  }

  private get setPath(): string {
    return `/apis/apps/v1/namespaces/${this.name}/statefulsets/${this.name}`;
  }

  private async set(): Promise<KubernetesObject | undefined> {
    return this.plane.client.get(this.setPath).catch((error) => {
      if (isGone(error)) return undefined;
      throw error;
    });
  }

  private async list(resource: string): Promise<KubernetesObject[]> {
    return (await this.plane.client.get(`/api/v1/namespaces/${this.name}/${resource}`)).items;
  }
}
