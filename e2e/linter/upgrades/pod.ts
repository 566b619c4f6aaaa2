import { execFile } from 'child_process';
import { chmodSync } from 'fs';
import type { Server, Spec } from './server';
import { newDisk } from '../../harness/pod/new-disk';
import type { Processes, RunningProcess } from '../../harness/process/processes';

/**
 * A script that sets up a container as a kubelet would, in its own mount namespace. Anything that is not on the PVC is
 * lost when the process exits.
 */
const START = `set -e
mount -t tmpfs -o mode=1777 none /srv
mkdir -p -m 777 /srv/program /srv/data "$MOUNT_PATH" "$CLAIM"
mount --bind "$PROGRAM" /srv/program
mount --bind "$CLAIM" "$MOUNT_PATH"
if [ -n "$FS_GROUP" ]; then chgrp -R "$FS_GROUP" "$MOUNT_PATH"; chmod -R g+rwX "$MOUNT_PATH"; fi
sh -ec "$SET_UP"
sh -c "$INIT"
cd "$WORKING_DIR"
PATH=/srv/program/bin:/srv/program:$PATH
exec setpriv --reuid "$RUN_AS" --regid "$RUN_AS" --groups "\${FS_GROUP:-$RUN_AS}" sh -ec "$ENTRY_POINT" entry-point "$@"`;

/** A member of a StatefulSet, run as a plain process on a loopback address. */
export class Pod {
  private static started = 0;
  public readonly process: RunningProcess;
  private readonly env: Record<string, string>;

  /** @param claims the folder that has a subfolder for the PVC of each ordinal */
  public constructor(processes: Processes, server: Server, spec: Spec, claims: string, ordinal: number) {
    this.env = {
      ...spec.env,
      PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      HOST: `127.0.0.1${ordinal}`,
      PROGRAM: server.install(spec.version),
      SET_UP: server.setUp ?? '',
      ENTRY_POINT: server.entryPoint,
      CLAIM: `${claims}/${ordinal}/${spec.subPath ?? ''}`,
      MOUNT_PATH: spec.mountPath ?? '/srv/data',
      WORKING_DIR: spec.workingDir ?? '/srv',
      RUN_AS: String(spec.user ?? 1),
      FS_GROUP: String(spec.fsGroup ?? ''),
      INIT: spec.init ?? '',
    };
    chmodSync(newDisk(`${claims}/${ordinal}`), 0o777);
    const args = spec.args.map((arg) => arg.split('$(INDEX)').join(String(ordinal)));
    this.process = processes.start(
      `pod-${Pod.started++}`,
      'unshare',
      ['--mount', 'sh', '-c', START, 'start', ...args],
      { env: this.env, graceSeconds: 120 },
    );
  }

  /** Runs a client with the pod's variables. */
  public client(script: string): Promise<{ readonly ok: boolean; readonly output: string }> {
    const env = { ...this.env, PATH: `${this.env.PROGRAM}/bin:${this.env.PATH}` };
    return new Promise((resolve) => {
      execFile('sh', ['-ec', script], { env, timeout: 60_000 }, (error, stdout, stderr) =>
        resolve({ ok: !error, output: stdout + stderr }),
      );
    });
  }
}
