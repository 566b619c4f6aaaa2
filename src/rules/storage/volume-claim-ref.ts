import { ordinals } from '../../model/identity/ordinals';
import { classOfClaim } from '../../model/objects/completion/volume-binding';
import type { ObjectSet } from '../../model/objects/object-set';
import { ordinalRange } from '../../model/objects/ordinal-range';
import type { SetView } from '../../model/objects/set-view';
import { claimKey, claimOwners } from '../../model/objects/storage/claim-names';
import { storageClassOf } from '../../model/objects/storage/storage-class';
import { addNew, append } from '../../model/values/collections';
import { type Json, map, shown } from '../../model/values/json';
import { abridged } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { CLAIM, SPEC } from '../constraints/rows';
import { isSimilarName } from '../readers/misspelt-names';
import type { Problem, Rule } from '../rule';

/** The most volumes that are compared with the name of a PVC, and the most pods whose PVCs are looked up. */
const [MOST_CANDIDATES, MOST_PODS] = [50, 10_000];

export const volumeClaimRef: Rule = {
  id: 'volume-claim-ref',
  severity: 'warning',
  title:
    'if you create the PersistentVolumes of a StatefulSet yourself, each pod has one that is free or reserved for its PVC',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go L185 (FindMatchingVolume)',
  dependsOn: [`${CLAIM}.spec`, `${CLAIM}.metadata.name`, `${SPEC}.replicas`],
  all: (all, report) => {
    if (all.ofKind('PersistentVolume').length === 0) return;
    const volumes = new Volumes(all);
    for (const set of all.sets) {
      for (const index of set.claims.keys()) {
        const problem = problemOf(set, index, volumes);
        if (problem) report(problem);
      }
    }
  },
};

/** The PersistentVolumes of the manifests, by what they are reserved for. */
class Volumes {
  /** The volumes without a `claimRef`, by StorageClass. */
  readonly free = new Map<string, Json[]>();
  /** The volumes that are reserved for a PVC which nothing in the manifests creates, by StorageClass. */
  readonly stray = new Map<string, Json[]>();
  /** The same volumes, by the namespace of that PVC. A reserved volume is bound whatever its class is. */
  readonly strayByNamespace = new Map<string, Json[]>();
  /** The volumes that are reserved and not bound yet, by the name of the PVC without its ordinal. */
  readonly byPrefix = new Map<string, Json[]>();
  readonly classes = new Set<string>();
  private readonly reserved = new Set<string>();

  constructor(all: ObjectSet) {
    for (const volume of all.ofKind('PersistentVolume')) {
      const storageClass = storageClassOf(volume) ?? '';
      const { name, namespace, uid } = map(volume.spec?.claimRef);
      this.classes.add(storageClass);
      if (!name) {
        append(this.free, storageClass, volume);
        continue;
      }
      // A StatefulSet without a namespace can be applied to any.
      const namespaces = namespace ? [String(namespace), ''] : [];
      for (const each of namespaces) this.reserved.add(claimKey(each, name));
      if (uid) continue;
      for (const each of namespaces) append(this.byPrefix, claimKey(each, prefixOf(String(name))), volume);
      if (namespaces.some((each) => isCreated(all, each, String(name)))) continue;
      append(this.stray, storageClass, volume);
      for (const each of namespaces) append(this.strayByNamespace, each, volume);
    }
  }

  hasOneFor({ all, namespace }: SetView, claim: string): boolean {
    // A PVC that is in the manifests chooses its own volume, whatever the template says.
    return (
      this.reserved.has(claimKey(namespace, claim)) || all.find('PersistentVolumeClaim', namespace, claim) !== undefined
    );
  }
}

function prefixOf(claim: string): string {
  return /^(.*)-(?:0|[1-9]\d*)$/.exec(claim)?.[1] ?? '';
}

function isCreated(all: ObjectSet, namespace: string, claim: string): boolean {
  return (
    claimOwners(all).has(claimKey(namespace, prefixOf(claim))) ||
    all.find('PersistentVolumeClaim', namespace, claim) !== undefined
  );
}

function problemOf(set: SetView, index: number, volumes: Volumes): Problem | undefined {
  const template = set.claims[index];
  const storageClass = storageClassOf(template);
  const range = ordinalRange(set) ?? { first: set.start, last: set.last };
  if (template.spec?.volumeName) return undefined;
  const pods = ordinals(range.first, Math.min(range.last - range.first + 1, MOST_PODS));
  const claims = pods.map((ordinal) => set.claimName(set.claimNameAt(index), ordinal));
  const unserved = claims.filter((claim) => !volumes.hasOneFor(set, claim));
  const free = volumes.free.get(storageClass ?? '')?.length ?? 0;
  if (unserved.length <= free) return undefined;

  const isStatic =
    storageClass === '' || classOfClaim(set.all, template)?.provisioner === 'kubernetes.io/no-provisioner';
  const outcome = isStatic
    ? 'stays Pending, as does its pod'
    : 'stays Pending, or gets a new and empty volume if its StorageClass can create one';
  const ofClass = volumes.stray.get(storageClass ?? '') ?? [];
  const ofNamespace = volumes.strayByNamespace.get(set.namespace) ?? [];
  const ofTemplate = volumes.byPrefix.get(claimKey(set.namespace, prefixOf(claims[0]))) ?? [];
  const hasSiblings = unserved.length < claims.length;
  const mistyped =
    mistypedAmong(ofClass, unserved, set, { hasSiblings, isOnlyCandidate: true }) ??
    mistypedAmong(ofNamespace, unserved, set, { isOnlyCandidate: set.claims.length === 1 }) ??
    surplusAmong(ofTemplate, claims, unserved[0]);
  if (mistyped) return ofMistyped(set, mistyped, outcome);
  const listsVolumes = ofTemplate.length > 0 || volumes.classes.has(storageClass ?? '');
  if (!isStatic || !listsVolumes) return undefined;
  return {
    object: set.object,
    set,
    path: ['spec', 'volumeClaimTemplates', index, 'spec', 'storageClassName'],
    outside: true,
    message: explained(
      `the manifests have PersistentVolumes for ${claims.length - unserved.length + free} of the ${claims.length} PVCs, and none is reserved for ${abridged(unserved)}`,
      `nothing provisions volumes of this class, so a PVC without one ${outcome}`,
    ),
    fix: 'add a PersistentVolume for each pod, with the name and namespace of its PVC in claimRef',
  };
}

interface Mistyped {
  readonly volume: Json;
  readonly claim: string;
  /** Whether another volume is reserved for the same PVC. */
  readonly isSecond?: boolean;
}

/** Finds a volume that is reserved for an ordinal without a pod, or for a PVC that already has one. */
function surplusAmong(volumes: readonly Json[], claims: readonly string[], unserved: string): Mistyped | undefined {
  const created = new Set(claims);
  const served = new Set<string>();
  for (const volume of volumes) {
    const { name } = volume.spec.claimRef;
    if (!created.has(name)) return { volume, claim: unserved };
    if (!addNew(served, name)) return { volume, claim: unserved, isSecond: true };
  }
  return undefined;
}

/** What suggests that a volume is meant for a template, although the names differ by more than a typo. */
interface Hints {
  /** Whether other PVCs of the same template have their volumes. */
  readonly hasSiblings?: boolean;
  /** Whether the template has the class of the volume, or is the only template. */
  readonly isOnlyCandidate: boolean;
}

function mistypedAmong(
  strays: readonly Json[],
  claims: readonly string[],
  set: SetView,
  hints: Hints,
): Mistyped | undefined {
  const sortedWords = (name: string): string => name.split('-').sort().join();
  const ordinalIn = (name: string): number => Number(/\d+$/.exec(name)?.[0]);
  const byOrdinal = new Map(claims.map((claim) => [ordinalIn(claim), claim]));
  for (const volume of strays.slice(0, MOST_CANDIDATES)) {
    const { namespace } = volume.spec.claimRef;
    const name = String(volume.spec.claimRef.name);
    const claim = byOrdinal.get(ordinalIn(name));
    if (claim === undefined) continue;
    const isInNamespace = set.namespace === '' || namespace === set.namespace;
    const isAlike = sortedWords(name) === sortedWords(claim) || isSimilarName(name, claim);
    const namesPod = `-${name}`.endsWith(`-${set.podName(ordinalIn(name))}`);
    const isHinted = hints.hasSiblings || (hints.isOnlyCandidate && namesPod);
    if (name === claim || (isInNamespace && (isAlike || isHinted))) return { volume, claim };
  }
  return undefined;
}

function ofMistyped(set: SetView, { volume, claim, isSecond }: Mistyped, outcome: string): Problem {
  const { namespace, name } = volume.spec.claimRef;
  const place = namespace ? `in namespace ${shown(namespace)}` : 'without a namespace';
  const wanted = name === claim ? 'the namespace of the StatefulSet' : `name: ${claim}`;
  return {
    object: volume,
    set,
    path: ['spec', 'claimRef'],
    message: explained(
      `claimRef reserves the volume for the PVC ${shown(name)} ${place}, which ${isSecond ? 'already has another volume' : 'nothing in the manifests creates'}`,
      `no volume is reserved for the PVC ${shown(claim)} of StatefulSet ${shown(set.name)}, which ${outcome}`,
    ),
    fix: `if the volume is meant for that PVC and is not bound yet, write ${wanted} in claimRef; a PVC that is already bound keeps its volume`,
  };
}
