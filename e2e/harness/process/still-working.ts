import { spawn } from 'child_process';

/** Seconds between progress messages. */
const EVERY = 30;

/**
 * Prints progress messages from a separate process, because this one cannot print while `spawnSync` blocks it.
 *
 * @param every seconds between messages
 */
export function stillWorking(what: string, every = EVERY): { stop(): void } {
  const script =
    'n=0; while sleep "$2" && kill -0 "$3" 2>/dev/null; do n=$((n+$2)); echo "  still $1, after $n s" >&2; done';
  const shell = spawn('sh', ['-c', script, 'still', what, `${every}`, `${process.pid}`], {
    stdio: ['ignore', 'ignore', 'inherit'],
    detached: true,
  });
  shell.on('error', () => undefined).unref();
  return {
    stop: () => {
      try {
        if (shell.pid !== undefined) process.kill(-shell.pid, 'SIGKILL');
      } catch {
        // The shell has already exited.
      }
    },
  };
}
