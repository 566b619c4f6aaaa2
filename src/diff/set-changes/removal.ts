import { claimName } from '../../model/identity/names';
import { type Json, list } from '../../model/values/json';
import { upToThree } from '../../model/values/up-to-three';
import { type Classification, hazard } from '../engine/change';

/** The effect of removing a StatefulSet from the manifests. */
export function setRemoved(name: string, old: Json): Classification {
  const claims = effectOnClaims(name, old);
  return hazard(
    'diff-sts-removed',
    `the StatefulSet is removed from the manifests: pruning deletes its pods${claims && `; ${claims}`}`,
  );
}

/** The effect of changing the name or namespace: to the API server, one StatefulSet is removed and another is added. */
export function setRenamed(
  name: string,
  old: Json,
  isMoved: boolean,
  otherFields: readonly string[] = [],
): Classification {
  const claims = effectOnClaims(name, old);
  const remedy = isMoved
    ? 'to keep the running StatefulSet, keep its namespace; otherwise '
    : `to keep the running StatefulSet, set metadata.name to ${JSON.stringify(name)}; otherwise `;
  const sentences = [
    `${remedy}this is a new StatefulSet, with new pods and new names`,
    'pruning deletes the old one',
    ...(claims === '' ? [] : [`${claims}, and the new PVCs start empty`]),
    ...(otherFields.length === 0 ? [] : [`it also differs in ${otherFields.join(', ')}`]),
  ];
  return hazard(isMoved ? 'diff-namespace' : 'diff-sts-rename', sentences.join('; '));
}

/** Whether deleting a StatefulSet, which must have its defaults, deletes PVCs. */
export function deletesClaimsWithSet({ spec }: Json): boolean {
  return spec.volumeClaimTemplates.length > 0 && spec.persistentVolumeClaimRetentionPolicy.whenDeleted === 'Delete';
}

/** What happens to the PVCs when the StatefulSet is deleted; empty if it has none. */
function effectOnClaims(name: string, { spec }: Json): string {
  const claims = upToThree(
    list(spec.volumeClaimTemplates),
    () => true,
    (claim) => claimName(String(claim?.metadata?.name), name, spec.ordinals.start),
  );
  if (claims === undefined) return '';
  return spec.persistentVolumeClaimRetentionPolicy.whenDeleted === 'Delete'
    ? `its PVCs are deleted with their data, because whenDeleted is Delete (${claims}, …)`
    : `its PVCs are left behind (${claims}, …)`;
}
