import { type FieldPath, type Json, map } from '../../values/json';
import type { ContainerView } from '../set-view';

export const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc'] as const;

export type ProbeKind = 'startupProbe' | 'livenessProbe' | 'readinessProbe';

const KINDS: readonly ProbeKind[] = ['startupProbe', 'livenessProbe', 'readinessProbe'];

/** A probe of a container with its path. */
export interface ProbeView {
  readonly kind: ProbeKind;
  readonly probe: Json;
  readonly path: FieldPath;
}

/** The probes of a container. `readinessProbe: null` counts as absent. */
export function probesOf(holder: ContainerView): ProbeView[] {
  return KINDS.filter((kind) => hasProbe(holder, kind)).map((kind) => ({
    kind,
    probe: map(holder.container[kind]),
    path: [...holder.path, kind],
  }));
}

export function hasProbe({ container }: ContainerView, kind: ProbeKind): boolean {
  return typeof container[kind] === 'object' && container[kind] !== null;
}

/** Seconds from a container's start until an always failing liveness probe kills it; undefined if unknown. */
export function secondsUntilKilled({
  initialDelaySeconds = 0,
  periodSeconds = 10,
  failureThreshold = 3,
}: Json): number | undefined {
  const limitSeconds = initialDelaySeconds + (periodSeconds || 10) * (failureThreshold || 3);
  return Number.isInteger(limitSeconds) ? limitSeconds : undefined;
}
