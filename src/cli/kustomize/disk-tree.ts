import { existsSync, readFileSync, readdirSync, realpathSync, statSync } from 'fs';
import { dirname, join, relative, resolve } from 'path';
import { decode } from '../../check/engine';
import type { FileTree, Resolved } from '../../check/engine/kustomize/file-tree';
import { isWithin } from '../../io/files';
import { repositoryOf } from '../../io/project-path';
import type { InputProblem } from '../../model/yaml/input-problem';
import { attempt } from '../attempt';

/** A tree whose kustomizations the real program can build. */
export interface BuildableTree extends FileTree {
  /** Undefined if the file cannot be read. */
  bytes(path: string): Buffer | undefined;
  /** The files below a directory, without following symbolic links. */
  filesBelow(directory: string): string[];
}

/** The files on disk. Their paths are absolute. */
export class DiskTree implements BuildableTree {
  private known?: readonly string[];

  /** @param limitedTo the arguments whose repositories a kustomization must not leave; empty to allow any path */
  constructor(private readonly limitedTo: readonly string[]) {}

  locate(name: string): string | undefined {
    return attempt(() => realpathSync.native(name)).value;
  }

  resolve(directory: string, written: string, isData = false): Resolved {
    const joined = resolve(directory, written);
    const path = this.locate(joined);
    if (this.isOutside(path ?? joined)) return 'outside';
    if (path === undefined) return isInEmptySubmodule(joined) ? 'submodule' : undefined;
    const stats = attempt(() => statSync(path)).value;
    if (stats?.isDirectory()) return { path, isDirectory: true };
    // Reading a pipe or a device may never end.
    if (!stats?.isFile()) return undefined;
    return isWithin(directory, path) || this.mayBeShared(path, isData) ? { path, isDirectory: false } : 'outside';
  }

  read(path: string): string | InputProblem {
    return textOf(this.bytes(path));
  }

  bytes(path: string): Buffer | undefined {
    return attempt(() => readFileSync(path)).value;
  }

  nameOf(path: string): string {
    return relative(this.locate('.') ?? '.', path);
  }

  filesBelow(directory: string): string[] {
    const entries = attempt(() => readdirSync(directory, { withFileTypes: true })).value ?? [];
    return entries.flatMap((entry) => {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) return entry.name === '.git' ? [] : this.filesBelow(path);
      return entry.isFile() ? [path] : [];
    });
  }

  private isOutside(path: string): boolean {
    return this.roots.length > 0 && !this.roots.some((root) => isReadableIn(root, path));
  }

  /**
   * Whether a kustomization may use a file outside its own directory. Without a repository, the file must be in a directory
   * of the input. Manifests and patches may also be in the working directory, but a generator could print any file there.
   */
  private mayBeShared(path: string, isData: boolean): boolean {
    if (this.limitedTo.length === 0 || this.roots.length > 0) return true;
    const places = isData ? this.limitedTo : [...this.limitedTo, '.'];
    return places.flatMap((place) => this.locate(place) ?? []).some((place) => isReadableIn(place, path));
  }

  private get roots(): readonly string[] {
    return (this.known ??= rootsOf(this.limitedTo));
  }
}

/** Git's own directory does not count, because it may hold the token of a CI job. */
function isReadableIn(root: string, path: string): boolean {
  return isWithin(root, path) && !/(^|[\\/])\.git([\\/]|$)/i.test(relative(root, path));
}

/** Git leaves an empty directory for a submodule that is not checked out, and tracks no other empty directories. */
function isInEmptySubmodule(missing: string): boolean {
  let directory = dirname(missing);
  while (!existsSync(directory) && dirname(directory) !== directory) directory = dirname(directory);
  if (attempt(() => readdirSync(directory)).value?.length !== 0) return false;
  const repository = repositoryOf(directory);
  return repository !== undefined && existsSync(join(repository, '.gitmodules'));
}

export function textOf(bytes: Buffer | undefined): string | InputProblem {
  if (bytes !== undefined) return decode(bytes);
  return { id: 'input-unreadable', message: 'the file cannot be read', fix: 'pass a file that exists and can be read' };
}

/** The repositories that contain the arguments. If none does, there is no repository that a path could leave. */
function rootsOf(args: readonly string[]): string[] {
  const current = repositoryOf(process.cwd());
  const paths = args.map((path) => resolve(path));
  // The repository of the working directory comes first, because an argument may be a link that leads out of it.
  const roots = paths.map((path) => (current !== undefined && isWithin(current, path) ? current : repositoryOf(path)));
  if (roots.every((root) => root === undefined)) return [];
  return roots.map((root, i) => root ?? paths[i]).map((root) => attempt(() => realpathSync.native(root)).value ?? root);
}
