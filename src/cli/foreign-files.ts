import { basename } from 'path';
import { hasNestedObjects, isEmpty, mayBeManifest, problemOfFile } from './file-contents';
import type { Texts } from '../check/engine';
import type { Source } from '../check/engine/source';
import { listed } from '../diff/review/concern';

/** Passes the texts of a rendering on, without the files of its folders that are no manifests, such as the settings of an application. */
export class ManifestsOnly {
  private skipped: Source[] = [];
  private readonly empty: Source[] = [];
  private readonly nested: Source[] = [];
  private readonly inFolders: ReadonlySet<string>;
  private earlierNames?: ReadonlySet<string>;

  /**
   * @param files those that were found in a folder or by a glob. A file that is named on its own is never skipped.
   * @param earlier the old rendering. A file that had objects there is never skipped: if it is garbage now, its objects would look removed.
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
    if (!mayBeManifest(name, text) && !this.hadObjects(name)) {
      this.skipped.push(source);
      return false;
    }
    if (this.texts.add(source)) return true;
    if (isEmpty(text)) this.empty.push(source);
    else if (hasNestedObjects(name, text)) this.nested.push(source);
    return false;
  }

  refuse(...args: Parameters<Texts['refuse']>): void {
    this.texts.refuse(...args);
  }

  /** Reads the skipped files that have objects in the new rendering: if they are garbage here, those objects would look new. */
  addPredecessorsOf(later: Texts): void {
    const [names, ownNames] = [later, this.texts].map(namesOfFilesWithObjects);
    const isPredecessor = ({ file }: Source): boolean => names.has(nameOfFile(file)) && !ownNames.has(nameOfFile(file));
    for (const source of this.skipped.filter(isPredecessor)) this.texts.add(source);
    this.skipped = this.skipped.filter((source) => !isPredecessor(source));
  }

  /** Names the files of both renderings that were not compared. */
  notes(old: ManifestsOnly): string[] {
    const skipped = filesOfBoth(old.skipped, this.skipped);
    const nested = filesOfBoth(old.nested, this.nested);
    // A rendering without any object has its own message.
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
      ...note('empty, which may mean that a command such as helm template has failed', filesOfBoth(oldEmpty, newEmpty)),
    ];
  }

  private hadObjects(name: string): boolean {
    return (this.earlierNames ??= namesOfFilesWithObjects(this.earlier)).has(name);
  }
}

function note(reason: string, files: readonly string[]): string[] {
  return files.length === 0 ? [] : [`${reason}: ${listed(files, 3)}`];
}

/** A file that both renderings have is named once. */
function filesOfBoth(old: readonly Source[], next: readonly Source[]): string[] {
  const names = new Set(next.map(({ file }) => nameOfFile(file)));
  return [...next, ...old.filter(({ file }) => !names.has(nameOfFile(file)))].map(({ file }) => file);
}

function namesOfFilesWithObjects(texts: Texts | undefined): Set<string> {
  return new Set(texts?.loaded.map(({ source }) => nameOfFile(source.file)));
}

/** The files of a revision have it before their path. */
function nameOfFile(file: string): string {
  return basename(file.replace(/^.*:/, ''));
}
