import { Size, SizeRoundingBehavior } from 'cdk8s';
import { sizeFault } from './claim-options';
import type { MemberClaims } from './member-claims';
import { parseQuantity } from '../../model/values/quantity';
import { GROWTH_AUTOSCALED } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';
import type * as kube from '../values/kubernetes';
import { writtenSize } from '../values/spelled-size';
import { resolvedValue } from '../values/tokens';

/**
 * Renders the PVC of every member with the size `growTo`, or none if that size is invalid.
 *
 * @param field the prop to name in messages
 */
export function growClaims(
  claims: MemberClaims,
  template: kube.PersistentVolumeClaim,
  growTo: Size,
  field: string,
): void {
  const { owner } = claims;
  const fault = sizeFault(growTo, 'growTo') ?? growthFault(template, resolvedValue(growTo)!);
  if (fault) return owner._internals.report({ field, ...fault });

  const { _possible: possible, ordinals } = owner.identity;
  const storage = writtenSize(resolvedValue(growTo)!);
  for (const ordinal of possible) claims.grow(template, ordinal, storage);
  if (possible.length > ordinals.length) owner._internals.report(pendingClaims(field, possible.length));
}

function growthFault(
  { spec }: kube.PersistentVolumeClaim,
  growTo: Size,
): Pick<DeclarationProblem, 'message' | 'fix'> | undefined {
  const { storage } = spec.resources.requests;
  if (growTo.toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024 < parseQuantity(storage)!) {
    return {
      message: `${writtenSize(growTo)} is less than storage, which is ${storage}, and a volume cannot shrink`,
      fix: `write the new total size, at least ${storage}, or leave growTo out`,
    };
  }
  if (spec.storageClassName === '') {
    return {
      message: 'storageClassName is empty, and the API server refuses to resize a PVC that has no StorageClass',
      fix: 'leave growTo out, and enlarge the disks behind the PersistentVolumes yourself',
    };
  }
  return undefined;
}

function pendingClaims(field: string, most: number): DeclarationProblem {
  return {
    ruleId: GROWTH_AUTOSCALED,
    severity: 'warning',
    acknowledgeable: true,
    field,
    message:
      `PVCs are rendered for all ${most} pods that the autoscaler may start. With most StorageClasses, a PVC is Pending until its pod ` +
      'has run: Flux and Argo CD wait for it, and the API server refuses to resize it again',
    fix: `leave growTo out, and resize the existing PVCs in the cluster; or, if all pods have run or the StorageClass binds immediately, acknowledge('${GROWTH_AUTOSCALED}', '<why>')`,
  };
}
