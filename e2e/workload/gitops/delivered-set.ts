import { App, Controller, LIMIT } from './controller';
import { uids } from './fate';
import { renderedSet, REPLICAS } from './rendered-set';
import { isGone } from '../../harness/control-plane/api-error';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { isReady } from '../../harness/control-plane/pod-status';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';

/**
 * An object that stays in the repository when the StatefulSet is removed, because Argo CD refuses to prune all objects
 * of an Application.
 */
function other(namespace: string): KubernetesObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', namespace }, data: {} };
}

/** The UIDs of the PVCs and pods, which the StatefulSet controller creates and which are not in the repository. */
export interface Living {
  readonly claims: readonly string[];
  readonly pods: readonly string[];
}

/** One StatefulSet, and the GitOps app of the same name that applies it. */
export class DeliveredSet {
  private app?: App;

  public constructor(
    private readonly plane: ControlPlane,
    private readonly controller: Controller,
    public readonly name: string,
    private readonly untracked: boolean | undefined,
  ) {}

  /** @returns the PVCs and pods, once all pods are running */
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

  /**
   * Runs the equivalent of `kubectl delete statefulset --cascade=orphan`, and waits until the GitOps controller has
   * created it again.
   */
  public async orphan(): Promise<void> {
    const before = await this.set();
    await this.plane.client.delete(this.setPath, { propagationPolicy: 'Orphan' });
    await waitFor(
      `the set ${this.name} to be made again`,
      LIMIT,
      async () => {
        const now = await this.set();
        // Flux does not watch the objects that it has applied, so it needs a refresh to notice the deletion.
        if (now === undefined) await this.app!.refresh();
        return now !== undefined && now.metadata.uid !== before!.metadata.uid;
      },
      250,
    );
  }

  /**
   * Commits a change to an immutable field, which the API server rejects until the StatefulSet is deleted with
   * `--cascade=orphan`.
   */
  public async recreate(): Promise<void> {
    await this.app!.commit([other(this.name), ...renderedSet(this.name, this.untracked, 2)]);
    await this.app!.whenRefused();
    await this.orphan();
    await this.whenSettled();
  }

  /** Commits a revision without the StatefulSet. */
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

  /** Deletes the app together with its objects. */
  public async deleteApplication(): Promise<void> {
    await this.app!.delete();
    this.app = undefined;
  }

  /** Waits until the controller has nothing left to do. Returns at once if the app has been deleted. */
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
