import type { Json } from '../../rules/rule';
import { map } from '../../rules/values/json';

/** A Service, PodDisruptionBudget or PVC before and after a change, with its defaults. */
export interface NeighbourChange {
  readonly old: Json;
  readonly now: Json;
  readonly minor: number;
  /** The running StatefulSets whose pods it selects, with their defaults. */
  readonly sets: readonly Json[];
  /** Whether a StatefulSet names it in `serviceName`. */
  readonly governs: boolean;
  /** Whether the old manifest has `clusterIP: None` and the new one has no `clusterIP`. */
  readonly unsaid: boolean;
}

export function podLabelsOf(set: Json): Record<string, Json> {
  return map(map(map(set.spec).template).metadata?.labels);
}
