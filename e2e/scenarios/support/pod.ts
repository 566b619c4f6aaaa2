import { isReady } from '../../harness/control-plane/pod-status';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

/** The fields of a StatefulSet's pod that scenarios use. */
export interface Pod {
  readonly name: string;
  readonly ordinal: number;
  readonly uid: string;
  /** Empty until the pod is scheduled. */
  readonly node: string;
  /** Empty until the pod has an IP address. */
  readonly address: string;
  readonly ready: boolean;
  /** Whether the pod is terminating. */
  readonly ending: boolean;
  readonly revision: string;
  readonly restarts: number;
}

export function podOf({ metadata, spec, status }: KubernetesObject): Pod {
  const { name, uid, deletionTimestamp, labels = {} } = metadata;
  return {
    name,
    ordinal: Number(name.slice(name.lastIndexOf('-') + 1)),
    uid,
    node: spec.nodeName ?? '',
    address: status?.podIP ?? '',
    ready: isReady({ status }),
    ending: deletionTimestamp !== undefined,
    revision: labels['controller-revision-hash'] ?? '',
    restarts: [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].reduce(
      (sum: number, { restartCount }: any) => sum + restartCount,
      0,
    ),
  };
}

/**
 * A pod whose node can be drained. Local volumes cannot move, so the PodDisruptionBudget would block the drain of a
 * node with two members.
 */
export function lastPodAloneOnItsNode(pods: readonly Pod[]): Pod {
  const alone = pods.filter((pod) => pods.every((other) => other === pod || other.node !== pod.node)).at(-1);
  if (alone === undefined) throw new Error('every pod shares its node with another one, so no node can be drained');
  return alone;
}
