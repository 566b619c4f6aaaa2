// What an apply does to the keys that only the live object has. The runs are in e2e/workload/gitops/dns-owners.
import type { AppliedBy } from '../../check/engine/settings/applied-by';
import { isMergedByFlux } from '../../model/objects/hosts/cluster-dns-config';
import { type Json, list, map } from '../../model/values/json';
import { lastApplied } from '../engine/kept';

/** `unknown` means that the live object was fetched without its managedFields. */
export type KeyFate = 'removed' | 'stays' | 'unknown';

export interface LiveKey {
  readonly key: string;
  readonly fate: KeyFate;
  /** Whether one apply has written it together with a key that the manifest declares. */
  readonly isOfSameManifest: boolean;
}

/** Each tool applies everybody's objects under one name, so an apply removes what another app has applied. */
const MANAGERS: Readonly<Record<AppliedBy, string>> = {
  'kubectl': 'kubectl',
  'argo-cd': 'argocd-controller',
  'flux': 'kustomize-controller',
  'helm': 'helm',
};

interface Writer {
  readonly keys: ReadonlySet<string>;
  /** Whether the tool that applies the manifests takes these keys for its own. */
  readonly isShared: boolean;
}

/**
 * @param field the map whose keys are compared, such as `data`
 */
export function liveKeys(live: Json, next: Json, field: string, appliedBy: AppliedBy | undefined): LiveKey[] {
  const declared = new Set(Object.keys(map(next[field])));
  const writers = [...serverSideWriters(live, field, appliedBy), ...clientSideWriters(live, next, field, appliedBy)];
  const hasManagers = list(live.metadata.managedFields).length > 0;
  return Object.keys(map(live[field]))
    .filter((key) => !declared.has(key))
    .map((key): LiveKey => {
      const ofKey = writers.filter(({ keys }) => keys.has(key));
      const isOfSameManifest = ofKey.some(({ keys }) => !keys.isDisjointFrom(declared));
      const isRemoved = isOfSameManifest || ofKey.some(({ isShared }) => isShared);
      const otherwise = hasManagers || ofKey.length > 0 ? 'stays' : 'unknown';
      return { key, isOfSameManifest, fate: isRemoved ? 'removed' : otherwise };
    });
}

function serverSideWriters(live: Json, field: string, appliedBy: AppliedBy | undefined): Writer[] {
  const shared = appliedBy === undefined ? Object.values(MANAGERS) : [MANAGERS[appliedBy]];
  // Helm 4 also takes over what Helm 3 has written with an update.
  return list(live.metadata.managedFields)
    .filter((entry) => entry?.operation === 'Apply' || entry?.manager === MANAGERS.helm)
    .map(({ manager, fieldsV1 }) => ({
      keys: new Set(Object.keys(map(fieldsV1?.[`f:${field}`])).map((name) => name.replace(/^f:/, ''))),
      isShared: shared.includes(manager),
    }));
}

/** kubectl and Argo CD take over what a client-side apply has written, even if they apply server-side. */
function clientSideWriters(live: Json, next: Json, field: string, appliedBy: AppliedBy | undefined): Writer[] {
  const applied = lastApplied(live);
  if (applied === undefined) return [];
  const isLeftAlone = appliedBy === 'helm' || (appliedBy === 'flux' && isMergedByFlux(next));
  return [{ keys: new Set(Object.keys(map(applied[field]))), isShared: !isLeftAlone }];
}
