import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join, posix } from 'path';
import type { BuildableTree } from './disk-tree';
import { jsonForYaml } from '../../check/engine/kustomize/documents';
import { type Kustomization, linksFrom } from '../../check/engine/kustomize/kustomization';
import type { BuildOutput } from '../../check/engine/kustomize/output';
import { VettedCopy } from '../../check/engine/kustomize/vetted-copy';
import { addNew } from '../../model/values/collections';
import { list } from '../../model/values/json';

const NEEDS_HASH = 'internal.config.kubernetes.io/needsHashSuffix';

/** A directory that is ready to be built. */
export interface Prepared extends Pick<BuildOutput, 'sourceOf'> {
  readonly directory: string;
}

/** Writes the vetted copy of each tree into a temporary directory that only this user can read. */
export class TemporaryCopies {
  private readonly copies = new Map<BuildableTree, { readonly copy: VettedCopy; readonly root: string }>();
  private readonly directories = new Set<string>();
  private temporary?: string;
  private wrappers = 0;

  constructor(private readonly allowsExternal: boolean) {}

  prepare(top: Kustomization, tree: BuildableTree): Prepared {
    const { copy, root } = this.copyOf(tree);
    const { directory, files } = copy.add(top);
    for (const file of files) {
      const content = 'text' in file ? file.text : tree.bytes(file.original);
      // Without a file that cannot be read, the build fails as it does for the original.
      if (content !== undefined) this.write(join(root, file.path), content);
    }
    const wrapper = `wrapper-${this.wrappers++}`;
    this.write(join(root, wrapper, 'kustomization.yaml'), wrapperOf(top, `../${directory}`));
    return { directory: join(root, wrapper), sourceOf: (origin) => copy.sourceAt(posix.join(wrapper, origin)) };
  }

  remove(): void {
    if (this.temporary !== undefined) rmSync(this.temporary, { recursive: true, force: true });
  }

  private copyOf(tree: BuildableTree): { readonly copy: VettedCopy; readonly root: string } {
    this.temporary ??= realpathSync.native(mkdtempSync(join(tmpdir(), 'cdk8s-stateful-')));
    if (!this.copies.has(tree)) {
      const root = join(this.temporary, String(this.copies.size));
      this.copies.set(tree, { copy: new VettedCopy(this.allowsExternal ? tree : undefined), root });
    }
    return this.copies.get(tree)!;
  }

  private write(path: string, content: string | Buffer): void {
    if (addNew(this.directories, dirname(path))) mkdirSync(dirname(path), { recursive: true });
    // With `wx`, no file replaces another one, even if the file system ignores the case of their names.
    writeFileSync(path, content, { flag: 'wx' });
  }
}

/** A kustomization that includes a directory, and makes Kustomize say which file each object comes from. */
function wrapperOf(top: Kustomization, directory: string): string {
  // These two fields only count in the outermost kustomization.
  const { sortOptions, buildMetadata } = top.value;
  // The annotations about transformers would only name the files of the copy.
  const wanted = list(buildMetadata).filter((option) => option !== 'transformerAnnotations');
  const origins = hashesWholeObjects(top) ? [] : ['originAnnotations'];
  return jsonForYaml({
    resources: [directory],
    sortOptions,
    buildMetadata: [...new Set([...origins, ...wanted])],
  });
}

/** An annotation makes Kustomize add a hash of a whole object, such as a Job, to its name. An origin would change that name. */
function hashesWholeObjects(top: Kustomization): boolean {
  return linksFrom(top).some(
    ({ role, file }) => role !== 'data' && role !== 'secret' && file?.text.includes(NEEDS_HASH),
  );
}
