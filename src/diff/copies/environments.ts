// Divides the copies of objects into environments, so that the copy in prod/ is judged with the other objects in prod/.
import { type Copy, isChanged, objectOf } from './copies';
import { folderOf } from '../../check/engine/kustomize/file-tree';
import { append } from '../../model/values/collections';
import { isSame } from '../../model/values/json';

/** The key of the environment that has all objects outside the others. */
export const MAIN = '';

const WORKLOADS = new Set(['StatefulSet', 'Deployment']);
/** Different applications of one cluster may each declare the same Namespace or role, but not the same workload or PVC. */
const NEVER_SHARED = new Set([...WORKLOADS, 'PersistentVolumeClaim']);
const USED_BY_WORKLOADS = new Set(['ConfigMap', 'Secret', 'Service']);

export interface Environments {
  /** The copies in each environment, which has at most one copy of an object. */
  readonly members: ReadonlyMap<string, readonly Copy[]>;
  /** The changed copies that have lost against another copy in their environment, by their places. */
  readonly variants: ReadonlyMap<string, readonly Copy[]>;
  /** The deepest directory or file around a copy that is an environment, even if that is judged with the main one. */
  homeOf(copy: Copy): string;
  /** The key in `members` of the environment that a copy is in. */
  keyOf(copy: Copy): string;
  /** What tells a copy from the others, such as `prod`. Undefined for the only copy of an object. */
  nameOf(copy: Copy): string | undefined;
}

export function isWorkload(copy: Copy): boolean {
  return WORKLOADS.has(objectOf(copy).kind);
}

/** @param objects the copies of each object */
export function environmentsOf(objects: ReadonlyArray<readonly Copy[]>): Environments {
  const repeated = objects.filter(({ length }) => length > 1);
  const places = new Map(repeated.flatMap(placesOf));
  const withWorkloads = new Set(objects.flat().flatMap((copy) => (isWorkload(copy) ? prefixesOf(copy.path) : [])));
  const founders = repeated.flatMap((copies) => {
    const { kind } = objectOf(copies[0]);
    if (NEVER_SHARED.has(kind)) return copies;
    const mayDiffer = USED_BY_WORKLOADS.has(kind) && copies.some(isChanged);
    return mayDiffer ? copies.filter((copy) => withWorkloads.has(places.get(copy)!.path)) : [];
  });
  const homes = new Set(founders.map((copy) => places.get(copy)!.path));
  const homeOf = ({ path }: Copy): string =>
    prefixesOf(path)
      .reverse()
      .find((prefix) => homes.has(prefix)) ?? MAIN;
  // The last copies stay with all other objects, which is right if everything is applied to one cluster after all.
  const separate = new Set(founders.filter(({ isLast }) => !isLast).map(homeOf));
  const keyOf = (copy: Copy): string => (separate.has(homeOf(copy)) ? homeOf(copy) : MAIN);

  const members = new Map<string, Copy[]>([[MAIN, []]]);
  const variants = new Map<string, Copy[]>();
  for (const copies of objects) {
    for (const [key, rivals] of Map.groupBy(withoutRedundant(copies, keyOf), keyOf)) {
      append(members, key, rivals.at(-1)!);
      for (const copy of rivals.slice(0, -1).filter(isChanged)) append(variants, places.get(copy)!.path, copy);
    }
  }
  return { members, variants, homeOf, keyOf, nameOf: (copy) => places.get(copy)?.name };
}

/** Leaves out a removed copy that only repeated another one beside it, so that its cluster loses nothing. */
function withoutRedundant(copies: readonly Copy[], keyOf: (copy: Copy) => string): readonly Copy[] {
  if (copies.length === 1) return copies;
  const remaining = copies.filter(({ next }) => next.length > 0);
  const [inEnvironment, inFolder] = [keyOf, ({ path }: Copy) => folderOf(path)].map((key) =>
    Map.groupBy(remaining, key),
  );
  return copies.filter((copy) => {
    if (copy.next.length > 0) return true;
    const object = objectOf(copy);
    const beside = [inEnvironment.get(keyOf(copy)) ?? [], inFolder.get(folderOf(copy.path)) ?? []].flat();
    const repeats = ({ old, next }: Copy): boolean => [...old, ...next].some((other) => isSame(other.object, object));
    return !beside.some((other) => object.kind === 'Namespace' || repeats(other));
  });
}

/** The largest directory, or else the file, that has one copy of an object and no other. */
interface Place {
  readonly path: string;
  /** The path without the directories around all copies, so that it does not depend on the compared directory. */
  readonly name: string;
}

function placesOf(copies: readonly Copy[]): Array<[Copy, Place]> {
  const prefixes = copies.map(({ path }) => prefixesOf(path));
  const uses = Map.groupBy(prefixes.flat(), (prefix) => prefix);
  const depth = prefixes[0].filter((prefix) => uses.get(prefix)!.length === copies.length).length;
  return copies.map((copy, i) => {
    const path = prefixes[i].find((prefix) => uses.get(prefix)!.length === 1) ?? copy.path;
    return [copy, { path, name: path.split('/').slice(depth).join('/') }];
  });
}

/** `a/b/c.yaml` has the prefixes `a`, `a/b` and `a/b/c.yaml`. */
function prefixesOf(path: string): string[] {
  const names = path.split('/');
  return names.map((_, i) => names.slice(0, i + 1).join('/'));
}
