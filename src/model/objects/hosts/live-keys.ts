// What an apply does to the keys that only the live object has. The runs are in e2e/workload/gitops/dns-owners.
import { isMergedByFlux } from './cluster-dns-config';
import { type Json, isMap, list, map } from '../../values/json';
import { lastApplied } from '../live-objects';

/** The tool that applies the manifests. */
export type AppliedBy = keyof typeof MANAGERS;

/** `unknown` means that the live object was fetched without its managedFields. */
export type KeyFate = 'removed' | 'stays' | 'unknown';

export interface LiveKey {
  readonly key: string;
  readonly fate: KeyFate;
  /** Whether one apply has written it together with a key that the manifest declares. */
  readonly isOfSameManifest: boolean;
}

/** Each tool applies everybody's objects under one name, so an apply removes what another app has applied. */
const MANAGERS = {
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

/** Lists the keys of a map, or of a manager's record of it. */
type KeyReader = (value: Json) => Set<string>;

/**
 * @param field the map whose keys are compared, such as `data`. The keys of a map that the manifest declares in it count
 * one by one, as in `cache.positiveTTL`
 */
export function liveKeys(live: Json, next: Json, field: string, appliedBy: AppliedBy | undefined): LiveKey[] {
  const keysIn: KeyReader = (value) => new Set(keysBelow(value, next[field]));
  const declared = keysIn(next[field]);
  const writers = [
    ...serverSideWriters(live, appliedBy, (fields) => keysIn(fields?.[`f:${field}`])),
    ...clientSideWriters(live, next, appliedBy, (applied) => keysIn(applied[field])),
  ];
  const hasManagers = list(live.metadata.managedFields).length > 0;
  return [...keysIn(live[field])]
    .filter((key) => !declared.has(key))
    .map((key): LiveKey => {
      const ofKey = writers.filter(({ keys }) => keys.has(key));
      const isOfSameManifest = ofKey.some(({ keys }) => !keys.isDisjointFrom(declared));
      const isRemoved = isOfSameManifest || ofKey.some(({ isShared }) => isShared);
      const otherwise = hasManagers || ofKey.length > 0 ? 'stays' : 'unknown';
      return { key, isOfSameManifest, fate: isRemoved ? 'removed' : otherwise };
    });
}

/** In managedFields, a key has the prefix `f:`, and `.` stands for the map itself. */
function keysBelow(value: Json, declared: Json): string[] {
  return Object.entries(map(value))
    .filter(([name]) => name !== '.')
    .flatMap(([name, inner]) => {
      const key = name.replace(/^f:/, '');
      return isMap(declared?.[key]) ? keysBelow(inner, declared[key]).map((each) => `${key}.${each}`) : key;
    });
}

function serverSideWriters(live: Json, appliedBy: AppliedBy | undefined, keysIn: KeyReader): Writer[] {
  const shared = appliedBy === undefined ? Object.values(MANAGERS) : [MANAGERS[appliedBy]];
  // Helm 4 also takes over what Helm 3 has written with an update.
  return list(live.metadata.managedFields)
    .filter((entry) => entry?.operation === 'Apply' || entry?.manager === MANAGERS.helm)
    .map(({ manager, fieldsV1 }) => ({
      keys: keysIn(fieldsV1),
      isShared: shared.includes(manager),
    }));
}

/** kubectl and Argo CD take over what a client-side apply has written, even if they apply server-side. */
function clientSideWriters(live: Json, next: Json, appliedBy: AppliedBy | undefined, keysIn: KeyReader): Writer[] {
  const applied = lastApplied(live);
  if (applied === undefined) return [];
  const isLeftAlone = appliedBy === 'helm' || (appliedBy === 'flux' && isMergedByFlux(next));
  return [{ keys: keysIn(applied), isShared: !isLeftAlone }];
}
