// Finds the files of a kustomization, a chart or an encrypted file that differ between the two sides of a comparison.
import { relative } from 'path';
import type { BuildableTree } from './disk-tree';
import { GitTree } from './git-tree';
import type { Texts } from '../../check/engine';
import type { UnrenderedFile } from '../../check/engine/input/unrendered-files';
import { valuesOf } from '../../check/engine/kustomize/documents';
import { type Kustomization, linksFrom } from '../../check/engine/kustomize/kustomization';
import { isData } from '../../check/engine/kustomize/references';
import type { UnrenderedChange } from '../../diff/builds/unrendered-changes';
import { isSame } from '../../model/values/json';

/** An empty line or a comment, without the characters that end a line in YAML, or that stand for invalid bytes. */
const WITHOUT_CONTENT = /^ *(?:#[^\r\u0085\u2028\u2029\ufffd]*)?$/;
/** Whether Kustomize accepts such a line depends on the comments around it. */
const INDENTED_BY_TAB = /^ *\t[ \t]*(?:#|$)/m;

/** The old or the new manifests. */
export interface DiffSide {
  readonly texts: Texts;
  readonly tree: BuildableTree;
  /** Whether a file only counts if a build uses it, because Git ignores it. */
  readonly isIgnored?: (path: string) => boolean;
  /** The path of a file or directory of the input, without the revision that its name may begin with. */
  pathOf(name: string): string;
  /** Turns the name of a directory into one that is the same on both sides. */
  keyOf(name: string): string;
}

export type Both<T> = readonly [old: T, next: T];
export type FileChange = Pick<UnrenderedChange, 'file' | 'change'>;
/** Chooses the kustomizations whose files count. */
type PartsOf = (kustomization: Kustomization) => readonly Kustomization[];

/** A file that a build or a chart consists of. */
interface InputFile {
  readonly path: string;
  /** Whether only its YAML values count, and not its comments or its layout. */
  readonly isYaml?: boolean;
}

/** The kustomizations in the input of each side, by their keys. */
export function kustomizationsOf(sides: Both<DiffSide>): Array<Map<string, Kustomization>> {
  return sides.map(
    ({ texts, tree, keyOf }) =>
      new Map(texts.builds(tree).kustomizations.inInput.map((each) => [keyOf(each.folder), each])),
  );
}

export function changedFilesOf(
  versions: Both<Kustomization | undefined>,
  sides: Both<DiffSide>,
  partsOf: PartsOf,
): FileChange[] {
  const [old, next] = sides.map((side, i) => filesOf(versions[i], side, partsOf));
  return changesBetween([old, next], sides);
}

/** The files of a build, by their paths from its directory. Helm and plugins may read any file beside their settings. */
function filesOf(top: Kustomization | undefined, side: DiffSide, partsOf: PartsOf): Map<string, InputFile> {
  if (top === undefined) return new Map();
  const parts = partsOf(top);
  const opaque = parts.filter(({ obstacles }) => obstacles.some(({ cause }) => cause === 'helm' || cause === 'plugin'));
  const linked = parts
    .flatMap(({ links }) => links)
    .flatMap(({ path, file, role }): InputFile[] =>
      file === undefined ? [] : [{ path: path!, isYaml: !isData(role) }],
    );
  const files = [
    ...opaque.flatMap(({ path }) => filesBelow(path, side)).map((path) => ({ path })),
    // A file that is also data keeps its comments.
    ...linked.sort((a, b) => Number(b.isYaml) - Number(a.isYaml)),
  ];
  return new Map(files.map((file) => [relative(top.path, file.path), file]));
}

/** Whether each path in the two versions leads to the same place, which a changed symbolic link would alter. */
export function resolveToSamePaths(tops: Both<Kustomization | undefined>): boolean {
  const [old, next] = tops.map((top) => top && linksFrom(top).map(({ path }) => path && relative(top.path, path)));
  return isSame(old, next);
}

function changesBetween(
  [old, next]: Both<ReadonlyMap<string, InputFile>>,
  [before, after]: Both<DiffSide>,
): FileChange[] {
  return [...new Set([...next.keys(), ...old.keys()])].flatMap((key): FileChange[] => {
    const [from, to] = [old.get(key), next.get(key)];
    if (to === undefined) return [{ file: before.pathOf(before.tree.nameOf(from!.path)), change: 'removed' }];
    const file = after.tree.nameOf(to.path);
    if (from === undefined) return [{ file, change: 'added' }];
    const isUnchanged = hasSameContent(before.tree.bytes(from.path), after.tree.bytes(to.path), to);
    const isHidden = before.tree instanceof GitTree && before.tree.revision.changedFiltered.has(from.path);
    return isUnchanged && !isHidden ? [] : [{ file, change: 'changed' }];
  });
}

/** Git may change the line endings when it checks a file out. */
function hasSameContent(old: Buffer | undefined, next: Buffer | undefined, { isYaml }: InputFile): boolean {
  if (old === undefined || next === undefined) return false;
  if (old.equals(next)) return true;
  const [oldText, newText] = [old, next].map((bytes) => bytes.toString('latin1').replaceAll('\r\n', '\n'));
  return oldText === newText || (isYaml === true && differOnlyInComments(old.toString(), next.toString()));
}

/** Kustomize reads some scalars differently from kubectl, so equal values alone would not prove an equal build. */
function differOnlyInComments(old: string, next: string): boolean {
  if (INDENTED_BY_TAB.test(old) || INDENTED_BY_TAB.test(next)) return false;
  const linesOf = (text: string): string[] => text.split(/\r?\n/).filter((line) => !WITHOUT_CONTENT.test(line));
  if (!isSame(linesOf(old), linesOf(next))) return false;
  const values = valuesOf(old);
  return values !== undefined && isSame(values, valuesOf(next));
}

export function changesOfSkippedFiles(sides: Both<DiffSide>): UnrenderedChange[] {
  const [old, next] = sides.map(
    ({ texts, keyOf }) => new Map([...new Set(texts.unrendered.values())].map((each) => [keyOf(each.path), each])),
  );
  return [...new Set([...next.keys(), ...old.keys()])].flatMap((key) => {
    const [from, to] = [old.get(key), next.get(key)];
    const name = to?.path ?? sides[0].pathOf(from!.path);
    const kind = (to ?? from)!.kind === 'chart' ? 'Chart' : 'Encrypted file';
    const files = [filesOfSkipped(from, sides[0]), filesOfSkipped(to, sides[1])] as const;
    return changesBetween(files, sides).map((change): UnrenderedChange => ({ kind, name, ...change }));
  });
}

function filesOfSkipped(skipped: UnrenderedFile | undefined, side: DiffSide): Map<string, InputFile> {
  const top = skipped && side.tree.locate(skipped.path);
  if (top === undefined) return new Map();
  const paths = skipped!.kind === 'chart' ? filesBelow(top, side) : [top];
  return new Map(paths.map((path) => [relative(top, path), { path }]));
}

/** The changed files and submodules whose old content cannot be read from Git. Call this after all files have been read. */
export function unreadableChanges([{ tree: old }, { tree: current }]: Both<DiffSide>): UnrenderedChange[] {
  if (!(old instanceof GitTree)) return [];
  const changesOf = (kind: UnrenderedChange['kind'], paths: ReadonlySet<string>): UnrenderedChange[] =>
    [...paths].map((path) => current.nameOf(path)).map((name) => ({ kind, name, file: name, change: 'changed' }));
  return [
    ...changesOf('Filtered file', old.revision.changedFiltered),
    ...changesOf('Submodule', old.changedSubmodules),
  ];
}

function filesBelow(directory: string, { tree, isIgnored }: DiffSide): string[] {
  return tree.filesBelow(directory).filter((path) => !isIgnored?.(path));
}
