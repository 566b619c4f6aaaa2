// No tool can have applied an invalid file or object, so the cluster may run any earlier version of it, or none. The
// change that repairs it must be able to pass, but there is nothing to compare its objects with.
import type { GroupPair } from './group-pairs';
import type { Side } from './side';
import type { LoadedObject } from '../../check/engine/input/load';
import { PositionFinder } from '../../check/engine/input/place';
import type { Texts } from '../../check/engine/input/texts';
import { baseName } from '../../check/engine/kustomize/file-tree';
import { titleOf } from '../../check/engine/kustomize/neighbourhood';
import { namespaceOf } from '../../model/objects/object-set';
import { type Json, text } from '../../model/values/json';
import { listed } from '../changes/review-entry';
import { COMPARED_GROUPS, groupOf } from '../manifests/pairs';

/** Other unreadable input, such as a template or the error message of a command, is no old version of a manifest. */
const MISTAKES = new Set(['yaml-syntax', 'input-kind']);
const TYPE_KEY = /^[ \t{-]*("?)(apiVersion|kind)\1\s*:/m;
const KINDS = new Map(Object.keys(COMPARED_GROUPS).map((kind) => [kind.toLowerCase(), kind]));

/** The new name of each repaired file, by its old name. It is undefined if the file is deleted. */
export type RepairedFiles = ReadonlyMap<string, string | undefined>;

interface ReadSide extends Pick<Side, 'keyOf'> {
  readonly texts: Texts;
}

/** Finds the old files with an invalid document or object, which are deleted or whose new versions have none. */
export function repairedFilesOf(before: ReadSide, after: ReadSide): RepairedFiles {
  const invalid = invalidFilesIn(before.texts);
  if (invalid.size === 0) return new Map();
  const stillInvalid = invalidFilesIn(after.texts);
  const [oldFiles, newFiles] = [before, after].map(({ texts }) => texts.allSources.map(({ file }) => file));
  const oldKeys = new Set(oldFiles.map(before.keyOf));
  const byKey = new Map(newFiles.map((file) => [after.keyOf(file), file]));
  const addedByName = Map.groupBy(
    newFiles.filter((file) => !oldKeys.has(after.keyOf(file))),
    baseName,
  );
  const successorOf = (file: string): string | undefined => {
    if (oldFiles.length === 1 && newFiles.length === 1) return newFiles[0];
    const namesakes = addedByName.get(baseName(before.keyOf(file))) ?? [];
    return byKey.get(before.keyOf(file)) ?? (namesakes.length === 1 ? namesakes[0] : undefined);
  };
  const withObjects = new Set(after.texts.loaded.map(({ source }) => source.file));
  // Invalid text on stdin is more likely the output of a command that has failed halfway.
  const manifests = before.texts.allSources.filter(
    (old) => invalid.has(old.file) && old.file !== '-' && TYPE_KEY.test(old.text),
  );
  return new Map(
    manifests.flatMap(({ file }): Array<[string, string | undefined]> => {
      const successor = successorOf(file);
      const isRepaired = successor === undefined || (withObjects.has(successor) && !stillInvalid.has(successor));
      return isRepaired ? [[file, successor]] : [];
    }),
  );
}

/**
 * Puts the objects of the repaired files on the old side too, unless they have a valid old version. They then count
 * neither as added nor as removed, and the other objects can still use them.
 */
export function withRepairedObjects(
  pairs: readonly GroupPair[],
  files: RepairedFiles,
  pathOf: (loaded: LoadedObject) => string,
): { pairs: readonly GroupPair[]; repaired: readonly LoadedObject[] } {
  if (files.size === 0) return { pairs, repaired: [] };
  const newFiles = new Set(files.values());
  const repaired: LoadedObject[] = [];
  const completed = pairs.map((pair) => {
    const old = pair.old.filter(({ object, source }) => !(files.has(source.file) && isInvalid(object)));
    const placeOf = (loaded: LoadedObject): string => `${pathOf(loaded)} ${titleOf(loaded.object)}`;
    // An old object that stays in another file is a copy for another cluster, and not an old version.
    const staying = new Set(pair.next.filter(({ source }) => !newFiles.has(source.file)).map(placeOf));
    const leaving = Map.groupBy(
      old.filter((loaded) => !staying.has(placeOf(loaded))),
      ({ object }) => titleOf(object),
    );
    const hasOldVersion = ({ object }: LoadedObject): boolean =>
      leaving.get(titleOf(object))?.some((each) => mayShareNamespace(each.object, object)) === true;
    const own = pair.next.filter((loaded) => newFiles.has(loaded.source.file) && !hasOldVersion(loaded));
    for (const loaded of own) repaired.push(loaded);
    return { ...pair, old: [...old, ...own] };
  });
  return { pairs: completed, repaired };
}

export function notesOnRepairs(files: RepairedFiles): string[] {
  const repaired = [...files.values()].filter((file) => file !== undefined);
  if (repaired.length === 0) return [];
  return [
    `the repaired objects in ${listed(repaired, 3)} were not compared, because their old version is invalid; ` +
      'the cluster may run an earlier version, so compare with the last valid revision or with the objects in the cluster',
  ];
}

function invalidFilesIn(texts: Texts): Set<string> {
  const places = new PositionFinder();
  const mistakes = [...texts.findings(places)].filter(({ ruleId }) => MISTAKES.has(ruleId));
  return new Set([
    ...[...mistakes, ...texts.unreadObjects(places)].map(({ file }) => file!),
    ...texts.loaded.filter(({ object }) => isInvalid(object)).map(({ source }) => source.file),
  ]);
}

/** Whether an object of a kind that is compared has no name, or a type that no API server knows. */
function isInvalid(object: Json): boolean {
  const { apiVersion, metadata } = object;
  const kind = KINDS.get(String(object.kind).toLowerCase());
  if (kind === undefined) return false;
  if (!text(apiVersion) || !text(metadata?.name ?? metadata?.generateName)) return true;
  const group = groupOf(object);
  // The group of a custom resource has a dot, and Deployments were once in the group `extensions`.
  if (group.includes('.') || group === 'extensions') return false;
  return object.kind !== kind || group !== COMPARED_GROUPS[kind];
}

function mayShareNamespace(one: Json, other: Json): boolean {
  const namespaces = [one, other].map(namespaceOf);
  return namespaces[0] === namespaces[1] || namespaces.includes('');
}
