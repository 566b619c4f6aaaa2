import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { CLAIM_FOLDERS, applyFsGroup, newDisk } from './new-disk';
import type { Variables } from './rendered';
import { Outcome, execute } from '../process/execute';
import type { RunningProcess } from '../process/processes';
import type { Run } from '../process/run';

const USER = 999;

/**
 * A script that enters the container. Its arguments are the root folder, pairs of a host folder and its mount point,
 * `--`, and the command. The mounts disappear when the command exits.
 */
const ENTER = `root=$1; shift
while [ "$1" != -- ]; do mount --bind -o ro "$1" "$root$2"; shift 2; done; shift
mount --rbind /dev "$root/dev"; mount -t tmpfs shm "$root/dev/shm"; mount -t proc proc "$root/proc"
exec chroot --userspec=${USER}:${USER} "$root" "$@"`;

export interface RootImage {
  /** A result of `debianRoot()`. */
  readonly root: string;
  /** Further folders of this machine, or files in /etc, by their mount points. */
  readonly mounts?: Readonly<Record<string, string>>;
  readonly variables: Variables;
  /** The folders that the container may write to, besides /tmp. */
  readonly writable: readonly string[];
}

/** The file system of an image, in which programs run as the user 999. It uses the network of this process, and needs root. */
export class RootContainer {
  private readonly root: string;
  /** The host folder for each mount point. */
  private readonly mounts: Readonly<Record<string, string>>;
  private readonly variables: Variables;

  public constructor(
    private readonly run: Run,
    private readonly name: string,
    image: RootImage,
  ) {
    this.root = run.folder.file(name);
    this.mounts = { '/usr': join(image.root, 'usr'), '/etc': join(image.root, 'etc'), ...image.mounts };
    this.variables = image.variables;
    for (const place of [...Object.keys(this.mounts), '/dev', '/proc', '/scripts', '/databases', '/run', '/var']) {
      mkdirSync(this.file(place), { recursive: true });
    }
    for (const folder of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${folder}`, this.file(folder));
    symlinkSync('../run', this.file('/var/run'));
    for (const folder of ['/tmp', ...image.writable]) this.addVolume(folder);
  }

  /** Creates a folder that the container may write to. Where the server classes mount a PVC, it is like a new disk. */
  public addVolume(place: string): void {
    const folder = this.file(place);
    mkdirSync(folder, { recursive: true });
    chmodSync(folder, 0o777);
    if (CLAIM_FOLDERS.includes(place)) applyFsGroup(newDisk(folder), USER);
  }

  /** The path on this machine of a file in the container. */
  public file(place: string): string {
    return join(this.root, place);
  }

  public write(place: string, text: string): void {
    writeFileSync(this.file(place), text, { mode: 0o755 });
  }

  public exec(command: readonly string[], variables: Variables = {}, input = '', seconds?: number): Promise<Outcome> {
    return execute(this.entered(command), { ...this.variables, ...variables }, input, seconds);
  }

  /** @param dialogue whether the caller writes to the standard input of the program */
  public start(
    command: readonly string[],
    variables: Variables = {},
    name = this.name,
    dialogue = false,
  ): RunningProcess {
    const [program, ...args] = this.entered(command);
    const env = { ...this.variables, ...variables };
    return this.run.processes.start(name, program, args, { env, graceSeconds: 0, dialogue });
  }

  private entered(command: readonly string[]): string[] {
    const mounts = Object.entries(this.mounts).flatMap(([place, folder]) => [folder, place]);
    return ['unshare', '--mount', 'sh', '-ec', ENTER, 'sh', this.root, ...mounts, '--', ...command];
  }
}
