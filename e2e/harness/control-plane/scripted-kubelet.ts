import { kubelet, SCHEDULER } from './access';
import { podAddress } from './addresses';
import { ApiClient } from './api-client';
import { isGone } from './api-error';
import { ControlPlane } from './control-plane';
import { Follow } from './follow';
import { NodeHeartbeat } from './node-heartbeat';
import { runningStatus, succeededStatus } from './pod-status';
import { KubernetesObject } from './resource-paths';
import { DEFAULT_NODE, selectNode } from './volume-binding';
import { Ended } from '../process/wait';

interface Started {
  readonly address: string;
  ready: boolean;
  /** Whether the pod's status has been sent to the API server. */
  reported: boolean;
}

/**
 * A fake scheduler and kubelet, which lets the real controllers work without containers. It binds every pod to one
 * node, reports it as running, and removes it when it is deleted. A recreated pod gets a new IP address, as in a real
 * cluster. The pod of a Job succeeds immediately.
 */
export class ScriptedKubelet {
  /** @param node one of the `nodes` that the control plane was started with */
  public static async start(plane: ControlPlane, node: string = DEFAULT_NODE): Promise<ScriptedKubelet> {
    const scripted = new ScriptedKubelet(plane, node);
    await scripted.heartbeat.start();
    // Watch as the scheduler, because since Kubernetes 1.32 a kubelet may only list the pods of its own node.
    scripted.follow = await Follow.start(scripted.scheduler, '/api/v1/pods', (pod, change) =>
      scripted.see(pod, change),
    );
    return scripted;
  }

  /** The latest state of each pod, by `namespace/name`. */
  private readonly pods = new Map<string, KubernetesObject>();
  /** The started pods, by UID. */
  private readonly started = new Map<string, Started>();
  private readonly held = new Set<string>();
  private readonly kept = new Set<string>();
  private readonly conditions = new Map<string, (pod: KubernetesObject) => Promise<boolean>>();
  /** The timers of the pods whose condition is not met yet. */
  private readonly retries = new Map<string, NodeJS.Timeout>();
  /** A promise chain for each pod, so that its updates run in sequence. */
  private readonly work = new Map<string, Promise<void>>();
  private readonly kubelet: ApiClient;
  private readonly scheduler: ApiClient;
  private readonly heartbeat: NodeHeartbeat;
  private follow?: Follow;
  private addresses = 0;
  private failure?: Ended;

  private constructor(
    plane: ControlPlane,
    private readonly node: string,
  ) {
    this.kubelet = plane.clientOf(kubelet(node));
    this.scheduler = plane.clientOf(SCHEDULER);
    this.heartbeat = new NodeHeartbeat(this.kubelet, node);
  }

  /** Makes new pods with this name stay Pending after they are bound, until `release` is called. */
  public hold(namespace: string, pod: string): void {
    this.held.add(`${namespace}/${pod}`);
  }

  /** Makes new pods in a namespace stay Pending until `canRun` accepts them. It is asked again every second. */
  public startOnlyIf(namespace: string, canRun: (pod: KubernetesObject) => Promise<boolean>): void {
    this.conditions.set(namespace, canRun);
  }

  /** Makes a deleted pod with this name stay Terminating until `release` is called. */
  public keep(namespace: string, pod: string): void {
    this.kept.add(`${namespace}/${pod}`);
  }

  /** Undoes `hold` or `keep`, so the pod starts or is removed. Resolves once the API server has the change. */
  public release(namespace: string, pod: string): Promise<void> {
    this.held.delete(`${namespace}/${pod}`);
    this.kept.delete(`${namespace}/${pod}`);
    return this.step(`${namespace}/${pod}`);
  }

  /** Reports a running pod as ready or not. */
  public async setReady(namespace: string, pod: string, ready: boolean): Promise<void> {
    const object = this.pods.get(`${namespace}/${pod}`);
    const started = object && this.started.get(object.metadata.uid);
    if (!object || !started?.reported) {
      throw new Error(`the pod ${namespace}/${pod} does not run; wait for address() first`);
    }
    started.ready = ready;
    await this.report(object, started);
  }

  /**
   * Whether the pod is bound to the node and waits for `release`.
   *
   * @throws the first error that occurred while syncing pods
   */
  public waits(namespace: string, pod: string): boolean {
    if (this.failure) throw this.failure;
    const object = this.pods.get(`${namespace}/${pod}`);
    return (
      object?.spec.nodeName !== undefined &&
      !object.metadata.deletionTimestamp &&
      !this.started.has(object.metadata.uid)
    );
  }

  /**
   * The IP address of a running pod.
   *
   * @throws the first error that occurred while syncing pods
   */
  public address(namespace: string, pod: string): string | undefined {
    if (this.failure) throw this.failure;
    const object = this.pods.get(`${namespace}/${pod}`);
    const started = object && !object.metadata.deletionTimestamp ? this.started.get(object.metadata.uid) : undefined;
    return started?.reported ? started.address : undefined;
  }

  /** @throws the first error that occurred while syncing pods */
  public async stop(): Promise<void> {
    this.follow?.stop();
    this.heartbeat.stop();
    await Promise.all(this.work.values());
    for (const timer of this.retries.values()) clearTimeout(timer);
    if (this.failure) throw this.failure;
  }

  private see(pod: KubernetesObject, change: string): void {
    const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
    if (change === 'DELETED') {
      this.started.delete(pod.metadata.uid);
      if (this.pods.get(key)?.metadata.uid === pod.metadata.uid) this.pods.delete(key);
      return;
    }
    this.pods.set(key, pod);
    void this.step(key);
  }

  private step(key: string): Promise<void> {
    const next = (this.work.get(key) ?? Promise.resolve())
      .then(() => this.sync(key))
      .catch((error) => {
        if (!isGone(error)) {
          this.failure ??= new Ended(`the kubelet of ${this.node} and the pod ${key}: ${error.message}`);
        }
      });
    this.work.set(key, next);
    return next;
  }

  private async sync(key: string): Promise<void> {
    const pod = this.pods.get(key);
    if (!pod) return;
    const {
      metadata: { name, namespace, uid, deletionTimestamp },
      spec,
    } = pod;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    if (deletionTimestamp) {
      if (spec.nodeName === this.node && !this.kept.has(key)) {
        await this.kubelet.delete(path, { gracePeriodSeconds: 0, preconditions: { uid } });
      }
    } else if (!spec.nodeName) {
      await selectNode(this.scheduler, pod, this.node);
      await this.scheduler.post(`${path}/binding`, {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name },
        target: { apiVersion: 'v1', kind: 'Node', name: this.node },
      });
    } else if (spec.nodeName === this.node && !this.started.has(uid) && !this.held.has(key)) {
      const canRun = this.conditions.get(namespace!);
      if (canRun && !(await canRun(pod))) return this.retry(key);
      const started = { address: podAddress(this.addresses++), ready: true, reported: false };
      this.started.set(uid, started);
      await this.report(pod, started);
    }
  }

  private retry(key: string): void {
    clearTimeout(this.retries.get(key));
    this.retries.set(key, setTimeout(() => void this.step(key), 1000).unref());
  }

  private async report(pod: KubernetesObject, started: Started): Promise<void> {
    const { name, namespace } = pod.metadata;
    const now = new Date().toISOString();
    const isOfJob = pod.metadata.ownerReferences?.some(({ kind }: { kind: string }) => kind === 'Job');
    const status = isOfJob ? succeededStatus(pod, now) : runningStatus(pod, started.address, started.ready, now);
    await this.kubelet.patch(`/api/v1/namespaces/${namespace}/pods/${name}/status`, { status });
    started.reported = true;
  }
}
