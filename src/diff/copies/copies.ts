// Plain folders such as prod/ and staging/ often declare the same objects for different clusters. This file decides
// which old copy of such an object belongs to which new one.
import type { LoadedObject } from '../../check/engine/input/load';
import { folderOf } from '../../check/engine/kustomize/file-tree';
import { identityOf } from '../../model/objects/object-set';
import { type Json, isSame } from '../../model/values/json';

/** An object as one file declares it. A file that repeats the object still has one copy of it. */
interface Version {
  /** The path of the file, in a spelling that is the same on both sides. */
  readonly path: string;
  readonly objects: readonly LoadedObject[];
}

/** One copy of an object, before and after the change. */
export interface Copy {
  readonly identity: unknown;
  /** The path of the new file, or of the old one if the copy is removed. */
  readonly path: string;
  readonly old: readonly LoadedObject[];
  readonly next: readonly LoadedObject[];
  /** Whether it is the copy that is read last. The only copy of an object is the last one too. */
  readonly isLast: boolean;
  /** Whether its hazards have the ids of an object without copies. Users have stored those for the last copy of both sides. */
  readonly hasPlainIds: boolean;
}

export interface LoadedSides {
  readonly old: readonly LoadedObject[];
  readonly next: readonly LoadedObject[];
  /** The path of an object's file, in a spelling that is the same on both sides. */
  pathOf(loaded: LoadedObject): string;
}

/** Whether any object is in more than one file. */
export function hasCopies(objects: readonly LoadedObject[]): boolean {
  const byIdentity = Map.groupBy(objects, identify).values();
  return [...byIdentity].some((same) => same.some(({ source }) => source.file !== same[0].source.file));
}

/** The copies of each object. */
export function copiesOf({ old, next, pathOf }: LoadedSides): Copy[][] {
  const [before, after] = [old, next].map((objects) => Map.groupBy(objects, identify));
  const versionsOf = (objects: readonly LoadedObject[] = []): Version[] =>
    [...Map.groupBy(objects, pathOf)].map(([path, inFile]) => ({ path, objects: inFile }));
  return [...new Set([...after.keys(), ...before.keys()])].map((identity) =>
    pairVersions(identity, versionsOf(before.get(identity)), versionsOf(after.get(identity))),
  );
}

/** The object that counts: the new one, or the old one if the copy is removed. */
export function loadedOf({ old, next }: Copy): LoadedObject {
  return next.at(-1) ?? old.at(-1)!;
}

export function objectOf(copy: Copy): Json {
  return loadedOf(copy).object;
}

export function isChanged({ old, next }: Copy): boolean {
  return !isSame(old.at(-1)?.object, next.at(-1)?.object);
}

/** The words of a path, such as `db` and `prod` in `db-prod.yaml`. */
export function wordsOf(path: string): string[] {
  return path.split(/[/._-]/).filter((word) => word !== '');
}

/** An object without a name is like no other. */
function identify({ object }: LoadedObject): unknown {
  return identityOf(object) ?? object;
}

function pairVersions(identity: unknown, old: readonly Version[], next: readonly Version[]): Copy[] {
  const predecessors = predecessorsOf(old, next);
  const taken = new Set(predecessors.values());
  const last = next.at(-1) ?? old.at(-1);
  const copyOf = (version: Version, from: Version | undefined, to: Version | undefined): Copy => ({
    identity,
    path: version.path,
    old: from?.objects ?? [],
    next: to?.objects ?? [],
    isLast: version === last,
    hasPlainIds: version === last && (from === undefined || from === old.at(-1)),
  });
  return [
    ...old.filter((from) => !taken.has(from)).map((from) => copyOf(from, from, undefined)),
    ...next.map((to) => copyOf(to, predecessors.get(to), to)),
  ];
}

function predecessorsOf(old: readonly Version[], next: readonly Version[]): Map<Version, Version> {
  if (old.length === 0 || next.length === 0) return new Map();
  if (old.length === 1 && next.length === 1) return new Map([[next[0], old[0]]]);

  const predecessors = new Map<Version, Version>();
  const unpaired = (): [gone: Version[], added: Version[]] => {
    const taken = new Set(predecessors.values());
    return [old.filter((from) => !taken.has(from)), next.filter((to) => !predecessors.has(to))];
  };
  const ownWords = new Map([...ownWordsOf(old), ...ownWordsOf(next)]);
  // The content comes last, because production often gets the content that staging had before.
  const likenesses: Array<(version: Version) => unknown> = [
    ({ path }) => path,
    ({ path }) => folderOf(path),
    (version) => ownWords.get(version),
    ({ objects }) => JSON.stringify(objects.at(-1)!.object),
  ];
  for (const likeness of likenesses) {
    const [gone, added] = unpaired().map((versions) => Map.groupBy(versions, likeness));
    for (const [key, [to, ...others]] of added) {
      if (others.length === 0 && gone.get(key)?.length === 1) predecessors.set(to, gone.get(key)![0]);
    }
  }

  // Any of the other new copies may succeed a copy that is gone, so none of them counts as added.
  const [gone, added] = unpaired();
  if (gone.length > 0) added.reverse().forEach((to, i) => predecessors.set(to, gone.at(-1 - i) ?? gone[0]));
  // A directory is usually applied as a whole, and then a new last copy replaces the earlier one.
  const [lastOld, lastNew] = [old.at(-1)!, next.at(-1)!];
  if (!predecessors.has(lastNew) && folderOf(lastOld.path) === folderOf(lastNew.path)) {
    predecessors.set(lastNew, lastOld);
  }
  return predecessors;
}

/** The words that tell each path from the others. They stay the same if all copies move together. */
function ownWordsOf(versions: readonly Version[]): Array<[Version, string]> {
  const words = versions.map(({ path }) => [...new Set(wordsOf(path))].sort());
  const uses = Map.groupBy(words.flat(), (word) => word);
  return versions.map((version, i) => [
    version,
    words[i].filter((word) => uses.get(word)!.length < words.length).join(),
  ]);
}
