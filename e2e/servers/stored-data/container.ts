import { randomUUID } from 'crypto';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { cachedFolder, runTool } from '../../harness/build/cached-folder';
import { imageArchive } from '../../harness/images/archive';
import { Image, USUAL_PATH } from '../../harness/images/image';
import type { Variables } from '../../harness/pod/rendered';
import { Outcome, execute } from '../../harness/process/execute';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { within } from '../../harness/process/wait';

/** Its arguments are the bundle, the image's files, and the command line of crun. A pipe lets every user open /dev/stderr. */
const RUN = `cd "$1"; mkdir upper work root
mount -t overlay overlay -o "lowerdir=$2,upperdir=upper,workdir=work" root; shift 2
"$@" 2>&1 | cat; [ "\${PIPESTATUS[0]}" != 0 ] || touch succeeded`;

export interface Mount {
  readonly source: string;
  readonly destination: string;
  readonly readOnly?: boolean;
}

export interface ContainerOptions {
  /** The name of its log. */
  readonly name: string;
  readonly hostname: string;
  readonly image: Image;
  readonly command: readonly string[];
  readonly variables: Variables;
  readonly user: { readonly uid: number; readonly gid: number; readonly additionalGids: readonly number[] };
  readonly mounts: readonly Mount[];
  readonly networkNamespace: string;
}

/** Finding the archive of an image runs ldd on each of its programs. */
const archives = new WeakMap<Image, string>();

/** The files of an image, which are unpacked once. */
export function rootOf(image: Image): string {
  if (!archives.has(image)) archives.set(image, imageArchive(image));
  const archive = archives.get(image)!;
  return cachedFolder('image-roots/root', archive, (folder) => {
    mkdirSync(folder, { recursive: true });
    runTool('bash', '-o', 'pipefail', '-c', 'tar -xOf "$0" ./layer.tar | tar -xpC "$1"', archive, folder);
  });
}

/** A container under crun, the runtime of the test cluster. It has no capabilities. */
export class Container {
  private readonly id = randomUUID();
  private readonly bundle: string;
  private readonly crun: readonly string[];
  private readonly process: RunningProcess;
  /** The logs of earlier containers with the same name are in the same file. */
  private readonly logStart: number;

  public constructor(
    run: Run,
    root: string,
    private readonly options: ContainerOptions,
  ) {
    this.bundle = run.folder.file('containers', this.id);
    this.crun = ['crun', `--root=${run.folder.file('crun')}`, '--cgroup-manager=disabled'];
    mkdirSync(this.bundle, { recursive: true });
    writeFileSync(join(this.bundle, 'config.json'), JSON.stringify(this.configuration()));
    const args = [
      '--mount',
      'bash',
      '-ec',
      RUN,
      'bash',
      this.bundle,
      root,
      ...this.crun,
      'run',
      '--no-new-keyring',
      this.id,
    ];
    this.process = run.processes.start(options.name, 'unshare', args, { graceSeconds: 0 });
    this.logStart = this.process.log.length;
  }

  public get log(): string {
    return this.process.log.slice(this.logStart);
  }

  /** Waits for its end, and says whether its command has succeeded. */
  public async succeeds(): Promise<boolean> {
    await this.process.ended;
    return existsSync(join(this.bundle, 'succeeded'));
  }

  /** Runs a command as `kubectl exec` does. */
  public async exec(command: readonly string[]): Promise<Outcome> {
    const file = join(this.bundle, `${randomUUID()}.json`);
    writeFileSync(file, JSON.stringify(this.processOf(command)));
    return execute([...this.crun, 'exec', `--process=${file}`, this.id], process.env).finally(() => rmSync(file));
  }

  public async stop(graceSeconds: number): Promise<void> {
    const signal = (name: string) => execute([...this.crun, 'kill', this.id, name], process.env);
    await signal(this.options.image.stopSignal ?? 'SIGTERM');
    await within(graceSeconds, 'the end of the container', this.process.ended).catch(() => signal('SIGKILL'));
    await this.process.ended;
  }

  private processOf(args: readonly string[]): object {
    const { image, variables, user } = this.options;
    const env = Object.entries({ PATH: USUAL_PATH, HOSTNAME: this.options.hostname, ...image.variables, ...variables });
    return { args, env: env.map(([name, value]) => `${name}=${value}`), cwd: '/', user, noNewPrivileges: true };
  }

  private configuration(): object {
    const { command, hostname, mounts, networkNamespace } = this.options;
    const ofKernel = [
      { destination: '/proc', type: 'proc', source: 'proc' },
      { destination: '/sys', type: 'sysfs', source: 'sysfs', options: ['ro'] },
      { destination: '/dev', type: 'tmpfs', source: 'tmpfs', options: ['mode=755'] },
      { destination: '/dev/shm', type: 'tmpfs', source: 'shm', options: ['mode=1777'] },
    ];
    const bound = mounts
      .toSorted((one, other) => one.destination.length - other.destination.length)
      .map(({ source, destination, readOnly }) => ({
        source,
        destination,
        type: 'bind',
        options: ['rbind', readOnly ? 'ro' : 'rw'],
      }));
    const namespaces = [
      ...['pid', 'mount', 'uts', 'ipc'].map((type) => ({ type })),
      { type: 'network', path: networkNamespace },
    ];
    return {
      ociVersion: '1.0.0',
      root: { path: 'root' },
      hostname,
      process: this.processOf(command),
      mounts: [...ofKernel, ...bound],
      linux: { namespaces },
    };
  }
}
