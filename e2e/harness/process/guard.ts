import { spawn } from 'child_process';

/** A watchdog process that cleans up after this process exits, unless it is released first. */
export interface Guard {
  /** Cancels the cleanup. */
  release(): void;
}

/**
 * Runs a shell command when this process exits for any reason, including SIGKILL.
 *
 * The shell reads from a pipe that only this process holds, so end of file means that this process has exited.
 */
function guard(onDeath: string, argument: string): Guard {
  const shell = spawn('sh', ['-c', `read -r released || { ${onDeath}; }`, 'guard', argument], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  shell.on('error', () => undefined);
  shell.stdin.on('error', () => undefined);
  return { release: () => void shell.stdin.end('released\n') };
}

/** Shell code that repeats `remove` until `pattern` matches no file twice in a row, for about two minutes at most. */
function untilGone(pattern: string, remove: string): string {
  return `n=0; while [ $n -lt 240 ] && { ls -d ${pattern} || { sleep 0.5; ls -d ${pattern}; }; }; do ${remove}; sleep 0.5; n=$((n+1)); done >/dev/null 2>&1`;
}

/** Kills a process group when this process is gone. */
export function guardGroup(group: number): Guard {
  return guard('kill -s KILL -- "-$1"', `${group}`);
}

/** Removes a folder after this process exits. It retries, because dying child processes may still write there. */
export function guardFolder(folder: string): Guard {
  return guard(untilGone('"$1"', 'rm -rf -- "$1"'), folder);
}

/** Removes the cgroups with this name and their children after this process exits, as soon as they are empty. */
export function guardCgroups(name: string): Guard {
  return guard(untilGone('/sys/fs/cgroup/*/"$1"', 'find /sys/fs/cgroup/*/"$1" -depth -type d -exec rmdir {} +'), name);
}
