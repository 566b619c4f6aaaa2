import type { InputProblem } from '../../../model/yaml/input-problem';
import type { Source } from '../input/source';

/** A file or directory. Its path has no symbolic links, so it is the same however the entry was reached. */
export interface TreeEntry {
  readonly path: string;
  readonly isDirectory: boolean;
}

/** What a path leads to. It is `outside` if it must not be read, and `submodule` if it is in one that is not available. */
export type Resolved = TreeEntry | 'outside' | 'submodule' | undefined;

/** The files that kustomizations can refer to: those on disk, those of a Git revision, or only the given sources. */
export interface FileTree {
  /** The path of a file or directory of the input. */
  locate(name: string): string | undefined;
  /**
   * Follows a path that is written in a directory.
   *
   * @param isData whether the file is the input of a generator, which is often not committed
   */
  resolve(directory: string, written: string, isData?: boolean): Resolved;
  /** Whether the name of a directory of the input has a symbolic link that leads out of its repository. */
  escapesByLink?(name: string): boolean;
  read(path: string): string | InputProblem;
  /** The name that reports use for a file that is not in the input. */
  nameOf(path: string): string;
}

/** A tree that has only the given sources, for callers that read no files. */
export function treeOfSources(sources: readonly Source[]): FileTree {
  const files = new Map(sources.map((source) => [normal(source.file), source]));
  const directories = new Set([...files.keys()].flatMap(foldersAbove));
  return {
    locate: normal,
    resolve: (directory, written) => {
      const path = normal(`${directory}/${written}`);
      return files.has(path) || directories.has(path) ? { path, isDirectory: !files.has(path) } : undefined;
    },
    read: (path) => files.get(path)!.text,
    nameOf: (path) => files.get(path)?.file ?? path,
  };
}

/** Normalizes a path by resolving its `.` and `..` segments, without accessing the file system. */
export function normal(path: string): string {
  const parts: string[] = [];
  for (const part of path.replace(/\\/g, '/').split('/')) {
    // The name of a file in a Git revision may begin with `main:..`.
    if (part === '..' && !/^$|(^|:)\.\.$/.test(parts.at(-1) ?? '')) parts.pop();
    else if (part !== '.' && (part !== '' || (parts.length === 0 && path.startsWith('/')))) parts.push(part);
  }
  return parts.join('/') || '.';
}

/** The directories that contain a file, the innermost first. */
export function foldersAbove(file: string): string[] {
  const parts = file.replace(/\\/g, '/').split('/');
  const folders = parts.map((_, i) => parts.slice(0, i).join('/') || '.').reverse();
  // The top of a Git revision is called `main:.`.
  if (file.includes(':')) folders.splice(-1, 0, `${file.slice(0, file.lastIndexOf(':'))}:.`);
  return parts[0] === '..' || parts[0] === '' ? folders.slice(0, -1) : folders;
}

/** The last part of a file's name. A file at the top of a Git revision is called `main:kustomization.yaml`. */
export function baseName(file: string): string {
  return file.slice(file.replace(/[\\:]/g, '/').lastIndexOf('/') + 1);
}

/** The name of the directory that contains a file of the input. */
export function folderOf(file: string): string {
  const folder = file.slice(0, file.length - baseName(file).length);
  return normal(folder.endsWith(':') ? `${folder}.` : folder);
}
