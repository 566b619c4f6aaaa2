// What the manifest of a StatefulSet says about its PVCs.
import { type Json, list, text } from '../../model/values/json';

/** The names of the PVCs that all pods share. */
export function mountedClaimNames(set: Json): string[] {
  const volumes = list(set.spec?.template?.spec?.volumes);
  return [...new Set(volumes.flatMap((volume) => text(volume?.persistentVolumeClaim?.claimName) ?? []))];
}

export function usesClaims(set: Json): boolean {
  return list(set.spec?.volumeClaimTemplates).length > 0 || mountedClaimNames(set).length > 0;
}

/** Whether the data is meant to go with the StatefulSet, as that of a preview is. */
export function deletesItsClaims(set: Json): boolean {
  return set.spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
}
