import { NODE } from './addresses';
import { KubernetesObject } from './resource-paths';

/** The `status` that a kubelet reports for a pod whose containers are all running. */
export function runningStatus(pod: KubernetesObject, address: string, ready: boolean, now: string): object {
  const condition = (type: string, is = true) => ({ type, status: is ? 'True' : 'False', lastTransitionTime: now });
  return {
    phase: 'Running',
    hostIP: NODE,
    podIP: address,
    podIPs: [{ ip: address }],
    startTime: now,
    conditions: [
      condition('PodScheduled'),
      condition('Initialized'),
      condition('ContainersReady', ready),
      condition('Ready', ready),
    ],
    containerStatuses: pod.spec.containers.map(({ name, image }: { name: string; image: string }) => ({
      name,
      image,
      imageID: image,
      containerID: `scripted://${pod.metadata.uid}/${name}`,
      restartCount: 0,
      ready,
      started: true,
      state: { running: { startedAt: now } },
    })),
  };
}

/** `status` of a pod all of whose containers have exited with 0. */
export function succeededStatus(pod: KubernetesObject, now: string): object {
  return {
    phase: 'Succeeded',
    hostIP: NODE,
    startTime: now,
    containerStatuses: pod.spec.containers.map(({ name, image }: { name: string; image: string }) => ({
      name,
      image,
      imageID: image,
      restartCount: 0,
      ready: false,
      state: { terminated: { exitCode: 0, reason: 'Completed', startedAt: now, finishedAt: now } },
    })),
  };
}

/** Whether the Ready condition of a pod or node is true. */
export function isReady({ status }: { readonly [field: string]: any }): boolean {
  return status?.conditions?.some(({ type, status: is }: any) => type === 'Ready' && is === 'True') ?? false;
}
