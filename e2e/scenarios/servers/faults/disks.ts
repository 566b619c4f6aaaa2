import { spawnSync } from 'child_process';
import { appendFileSync, readdirSync, rmSync, statSync, statfsSync } from 'fs';
import { join } from 'path';
import { runTool } from '../../../harness/build/cached-folder';
import { containerdPid } from '../../../harness/cluster/node/lost-node';
import type { PrivateFolder } from '../../../harness/process/private-folder';
import type { Context } from '../../runner/context';
import { nodeFolder } from '../../runner/our-cluster';

const ROOMY = '1g';
const PAGE_BYTES = 4096;

/** A server whose volumes a test changes. */
export interface DiskOwner {
  readonly context: Context;
  /** Where copies of the volumes are kept. */
  readonly folder: PrivateFolder;
  claimOf(ordinal: number): string;
}

interface NodeVolume {
  /** The path on the node. */
  readonly path: string;
  /** The ID of a process in the node's mount namespace. */
  readonly nodePid: string;
  /** The path through which the test process reaches the volume. */
  readonly folder: string;
}

export async function volumeOf(context: Context, claim: string): Promise<NodeVolume> {
  const { volumeName } = (await context.client.get(context.path(`persistentvolumeclaims/${claim}`))).spec;
  const { spec } = await context.client.get(`/api/v1/persistentvolumes/${volumeName}`);
  const [node] = spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values;
  const nodePid = context.onHost(() => containerdPid(nodeFolder(node)));
  return { path: spec.local.path, nodePid, folder: join('/proc', nodePid, 'root', spec.local.path) };
}

function volumeOfMember(owner: DiskOwner, ordinal: number): Promise<NodeVolume> {
  return volumeOf(owner.context, owner.claimOf(ordinal));
}

/** A copy of a member's volume, as a snapshot of the storage system would be. */
export class DiskCopy {
  /** The member must be stopped or frozen, or the copied files would be inconsistent. */
  public static of(owner: DiskOwner, ordinal: number): Promise<DiskCopy> {
    return owner.context.onHost(() => DiskCopy.take(owner, ordinal));
  }

  private static async take(owner: DiskOwner, ordinal: number): Promise<DiskCopy> {
    const copy = new DiskCopy(owner, ordinal, owner.folder.file(`disk-${ordinal}`));
    rmSync(copy.path, { recursive: true, force: true });
    runTool('cp', '--archive', (await volumeOfMember(owner, ordinal)).folder, copy.path);
    return copy;
  }

  private constructor(
    private readonly owner: DiskOwner,
    public readonly ordinal: number,
    private readonly path: string,
  ) {}

  /** Replaces the content of the volume, whose member must be stopped. */
  public async putBack(): Promise<void> {
    this.putInto((await volumeOfMember(this.owner, this.ordinal)).folder);
  }

  /** Replaces the content of any volume that no pod uses. */
  public putInto(folder: string): void {
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
    runTool('cp', '--archive', `${this.path}/.`, folder);
  }

  /** A line for each file that has other content in the folder, or that only one side has. */
  public differencesTo(folder: string): string[] {
    const { stdout, stderr } = spawnSync('diff', ['--recursive', '--brief', this.path, folder], { encoding: 'utf8' });
    return `${stdout}${stderr}`.split('\n').filter(Boolean);
  }
}

/** A volume on a tmpfs that a test can fill. Only its node sees the mount, which is removed with the volume. */
export class SmallDisk {
  /** The member must be stopped. */
  public static async of(owner: DiskOwner, ordinal: number): Promise<SmallDisk> {
    const copy = await DiskCopy.of(owner, ordinal);
    const volume = await volumeOfMember(owner, ordinal);
    const disk = owner.context.onHost(() => new SmallDisk(volume));
    disk.mount('--types', 'tmpfs', '--options', `size=${ROOMY}`, 'disk');
    await copy.putBack();
    return disk;
  }

  /** The size at which the disk first became full. */
  private firstFullBytes?: number;

  private constructor(private readonly volume: NodeVolume) {}

  /** Shrinks the file system to its used space plus `spareBytes`. Fails if the server writes more in the meantime. */
  public fill(spareBytes = 0): void {
    const bytes = this.usedBytes() + spareBytes;
    this.mount('--options', `remount,size=${bytes}`);
    this.firstFullBytes ??= bytes;
  }

  /** Leaves a stopped server slightly less room than it had when the disk became full. */
  public leaveTooLittle(): void {
    this.fill(Math.max(0, this.firstFullBytes! - 2 * PAGE_BYTES - this.usedBytes()));
  }

  /** Enlarges the file system, as the expansion of a PVC would. */
  public grow(size = ROOMY): void {
    this.mount('--options', `remount,size=${size}`);
  }

  private usedBytes(): number {
    const { blocks, bfree, bsize } = statfsSync(this.volume.folder);
    return (blocks - bfree) * bsize;
  }

  private mount(...args: string[]): void {
    const { nodePid, path } = this.volume;
    runTool('nsenter', '--target', nodePid, '--mount', '--pid', 'mount', ...args, path);
  }
}

/**
 * A server deletes its temporary files when it stops, and creates them again when it starts. On these two disks, the
 * start fails at its first write, and then at one of its last.
 */
export const SHRINKS_BEFORE_START: readonly ((disk: SmallDisk) => void)[] = [
  (disk) => disk.fill(),
  (disk) => disk.leaveTooLittle(),
];

/** The most recently modified file below a folder whose path matches the pattern. */
export function newestFile(folder: string, paths: RegExp): string {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => paths.test(path))
    .map((path) => join(folder, path));
  if (files.length === 0) throw new Error(`${folder} has no file that matches ${paths}`);
  return files.sort((first, second) => statSync(second).mtimeMs - statSync(first).mtimeMs)[0];
}

/** After a power cut, a file can have its new length without the data. */
export function appendZeros(file: string): void {
  appendFileSync(file, Buffer.alloc(4096));
}
