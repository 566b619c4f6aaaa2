import { Version } from './versions';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { Follow } from '../../../harness/control-plane/follow';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { ScriptedKubelet } from '../../../harness/control-plane/scripted-kubelet';

const FOLLOWED = [
  '/api/v1/pods',
  '/api/v1/events',
  '/api/v1/persistentvolumeclaims',
  '/apis/apps/v1/statefulsets',
  '/apis/discovery.k8s.io/v1/endpointslices',
  '/apis/policy/v1/poddisruptionbudgets',
];

/**
 * With hundreds of StatefulSets at once, the default rate limits would slow the controllers down. The legacy Endpoints
 * and the root certificate ConfigMaps are not needed.
 */
const MANAGER_FLAGS = [
  '--kube-api-qps=2000',
  '--kube-api-burst=4000',
  '--concurrent-statefulset-syncs=10',
  '--concurrent-service-endpoint-syncs=5',
  '--controllers=*,-endpoints-controller,-root-ca-certificate-publisher-controller',
];

/** A control plane with a scripted kubelet, and a watched copy of its objects. */
export class Cluster {
  public static async start(version: Version): Promise<Cluster> {
    const plane = await ControlPlane.start({ version, managerFlags: MANAGER_FLAGS });
    try {
      const cluster = new Cluster(version, plane, await ScriptedKubelet.start(plane));
      for (const path of FOLLOWED) {
        cluster.follows.push(await Follow.start(plane.client, path, (object, change) => cluster.see(object, change)));
      }
      return cluster;
    } catch (error) {
      await plane.stop();
      throw error;
    }
  }

  private readonly follows: Follow[] = [];
  /** The watched objects, by namespace, kind and name. */
  private readonly live = new Map<string, Map<string, Map<string, KubernetesObject>>>();

  private constructor(
    public readonly version: Version,
    public readonly plane: ControlPlane,
    public readonly kubelet: ScriptedKubelet,
  ) {}

  /** The objects of a kind in a namespace, as far as the watch has reported them. */
  public all(kind: string, namespace: string): KubernetesObject[] {
    return [...(this.live.get(namespace)?.get(kind)?.values() ?? [])];
  }

  public one(kind: string, namespace: string, name: string): KubernetesObject | undefined {
    return this.live.get(namespace)?.get(kind)?.get(name);
  }

  public async stop(): Promise<void> {
    for (const follow of this.follows) follow.stop();
    // An error of the kubelet is ignored here, because the code that waited for its pods has already reported it.
    await this.kubelet.stop().catch(() => undefined);
    await this.plane.stop();
  }

  private see(object: KubernetesObject, change: string): void {
    const {
      kind,
      metadata: { namespace = '', name },
    } = object;
    const kinds = this.live.get(namespace) ?? new Map<string, Map<string, KubernetesObject>>();
    this.live.set(namespace, kinds);
    const named = kinds.get(kind) ?? new Map<string, KubernetesObject>();
    kinds.set(kind, named);
    if (change === 'DELETED') named.delete(name);
    else named.set(name, object);
  }
}
