import { assignsUsers } from '../../model/objects/completion/platform';
import type { SetView } from '../../model/objects/set-view';
import { securityField } from '../../model/objects/storage/file-access';
import { mountsOf } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import type { Target } from '../../rules/rule';
import { fsGroupSet, volumesOfRootInit } from '../../rules/storage/fs-group-set';
import type { DeclarationProblem } from '../stages/problem';

/**
 * Reports a PVC that a container without root writes to, in a pod without `fsGroup`. The defaults add none for a PVC
 * that `claim()` has not declared, because it would open the private files of a running server for good.
 *
 * @param isShared whether the app declares a PVC as ReadWriteMany
 */
export function missingFsGroupProblems(
  set: SetView,
  { platform }: Target,
  isShared: (claim: string) => boolean,
): DeclarationProblem[] {
  if (set.pod.securityContext?.fsGroup !== undefined || assignsUsers(set, platform)) return [];
  const written = set.containers
    .filter((holder) => securityField(set, holder, 'runAsNonRoot') === true)
    .flatMap(mountsOf)
    .flatMap(({ mount }) => (mount.readOnly ? [] : mount.name));
  const handedOver = volumesOfRootInit(set);
  const claims = set.volumes
    .filter(({ name }) => written.includes(name) && !handedOver.has(name))
    .flatMap(({ persistentVolumeClaim: claim }) => (claim && !claim.readOnly ? claim.claimName : []));
  if (claims.length === 0) return [];
  // By default, Kubernetes does not apply fsGroup to a CSI volume that several nodes can write to.
  const unshared = claims.find((name) => !isShared(name));
  if (unshared === undefined) return [ofSharedClaim(claims[0])];
  return [
    {
      ruleId: fsGroupSet.id,
      acknowledgeable: true,
      field: 'securityContext.fsGroup',
      message: `the pods write to the PVC ${shown(unshared)} without root and without fsGroup: a new volume usually belongs to root, so they get "permission denied"`,
      fix: 'for a new volume, write securityContext: { fsGroup: 1000 }; if the pods already write to it, acknowledge this instead, because a new fsGroup opens their private files to the group for good',
    },
  ];
}

function ofSharedClaim(claim: string): DeclarationProblem {
  return {
    ruleId: fsGroupSet.id,
    severity: 'warning',
    acknowledgeable: true,
    field: 'securityContext.fsGroup',
    message: `the pods write to the ReadWriteMany PVC ${shown(claim)} without root and without fsGroup: if the volume belongs to root, they get "permission denied"`,
    fix: 'make sure that the storage lets their user write, and acknowledge this; securityContext: { fsGroup: 1000 } helps only if its driver applies fsGroup to shared volumes',
  };
}
