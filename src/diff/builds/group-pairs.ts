// Decides which old objects each build is compared with.
import { applicationPairsOf, pairOwners, repointedIn, type OwnerPair } from './applications';
import type { Side } from './side';
import type { Group } from '../../check/engine/input/groups';
import type { LoadedObject } from '../../check/engine/input/load';
import { folderOf } from '../../check/engine/kustomize/file-tree';
import type { Kustomization } from '../../check/engine/kustomize/kustomization';
import { titleOf } from '../../check/engine/kustomize/neighbourhood';
import { deletesWithItself, prunes } from '../../model/objects/cascading-deletion';
import { namespaceOf } from '../../model/objects/object-set';
import { append, uniqueBy } from '../../model/values/collections';
import { type Json, isSame } from '../../model/values/json';

/** The old and the new objects of one build, or of the loose files. */
export interface GroupPair {
  /** The new group, or the old one if it is gone. */
  readonly group: Group;
  old: LoadedObject[];
  next: readonly LoadedObject[];
  /** Whether the kustomization is built alone on one side, and is only a base of another one on the other side. */
  readonly isBaseElsewhere?: boolean;
  /** Whether it has become such a base. An overlay may then have taken its place, although it is still compared. */
  readonly hasBecomeBase?: boolean;
  /** The key of the kustomization, if it is built alone on both sides. */
  readonly lastingTop?: string;
}

/** An old object that the new version of its own group no longer has. */
interface Lost {
  readonly loaded: LoadedObject;
  readonly from: GroupPair;
}

/** An old object, and the new one in another group by which it is succeeded. */
interface Move extends Lost {
  readonly by: LoadedObject;
}

/** Pairs the groups by their directories. The objects of a group that is gone are compared where they have moved. */
export function pairGroups(before: Side, after: Side, owners = pairOwners(before, after)): GroupPair[] {
  const [old, next] = [before, after].map(byKey);
  const bases = new Set([before, after].flatMap(basesOf));
  const isBase = ({ top }: Group, { keyOf }: Side): boolean => top !== undefined && bases.has(keyOf(top.folder));
  const [oldTops, newTops] = [before, after].map(({ groups, keyOf }) => new Set(topsOf(groups).map(keyOf)));
  const lastingTop = ({ top }: Group, { keyOf }: Side): string | undefined =>
    (top ? [keyOf(top.folder)] : []).find((key) => oldTops.has(key) && newTops.has(key));
  const byFolder = [...new Set([...next.keys(), ...old.keys()])].map((key): GroupPair => {
    const [group, side] = next.has(key) ? [next.get(key)!, after] : [old.get(key)!, before];
    return {
      group,
      old: [...(old.get(key)?.objects ?? [])],
      next: next.get(key)?.objects ?? [],
      isBaseElsewhere: isBase(group, side),
      hasBecomeBase: next.get(key)?.isBase,
      lastingTop: lastingTop(group, side),
    };
  });
  const pairs = followApplications(byFolder, before, after, owners);
  if (pairs.length > 1) followMoves(pairs, unprunedIn(owners));
  return pairs.filter((pair) => pair.old.length + pair.next.length > 0);
}

/**
 * If an application gets another kustomization, as when an overlay is flattened, the cluster goes from the build of the
 * old one to that of the new one.
 */
function followApplications(
  pairs: readonly GroupPair[],
  before: Side,
  after: Side,
  owners: readonly OwnerPair[],
): GroupPair[] {
  const [oldGroups, newGroups] = [before, after].map(({ groups }) => Map.groupBy(groups, ({ top }) => top));
  const wereApplied = new Set(owners.flatMap(({ old }) => old.applications).flatMap(({ groups }) => [...groups]));
  const appliedFolders = new Set([...wereApplied].map(({ top }) => top && before.keyOf(top.folder)));
  const replaced = new Set<Kustomization | undefined>();
  const followed = repointedIn(owners, before, after).flatMap(({ from, to }): GroupPair[] => {
    const [old, next] = [oldGroups.get(from)!, newGroups.get(to)!];
    const [oldObjects, newObjects] = [old, next].map((groups) => groups.flatMap(({ objects }) => objects));
    const areReadAlike = old[0].kind === next[0].kind && next[0].kind !== 'skipped';
    if (!areReadAlike || missingIn(newObjects, oldObjects).length === oldObjects.length) return [];
    const lastingTop = after.keyOf(to.folder);
    // A pair has the old group only if the kustomization is gone.
    replaced.add(from);
    if (!appliedFolders.has(lastingTop)) replaced.add(to);
    const group = next.find(({ folder }) => folder === to.folder) ?? next[0];
    return [{ group, old: oldObjects, next: newObjects, lastingTop }];
  });
  return [...pairs.filter(({ group }) => !replaced.has(group.top)), ...followed];
}

function byKey({ groups, keyOf }: Side): Map<string, Group> {
  const keyOfGroup = ({ top, folder }: Group): string =>
    JSON.stringify([top?.folder, folder].map((each) => each && keyOf(each)));
  return new Map(groups.map((group) => [keyOfGroup(group), group]));
}

function topsOf(groups: readonly Group[]): string[] {
  return groups.flatMap(({ top, isBase }) => (top === undefined || isBase ? [] : top.folder));
}

function basesOf({ groups, folders, keyOf }: Side): string[] {
  const tops = new Set(topsOf(groups));
  return [...folders].filter((folder) => !tops.has(folder)).map(keyOf);
}

/** The old objects that are applied, and that none of their applications deletes if they leave their build. */
function unprunedIn(owners: readonly OwnerPair[]): Set<Json> {
  const [applied, pruned] = [new Set<Json>(), new Set<Json>()];
  for (const [old, next] of owners.flatMap(applicationPairsOf)) {
    const staying = new Set(next?.objects.map(({ object }) => titleOf(object)));
    const isPruned = (object: Json): boolean =>
      next === undefined
        ? deletesWithItself(old.manifest, object)
        : !staying.has(titleOf(object)) && [old, next].some(({ manifest }) => prunes(manifest, object));
    for (const { object } of old.objects) {
      applied.add(object);
      if (isPruned(object)) pruned.add(object);
    }
  }
  return applied.difference(pruned);
}

function followMoves(pairs: readonly GroupPair[], unpruned: ReadonlySet<Json>): void {
  const lost = new Map<string, Lost[]>();
  for (const from of pairs) {
    const objects = from.hasBecomeBase ? from.old : missingIn(from.next, from.old);
    for (const loaded of objects) append(lost, titleOf(loaded.object), { loaded, from });
  }
  const added = pairs.filter((pair) => pair.old.length === 0 && !isLeftOver(pair));
  const found = pairs.map((pair) => [pair, predecessorsOf(missingIn(pair.old, pair.next), lost)] as const);
  const isMove = (move: Move, to: GroupPair): boolean =>
    !isDropped(move, to) || (unpruned.has(move.loaded.object) && !isLeftOver(to));
  const moves = new Map(found.map(([pair, arrivals]) => [pair, arrivals.filter((each) => isMove(each, pair))]));
  const moved = new Set([...moves.values()].flat().map(({ loaded }) => loaded));
  for (const { old, next } of pairs.filter(({ hasBecomeBase }) => hasBecomeBase)) {
    const gone = new Set(missingIn(next, old));
    for (const loaded of old) if (!gone.has(loaded)) moved.delete(loaded);
  }
  const successors = successorsOf(moves);
  for (const [pair, arrivals] of found) {
    const predecessors = moves.get(pair)!.filter((each) => !isEnabled(each, pair));
    pair.old = [...pair.old.filter((loaded) => !moved.has(loaded)), ...predecessors.map(({ loaded }) => loaded)];
    // An object that is only left over must not be reported as new, beside its removal.
    const leftOver = new Set(arrivals.filter((each) => isLeftOver(pair) && isDropped(each, pair)).map(({ by }) => by));
    pair.next = pair.next.filter((loaded) => !leftOver.has(loaded));
  }
  // The rest of a group that is gone follows its other objects, so that a renamed object is still recognized.
  for (const gone of pairs.filter(({ old, next }) => next.length === 0 && old.length > 0)) {
    if (gone.lastingTop !== undefined && !successors.has(gone)) continue;
    const successor =
      successors.get(gone) ?? (added.length === 1 ? added[0] : added.find((each) => sharesSource(each, gone)));
    if (successor === undefined) continue;
    successor.old = [...successor.old, ...gone.old];
    gone.old = [];
  }
}

/** Whether a group has only what no kustomization lists any more, so that probably nobody applies it. */
function isLeftOver({ group, isBaseElsewhere }: GroupPair): boolean {
  return group.kind === 'unlisted' || isBaseElsewhere === true;
}

/** Whether an object was taken out of what is applied, although its file is still there. That counts as a removal. */
function isDropped({ from, by }: Move, to: GroupPair): boolean {
  // The GitOps tool prunes what a build loses, even if another one, perhaps for another cluster, gains it.
  if (from.lastingTop !== undefined) return from.lastingTop !== to.lastingTop;
  if (!isLeftOver(to) || from.group.kind === 'unlisted') return false;
  // A new kustomization says nothing about the loose files in the directories below it.
  return from.group.top !== undefined || (to.group.kind === 'unlisted' && folderOf(by.source.file) === to.group.folder);
}

/**
 * Whether an existing build begins to list an object, which then counts as new. If it changes at the same time, it is
 * compared all the same, because it may have been applied by itself.
 */
function isEnabled({ from, loaded, by }: Move, to: GroupPair): boolean {
  const hasSameContent = isSame({ ...loaded.object, metadata: null }, { ...by.object, metadata: null });
  return to.group.top !== undefined && to.old.length > 0 && isLeftOver(from) && hasSameContent;
}

/** The objects that have no counterpart among the others. */
function missingIn(others: readonly LoadedObject[], objects: readonly LoadedObject[]): LoadedObject[] {
  const present = new Set(
    others.flatMap(({ object }) => [`${namespaceOf(object)} ${titleOf(object)}`, titleOf(object)]),
  );
  const isPresent = (object: Json): boolean =>
    namespaceOf(object) === ''
      ? present.has(titleOf(object))
      : present.has(`${namespaceOf(object)} ${titleOf(object)}`) || present.has(` ${titleOf(object)}`);
  return objects.filter(({ object }) => !isPresent(object));
}

/** If several variants have lost an object, it is taken from the one that is most like the group that has gained it. */
function predecessorsOf(gained: readonly LoadedObject[], lost: ReadonlyMap<string, readonly Lost[]>): Move[] {
  const likeness = new Map<GroupPair, number>();
  const choices = gained.map((by) => {
    const { object } = by;
    const namesakes = lost.get(titleOf(object)) ?? [];
    const inNamespace = namesakes.filter(({ loaded }) => namespaceOf(loaded.object) === namespaceOf(object));
    const candidates =
      inNamespace.length > 0
        ? inNamespace
        : namesakes.filter(({ loaded }) => namespaceOf(loaded.object) === '' || namespaceOf(object) === '');
    for (const { loaded, from } of candidates) {
      likeness.set(from, (likeness.get(from) ?? 0) + (isSame(loaded.object, object) ? 2 : 1));
    }
    return candidates.map((each): Move => ({ ...each, by }));
  });
  const best = choices
    .filter(({ length }) => length > 0)
    .map((candidates) => candidates.reduce((a, b) => (likeness.get(b.from)! > likeness.get(a.from)! ? b : a)));
  return uniqueBy(best, ({ loaded }) => loaded);
}

/** For each group that has lost objects, the group that has taken most of them. */
function successorsOf(moves: ReadonlyMap<GroupPair, readonly Lost[]>): Map<GroupPair, GroupPair> {
  const successors = new Map<GroupPair, GroupPair>();
  const most = new Map<GroupPair, number>();
  for (const [pair, arrivals] of moves) {
    const counts = new Map<GroupPair, number>();
    for (const { from } of arrivals) counts.set(from, (counts.get(from) ?? 0) + 1);
    for (const [from, count] of counts) {
      if (count <= (most.get(from) ?? 0)) continue;
      most.set(from, count);
      successors.set(from, pair);
    }
  }
  return successors;
}

function sharesSource(added: GroupPair, gone: GroupPair): boolean {
  const titles = new Set(gone.old.map(({ object, written = object }) => titleOf(written)));
  return added.next.some(({ object, written = object }) => titles.has(titleOf(written)));
}
