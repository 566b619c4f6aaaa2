import { resolve } from 'path';
import { type BuildableTree, type DiskTree, textOf } from './disk-tree';
import type { Resolved, TreeEntry } from '../../check/engine/kustomize/file-tree';
import type { InputProblem } from '../../model/yaml/input-problem';
import { gitName } from '../git/git-files';
import type { GitRevision } from '../git/git-revision';

/** The files of a Git revision, under the absolute paths that they would have in the working tree. */
export class GitTree implements BuildableTree {
  /** The inputs of generators that Git ignores. Their old content is not known, so the current one is used. */
  readonly ignored = new Set<string>();
  /** The submodules that a kustomization uses and that have changed, if their old commit is not available. */
  readonly changedSubmodules = new Set<string>();

  /** @param disk the working tree, which also has the files outside the repository */
  constructor(
    readonly revision: GitRevision,
    private readonly disk: DiskTree,
  ) {}

  locate(name: string): string | undefined {
    return this.revision.follow(resolve(name.slice(`${this.revision.name}:`.length)));
  }

  resolve(directory: string, written: string, isData = false): Resolved {
    const path = this.revision.follow(resolve(directory, written));
    if (path === undefined) return undefined;
    if (!this.revision.contains(path)) return this.disk.resolve(path, '.');
    const kind = this.revision.entryAt(path)?.kind;
    if (kind === 'file' || kind === 'directory') return { path, isDirectory: kind === 'directory' };
    const submodule = this.revision.missingSubmoduleAt(path);
    if (submodule === undefined) return isData ? this.ignoredFileAt(path) : undefined;
    if (submodule.repository.staged(submodule.path)?.id !== submodule.id) this.changedSubmodules.add(submodule.path);
    return 'submodule';
  }

  read(path: string): string | InputProblem {
    return textOf(this.bytes(path));
  }

  bytes(path: string): Buffer | undefined {
    const isOnDisk = !this.revision.contains(path) || this.ignored.has(path);
    return isOnDisk ? this.disk.bytes(path) : this.revision.read([path])[0];
  }

  nameOf(path: string): string {
    return gitName(this.revision.name, this.disk.nameOf(path));
  }

  filesBelow(directory: string): string[] {
    if (!this.revision.contains(directory)) return this.disk.filesBelow(directory);
    return this.revision
      .pathsIn(directory)
      .flatMap((path) => (this.revision.entryAt(path)!.kind === 'file' ? path : this.filesBelow(path)));
  }

  private ignoredFileAt(path: string): TreeEntry | undefined {
    const onDisk = this.disk.resolve(path, '.');
    if (typeof onDisk !== 'object' || onDisk.path !== path || onDisk.isDirectory) return undefined;
    if (!this.revision.ignores(path)) return undefined;
    this.ignored.add(path);
    return onDisk;
  }
}
