import { mkdirSync, readdirSync } from 'fs';
import { join } from 'path';
import { runTool } from '../build/cached-folder';

export const LOST_AND_FOUND = 'lost+found';

/** The paths at which the pods of the server classes mount a PVC. */
export const CLAIM_FOLDERS: readonly string[] = [
  '/backup',
  '/data',
  '/receipt',
  '/source',
  '/var/lib/etcd',
  '/var/lib/mysql',
  '/var/lib/postgresql/data',
];

/**
 * Makes a folder look like a new ext4 file system, which most cloud disks have. Some servers refuse a directory with
 * `lost+found`, so an empty folder would hide their failure. The owner is the user of this process, which is root in
 * every test that runs a server as another user.
 */
export function newDisk(folder: string): string {
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  mkdirSync(join(folder, LOST_AND_FOUND), { recursive: true, mode: 0o700 });
  return folder;
}

/** Opens the files of a volume to a group, as the kubelet does for a pod with `fsGroup`. */
export function applyFsGroup(folder: string, group: number): void {
  runTool('chgrp', '-R', String(group), folder);
  runTool('chmod', '-R', 'ug+rwX', folder);
  runTool('find', folder, '-type', 'd', '-exec', 'chmod', 'g+s', '{}', '+');
}

/** The names of the files and directories that pods have created at the top of a volume. */
export function writtenFiles(folder: string): string[] {
  return readdirSync(folder).filter((name) => name !== LOST_AND_FOUND);
}
