import { readFileSync, readdirSync, realpathSync, statSync } from 'fs';
import { join, relative, resolve } from 'path';
import { decode } from '../../check/engine';
import type { FileTree, TreeEntry } from '../../check/engine/kustomize/file-tree';
import type { Kustomization } from '../../check/engine/kustomize/kustomization';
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
  /** The directory to give to Kustomize. Files that are not on disk are first written into the temporary directory. */
  directoryOf(top: Kustomization, temporary: string): string;
}

/** The files on disk. Their paths are absolute. */
export class DiskTree implements BuildableTree {
  private known?: readonly string[];

  /** @param limitedTo the arguments whose repositories a kustomization must not leave; empty to allow any path */
  constructor(private readonly limitedTo: readonly string[]) {}

  locate(name: string): string | undefined {
    return attempt(() => realpathSync.native(name)).value;
  }

  resolve(directory: string, written: string): TreeEntry | 'outside' | undefined {
    const joined = resolve(directory, written);
    const path = this.locate(joined);
    if (this.isOutside(path ?? joined)) return 'outside';
    const stats = path === undefined ? undefined : attempt(() => statSync(path)).value;
    // Reading a pipe or a device may never end.
    return stats?.isFile() || stats?.isDirectory() ? { path: path!, isDirectory: stats.isDirectory() } : undefined;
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

  directoryOf({ path }: Kustomization): string {
    return path;
  }

  /** Git's own directory counts as outside, because it may hold the token of a CI job. */
  isOutside(path: string): boolean {
    const roots = (this.known ??= rootsOf(this.limitedTo));
    const isIn = (root: string): boolean =>
      isWithin(root, path) && !/(^|[\\/])\.git([\\/]|$)/i.test(relative(root, path));
    return roots.length > 0 && !roots.some(isIn);
  }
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
