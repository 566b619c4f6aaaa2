// Runs Git's commands that only read. None of them starts a filter, a hook or another program of the repository.
import { type SpawnSyncReturns, spawnSync } from 'child_process';
import { existsSync } from 'fs';
import { dirname, join, resolve } from 'path';
import { UsageError } from '../process/usage-error';

export interface GitEntry {
  readonly path: string;
  readonly kind: 'file' | 'link' | 'directory' | 'submodule';
  readonly id: string;
  readonly repository: GitRepository;
}

/** A file in the index, with the size and the time in seconds that it had on disk when Git last read it. */
export interface Staged {
  readonly id: string;
  readonly size: number;
  readonly modified: number;
}

const KINDS: Readonly<Record<string, GitEntry['kind']>> = {
  '040000': 'directory',
  '120000': 'link',
  '160000': 'submodule',
};
/** Git sets these for its hooks. They describe the outer repository, and not its submodules. */
const OF_OUTER_REPOSITORY = /^GIT_(DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;
/** An entry of `ls-files --stage --debug -z`. */
const STAGED = /\d+ (\w+) \d\t([^\0]*)\0[^\0]*?mtime: (\d+)[^\0]*?size: (\d+).*\n/g;
const NOT_SET = ['unspecified', 'unset'];

/** A repository or one of its submodules. All paths are absolute. */
export class GitRepository {
  /** The repository of the working directory. */
  static here(revision: string): GitRepository {
    const way = new GitRepository(process.cwd(), revision).output(['rev-parse', '--show-cdup']).toString().trim();
    return new GitRepository(resolve(way), revision);
  }

  /** The repository whose working tree begins at a directory. */
  static at(root: string): GitRepository {
    return new GitRepository(root, 'HEAD', withoutOuterRepository(process.env));
  }

  private index?: ReadonlyMap<string, Staged>;
  private ignored?: ReadonlySet<string>;

  /**
   * @param revision the argument of `--git`, for messages
   * @param gitDirectory set for a submodule that is not checked out
   */
  private constructor(
    readonly root: string,
    private readonly revision: string,
    private readonly env: NodeJS.ProcessEnv = process.env,
    private readonly gitDirectory?: string,
  ) {}

  /** The repository of a submodule; undefined if it has never been cloned. */
  submoduleAt(path: string): GitRepository | undefined {
    const env = withoutOuterRepository(this.env);
    if (existsSync(join(path, '.git'))) return new GitRepository(path, this.revision, env);
    // Git keeps a submodule that has been moved or removed, usually under the name of its first path.
    const modules = this.output(['rev-parse', '--git-path', 'modules']).toString().trim();
    const kept = join(resolve(this.root, modules), path.slice(this.root.length));
    return existsSync(join(kept, 'HEAD')) ? new GitRepository(path, this.revision, env, kept) : undefined;
  }

  /** Everything in a revision, each directory before its content; undefined if there is no such revision. */
  entriesAt(revision: string): GitEntry[] | undefined {
    if (revision.startsWith('-')) return undefined;
    const { status, stdout } = this.run(['ls-tree', '-r', '-t', '-z', '--full-tree', revision]);
    if (status !== 0) return undefined;
    return fieldsOf(stdout).flatMap((line): GitEntry[] => {
      const tab = line.indexOf('\t');
      const [[mode, , id], name] = [line.slice(0, tab).split(' '), line.slice(tab + 1)];
      // Git refuses to check out such a path, but a tree may be crafted.
      if (/(^|[\\/])(\.\.?|\.git)([\\/]|$)/i.test(name)) return [];
      return [{ path: join(this.root, name), kind: KINDS[mode] ?? 'file', id, repository: this }];
    });
  }

  /**
   * The content of each blob, named by its id or as `HEAD:path`; undefined for one that the repository lacks.
   *
   * @see git-cat-file(1): `<id> SP <type> SP <size> LF <contents> LF` for each
   */
  blobs(ids: readonly string[]): Array<Buffer | undefined> {
    if (ids.length === 0) return [];
    const stdout = this.output(['cat-file', '--batch'], ids.map((id) => `${id}\n`).join(''));
    let at = 0;
    return ids.map(() => {
      const start = stdout.indexOf('\n', at) + 1;
      const size = / (\d+)\n$/.exec(stdout.toString('latin1', at, start))?.[1];
      at = size === undefined ? start : start + Number(size) + 1;
      return size === undefined ? undefined : stdout.subarray(start, at - 1);
    });
  }

  staged(path: string): Staged | undefined {
    this.index ??= new Map(
      [...this.ofWorkingTree(['ls-files', '--stage', '--debug', '-z']).toString().matchAll(STAGED)].map(
        ([, id, name, modified, size]) => [
          join(this.root, name),
          { id, size: Number(size), modified: Number(modified) },
        ],
      ),
    );
    return this.index.get(path);
  }

  /** The files that have a filter, such as that of git-crypt or Git LFS. */
  withFilter(paths: readonly string[]): Set<string> {
    if (paths.length === 0) return new Set();
    const input = paths.map((path) => `${path}\0`).join('');
    // There are three fields for each file: its path, the attribute and its value.
    const fields = fieldsOf(this.ofWorkingTree(['check-attr', '--stdin', '-z', 'filter'], input));
    return new Set(paths.filter((_, i) => !NOT_SET.includes(fields[3 * i + 2] ?? 'unset')));
  }

  /** Whether Git ignores a path or a directory above it. A file that it tracks is never ignored. */
  ignores(path: string): boolean {
    const args = ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'];
    this.ignored ??= new Set(fieldsOf(this.ofWorkingTree(args)).map((name) => resolve(this.root, name)));
    for (let at = path; at.length > this.root.length; at = dirname(at)) if (this.ignored.has(at)) return true;
    return false;
  }

  /** Whether Git would ignore one of these paths, which need not exist; undefined if Git cannot tell. */
  wouldIgnoreAny(paths: readonly string[]): boolean | undefined {
    const { status } = this.run(['check-ignore', '--stdin', '-z'], paths.map((path) => `${path}\0`).join(''));
    return status === 0 || status === 1 ? status === 0 : undefined;
  }

  /** Whether a sparse or an incomplete checkout has left out a file in or at one of these paths. A deleted file does not count. */
  leavesOutAny(paths: readonly string[]): boolean {
    const entries = fieldsOf(this.ofWorkingTree(['--literal-pathspecs', 'ls-files', '-t', '-z', '--', ...paths]));
    return entries.some((entry) => entry.startsWith('S ') || this.wasNeverWritten(join(this.root, entry.slice(2))));
  }

  /** Whether there is a file in or at a path that Git tracks, or would track once it is added. */
  wouldTrack(path: string): boolean {
    return this.ofWorkingTree(['ls-files', '--cached', '--others', '--exclude-standard', '--', path]).length > 0;
  }

  private wasNeverWritten(path: string): boolean {
    return this.staged(path)?.modified === 0 && !existsSync(path);
  }

  private ofWorkingTree(args: readonly string[], input?: string): Buffer {
    return this.gitDirectory === undefined ? this.output(args, input) : Buffer.alloc(0);
  }

  private output(args: readonly string[], input?: string): Buffer {
    const { status, stdout, stderr } = this.run(args, input);
    const said = stderr.toString().trim().split('\n')[0];
    if (status !== 128 || said === '') return stdout;
    throw new UsageError(`--git ${this.revision}: git failed: ${said}`, { cause: said });
  }

  private run(args: readonly string[], input?: string): SpawnSyncReturns<Buffer> {
    const { root, gitDirectory, env } = this;
    // A submodule that is not checked out may still name the directory that it had.
    const place = gitDirectory === undefined ? ['-C', root] : ['--git-dir', gitDirectory, '--work-tree', gitDirectory];
    const done = spawnSync('git', [...place, '-c', 'core.fsmonitor=', ...args], { input, maxBuffer: Infinity, env });
    if (done.error === undefined) return done;
    const why = (done.error as NodeJS.ErrnoException).code === 'ENOENT' ? 'it is not installed' : done.error.message;
    throw new UsageError(`--git ${this.revision}: git cannot be run: ${why}`, { cause: why });
  }
}

function withoutOuterRepository(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !OF_OUTER_REPOSITORY.test(name)));
}

function fieldsOf(output: Buffer): string[] {
  return output.toString().split('\0').slice(0, -1);
}
