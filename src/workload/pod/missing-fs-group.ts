import { assignsUsers } from '../../model/objects/completion/platform';
import type { SetView } from '../../model/objects/set-view';
import { securityField } from '../../model/objects/storage/file-access';
import { mountsOf } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import type { Target } from '../../rules/rule';
import { fsGroupSet } from '../../rules/storage/fs-group-set';
import type { DeclarationProblem } from '../stages/problem';

/**
 * Reports a PVC that a container without root writes to, in a pod without `fsGroup`. The defaults add none for a PVC
 * that `claim()` has not declared, because it would open the private files of a running server for good.
 */
export function missingFsGroupProblems(set: SetView, { platform }: Target): DeclarationProblem[] {
  if (set.pod.securityContext?.fsGroup !== undefined || assignsUsers(set, platform)) return [];
  const written = set.containers
    .filter((holder) => securityField(set, holder, 'runAsNonRoot') === true)
    .flatMap(mountsOf)
    .flatMap(({ mount }) => (mount.readOnly ? [] : mount.name));
  const claim = set.volumes.find(
    ({ name, persistentVolumeClaim }) =>
      persistentVolumeClaim && !persistentVolumeClaim.readOnly && written.includes(name),
  )?.persistentVolumeClaim;
  if (claim === undefined) return [];
  return [
    {
      ruleId: fsGroupSet.id,
      acknowledgeable: true,
      field: 'securityContext.fsGroup',
      message: `the pods write to the PVC ${shown(claim.claimName)} without root and without fsGroup: a new volume usually belongs to root, so they get "permission denied"`,
      fix: 'for a new volume, write securityContext: { fsGroup: 1000 }; if the pods already write to it, acknowledge this instead, because a new fsGroup opens their private files to the group for good',
    },
  ];
}
