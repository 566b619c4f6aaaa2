import { readFileSync, watch, writeFileSync } from 'fs';
import { SERVER, SFTP_PORT, SHELL_PORT } from './guest';
import { Context } from '../../runner/context';

/**
 * Writes the program that replaces `mount.nfs SOURCE TARGET -o OPTIONS`, which a kubelet's `mount -t nfs` calls. A
 * kubelet would retry a failing mount for as long as the scenario waits for pods, so the first failure halts the
 * scenario.
 *
 * @param serverLog returns the last lines of the NFS server's log, for the error message
 */
export function writeRelay(context: Context, file: string, serverLog: () => string): void {
  const failures = `${file}.failures`;
  writeFileSync(failures, '');
  const watcher = watch(failures, () =>
    context.halt(`${readFileSync(failures, 'utf8')}the end of the NFS server's log:\n${serverLog()}`),
  );
  context.atEnd(async () => watcher.close());
  writeFileSync(
    file,
    `#!/bin/sh
source=$1
fail() { echo "the mount of $source has failed $1" | tee -a '${failures}' >&2; exit 32; }
place=/volumes/$(cat /proc/sys/kernel/random/uuid)
answer=$(echo "mkdir $place; mount -t nfs4 -o $4,addr=${SERVER} $source $place" | busybox nc ${SERVER} ${SHELL_PORT} 2>&1)
[ "$answer" = ok ] || fail "in the guest: $answer"
answer=$(sshfs -o directport=${SFTP_PORT},allow_other,sshfs_sync,dir_cache=no "${SERVER}:$place" "$2" 2>&1) || fail "in sshfs: $answer"
`,
    { mode: 0o755 },
  );
}
