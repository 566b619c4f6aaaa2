import { spawnSync } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { pathToFileURL } from 'url';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

export type Files = Readonly<Record<string, string>>;

const AUTHOR = ['-c', 'user.name=e2e', '-c', 'user.email=e2e@example.com', '-c', 'commit.gpgsign=false'];

/** A git repository of a run, with one file of manifests. */
export class Repository {
  public constructor(private readonly folder: string) {
    mkdirSync(folder, { recursive: true });
    this.git('init', '--quiet', '--initial-branch=main');
  }

  public get url(): string {
    return pathToFileURL(this.folder).href;
  }

  /**
   * Commits these objects in place of those that were there.
   *
   * @param files further files, by their paths
   * @returns the revision
   */
  public commit(objects: readonly KubernetesObject[], files: Files = {}): string {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, path)), { recursive: true });
      writeFileSync(join(this.folder, path), text);
    }
    // JSON is valid YAML.
    writeFileSync(
      join(this.folder, 'manifests.yaml'),
      objects.map((object) => `---\n${JSON.stringify(object, undefined, 2)}\n`).join(''),
    );
    this.git('add', '--all');
    this.git(...AUTHOR, 'commit', '--quiet', '--allow-empty', '--message', 'manifests');
    return this.git('rev-parse', 'HEAD').toString().trim();
  }

  /** The files of a revision, as .tar.gz. */
  public archive(revision: string): Buffer {
    // Archive the tree, because the archive of a commit begins with a header entry that is not a file.
    return this.git('archive', '--format=tar.gz', `${revision}^{tree}`);
  }

  private git(...args: readonly string[]): Buffer {
    const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: this.folder });
    if (error || status !== 0) throw new Error(`git ${args.join(' ')}: ${error?.message ?? stderr.toString().trim()}`);
    return stdout;
  }
}
