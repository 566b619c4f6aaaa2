import type { NeighbourChange } from './neighbour-change';
import { APP_COMPONENT, NEVER_PRUNED, RESTORE_RECEIPT_COMPONENT } from '../../identity/labels';
import type { Json } from '../../rules/rule';
import { map } from '../../rules/values/json';
import { type FieldChange, type Verdict, hazard, inPlace, none, rejected } from '../change';
import { type Difference, differences } from '../differences';
import { LAST_APPLIED } from '../filled-in';
import { amountOf } from '../quantity';

/**
 * The effect of removing a PVC from the manifests.
 *
 * @see kubectl v0.28.15 pkg/cmd/apply/prune.go L118: only what has the annotation of an apply is pruned
 */
export function claimRemoved(claim: Json): Verdict {
  if (map(claim.metadata?.labels)[APP_COMPONENT] === RESTORE_RECEIPT_COMPONENT) {
    return inPlace('diff-removed', 'the record of a restore is no longer rendered: it holds none of your data');
  }
  const annotations = map(claim.metadata?.annotations);
  const isKept = Object.entries(NEVER_PRUNED).every(([key, value]) => annotations[key] === value);
  const outcome = isKept
    ? `Argo CD, Flux and Helm keep it, but kubectl apply --prune deletes it with its data unless you first remove its annotation ${LAST_APPLIED}`
    : 'pruning deletes it, with its data where the volume is not retained';
  return hazard('diff-claim-removed', `the claim is no longer rendered: ${outcome}`);
}

/** The effect of each changed field of a PVC. */
export function changesOfClaim({ old, next }: NeighbourChange): FieldChange[] {
  return differences(old, next).map((difference): FieldChange => ({ ...difference, ...judge(difference) }));
}

/** @see kubernetes v1.28.15 pkg/apis/core/validation/validation.go L2254-2266; v1.37.3 L2598-2622 */
function judge({ path, from, to }: Difference): Verdict {
  const [top, field] = path;
  if (top === 'metadata') return none('diff-metadata', 'labels and annotations of a claim change no volume');
  if (field === 'volumeAttributesClassName') return inPlace('diff-claim-attributes', 'the driver changes the volume');
  if (path.slice(1, 4).join('.') !== 'resources.requests.storage') {
    return rejected(
      'diff-claim',
      'the API server refuses the claim: spec: Forbidden: spec is immutable after creation except resources.requests…',
    );
  }
  return Number(amountOf(to)) >= Number(amountOf(from))
    ? inPlace('diff-claim-size', 'the volume grows, where its class allows that')
    : rejected(
        'diff-claim-size',
        'the API server refuses the claim: spec.resources.requests.storage: Forbidden: field can not be less than …',
      );
}
