import { spawnSync } from 'child_process';
import { readFileSync, readlinkSync } from 'fs';
import { join } from 'path';
import { allPids, fileOfProcess, sendSignal } from './pids';
import { waitFor } from '../../process/wait';

/** A process, as read from /proc. */
export interface Seen {
  readonly pid: number;
  readonly parent: number;
  /** The ID of the process's mount namespace. */
  readonly mounts: string;
}

/** The PIDs in a mount namespace and their descendants, which include containers with their own mount namespaces. */
export function familyOf(mounts: string, all: readonly Seen[]): number[] {
  const family = new Set(all.filter((each) => each.mounts === mounts).map(({ pid }) => pid));
  for (let before = -1; before !== family.size;) {
    before = family.size;
    for (const { pid, parent } of all) if (family.has(parent)) family.add(pid);
  }
  return [...family];
}

/** Reads a process from /proc. Returns an empty list if the process has exited in the meantime. */
function seen(pid: string): Seen[] {
  try {
    const [, parent] = readFileSync(join('/proc', pid, 'stat'), 'utf8')
      .split(') ')[1]
      .split(' ');
    return [{ pid: Number(pid), parent: Number(parent), mounts: readlinkSync(join('/proc', pid, 'ns', 'mnt')) }];
  } catch {
    return [];
  }
}

/**
 * Simulates an unreachable node: its kubelet, containerd and containers are frozen, and no packet reaches its pods. The
 * rest of the cluster cannot distinguish this from a power failure, a network failure or a hang.
 */
export class LostNode {
  private readonly bridge: string;
  private readonly mounts: string;

  /** @param folder the node's folder; the caller must run in the cluster's network namespace */
  public constructor(folder: string) {
    const {
      plugins: [{ bridge }],
    } = JSON.parse(readFileSync(join(folder, 'cni', '10-pods.conflist'), 'utf8'));
    this.bridge = bridge;
    this.mounts = readlinkSync(join('/proc', containerdPid(folder), 'ns', 'mnt'));
  }

  /** Freezes the node's processes and disconnects its pods. */
  public async lose(): Promise<void> {
    const still = new Set<number>();
    // Repeat until no new process appears, since a process can fork before it is stopped.
    await waitFor(
      'every process of the node to stand still',
      10,
      () => {
        const moving = this.processes().filter((pid) => !still.has(pid));
        for (const pid of moving) if (sendSignal(pid, 'SIGSTOP')) still.add(pid);
        return moving.length === 0;
      },
      20,
    );
    this.link('down');
  }

  /** Reconnects the node's pods and resumes its processes. */
  public bringBack(): void {
    this.link('up');
    for (const pid of this.processes()) sendSignal(pid, 'SIGCONT');
  }

  private processes(): number[] {
    return familyOf(this.mounts, allPids().flatMap(seen));
  }

  private link(state: 'up' | 'down'): void {
    const { status, stderr, error } = spawnSync('ip', ['link', 'set', this.bridge, state], { encoding: 'utf8' });
    if (error || status !== 0) {
      throw new Error(`ip link set ${this.bridge} ${state}: ${error?.message ?? stderr.trim()}`);
    }
  }
}

/** The PID of containerd on the node that keeps its files in this folder. */
export function containerdPid(folder: string): string {
  const config = join(folder, 'containerd.toml');
  const pid = allPids().find((each) => fileOfProcess(each, 'cmdline').endsWith(`--config\0${config}\0`));
  if (pid === undefined) throw new Error(`there is no process with ${config}: the node does not run on this machine`);
  return pid;
}
