import { execFileSync } from 'child_process';
import { mkdtempSync, realpathSync, rmSync } from 'fs';
import { devNull, tmpdir } from 'os';
import { join, resolve, sep } from 'path';

/** A mirror may lack files of this size, so they are left out everywhere. */
const LARGE_FILE_BYTES = 4 * 1024 * 1024;

/** A temporary copy of the files of a commit, which a renderer may change. */
export class Checkout {
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'precision-')));
  private readonly root = join(this.folder, 'files');

  public fill(clone: string, commit: string): void {
    // The user's settings could change line ends, or download files with Git LFS.
    const env = { ...process.env, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
    const git = (cwd: string, args: readonly string[], input = ''): string =>
      execFileSync('git', args, { cwd, env, input, encoding: 'utf8', maxBuffer: Infinity, stdio: 'pipe' });

    git(this.folder, ['clone', '--quiet', '--shared', '--no-checkout', clone, this.root]);
    const entries = git(this.root, ['ls-tree', '-r', '-z', '--long', commit]).split('\0').filter(Boolean);
    const paths = entries.flatMap((entry) => {
      const [, size, path] = /^\S+ \S+ \S+ +(\S+)\t(.*)$/s.exec(entry)!;
      return Number(size) < LARGE_FILE_BYTES ? [path] : [];
    });
    git(this.root, ['read-tree', commit]);
    git(this.root, ['checkout-index', '-z', '--stdin'], paths.join('\0'));
  }

  /**
   * The absolute path of a file or folder, with links resolved.
   *
   * @throws if it is missing or outside the repository
   */
  public path(...parts: readonly string[]): string {
    const path = realpathSync(resolve(this.root, ...parts));
    if (!(path + sep).startsWith(this.root + sep)) throw new Error(`${parts.at(-1)} is outside the repository`);
    return path;
  }

  /** Runs Helm or Kustomize where it finds no other program, no plugin and no kubeconfig. */
  public run(program: string, args: readonly string[]): string {
    const env = { HOME: this.folder, PATH: this.folder };
    return execFileSync(program, args, { cwd: this.root, env, encoding: 'utf8', maxBuffer: Infinity, stdio: 'pipe' });
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
