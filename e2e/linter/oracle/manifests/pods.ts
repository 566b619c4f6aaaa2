import { KubernetesObject } from '../../../harness/control-plane/resource-paths';

/** The names of the pods that a StatefulSet should have, lowest ordinal first. */
export function wantedPods({ metadata, spec }: KubernetesObject): string[] {
  const start = spec.ordinals?.start ?? 0;
  return Array.from({ length: spec.replicas ?? 1 }, (_, i) => `${metadata.name}-${start + i}`);
}

export function isReady(pod: KubernetesObject | undefined): boolean {
  return (
    pod !== undefined &&
    !pod.metadata.deletionTimestamp &&
    (pod.status?.conditions ?? []).some(
      ({ type, status }: { type: string; status: string }) => type === 'Ready' && status === 'True',
    )
  );
}
