// Pairs the Applications and Flux Kustomizations of the old manifests with those of the new ones.
import type { Side } from './side';
import type { Group } from '../../check/engine/input/groups';
import type { LoadedObject } from '../../check/engine/input/load';
import { rendersManifests } from '../../check/engine/input/unrendered-objects';
import type { Application, Use } from '../../check/engine/kustomize/applied-folders';
import { Appliers } from '../../check/engine/kustomize/appliers';
import { type Kustomization, isComponent } from '../../check/engine/kustomize/kustomization';
import { titleOf } from '../../check/engine/kustomize/neighbourhood';
import { namespaceOf } from '../../model/objects/object-set';
import { type Json, isSame } from '../../model/values/json';

/** An Application or a Flux Kustomization, with what it applies. */
export interface Applying extends Application {
  readonly groups: Set<Group>;
  readonly objects: Array<{ readonly object: Json; readonly use: Use }>;
}

/** An Application, an ApplicationSet or a Flux Kustomization as the manifests have it. */
export interface Owner {
  readonly object: Json;
  /** Its build and its file, in a spelling that is the same on both sides. */
  readonly place: string;
  /** The object itself, or the Applications that it generates. */
  readonly applications: readonly Applying[];
}

export interface OwnerPair {
  readonly old: Owner;
  /** Undefined if the object is removed. */
  readonly next?: Owner;
}

/** An application that stays, but gets another kustomization in place of its only one. */
export interface Repointed {
  readonly from: Kustomization;
  readonly to: Kustomization;
}

/** The folders of several clusters often have objects with the same name, so the one in the same file comes first. */
export function pairOwners(before: Side, after: Side, newOwners = ownersIn(after)): OwnerPair[] {
  const unpaired = Map.groupBy(newOwners, ({ object }) => titleOf(object));
  const successors = new Map<Owner, Owner>();
  const old = ownersIn(before);
  const criteria: Array<(a: Owner, b: Owner) => boolean> = [
    (a, b) => a.place === b.place,
    (a, b) => isSame(a.object.spec, b.object.spec),
    () => true,
  ];
  for (const fits of criteria) {
    for (const owner of old.filter((each) => !successors.has(each))) {
      const namesakes = unpaired.get(titleOf(owner.object)) ?? [];
      const namespace = namespaceOf(owner.object);
      const index = namesakes.findIndex((each) => mayBeSame(namespace, namespaceOf(each.object)) && fits(owner, each));
      if (index >= 0) successors.set(owner, namesakes.splice(index, 1)[0]);
    }
  }
  return old.map((owner) => ({ old: owner, next: successors.get(owner) }));
}

/** Each old application with its new version, which is undefined if it is gone. */
export function applicationPairsOf({ old, next }: OwnerPair): Array<[old: Applying, next: Applying | undefined]> {
  const byName = Map.groupBy(next?.applications ?? [], ({ name }) => name);
  return old.applications.map((each) => [each, byName.get(each.name)?.shift()]);
}

/** A namespace that the manifests leave out may be any. */
export function mayBeSame(namespace: string, other: string): boolean {
  return namespace === other || namespace === '' || other === '';
}

export function repointedIn(owners: readonly OwnerPair[], before: Side, after: Side): Repointed[] {
  return owners.flatMap(applicationPairsOf).flatMap(([old, next]) => {
    const [from, to] = [topsOf(old, before), topsOf(next, after)];
    const [lost, gained] = [onlyIn(from, to), onlyIn(to, from)];
    const isOneForAnother = from.size === 1 && to.size === 1 && lost.length === 1;
    return isOneForAnother && !old.isGuess ? { from: lost[0], to: gained[0] } : [];
  });
}

/** The keys of the kustomizations that an application loses or gains. Only their builds show what that deletes. */
export function foldersWithOtherApplications(before: Side, after: Side): Set<string> {
  const pairs = pairOwners(before, after).flatMap(applicationPairsOf);
  return new Set(
    pairs.flatMap(([old, next]) => {
      const [from, to] = [topsOf(old, before), topsOf(next, after)].map((tops) => new Set(tops.keys()));
      return [...from.symmetricDifference(to)];
    }),
  );
}

function topsOf(application: Applying | undefined, { keyOf }: Side): Map<string, Kustomization> {
  const tops = [...(application?.groups ?? [])].flatMap(({ top }) => (top && !isComponent(top) ? top : []));
  return new Map(tops.map((top) => [keyOf(top.folder), top]));
}

function onlyIn<T>(some: ReadonlyMap<string, T>, others: ReadonlyMap<string, T>): T[] {
  return [...some].flatMap(([key, value]) => (others.has(key) ? [] : [value]));
}

export function ownersIn({ groups, folders, keyOf }: Side): Owner[] {
  const isOwner = ({ object }: LoadedObject): boolean => rendersManifests(object);
  if (!groups.some(({ objects }) => objects.some(isOwner))) return [];
  const appliers = new Appliers(groups, folders);
  const applying = new Map(
    appliers.applications.map((each): [Application, Applying] => [each, { ...each, groups: new Set(), objects: [] }]),
  );
  for (const group of groups.filter(({ kind }) => kind !== 'unlisted')) {
    for (const { object, source } of group.objects) {
      for (const use of appliers.possibleUsesOf(group, source.file)) {
        applying.get(use.application)!.groups.add(group);
        applying.get(use.application)!.objects.push({ object, use });
      }
    }
  }
  const byOwner = Map.groupBy(applying.values(), ({ owner }) => owner);
  return groups.flatMap(({ objects, top }) =>
    objects.filter(isOwner).map(({ object, source }) => ({
      object,
      place: JSON.stringify([top && keyOf(top.folder), keyOf(source.file)]),
      applications: byOwner.get(object) ?? [],
    })),
  );
}
