// Finds the PVCs that stay in the files, but lose the Application or Flux Kustomization that has applied them.
import picomatch from 'picomatch';
import { type Applying, type OwnerPair, applicationPairsOf, mayBeSame, type Owner } from './applications';
import type { GroupPair } from './group-pairs';
import { rendersManifests } from '../../check/engine/input/unrendered-objects';
import { folderOf, foldersAbove, normal } from '../../check/engine/kustomize/file-tree';
import { titleOf } from '../../check/engine/kustomize/neighbourhood';
import { isDnsLabel } from '../../model/identity/dns-names';
import { claimName } from '../../model/identity/names';
import { PLACEHOLDER, filePatternsOf, patchesDeletion } from '../../model/objects/application-sets';
import { deletesWithItself, mayKeepAll, prunes } from '../../model/objects/cascading-deletion';
import { identityOf, namespaceOf } from '../../model/objects/object-set';
import { isKept } from '../../model/objects/pruning';
import { append } from '../../model/values/collections';
import { type Json, list, isSame } from '../../model/values/json';
import { nameOf } from '../changes/object-names';
import type { LostClaims } from '../manifests/compare-options';

/** Under these policies, an ApplicationSet keeps its Applications, unless the controller has a policy of its own. */
const NEVER_DELETING = ['create-only', 'create-update'];

/** For each removed or remaining object of Flux or Argo CD, the PVCs that its applications delete or leave behind. */
export function claimsLostWithAppliers(
  owners: readonly OwnerPair[],
  pairs: readonly GroupPair[],
  newOwners: readonly Owner[],
  removedFiles: () => readonly string[],
): Map<Json, LostClaims[]> {
  if (owners.length === 0) return new Map();
  const deletions = new Deletions(owners, pairs);
  const oldOwners = owners.map(({ old }) => old);
  const sentAway = sentToOtherNamespaces(oldOwners, newOwners);
  const losses = new Map<Json, LostClaims[]>();
  for (const { old, next } of owners) {
    // An object that moves to another build has a successor, and is pruned all the same.
    const all: Array<[Json, LostClaims[]]> = [[old.object, deletions.lossesOfRemoval(old)]];
    if (next !== undefined) all.push([next.object, deletions.lossesOfUpdate(old, next)]);
    if (next !== undefined) all.push([next.object, deletions.lossesOfFiles(old, removedFiles, pairs)]);
    const certain = all.flatMap(([, found]) => found).filter(({ cause }) => cause !== 'unknown');
    all.push([(next ?? old).object, deletions.leftBehind({ old, next }, sentAway, certain)]);
    for (const [object, found] of all) {
      for (const each of found) if (each.claims.length > 0) append(losses, object, each);
    }
  }
  return losses;
}

/** Only the protection in the old manifests counts, because the deletion may come before a new one is applied. */
class Deletions {
  private readonly removed: ReadonlySet<Json>;
  private readonly applicationsOf: ReadonlyMap<Json, readonly Applying[]>;
  private readonly byNamespace: ReadonlyMap<string, readonly Json[]>;
  private readonly newIdentities: ReadonlySet<string | undefined>;

  constructor(owners: readonly OwnerPair[], pairs: readonly GroupPair[]) {
    this.removed = new Set(pairs.flatMap(removedFrom));
    this.applicationsOf = new Map(owners.map(({ old }) => [old.object, old.applications]));
    const remaining = pairs.flatMap(({ old }) => old.map(({ object }) => object)).filter((each) => this.isLeft(each));
    this.byNamespace = Map.groupBy(remaining, namespaceOf);
    this.newIdentities = new Set(pairs.flatMap(({ next }) => next.map(({ object }) => identityOf(object))));
  }

  lossesOfRemoval({ object, applications }: Owner): LostClaims[] {
    const cause = applications.some((each) => mayKeep(each, 'Delete')) ? 'unknown' : 'removed';
    return this.removed.has(object) ? [{ cause, claims: this.claimsOf([object]), application: '' }] : [];
  }

  lossesOfUpdate(old: Owner, next: Owner): LostClaims[] {
    const pairs = applicationPairsOf({ old, next });
    const paired = new Set(pairs.map(([, each]) => each));
    const added = next.applications.filter((each) => !paired.has(each));
    const mayStay = NEVER_DELETING.includes(next.object.spec?.syncPolicy?.applicationsSync);
    return pairs.flatMap(([from, to]): LostClaims[] => {
      const application = from.name;
      const deleted = (): string[] => this.claimsOf(this.deletedWith(from));
      if (to === undefined) {
        const mayRemain = mayStay || added.some((each) => mayHaveSameName(from, each));
        const isUncertain = mayRemain || from.isGuess || mayKeep(from, 'Delete');
        return [{ cause: isUncertain ? 'unknown' : 'not generated', claims: deleted(), application }];
      }
      const isUncertain = from.isGuess || mayKeep(from, 'Prune') || hasUnknownContent(from, to);
      const isGeneratedAlike = isSame(from.unreadGenerators, to.unreadGenerators);
      return [
        { cause: isUncertain ? 'unknown' : 'pruned', claims: this.claimsOf(this.prunedBy(from, to)), application },
        { cause: 'unknown', claims: isGeneratedAlike ? [] : deleted(), application },
      ];
    });
  }

  /** A files generator yields an Application for each file. That is not read, but it usually names its own folder. */
  lossesOfFiles(set: Owner, removedFiles: () => readonly string[], pairs: readonly GroupPair[]): LostClaims[] {
    const patterns = filePatternsOf(set.object.spec);
    const files = patterns.length > 0 ? removedFiles() : [];
    const folders = new Set(files.filter((file) => patterns.some((each) => fits(each, file))).map(folderOf));
    if (folders.size === 0) return [];
    const isBeside = (file: string): boolean => foldersAbove(normal(file)).some((folder) => folders.has(folder));
    const beside = pairs.flatMap(({ old }) => old).filter(({ source }) => isBeside(source.file));
    const deleted = set.applications.flatMap((each) => this.deletedWith(each, beside[0] ? beside : each.objects));
    return [{ cause: 'unknown', application: '', claims: this.claimsOf(deleted) }];
  }

  /** The PVCs that stay in the old namespace, unless they are among those that are `deleted` anyway. */
  leftBehind({ old, next }: OwnerPair, sentAway: ReadonlySet<string>, deleted: readonly LostClaims[]): LostClaims[] {
    const left = sentAway.difference(new Set(next?.applications.flatMap(({ objects }) => objects.map(placeOf))));
    const known = new Set(deleted.flatMap(({ claims }) => claims));
    return old.applications.map(({ name, objects, isGuess }) => {
      const moved = objects.filter((each) => left.has(placeOf(each)) && !this.hasOwnHazard(each.object));
      const claims = moved.flatMap(({ object }) => claimsIn(object)).filter((claim) => !known.has(claim));
      return { cause: isGuess ? 'unknown' : 'left behind', application: name, claims };
    });
  }

  /** Whether an object is removed, or its own manifest gets another namespace. */
  private hasOwnHazard(object: Json): boolean {
    return this.removed.has(object) || (namespaceOf(object) !== '' && !this.newIdentities.has(identityOf(object)));
  }

  /** An object that is pruned anyway has a hazard of its own. */
  private isLeft(object: Json): boolean {
    return !this.removed.has(object) || isKept(object, undefined);
  }

  private deletedWith({ manifest, objects: own }: Applying, objects: ReadonlyArray<{ object: Json }> = own): Json[] {
    return objects.map(({ object }) => object).filter((each) => this.isLeft(each) && deletesWithItself(manifest, each));
  }

  private prunedBy(old: Applying, next: Applying): Json[] {
    const namesakes = Map.groupBy(next.objects, ({ object }) => titleOf(object));
    const stays = (applied: Applying['objects'][number]): boolean => {
      const others = namesakes.get(titleOf(applied.object)) ?? [];
      const isMoved = this.hasOwnHazard(applied.object);
      return others.some((each) => isMoved || mayBeSame(appliedNamespaceOf(applied), appliedNamespaceOf(each)));
    };
    // If only files move, the old application may see that before it gets its own new settings.
    const versions = isSame(old.paths, next.paths) ? [old, next] : [next];
    return old.objects
      .filter((each) => this.isLeft(each.object) && !stays(each))
      .map(({ object }) => object)
      .filter((object) => versions.some(({ manifest }) => prunes(manifest, object)));
  }

  /** The names of the PVCs that are deleted with these objects. */
  private claimsOf(objects: readonly Json[]): string[] {
    // This loop also visits what it adds, such as the Applications of an app of apps.
    const deleted = new Set(objects);
    for (const object of deleted) {
      const applications = (this.applicationsOf.get(object) ?? []).filter(({ isGuess }) => !isGuess);
      for (const each of applications.flatMap((application) => this.deletedWith(application))) deleted.add(each);
    }
    return [...new Set([...deleted].flatMap((object) => claimsDeletedWith(object, this.byNamespace)))].sort();
  }
}

function mayKeep({ manifest, owner }: Applying, option: 'Prune' | 'Delete'): boolean {
  return mayKeepAll(manifest, option) || patchesDeletion(owner);
}

/** The places that an object is applied to less often than before, while it is applied to another one more often. */
function sentToOtherNamespaces(...sides: ReadonlyArray<readonly Owner[]>): Set<string> {
  const applied = sides.map((side) => side.flatMap((owner) => owner.applications).flatMap(({ objects }) => objects));
  const [old, next] = applied.map((all) => all.filter((each) => appliedNamespaceOf(each) !== ''));
  const [before, after] = [old, next].map((all) => Map.groupBy(all, placeOf));
  const growthOf = (place: string): number => (after.get(place)?.length ?? 0) - (before.get(place)?.length ?? 0);
  const arriving = new Set(next.filter((each) => growthOf(placeOf(each)) > 0).map(({ object }) => titleOf(object)));
  const places = old.filter(({ object }) => arriving.has(titleOf(object))).map(placeOf);
  return new Set(places.filter((place) => growthOf(place) < 0));
}

function placeOf(applied: Applying['objects'][number]): string {
  return `${appliedNamespaceOf(applied)} ${titleOf(applied.object)}`;
}

/** The root of the repository may be any directory above the file. In these patterns, `*` matches slashes too. */
function fits(pattern: string, file: string): boolean {
  const parts = file.split(/[/:\\]/);
  return parts.some((_, root) => picomatch.isMatch(parts.slice(root).join('/'), pattern, { bash: true, dot: true }));
}

/** Names with different placeholders may turn out to be equal. */
function mayHaveSameName(old: Applying, next: Applying): boolean {
  const [before, after] = [old, next].map(({ name }) => name.match(PLACEHOLDER) ?? []);
  return !isSame(before, after);
}

/** Whether the new version may have the objects in a place that the input does not show. */
function hasUnknownContent(old: Applying, next: Applying): boolean {
  const hasOtherSource = next.paths.some((path) => !next.foundPaths.includes(path) && !old.paths.includes(path));
  const isUnbuilt = [...next.groups].some(({ kind }) => kind === 'not-built') && !isSame(old.paths, next.paths);
  return hasOtherSource || isUnbuilt || next.objects.some(({ use }) => use.tool === 'plugin');
}

/** Flux's `targetNamespace` overrides that of an object, and Argo CD's destination only fills it in. */
function appliedNamespaceOf({ object, use }: Applying['objects'][number]): string {
  if (object.kind === 'Namespace') return '';
  const target = isDnsLabel(use.namespace ?? '') ? use.namespace! : '';
  return use.tool === 'flux' ? target || namespaceOf(object) : namespaceOf(object) || target;
}

/** An Application in another namespace is another object. For a PVC, such a move has its own hazard. */
function removedFrom({ old, next }: GroupPair): Json[] {
  const keyOf = (object: Json): string | undefined => (rendersManifests(object) ? identityOf(object) : titleOf(object));
  const present = new Set(next.map(({ object }) => keyOf(object)));
  return old.map(({ object }) => object).filter((object) => !present.has(keyOf(object)));
}

function claimsDeletedWith(object: Json, byNamespace: ReadonlyMap<string, readonly Json[]>): string[] {
  if (object.kind === 'Namespace') return (byNamespace.get(nameOf(object)) ?? []).flatMap(claimsIn);
  const keepsClaims =
    object.kind === 'StatefulSet' && object.spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted !== 'Delete';
  return keepsClaims ? [] : claimsIn(object);
}

/** The name of a PVC, or the names of the PVCs of a StatefulSet's first pod. */
function claimsIn(object: Json): string[] {
  if (object.kind === 'PersistentVolumeClaim') return [nameOf(object)];
  const templates = object.kind === 'StatefulSet' ? list(object.spec?.volumeClaimTemplates) : [];
  const first = object.spec?.ordinals?.start ?? 0;
  return templates.map((template) => claimName(String(template?.metadata?.name), nameOf(object), first));
}
