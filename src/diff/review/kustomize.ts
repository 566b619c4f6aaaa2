import { listed } from './concern';
import {
  type Kustomization,
  kustomizationsIn,
  normal,
  patchFilesOf,
  resourcePathsOf,
} from '../../check/engine/kustomization';
import type { LoadedObject } from '../../check/engine/load';
import type { Source } from '../../check/engine/source';
import { namespaceOf } from '../../model/objects/object-set';
import { append } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import type { NotJudged } from '../engine/change';
import { changedKeys, isSame } from '../engine/differences';
import { nameOf } from '../engine/object-names';

const RISK =
  'diff does not run Kustomize, so it cannot tell what this does to the pods; compare the output of kustomize build';
/** Kustomization fields that do not affect the output, or that are compared separately as lists of paths. */
const COMPARED_ELSEWHERE = ['apiVersion', 'kind', 'metadata', 'resources', 'bases', 'components'];

/** A change to review, whose `field` is the name of a file. */
type FileConcern = Pick<NotJudged, 'topic' | 'field' | 'message'>;

/** Lists the changed kustomizations and patches for the StatefulSets that they may affect. */
export function reviewKustomizations(
  before: readonly Source[],
  after: readonly Source[],
  loaded: readonly LoadedObject[],
): NotJudged[] {
  const [old, next] = [new Tree(before), new Tree(after)];
  const folders = new Set([...next.kustomizations.keys(), ...old.kustomizations.keys()]);
  if (folders.size === 0) return [];
  const sets = setsByPath(next, loaded);
  // The objects of a folder that is added or removed as a whole are reported one by one.
  return [...folders]
    .filter((folder) => old.has(folder) && next.has(folder))
    .flatMap((folder) => {
      const concerns = [...reviewFields(folder, old, next), ...reviewPatches(folder, old, next)];
      if (concerns.length === 0) return [];
      const affected = new Set(next.reachedFrom(folder).flatMap((path) => sets.get(path) ?? []));
      return [...affected].flatMap((set) =>
        concerns.map((concern) => ({ namespace: namespaceOf(set), name: nameOf(set), ...concern })),
      );
    });
}

function reviewFields(folder: string, old: Tree, next: Tree): FileConcern[] {
  const [from, to] = [old, next].map((tree) => tree.kustomizations.get(folder));
  // Ignore a resource whose file is added or removed too, because its objects are already reported.
  const [oldResources, newResources] = [old, next].map((tree) =>
    tree
      .resourcesOf(folder)
      .filter((path) => old.has(path) === next.has(path))
      .sort(),
  );
  const fields = [
    ...changedKeys(from?.value, to?.value).filter((key) => !COMPARED_ELSEWHERE.includes(key)),
    ...(isSame(oldResources, newResources) ? [] : ['resources']),
  ];
  if (fields.length === 0) return [];
  const what = from === undefined ? 'is added' : to === undefined ? 'is removed' : `changes in ${listed(fields)}`;
  return [{ topic: 'other', field: (to ?? from)!.source.file, message: `${what}; ${RISK}` }];
}

function reviewPatches(folder: string, old: Tree, next: Tree): FileConcern[] {
  const linesOf = ({ text }: Source): string[] => text.split(/\r?\n/).filter((line) => !/^\s*(#|$)/.test(line));
  return next.patchesOf(folder).flatMap((path): FileConcern[] => {
    const [from, to] = [old.files.get(path), next.files.get(path)];
    if (from === undefined || to === undefined || isSame(linesOf(from), linesOf(to))) return [];
    return [{ topic: 'other', field: to.file, message: `this patch changes; ${RISK}` }];
  });
}

/** The StatefulSets in each file, and below each folder. */
function setsByPath(tree: Tree, loaded: readonly LoadedObject[]): Map<string, Json[]> {
  const sets = new Map<string, Json[]>();
  for (const { object, source } of loaded.filter((each) => each.object.kind === 'StatefulSet')) {
    for (const path of withParents(tree.pathOf(source))) append(sets, path, object);
  }
  return sets;
}

function withParents(path: string): string[] {
  const parts = path.split('/');
  return ['.', ...parts.map((_, i) => parts.slice(0, i + 1).join('/'))];
}

/** The files of one side, keyed by their path below the common root folder so that old and new paths match. */
class Tree {
  readonly files = new Map<string, Source>();
  /** The kustomizations, keyed by folder. */
  readonly kustomizations = new Map<string, Kustomization>();
  private readonly root: string;
  private readonly paths = new Set<string>();

  constructor(sources: readonly Source[]) {
    this.root = commonFolderOf(sources.map(({ file }) => file));
    for (const source of sources) {
      this.files.set(this.pathOf(source), source);
      for (const path of withParents(this.pathOf(source))) this.paths.add(path);
    }
    for (const found of kustomizationsIn(sources)) {
      const folder = normal(`${this.pathOf(found.source)}/..`);
      this.kustomizations.set(folder, { ...found, folder });
    }
  }

  pathOf({ file }: Source): string {
    return normal(file.slice(this.root.length));
  }

  has(path: string): boolean {
    return this.paths.has(path);
  }

  resourcesOf(folder: string): string[] {
    return this.kustomizations.has(folder) ? resourcePathsOf(this.kustomizations.get(folder)!) : [];
  }

  patchesOf(folder: string): string[] {
    return this.kustomizations.has(folder) ? patchFilesOf(this.kustomizations.get(folder)!) : [];
  }

  /** The paths that a kustomization affects: its folder and its resources, recursively. A Component may affect any. */
  reachedFrom(folder: string): string[] {
    if (this.kustomizations.get(folder)?.value.kind === 'Component') return ['.'];
    const reached = new Set([folder]);
    for (const path of reached) for (const resource of this.resourcesOf(path)) reached.add(resource);
    return [...reached];
  }
}

/** The folder that contains all files. A colon also ends a folder, because files from Git are named `revision:path`. */
function commonFolderOf(files: readonly string[]): string {
  let folder = (files[0] ?? '').replace(/[^/\\:]*$/, '');
  for (const file of files) {
    while (!file.startsWith(folder)) folder = folder.slice(0, -1).replace(/[^/\\:]*$/, '');
  }
  return folder;
}
