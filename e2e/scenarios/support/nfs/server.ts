import { connect } from 'net';
import { text } from 'stream/consumers';
import { GATEWAY, GUEST_PACKAGES, QEMU, READY, SERVER, SHELL_PORT, guestFiles, nfsKernel } from './guest';
import { writeRelay } from './relay';
import { runTool } from '../../../harness/build/cached-folder';
import { containerdPid } from '../../../harness/cluster/node/lost-node';
import { fillRootFolder } from '../../../harness/images/root-folder';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Processes } from '../../../harness/process/processes';
import { Context } from '../../runner/context';
import { nodeFolder, ourCluster } from '../../runner/our-cluster';
import { nodeNames } from '../nodes';

// The kernel of a test machine may have no NFS, so server and client both run in a QEMU guest:
// pod -> sshfs on the node -> NFS client of the guest -> NFS server of the guest.
// Reads, writes, renames and fsync go all the way. File locks end at the node.

const MOUNT_NFS = '/sbin/mount.nfs';
const TAP = 'nfs0';
export const NFS_PACKAGES: ReadonlyMap<string, string> = new Map([
  ...GUEST_PACKAGES,
  [MOUNT_NFS, 'nfs-common'],
  ['/usr/bin/sshfs', 'sshfs'],
]);

/**
 * Starts an NFS server, and lets the nodes of the scenario mount its volumes, until the scenario ends.
 *
 * @param uid the user of the pods: the server sees every request as theirs
 */
export async function startNfs(context: Context, uid: number): Promise<void> {
  // The guest asks for no password, so it must be in the cluster's network namespace, which nobody else reaches.
  if (!ourCluster()) throw new Error('the NFS server runs only in our own cluster');
  const folder = new PrivateFolder();
  const processes = new Processes(folder.path);
  runTool('ip', 'tuntap', 'add', TAP, 'mode', 'tap');
  context.atEnd(async () => {
    await processes.stop();
    runTool('ip', 'link', 'delete', TAP);
    folder.remove();
  });
  runTool('ip', 'address', 'add', `${GATEWAY}/30`, 'dev', TAP);
  runTool('ip', 'link', 'set', TAP, 'up');

  const guest = processes.start('nfs', QEMU, guestArguments(folder, uid), { onStdout: () => undefined });
  await context.started('the NFS server', 180, () => {
    guest.check();
    return guest.log.includes(READY);
  });

  writeRelay(context, folder.file('relay'), () => guest.lastLines);
  for (const node of await nodeNames(context)) {
    const onNode = (...command: string[]) =>
      runTool('nsenter', `--target=${containerdPid(nodeFolder(node))}`, '--mount', '--pid', ...command);
    onNode('mount', '--bind', folder.file('relay'), MOUNT_NFS);
    context.atEnd(async () => onNode('umount', '--lazy', MOUNT_NFS));
  }
}

/** Packs the guest's files, and returns the arguments with which QEMU boots them, without hardware virtualization. */
function guestArguments(folder: PrivateFolder, uid: number): string[] {
  const kernel = nfsKernel();
  const [root, initrd] = [folder.file('root'), folder.file('initrd')];
  fillRootFolder(root, guestFiles(uid, kernel));
  runTool('sh', '-c', 'cd "$1" && find . | cpio --create --format=newc --quiet > "$2"', 'sh', root, initrd);
  return [
    ['-nodefaults', '-no-reboot'],
    ['-accel', 'tcg'],
    ['-m', '384M'],
    ['-display', 'none'],
    ['-serial', 'stdio'],
    ['-nic', `tap,ifname=${TAP},script=no,downscript=no,model=virtio-net-pci`],
    ['-kernel', kernel.image],
    ['-initrd', initrd],
    ['-append', 'console=ttyS0 quiet panic=-1 rdinit=/bin/sh -- /init'],
  ].flat();
}

/** Runs one line of shell on the server, and returns what it printed. */
export async function onServer(line: string): Promise<string> {
  const socket = connect({ host: SERVER, port: SHELL_PORT, signal: AbortSignal.timeout(60_000) });
  socket.write(`${line}\n`);
  const output = await text(socket);
  if (!output.endsWith('ok\n')) throw new Error(`on the NFS server, ${line} failed: ${output}`);
  return output.slice(0, -'ok\n'.length);
}
