import { basename } from 'path';
import { listed } from '../changes/review/concern';
import type { Texts } from '../checker';
import type { Source } from '../checker/source';

/** A manifest has one of these keys at its top, also if it is broken or a template. */
const TOP_LEVEL_KEY = /^\uFEFF?["']?(apiVersion|kind|metadata|spec)["']?[ \t]*:/m;
/** In JSON, in a list and in an indented text, the keys stand anywhere. */
const TYPE_KEYS = [/\bapiVersion["']?\s*:/, /\bkind["']?\s*:/];
const KUSTOMIZATION = /^(kustomization\.ya?ml|Kustomization)$/;
/** A kustomization may name such a file. */
const JSON_PATCH = /\bop["']?\s*:\s*["']?(add|remove|replace|move|copy)\b/;
const HAS_CONTENT = /^[ \t]*(?!---[ \t]*$)[^\s#]/m;

/** Passes the texts of a rendering on, without the files of its folders that are no manifests, such as the settings of an application. */
export class ManifestsOnly {
  private readonly skipped: string[] = [];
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
    if (!this.inFolders.has(source.file) || this.mayBeManifest(source)) return this.texts.add(source);
    this.skipped.push(source.file);
    return false;
  }

  refuse(...args: Parameters<Texts['refuse']>): void {
    this.texts.refuse(...args);
  }

  notes(): string[] {
    if (this.skipped.length === 0) return [];
    const reason = this.skipped.length === 1 ? 'it contains' : 'they contain';
    return [`skipped, because ${reason} no Kubernetes object: ${listed(this.skipped, 3)}`];
  }

  private mayBeManifest({ file, text }: Source): boolean {
    if (TOP_LEVEL_KEY.test(text) || TYPE_KEYS.every((key) => key.test(text))) return true;
    if (KUSTOMIZATION.test(basename(file.replace(/^.*:/, ''))) || JSON_PATCH.test(text) || !HAS_CONTENT.test(text)) {
      return true;
    }
    return this.namesWithObjects().has(basename(file));
  }

  private namesWithObjects(): ReadonlySet<string> {
    return (this.earlierNames ??= new Set(this.earlier?.loaded.map(({ source }) => basename(source.file))));
  }
}
