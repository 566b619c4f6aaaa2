import { scalingOf } from './stateful-set';
import { PAUSED_REPLICAS } from '../../model/objects/autoscalers';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { type FieldPath, type Json, integer, valueAt } from '../../model/values/json';
import { filledIn } from '../engine/filled-in';
import { isLive, lastApplied } from '../engine/kept';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';
import { type SetChange, isQuorum, judgeScaleDown } from '../set-changes';

/** The fewest or the most pods that a StatefulSet can have, and the field that says so. */
interface Bound {
  readonly replicas: number;
  readonly object: Json;
  readonly path: FieldPath;
}

interface Bounds {
  readonly lowest: Bound;
  readonly highest: Bound;
}

/** A number of pods that the new manifests no longer keep. */
interface Reduction {
  readonly from: number;
  readonly to: Bound;
  /**
   * - `certain`: there are more pods than the new manifests allow.
   * - `minimum`: the autoscaler may remove pods that it had to keep.
   * - `maximum`: pods that the autoscaler may have added are removed.
   */
  readonly kind: 'certain' | 'minimum' | 'maximum';
}

/** Reports the StatefulSets that get fewer pods because an autoscaler is added, changed, paused or removed. */
export function reportAutoscaled(renderings: Renderings, results: Results): void {
  const { paired, before, after } = renderings;
  for (const { old, next } of paired.pairs) {
    if (old?.kind !== 'StatefulSet' || next === undefined) continue;
    const [oldSet, newSet] = [before.viewOf(old), after.viewOf(next)];
    const reduction = isDecidedByAutoscaler(oldSet, newSet) ? reductionOf(oldSet, newSet) : undefined;
    if (reduction === undefined) continue;

    const { from, to, kind } = reduction;
    const change: SetChange = {
      name: newSet.name,
      old: withReplicas(old, from),
      next: withReplicas(next, to.replicas),
      minor: renderings.minor,
      images: renderings.settings.images,
      dropsReplicas: false,
      statedRetention: newSet.spec.persistentVolumeClaimRetentionPolicy,
      ...scalingOf(oldSet, newSet),
    };
    const losesAutoscaler = newSet.scaler === undefined;
    if (kind === 'maximum' && !losesAutoscaler && !isCostly(change)) continue;
    const verdict = judgeScaleDown(change, from, to.replicas);
    const object = after.original(to.object);
    results.add(object, {
      ...verdict,
      message: `${causeOf(reduction, newSet)}, which ${verdict.message}${losesAutoscaler ? cureOf(oldSet) : ''}`,
      path: to.path,
      before: to.path,
      from: valueAt(renderings.predecessorOf(object), to.path),
      to: valueAt(object, to.path),
      identity: { what: 'autoscaler', values: [from, to.replicas] },
    });
  }
}

/** After its autoscaler is removed, a StatefulSet keeps its size unless it states one. A lower `replicas` is reported anyway. */
function isDecidedByAutoscaler(old: SetView, next: SetView): boolean {
  if (next.scaler !== undefined) return true;
  // The prop `autoscale` states a range even if the autoscaler is in other manifests.
  const wasAutoscaled = old.scaler !== undefined || (old.range !== undefined && !old.replicasWritten);
  return wasAutoscaled && next.replicasWritten && next.replicas >= (integer(old.spec.replicas) ?? 1);
}

function reductionOf(old: SetView, next: SetView): Reduction | undefined {
  const [before, { lowest, highest }] = [boundsOf(old), boundsOf(next)];
  if (isLive(old.object)) {
    if (highest.replicas < old.replicas) return { kind: 'certain', from: old.replicas, to: highest };
    // The autoscaler may not have been fetched, and then only an applied manifest shows a fixed size.
    const kept = old.scaler ? before.lowest.replicas : (integer(lastApplied(old.object)?.spec?.replicas) ?? 0);
    return lowest.replicas < kept ? { kind: 'minimum', from: kept, to: lowest } : undefined;
  }
  const from = before.lowest.replicas;
  if (highest.replicas < from) {
    return { kind: 'certain', from, to: lowest.replicas < highest.replicas ? lowest : highest };
  }
  if (lowest.replicas < from) return { kind: 'minimum', from, to: lowest };
  const isCapped = highest.replicas < before.highest.replicas;
  return isCapped ? { kind: 'maximum', from: before.highest.replicas, to: highest } : undefined;
}

function boundsOf(set: SetView): Bounds {
  const { scaler } = set;
  if (scaler === undefined) {
    const place = { object: set.object, path: ['spec', 'replicas'] };
    return { lowest: { ...place, replicas: set.replicas }, highest: { ...place, replicas: most(set) } };
  }
  const { object, paused, min, lowestField, maxField } = scaler;
  if (paused !== undefined) {
    const bound = { replicas: paused, object, path: ['metadata', 'annotations', PAUSED_REPLICAS] };
    return { lowest: bound, highest: bound };
  }
  return {
    lowest: { replicas: min, object, path: ['spec', lowestField] },
    highest: { replicas: most(set), object, path: ['spec', maxField] },
  };
}

/** The autoscaler could always remove the pods above its minimum, so that matters only if data or members go with them. */
function isCostly({ old, next, members, images }: SetChange): boolean {
  const deletesClaims =
    old.spec.volumeClaimTemplates.length > 0 && next.spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Delete';
  return deletesClaims || members !== undefined || isQuorum(next, images);
}

function causeOf({ kind, from, to }: Reduction, { name, scaler }: SetView): string {
  const scales = kind === 'certain' ? 'scales' : 'may scale';
  const actor = scaler === undefined ? 'without its autoscaler, the apply' : scaler.title;
  return `${actor} ${scales} StatefulSet ${name} from ${from} to ${to.replicas}`;
}

function cureOf(old: SetView): string {
  if (isLive(old.object)) return `; to keep all pods, set replicas to ${old.replicas}`;
  const { replicas } = boundsOf(old).highest;
  return `; to keep all pods, set replicas to ${replicas}, or set it to the number that is running and accept this change`;
}

function withReplicas(set: Json, replicas: number): Json {
  const stored = filledIn(set);
  return { ...stored, spec: { ...stored.spec, replicas } };
}
