import { basename } from 'path';
import type { Texts } from '../../check/engine';
import { hasNestedObjects, isEmpty, mayBeManifest, problemOfFile } from '../../check/engine/input/file-contents';
import type { Source } from '../../check/engine/input/source';
import { decryptionOf } from '../../check/engine/input/unrendered-files';
import { foldersAbove, normal } from '../../check/engine/kustomize/file-tree';
import { listed } from '../../diff/changes/review-entry';
import type { InputProblem } from '../../model/yaml/input-problem';

/**
 * Forwards sources to `Texts`, but skips the files in a folder that are not manifests, such as application settings.
 */
export class ManifestsOnly {
  private skipped: Source[] = [];
  private readonly empty: Source[] = [];
  private readonly nested: Source[] = [];
  /** The files that seemed to have objects or problems when they were read. */
  private readonly withContent = new Set<string>();
  private readonly inFolders: ReadonlySet<string>;
  private earlierNames?: ReadonlySet<string>;

  /**
   * @param files the files that were found in a folder or by a glob. An explicitly named file is never skipped.
   * @param earlier the old manifests. A file that had objects there is never skipped: if it is corrupt now, its objects
   * would look removed.
   */
  constructor(
    private readonly texts: Texts,
    files: readonly string[],
    private readonly earlier?: Texts,
  ) {
    this.inFolders = new Set(files);
  }

  add(source: Source): boolean {
    if (!this.inFolders.has(source.file)) return this.texts.add(source);
    const [name, { text }] = [nameOfFile(source.file), source];
    const problem = problemOfFile(name, text);
    if (problem !== undefined) {
      this.texts.refuse(source.file, problem);
      return true;
    }
    if (decryptionOf(text) !== undefined) return this.texts.add({ ...source, origin: 'directory' });
    if (!mayBeManifest(name, text) && !this.hadObjects(name)) {
      this.skipped.push(source);
      return false;
    }
    // A file that is only read because it used to have objects must not be skipped later.
    if (this.texts.add(mayBeManifest(name, text) ? { ...source, origin: 'directory' } : source)) {
      this.withContent.add(source.file);
      return true;
    }
    if (isEmpty(text)) this.empty.push(source);
    else if (hasNestedObjects(name, text)) this.nested.push(source);
    return false;
  }

  refuse(file: string, problem: InputProblem): void {
    this.texts.refuse(file, problem, this.inFolders.has(file) ? 'directory' : undefined);
  }

  /** Reads the skipped old files whose new versions have objects. If one is corrupt, its objects would look new. */
  addPredecessorsOf(later: Texts): void {
    const [names, ownNames] = [later, this.texts].map(namesOfFilesWithObjects);
    const isPredecessor = ({ file }: Source): boolean => names.has(nameOfFile(file)) && !ownNames.has(nameOfFile(file));
    for (const source of this.skipped.filter(isPredecessor)) this.texts.add(source);
    this.skipped = this.skipped.filter((source) => !isPredecessor(source));
  }

  /** Notes that name the old and new files that were not compared. */
  notes(old: ManifestsOnly): string[] {
    const skipped = filesOfBoth(old.unused(old.skipped), this.unused(this.skipped));
    const nested = filesOfBoth(old.unused(old.nested), this.unused(this.nested));
    const foreign = [...this.texts.skipped.keys()].filter((file) => this.withContent.has(file));
    // Do not list the empty files of a side that has no objects at all, because that has its own message.
    const [oldEmpty, newEmpty] = [old, this].map(({ texts, empty }) => (texts.loaded.length > 0 ? empty : []));
    return [
      ...note(
        `skipped, because ${skipped.length === 1 ? 'it contains' : 'they contain'} no Kubernetes object`,
        skipped,
      ),
      ...note(
        'not compared, because the Kubernetes objects are below another key and not documents of their own',
        nested,
      ),
      ...note('documents that are not Kubernetes objects were skipped in', foreign),
      ...note(
        'empty, which may mean that a command such as helm template has failed',
        emptyOnOneSide(oldEmpty, newEmpty),
      ),
    ];
  }

  /** Leaves out the files of kustomizations and of skipped charts, whose changes are reported in another way. */
  private unused(sources: readonly Source[]): Source[] {
    const { kustomizations } = this.texts.builds();
    const charts = new Set([...this.texts.unrendered.values()].map(({ path }) => path));
    return sources.filter(
      (source) =>
        kustomizations.reachedAs(source) === undefined &&
        !foldersAbove(normal(source.file)).some((folder) => charts.has(folder)),
    );
  }

  private hadObjects(name: string): boolean {
    return (this.earlierNames ??= namesOfFilesWithObjects(this.earlier)).has(name);
  }
}

function note(reason: string, files: readonly string[]): string[] {
  return files.length === 0 ? [] : [`${reason}: ${listed(files, 3)}`];
}

/** The paths of the old and the new files. A file that is on both sides is listed once. */
function filesOfBoth(old: readonly Source[], next: readonly Source[]): string[] {
  const names = new Set(next.map(({ file }) => nameOfFile(file)));
  return [...next, ...old.filter(({ file }) => !names.has(nameOfFile(file)))].map(({ file }) => file);
}

/**
 * A file that was and stays empty is meant to be. So is one that cdk8s has written for a chart without objects, such as
 * that of a `CoreDnsPatch`, because a failed synth writes no file.
 */
function emptyOnOneSide(old: readonly Source[], next: readonly Source[]): string[] {
  const [before, after] = [old, next].map((sources) => Map.groupBy(sources, ({ file }) => nameOfFile(file)));
  const differs = (name: string): boolean => before.get(name)?.length !== after.get(name)?.length;
  return filesOfBoth(old, next).filter((file) => !file.endsWith('.k8s.yaml') && differs(nameOfFile(file)));
}

function namesOfFilesWithObjects(texts: Texts | undefined): Set<string> {
  return new Set(texts?.loaded.map(({ source }) => nameOfFile(source.file)));
}

/** The base name of a file, without the `revision:` prefix that files from Git have. */
function nameOfFile(file: string): string {
  return basename(file.replace(/^.*:/, ''));
}
