import { spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join, parse, relative, resolve, sep } from 'path';
import { type BuildableTree, type DiskTree, textOf } from './disk-tree';
import type { TreeEntry } from '../../check/engine/kustomize/file-tree';
import { type Kustomization, linksFrom } from '../../check/engine/kustomize/kustomization';
import { isWithin } from '../../io/files';
import { addNew } from '../../model/values/collections';
import type { InputProblem } from '../../model/yaml/input-problem';
import { git, gitName } from '../git-files';

const SYMBOLIC_LINK = '120000';
/** Linux follows this many symbolic links in one path. */
const MOST_LINKS = 40;

interface GitEntry {
  readonly mode: string;
  readonly type: string;
  readonly id: string;
}

/**
 * The files of a Git revision, under the absolute paths that they would have in the working tree. It only reads Git's
 * objects, so no hook or filter runs, and nothing is written to the repository.
 */
export class GitTree implements BuildableTree {
  /** The inputs of generators that Git ignores. Their old content is not known, so the current one is used. */
  readonly ignored = new Set<string>();
  private listing?: { readonly root: string; readonly entries: ReadonlyMap<string, GitEntry> };
  /** The symbolic links that have been followed, each with its target. */
  private readonly links = new Map<string, string>();
  private readonly written = new Set<string>();

  /** @param disk the working tree, which also has the files outside the repository */
  constructor(
    private readonly revision: string,
    private readonly disk: DiskTree,
  ) {}

  locate(name: string): string | undefined {
    return this.follow(resolve(this.disk.locate('.')!, name.slice(`${this.revision}:`.length)));
  }

  resolve(directory: string, written: string, isData = false): TreeEntry | 'outside' | undefined {
    const path = this.follow(resolve(directory, written));
    if (path === undefined) return undefined;
    const { root, entries } = this.list();
    if (!isWithin(root, path)) return this.disk.resolve(path, '.');
    const type = entries.get(path)?.type;
    if (type === undefined && isData) return this.ignoredFileAt(path);
    return type === 'blob' || type === 'tree' ? { path, isDirectory: type === 'tree' } : undefined;
  }

  read(path: string): string | InputProblem {
    return textOf(this.bytes(path));
  }

  bytes(path: string): Buffer | undefined {
    const { root, entries } = this.list();
    if (!isWithin(root, path) || this.ignored.has(path)) return this.disk.bytes(path);
    const entry = entries.get(path);
    if (entry?.type !== 'blob') return undefined;
    // Most files are unchanged, and reading one from disk is much faster than starting git.
    const onDisk = this.disk.resolve(path, '.');
    const current = typeof onDisk === 'object' && !onDisk.isDirectory ? this.disk.bytes(onDisk.path) : undefined;
    if (current !== undefined && idOf(current) === entry.id) return current;
    return git(['cat-file', 'blob', entry.id], this.revision).stdout;
  }

  nameOf(path: string): string {
    return gitName(this.revision, this.disk.nameOf(path));
  }

  filesBelow(directory: string): string[] {
    const isFile = ({ type, mode }: GitEntry): boolean => type === 'blob' && mode !== SYMBOLIC_LINK;
    const prefix = directory.endsWith(sep) ? directory : directory + sep;
    return [...this.list().entries].flatMap(([path, entry]) => (path.startsWith(prefix) && isFile(entry) ? path : []));
  }

  directoryOf(top: Kustomization, temporary: string): string {
    const copyOf = (path: string): string => join(temporary, 'revision', path.slice(parse(path).root.length));
    const create = (path: string, write: (copy: string) => void): void => {
      if (!addNew(this.written, copyOf(path))) return;
      mkdirSync(dirname(copyOf(path)), { recursive: true });
      write(copyOf(path));
    };
    for (const { path, file } of linksFrom(top)) {
      // With `wx`, nothing is ever written through a link.
      if (file !== undefined) create(path!, (copy) => writeFileSync(copy, this.bytes(path!) ?? '', { flag: 'wx' }));
    }
    // Kustomize checks where a link leads, so the links stay links. They all lead to places in the copy.
    for (const [link, target] of this.links) {
      create(link, (copy) => symlinkSync(relative(dirname(copy), copyOf(target)) || '.', copy));
    }
    return copyOf(top.path);
  }

  private ignoredFileAt(path: string): TreeEntry | undefined {
    const onDisk = this.disk.resolve(path, '.');
    if (typeof onDisk !== 'object' || onDisk.path !== path || onDisk.isDirectory) return undefined;
    // This fails for a path in a submodule, which then counts as missing.
    if (spawnSync('git', ['check-ignore', '--quiet', '--', path]).status !== 0) return undefined;
    this.ignored.add(path);
    return onDisk;
  }

  /** Resolves the symbolic links of the revision in a path; undefined if they form a loop. */
  private follow(path: string, depth = 0): string | undefined {
    const { root, entries } = this.list();
    if (!isWithin(root, path)) return path;
    const parts = relative(root, path).split(sep);
    for (let count = 1; count <= parts.length; count++) {
      const link = join(root, ...parts.slice(0, count));
      const entry = entries.get(link);
      if (entry?.mode !== SYMBOLIC_LINK) continue;
      if (depth === MOST_LINKS) return undefined;
      if (!this.links.has(link)) {
        this.links.set(
          link,
          resolve(dirname(link), git(['cat-file', 'blob', entry.id], this.revision).stdout.toString()),
        );
      }
      return this.follow(join(this.links.get(link)!, ...parts.slice(count)), depth + 1);
    }
    return path;
  }

  private list(): NonNullable<GitTree['listing']> {
    if (this.listing !== undefined) return this.listing;
    const output = (...args: string[]): string => git(args, this.revision).stdout.toString();
    const root = resolve(this.disk.locate('.')!, output('rev-parse', '--show-cdup').trim());
    const entries = new Map<string, GitEntry>([[root, { mode: '040000', type: 'tree', id: '' }]]);
    for (const line of output('ls-tree', '-r', '-t', '-z', '--full-tree', this.revision).split('\0').filter(Boolean)) {
      const tab = line.indexOf('\t');
      const [mode, type, id] = line.slice(0, tab).split(' ');
      entries.set(join(root, line.slice(tab + 1)), { mode, type, id });
    }
    return (this.listing = { root, entries });
  }
}

/** The id that Git gives to a file's content. In a repository that uses SHA-256, it never matches. */
function idOf(content: Buffer): string {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
}
