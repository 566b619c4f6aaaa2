import { basename } from 'path';
import { Kernel, guestKernel } from './kernel';
import { Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';

export const QEMU = '/usr/bin/qemu-system-x86_64';
/** Addresses of the benchmarking range, in a network that no node has. */
export const [GATEWAY, SERVER] = ['198.18.254.1', '198.18.254.2'];
/** The guest runs one shell command as root on the first port, and serves its files by SFTP on the second. */
export const [SHELL_PORT, SFTP_PORT] = [2023, 2022];
/** The directory of the guest that clients mount as `/`. */
export const EXPORT = '/export';
export const READY = 'the NFS server is ready';

const SFTP = '/usr/lib/openssh/sftp-server';
/**
 * BusyBox's `su` is not used, because only one of Debian's two builds has it. With the other, every SFTP connection
 * would be reset.
 */
const AS_USER = '/usr/bin/setpriv';
const PROGRAMS: ReadonlyMap<string, string> = new Map([
  ['/usr/sbin/exportfs', 'nfs-kernel-server'],
  ['/usr/sbin/rpc.mountd', 'nfs-kernel-server'],
  ['/usr/sbin/rpc.nfsd', 'nfs-kernel-server'],
  [SFTP, 'openssh-sftp-server'],
  [AS_USER, 'util-linux'],
]);
export const GUEST_PACKAGES: ReadonlyMap<string, string> = new Map([
  [QEMU, 'qemu-system-x86'],
  ['depmod', 'kmod'],
  ['cpio', 'cpio'],
  ...PROGRAMS,
]);

export function nfsKernel(): Kernel {
  return guestKernel(['virtio_pci', 'virtio_net', 'nfsd', 'nfsv4']);
}

const init = (uid: number, modules: readonly string[]) => `set -e
export PATH=/bin:/usr/sbin
mount -t proc proc /proc
mount -t devtmpfs devtmpfs /dev
for module in ${modules.join(' ')}; do insmod $module; done
for folder in /run /volumes /var/lib/nfs ${EXPORT}; do mount -t tmpfs -o mode=755 tmpfs $folder; done
mkdir -m 700 ${EXPORT}/lost+found
ip link set lo up
ip address add ${SERVER}/30 dev eth0
ip link set eth0 up
mount -t nfsd nfsd /proc/fs/nfsd
mkdir /var/lib/nfs/v4recovery
touch /var/lib/nfs/etab /var/lib/nfs/rmtab
exportfs -i -o rw,sync,root_squash,fsid=0,no_subtree_check ${SERVER}:${EXPORT}
rpc.mountd -N 2 -N 3
# A new server opens no file during its grace time, which is 90 s by default.
rpc.nfsd -N 3 --grace-time 10 4
nc -ll -p ${SFTP_PORT} -e ${AS_USER} --reuid=${uid} --regid=${uid} --clear-groups ${SFTP} &
nc -ll -p ${SHELL_PORT} -e sh -c 'read -r line; sh -ec "$line" 2>&1 && echo ok' &
until [ "$(netstat -ltn | grep -Ec ':(${SFTP_PORT}|${SHELL_PORT}) ')" = 2 ]; do sleep 0.1; done
echo ${READY}
wait
`;

/**
 * The root file system of a guest that runs the NFS server and the NFS client of Linux.
 *
 * @param uid the user as whom SFTP reads and writes
 */
export function guestFiles(uid: number, kernel: Kernel): Image {
  const { programs, links } = busybox();
  const modules = Object.fromEntries(kernel.modules.map((file) => [`/modules/${basename(file)}`, file]));
  return {
    name: 'nfs-guest',
    programs: { ...programs, ...Object.fromEntries([...PROGRAMS.keys()].map((file) => [file, file])) },
    links,
    folders: modules,
    texts: {
      '/init': init(uid, Object.keys(modules)),
      '/etc/services': 'nfs 2049/tcp\n',
      '/etc/passwd': `root:x:0:0::/:/bin/sh\nclient:x:${uid}:${uid}::/:/bin/sh\n`,
    },
    writable: ['/volumes', '/var/lib/nfs', EXPORT],
  };
}
