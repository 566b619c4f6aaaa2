/** A container image that is made of files of this machine. */
export interface Image {
  /** The image reference that manifests use, such as `busybox:1.37.0` or `registry.k8s.io/pause:3.9`. */
  readonly name: string;
  /**
   * A folder with the base file system of the image. Its content must never change.
   *
   * @default - an empty one
   */
  readonly root?: string;
  /** Maps paths in the image to executables on the host. Their shared libraries are copied too. */
  readonly programs: Readonly<Record<string, string>>;
  /**
   * Maps the paths of symbolic links in the image to their targets.
   *
   * @default - none
   */
  readonly links?: Readonly<Record<string, string>>;
  /**
   * Maps paths in the image to the contents of text files.
   *
   * @default - without `root`: `/etc/passwd`, `/etc/group` and `/etc/nsswitch.conf`
   */
  readonly texts?: Readonly<Record<string, string>>;
  /**
   * Maps paths in the image to the host folders that are copied there.
   *
   * @default - none
   */
  readonly folders?: Readonly<Record<string, string>>;
  /**
   * World-writable folders, in addition to `WRITABLE_FOLDERS`.
   *
   * @default - none
   */
  readonly writable?: readonly string[];
  /**
   * Maps paths in the image to the ID of their user and group. The files of `root` then keep their owners too.
   *
   * @default - everything belongs to root
   */
  readonly owners?: Readonly<Record<string, number>>;
  /**
   * Maps programs in the image to their file capabilities, as `setcap` takes them.
   *
   * @default - none
   */
  readonly fileCapabilities?: Readonly<Record<string, string>>;
  /**
   * The command that runs if the container specifies none.
   *
   * @default - none
   */
  readonly entrypoint?: readonly string[];
  /**
   * The user, with or without a group: `65532:65532` or `app`.
   *
   * @default - root
   */
  readonly user?: string;
  /**
   * Environment variables.
   *
   * @default - only `PATH`
   */
  readonly variables?: Readonly<Record<string, string>>;
  /**
   * The signal that stops a container, such as `SIGINT`.
   *
   * @default - `SIGTERM`
   */
  readonly stopSignal?: string;
  /**
   * The directories that the image declares with `VOLUME`.
   *
   * @default - none
   */
  readonly volumes?: readonly string[];
}

/** Folders that are created in every image that has no base file system. */
export const EMPTY_FOLDERS: readonly string[] = [
  '/proc',
  '/sys',
  '/dev',
  '/etc',
  '/root',
  '/run',
  '/var/run',
  '/bin',
  '/usr/bin',
];
export const WRITABLE_FOLDERS: readonly string[] = ['/tmp', '/data'];

export const USUAL_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export const DEFAULT_TEXTS: Readonly<Record<string, string>> = {
  '/etc/passwd': 'root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n',
  '/etc/group': 'root:x:0:\nnobody:x:65534:\n',
  '/etc/nsswitch.conf': 'hosts: files dns\n',
};

/** Adds the default registry and tag as a runtime does: `busybox` becomes `docker.io/library/busybox:latest`. */
export function qualifiedName(name: string): string {
  const [first, ...rest] = name.split('/');
  const hasRegistry = rest.length > 0 && /[.:]|^localhost$/.test(first);
  const full = hasRegistry ? name : `docker.io/${rest.length > 0 ? name : `library/${name}`}`;
  return /:[^/]+$/.test(full) ? full : `${full}:latest`;
}

/** The configuration of a Linux image with one layer. */
export function imageConfig(
  { entrypoint, user, variables = {}, stopSignal, volumes }: Image,
  architecture: string,
  layerDigest: string,
): object {
  return {
    architecture,
    os: 'linux',
    config: {
      Env: Object.entries({ PATH: USUAL_PATH, ...variables }).map(([name, value]) => `${name}=${value}`),
      WorkingDir: '/',
      ...(entrypoint && { Entrypoint: entrypoint }),
      ...(user && { User: user }),
      ...(stopSignal && { StopSignal: stopSignal }),
      ...(volumes && { Volumes: Object.fromEntries(volumes.map((path) => [path, {}])) }),
    },
    rootfs: { type: 'layers', diff_ids: [`sha256:${layerDigest}`] },
    history: [{ created_by: 'files of this machine' }],
  };
}
