// The files of `CoreDnsPatch.writeFiles()`.
import { tmpdir } from 'os';
import { join, relative, resolve, sep } from 'path';
import { App } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { clusterOf } from './dns-question';
import { foreignFiles } from './on-demand';
import { isWithin, readTextIfFile, writeAll } from '../../io/files';
import { isInApp } from '../../workload/stages/in-tree';
import type { Rendered } from '../advice/delivery/rendered';

/** The patch that has last written each file, by its absolute path. A program may have an App for each cluster. */
const writers = new Map<string, WrittenFiles>();

/** A file whose content differs from what it was before this program. */
export interface ChangedFile {
  readonly path: string;
  readonly file: Rendered;
}

/** The directories that one patch writes to. */
export class WrittenFiles {
  /** The files that were last written to each directory. */
  private readonly folders = new Map<string, readonly Rendered[]>();
  /** The content of each file before the first write; undefined if it did not exist. */
  private readonly earlier = new Map<string, string | undefined>();

  /**
   * @param inputs the paths of the files that the patch has read
   * @param fingerprint what the patch knows about its cluster: the platform, the versions and the Corefile
   */
  public constructor(
    private readonly patch: IConstruct,
    private readonly inputs: readonly string[],
    private readonly fingerprint: string,
  ) {}

  public get isUsed(): boolean {
    return this.folders.size > 0;
  }

  /** Writes all files or none, and returns their paths. */
  public write(folder: string, files: readonly Rendered[]): string[] {
    const paths = files.map(({ fileName }) => join(folder, fileName));
    this.requireOutsideOutput(folder);
    for (const path of paths) this.requireUnclaimed(path);
    this.requireOurs(folder, files);
    if (files.length > 0 && !isSparedByTests(folder)) {
      for (const path of paths) this.earlier.getOrInsertComputed(path, readTextIfFile);
      writeAll(folder, files);
    }
    for (const path of paths) writers.set(resolve(path), this);
    this.folders.set(folder, files);
    return paths;
  }

  /** Writes again to each directory that has other files than these. */
  public update(files: readonly Rendered[]): void {
    for (const [folder, written] of this.folders) if (written !== files) this.write(folder, files);
  }

  /** The files that have changed since the program began, or since the last call. */
  public takeChanged(): ChangedFile[] {
    const changed = [...this.folders]
      .flatMap(([folder, files]) => files.map((file) => ({ path: join(folder, file.fileName), file })))
      .filter(({ path, file }) => this.earlier.has(path) && this.earlier.get(path) !== file.text);
    for (const { path, file } of changed) this.earlier.set(path, file.text);
    return changed;
  }

  private requireOutsideOutput(folder: string): void {
    const { outdir } = App.of(this.patch);
    if (!isWithin(outdir, folder)) return;
    throw new Error(
      `${folder} is inside the output directory ${outdir}: files there are applied as Kubernetes objects, and a patch is not a Kubernetes object; choose a directory outside it`,
    );
  }

  private requireOurs(folder: string, files: readonly Rendered[]): void {
    const foreign = foreignFiles().foreignFile(files, (fileName) => readTextIfFile(join(folder, fileName)));
    if (foreign === undefined) return;
    throw new Error(`[${this.patch.node.path}] ${join(folder, foreign.fileName)} ${foreign.message}; ${foreign.fix}`);
  }

  private requireUnclaimed(path: string): void {
    if (this.inputs.some((input) => resolve(input) === resolve(path))) {
      throw new Error(
        `${path} is an input file and would be overwritten, so the next synth would start from its own output; choose another directory`,
      );
    }
    const writer = writers.get(resolve(path));
    if (writer === undefined || !this.isRival(writer)) return;
    throw new Error(
      `[${this.patch.node.path}] ${path} was written by ${writer.patch.node.path}, so one cluster would get the DNS configuration of another; ` +
        `give each CoreDnsPatch its own directory, as in writeFiles('${suggestedFolder(this.patch, this.patch.node.path)}')`,
    );
  }

  private isRival({ patch, fingerprint }: WrittenFiles): boolean {
    if (patch === this.patch) return false;
    if (patch.node.root === this.patch.node.root) return isInApp(patch);
    // Tests declare the same app many times, so a patch of another App is a rival only if it is for another cluster.
    const isSameOutput = resolve(App.of(patch).outdir) === resolve(App.of(this.patch).outdir);
    return clusterOf(patch) !== clusterOf(this.patch) || (!isSameOutput && fingerprint !== this.fingerprint);
  }
}

/**
 * The tests of an app of `init` import its program, and send the manifests into `node_modules`. If they rewrote the
 * files of the project, the next synth would not say that those have changed.
 */
function isSparedByTests(folder: string): boolean {
  const isThrowaway = (path: string): boolean => relative('.', path).split(sep).includes('node_modules');
  const { CDK8S_OUTDIR: outdir } = process.env;
  return Boolean(outdir && isThrowaway(outdir)) && !isThrowaway(folder) && !isTemporary(folder);
}

/** A test may write to a temporary directory on purpose, and the project itself may be in one. */
function isTemporary(folder: string): boolean {
  return isWithin(tmpdir(), folder) && !isWithin('.', folder);
}

/**
 * The directory that messages suggest, which differs between clusters.
 *
 * @param name the subdirectory for a patch whose cluster has no name
 */
export function suggestedFolder(patch: IConstruct, name?: string): string {
  const subfolder = clusterOf(patch) ?? name;
  return subfolder === undefined ? 'dns' : `dns/${String(subfolder).replace(/[^\w.-]+/g, '-')}`;
}
