import { createHash } from 'crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'fs';
import { dirname, join, relative, resolve, sep } from 'path';
import { type GitEntry, GitRepository } from './git-repository';
import { isWithin } from '../../io/files';
import { append } from '../../model/values/collections';
import { attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';

/** Linux follows this many symbolic links in one path. */
const MOST_LINKS = 40;
const SHA1_LENGTH = 40;

/**
 * The files of a revision and of its submodules, as a checkout would have them, under their absolute paths in the working
 * tree. No filter runs, and nothing is written to the repository.
 */
export class GitRevision {
  /** The filtered files that were read and have changed. Their old content is not known, so the current one is used. */
  readonly changedFiltered = new Set<string>();
  /** The filtered files that count as unchanged, although they were written after Git last read them. */
  readonly touchedFiltered = new Set<string>();
  private readonly repository: GitRepository;
  private readonly entries = new Map<string, GitEntry>();
  private readonly children = new Map<string, string[]>();
  private readonly submodules = new Map<string, GitRepository | undefined>();
  private readonly linkTargets = new Map<string, string>();
  private readonly contents = new Map<string, Buffer | undefined>();

  /** @throws UsageError if there is no such revision */
  constructor(readonly name: string) {
    const repository = (this.repository = GitRepository.here(name));
    if (!this.open({ path: repository.root, kind: 'directory', id: name, repository }, repository)) {
      throw new UsageError(
        `--git ${name}: there is no such revision in this repository; if this is a shallow clone, get the revision with git fetch`,
      );
    }
  }

  contains(path: string): boolean {
    return isWithin(this.repository.root, path);
  }

  /**
   * Resolves the symbolic links that lead a path into the repository, as the temporary folders of macOS do. Those within
   * the repository stay, because the revision may have other ones.
   */
  withoutOuterLinks(path: string): string {
    if (this.contains(path)) return path;
    const names = resolve(path).split(sep);
    for (let count = 2; count <= names.length; count++) {
      const real = attempt(() => realpathSync(names.slice(0, count).join(sep))).value;
      if (real !== undefined && this.contains(real)) return join(real, ...names.slice(count));
    }
    return path;
  }

  /** Resolves the symbolic links of the revision in a path; undefined if they form a loop. */
  follow(path: string, depth = 0): string | undefined {
    if (!this.contains(path)) return path;
    const names = relative(this.repository.root, path).split(sep);
    let at = this.repository.root;
    for (const [i, name] of names.entries()) {
      at = join(at, name);
      if (this.entryAt(at)?.kind !== 'link') continue;
      if (depth === MOST_LINKS) return undefined;
      return this.follow(join(this.linkTargets.get(at)!, ...names.slice(i + 1)), depth + 1);
    }
    return path;
  }

  /** The entry at a path that `follow` has returned. A submodule counts as a directory if its commit is available. */
  entryAt(path: string): GitEntry | undefined {
    const entry = this.entries.get(path);
    if (entry?.kind !== 'submodule' || this.submodules.has(path)) return entry;
    const submodule = entry.repository.submoduleAt(path);
    this.submodules.set(path, submodule);
    if (submodule !== undefined) this.open(entry, submodule);
    return this.entries.get(path);
  }

  /** The paths of the entries in a directory. */
  pathsIn(directory: string): readonly string[] {
    return this.children.get(directory) ?? [];
  }

  /** The submodule that has a path, if its recorded commit is not available. */
  missingSubmoduleAt(path: string): GitEntry | undefined {
    const nearest = this.entries.get(this.nearestAbove(path, this.entries));
    return nearest?.kind === 'submodule' ? nearest : undefined;
  }

  /** The repository or the submodule that has a path of the working tree. */
  repositoryOf(path: string): GitRepository {
    this.follow(path);
    return this.submodules.get(this.nearestAbove(path, this.submodules)) ?? this.repository;
  }

  /** Whether Git ignores a path of the working tree. */
  ignores(path: string): boolean {
    return this.contains(path) && this.repositoryOf(path).ignores(path);
  }

  /** Whether a file has a filter and is gone from the working tree, so that only the filter could restore its content. */
  needsFilter(path: string): boolean {
    const entry = this.entries.get(path);
    return entry?.kind === 'file' && !existsSync(path) && entry.repository.withFilter([path]).has(path);
  }

  /** The content at each path that `follow` has returned; undefined if it is no file, or if the repository lacks its blob. */
  read(paths: readonly string[]): Array<Buffer | undefined> {
    const unread = paths.flatMap((path) => (this.contents.has(path) ? [] : (this.entries.get(path) ?? [])));
    const files = unread.filter(({ kind }) => kind === 'file');
    for (const [repository, own] of Map.groupBy(files, (file) => file.repository)) {
      this.takeFromDisk(own, repository);
      const others = own.filter(({ path }) => !this.contents.has(path));
      repository.blobs(others.map(({ id }) => id)).forEach((blob, i) => this.contents.set(others[i].path, blob));
    }
    return paths.map((path) => this.contents.get(path));
  }

  /** Git may convert a file when it checks it out. The working tree has the result, if the file has not changed. */
  private takeFromDisk(files: readonly GitEntry[], repository: GitRepository): void {
    const differing: Array<readonly [GitEntry, Buffer]> = [];
    for (const file of files) {
      const current = regularFileAt(file.path);
      if (current === undefined) continue;
      if (hasId(current, file.id)) this.contents.set(file.path, current);
      else differing.push([file, current]);
    }
    const filtered = repository.withFilter(differing.map(([{ path }]) => path));
    for (const [file, current] of differing) {
      const isTaken = filtered.has(file.path) ? this.standsInForFiltered(file, current) : onlyGainedCrlf(file, current);
      if (isTaken) this.contents.set(file.path, current);
    }
  }

  /** Only the filter could tell whether the file on disk differs from its blob in the index. */
  private standsInForFiltered({ path, id, repository }: GitEntry, current: Buffer): boolean {
    const staged = repository.staged(path);
    // If the filter has not changed the file, for example in a locked repository, the blobs can be compared.
    if (staged === undefined || hasId(current, staged.id)) return false;
    // Git records the size 0 if it is not sure.
    const hasOtherSize = staged.size !== 0 && staged.size !== current.length;
    if (staged.id !== id || hasOtherSize) this.changedFiltered.add(path);
    else if (Math.floor(statSync(path).mtimeMs / 1000) !== staged.modified) this.touchedFiltered.add(path);
    return true;
  }

  /** Adds the entries of the commit that a directory stands for. Returns whether the repository has that commit. */
  private open(top: GitEntry, repository: GitRepository): boolean {
    const entries = repository.entriesAt(top.id);
    if (entries === undefined) return false;
    this.entries.set(top.path, { ...top, kind: 'directory' });
    for (const entry of entries) {
      this.entries.set(entry.path, entry);
      append(this.children, dirname(entry.path), entry.path);
    }
    const links = entries.filter(({ kind }) => kind === 'link');
    repository.blobs(links.map(({ id }) => id)).forEach((target, i) => {
      this.linkTargets.set(links[i].path, resolve(dirname(links[i].path), target?.toString() ?? links[i].path));
    });
    return true;
  }

  private nearestAbove(path: string, known: ReadonlyMap<string, unknown>): string {
    let at = path;
    while (!known.has(at) && dirname(at) !== at) at = dirname(at);
    return at;
  }
}

/** A symbolic link in the working tree may lead anywhere, so it is never followed. */
function regularFileAt(path: string): Buffer | undefined {
  const isRegular = attempt(() => realpathSync.native(path) === path && statSync(path).isFile()).value;
  return isRegular ? attempt(() => readFileSync(path)).value : undefined;
}

/** Whether Git has changed the line endings of an unchanged file, as `eol=crlf` and `core.autocrlf` make it do. */
function onlyGainedCrlf({ path, id, repository }: GitEntry, current: Buffer): boolean {
  if (!current.includes('\r\n')) return false;
  const withLf = Buffer.from(current.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return hasId(withLf, id) && repository.staged(path)?.id === id;
}

function hasId(content: Buffer, id: string): boolean {
  const hash = createHash(id.length === SHA1_LENGTH ? 'sha1' : 'sha256');
  return hash.update(`blob ${content.length}\0`).update(content).digest('hex') === id;
}
