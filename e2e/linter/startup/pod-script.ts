import { chmodSync, chownSync, cpSync, existsSync, mkdirSync, statSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { Sketch } from './cases';
import { Image } from './images';
import { shellWord } from '../../../src/model/identity/shell-word';
import { applyFsGroup } from '../../harness/pod/new-disk';

/** What a pod gets from outside its manifest. */
export interface Surroundings {
  readonly image: Image;
  /** The folder of its PVC. A pod without one gets an emptyDir at /data. */
  readonly disk?: string;
  /** An empty folder for its volumes. */
  readonly folder: string;
  /** The folder with the files of the Secret. */
  readonly keys: string;
  /** The `cgroup.procs` that limits its memory. */
  readonly cgroup?: string;
}

export const SERVER_USER = 999;
export const POD_PATH = 'PATH=/opt/server:/opt/server/bin:/usr/bin:/usr/sbin';
/** The directories that the published images provide for their servers on the root file system. */
const DIRECTORIES = [
  'etc/rabbitmq',
  'run/postgresql',
  'run/mysqld',
  'var/lib/rabbitmq',
  'var/log/mysql',
  'var/log/rabbitmq',
];

/**
 * A script that runs the containers of a sketch as a kubelet would, in new mount and process namespaces. Their root is an overlay of this
 * machine's, so nothing that they write stays.
 */
export function podScript(sketch: Sketch, { image, disk, folder, keys, cgroup }: Surroundings): string {
  const { command, args = [], env = {}, init, pod, secret } = sketch;
  const { runAsUser, fsGroup } = pod?.securityContext ?? {};
  const server = image.install();

  const emptyDir = (path: string, i: number) => {
    const source = join(folder, `empty-${i}`);
    for (const each of disk ? [source] : [source, join(source, 'db')]) {
      mkdirSync(each);
      chmodSync(each, 0o777);
    }
    return bind(source, path, 'directory', 'rw');
  };
  const configFile = ([path, text]: [string, string], i: number) => {
    writeFileSync(join(folder, `file-${i}`), `${text}\n`);
    return bind(join(folder, `file-${i}`), path, 'file', 'ro');
  };
  const run = (user: number, words: readonly string[]) =>
    [
      'chroot',
      `--userspec=${user}:${user}`,
      `--groups=${fsGroup ?? user}`,
      '.',
      'env',
      '-i',
      '--chdir=/data',
      'LANG=C.UTF-8',
      POD_PATH,
      ...Object.entries(env).map(([name, value]) => `${name}=${value}`),
      ...words,
    ]
      .map(shellWord)
      .join(' ');

  return [
    `cd ${shellWord(folder)}; mkdir layers root; mount -t tmpfs layers layers; mkdir layers/upper layers/work`,
    // An image has an empty /tmp. This device is how overlayfs marks a deleted path, so it hides the files of this machine.
    'mknod layers/upper/tmp c 0 0',
    'mount -t overlay root -o lowerdir=/,upperdir=layers/upper,workdir=layers/work root; cd root; mkdir -m 1777 tmp',
    'mount --rbind /dev dev; mount -t tmpfs shm dev/shm; mount -t proc proc proc; mount -t sysfs -o ro sys sys',
    `echo server:x:${SERVER_USER}:${SERVER_USER}::/data:/bin/sh >> etc/passwd; echo "127.0.0.1 localhost $(hostname)" > etc/hosts`,
    `rm -rf etc/mysql ${DIRECTORIES.join(' ')}; mkdir -p -m 777 ${DIRECTORIES.join(' ')}`,
    server && bind(server, '/opt/server', 'directory', 'ro'),
    ...(disk ? storage(sketch, image, disk) : []),
    ...[...new Set([...(disk ? [] : ['/data']), ...(sketch.emptyDirs ?? [])])].map(emptyDir),
    ...Object.entries(sketch.files ?? {}).map(configFile),
    secret &&
      bind(
        join(secretVolume(keys, folder, secret.defaultMode, fsGroup), secret.subPath ?? ''),
        secret.mountPath,
        secret.subPath ? 'file' : 'directory',
        'ro',
      ),
    sketch.readOnlyRoot && 'mount -o remount,bind,ro "$PWD"',
    init && run(sketch.initUser ?? runAsUser ?? 0, ['sh', '-c', init]),
    cgroup && `echo 0 > ${shellWord(cgroup)}`,
    run(runAsUser ?? (command || image.root ? 0 : SERVER_USER), [
      ...(command ?? ['sh', '-ec', image.entryPoint, 'entry-point']),
      ...args,
    ]),
  ]
    .filter(Boolean)
    .join('\n');
}

/** The commands that create the directories of the image, and mount the PVC and the VOLUME. */
function storage(sketch: Sketch, { directories = [], volume }: Image, disk: string): string[] {
  const { claim } = sketch;
  const own = ['/data', ...directories].map((path) => `.${path}`).join(' ');
  const ofImage = `mkdir -p .${volume}; mount -t tmpfs -o uid=${SERVER_USER},mode=755 volume .${volume}`;
  const mounts = [
    ...(volume ? [{ at: volume, command: ofImage }] : []),
    ...(claim ? [{ at: claim, command: bind(preparedClaim(sketch, disk), claim, 'directory', 'rw') }] : []),
  ];
  const outerFirst = mounts.sort((first, second) => first.at.length - second.at.length);
  return [`rm -rf ${own}; install -d -o ${SERVER_USER} ${own}`, ...outerFirst.map(({ command }) => command)];
}

/** Like the kubelet, this applies `fsGroup`, and then creates a missing `subPath` with the mode of the volume's root. */
function preparedClaim({ pod, subPath = '' }: Sketch, disk: string): string {
  const { fsGroup, fsGroupChangePolicy } = pod?.securityContext ?? {};
  const { gid, mode } = statSync(disk);
  // eslint-disable-next-line no-bitwise
  const isSkipped = fsGroupChangePolicy === 'OnRootMismatch' && gid === fsGroup && (mode & 0o2770) === 0o2770;
  if (fsGroup !== undefined && !isSkipped) applyFsGroup(disk, fsGroup);
  const source = join(disk, subPath);
  if (!existsSync(source)) {
    mkdirSync(source);
    chmodSync(source, statSync(disk).mode);
  }
  return source;
}

function bind(source: string, path: string, kind: 'file' | 'directory', access: 'ro' | 'rw'): string {
  // The link /var/run would lead out of the new root.
  const target = `.${path.replace(/^\/var\/run/, '/run')}`;
  const create = kind === 'file' ? `mkdir -p ${shellWord(dirname(target))}; touch` : 'mkdir -p';
  return `${create} ${shellWord(target)}; mount --bind -o ${access} ${shellWord(source)} ${shellWord(target)}`;
}

function secretVolume(keys: string, folder: string, mode = 0o644, fsGroup?: number): string {
  const volume = join(folder, 'secret');
  cpSync(keys, volume, { recursive: true });
  for (const file of ['tls.crt', 'tls.key', 'key']) {
    chownSync(join(volume, file), 0, fsGroup ?? 0);
    // eslint-disable-next-line no-bitwise
    chmodSync(join(volume, file), fsGroup === undefined ? mode : mode | 0o440);
  }
  return volume;
}
