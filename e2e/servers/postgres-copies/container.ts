import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { DEBIAN_MAJOR, DEBIAN_VARIABLES, postgresRootWithExtensions } from '../../harness/images/postgres/debian';
import { Outcome, execute } from '../../harness/process/execute';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { MAJOR_VERSIONS } from '../../scenarios/postgres/images';

export type Major = keyof typeof MAJOR_VERSIONS;
export type Variables = Readonly<Record<string, string>>;

/**
 * A script that enters the container. Its arguments are the root folder, pairs of a host folder and its mount point,
 * `--`, and the command. The mounts disappear when the command exits.
 */
const ENTER = `root=$1; shift
while [ "$1" != -- ]; do mount --bind -o ro "$1" "$root$2"; shift 2; done; shift
mount --rbind /dev "$root/dev"; mount -t tmpfs shm "$root/dev/shm"; mount -t proc proc "$root/proc"
exec chroot --userspec=999:999 "$root" "$@"`;

/** The file system of the Debian image with pgvector and PostGIS, in which programs run as the user 999. It uses this machine's loopback. */
export class Container {
  private readonly root: string;
  /** The host folder for each mount point. */
  private readonly mounts: Record<string, string>;
  private readonly variables: Record<string, string>;

  /** @param major Debian has only one version, so the others are conda-forge's builds */
  public constructor(
    private readonly run: Run,
    private readonly name: string,
    major: Major,
    port: number,
  ) {
    const image = postgresRootWithExtensions();
    this.root = run.folder.file(name);
    this.mounts = { '/usr': join(image, 'usr'), '/etc': join(image, 'etc') };
    this.variables = { ...DEBIAN_VARIABLES, PG_MAJOR: `${major}`, PGPORT: `${port}`, PGHOST: '/var/run/postgresql' };
    if (major !== DEBIAN_MAJOR) this.addCondaBuild(MAJOR_VERSIONS[major]);
    for (const place of [...Object.keys(this.mounts), '/dev', '/proc', '/scripts', '/databases']) {
      mkdirSync(this.file(place), { recursive: true });
    }
    for (const folder of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${folder}`, this.file(folder));
    for (const folder of ['/tmp', '/var/run/postgresql', '/var/lib/postgresql', '/var/lib/postgresql/data']) {
      mkdirSync(this.file(folder), { recursive: true });
      chmodSync(this.file(folder), 0o777);
    }
  }

  /** The path on this machine of a file in the container. */
  public file(place: string): string {
    return join(this.root, place);
  }

  public write(place: string, text: string): void {
    writeFileSync(this.file(place), text, { mode: 0o755 });
  }

  public exec(command: readonly string[], variables: Variables = {}, input = ''): Promise<Outcome> {
    return execute(this.entered(command), { ...this.variables, ...variables }, input);
  }

  public start(command: readonly string[], variables: Variables = {}, name = this.name): RunningProcess {
    const [program, ...args] = this.entered(command);
    const env = { ...this.variables, ...variables };
    return this.run.processes.start(name, program, args, { env, graceSeconds: 0 });
  }

  private entered(command: readonly string[]): string[] {
    const mounts = Object.entries(this.mounts).flatMap(([place, folder]) => [folder, place]);
    return ['unshare', '--mount', 'sh', '-ec', ENTER, 'sh', this.root, ...mounts, '--', ...command];
  }

  /**
   * Adds a conda-forge build of Postgres. It keeps its path from this machine, because its programs look for their
   * files there.
   */
  private addCondaBuild(version: string): void {
    const installed = condaPackages(`postgresql=${version}`);
    const place = dirname(runTool(join(installed, 'bin', 'pg_config'), '--sharedir').trim());
    this.mounts[place] = installed;
    this.variables.PATH = `${place}/bin:${this.variables.PATH}`;
  }
}
