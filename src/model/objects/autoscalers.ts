import { type Json, integer, list, map, shown, text } from '../values/json';

/** An object that chooses the number of replicas of a StatefulSet or a Deployment. */
export interface Autoscaler {
  readonly object: Json;
  readonly kind: 'HorizontalPodAutoscaler' | 'ScaledObject';
  /** Its kind and name, for messages. */
  readonly title: string;
  /** The name of the workload, which is in the same namespace. */
  readonly target: string;
  /** The lowest number of replicas, which can be 0. */
  readonly min: number;
  /** The lowest number of replicas while the StatefulSet is not idle. */
  readonly activeMin: number;
  /** The field that sets `activeMin`. */
  readonly minField: string;
  /** The field that sets `min`. */
  readonly lowestField: string;
  /** Undefined if the manifest has no valid maximum. */
  readonly max?: number;
  /** The field that sets `max`. */
  readonly maxField: string;
  /** The number of replicas at which KEDA holds the StatefulSet, whatever the range is. Undefined if it does not. */
  readonly paused?: number;
}

/** @see kedacore/keda pkg/scaling/executor/scale_scaledobjects.go (GetPausedReplicaCount) */
export const PAUSED_REPLICAS = 'autoscaling.keda.sh/paused-replicas';

/**
 * KEDA's default for `maxReplicaCount`. The default for `minReplicaCount` is 0.
 *
 * @see kedacore/keda 8b4f083ca apis/keda/v1alpha1/scaledobject_types.go L97, pkg/scaling/executor/scale_scaledobjects.go L58
 */
const KEDA_MAX = 100;

/** Describes a HorizontalPodAutoscaler or a ScaledObject of KEDA. Undefined unless the object scales that kind. */
export function autoscalerIn(object: Json, targetKind = 'StatefulSet'): Autoscaler | undefined {
  const { scaleTargetRef, ...spec } = map(object.spec);
  const { kind } = object;
  const defaultKind = kind === 'ScaledObject' ? 'Deployment' : undefined;
  if (!scaleTargetRef || (scaleTargetRef.kind ?? defaultKind) !== targetKind) return undefined;
  const title = `${kind} ${shown(text(object.metadata?.name) ?? '')}`;
  const common = { object, kind, title, target: String(scaleTargetRef.name) };
  if (kind === 'HorizontalPodAutoscaler') {
    const min = integer(spec.minReplicas) ?? 1;
    const fields = { minField: 'minReplicas', lowestField: 'minReplicas', maxField: 'maxReplicas' };
    return { ...common, ...fields, min, activeMin: min, max: integer(spec.maxReplicas) };
  }
  if (kind !== 'ScaledObject' || !text(object.apiVersion)?.startsWith('keda.sh/')) return undefined;
  const stated = integer(spec.minReplicaCount) ?? 0;
  const idle = integer(spec.idleReplicaCount);
  const paused = String(map(object.metadata?.annotations)[PAUSED_REPLICAS]);
  return {
    ...common,
    min: idle ?? stated,
    activeMin: Math.max(stated, 1),
    minField: 'minReplicaCount',
    lowestField: idle === undefined ? 'minReplicaCount' : 'idleReplicaCount',
    max: integer(spec.maxReplicaCount ?? KEDA_MAX),
    maxField: 'maxReplicaCount',
    paused: /^\+?\d{1,9}$/.test(paused) ? Number(paused) : undefined,
  };
}

/** Whether KEDA has created a HorizontalPodAutoscaler. Objects from a cluster include it beside its ScaledObject. */
export function isMadeByKeda({ object }: Autoscaler): boolean {
  return list(object.metadata?.ownerReferences).some((owner) => owner?.kind === 'ScaledObject');
}
