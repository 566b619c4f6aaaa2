// Starts other programs so that they end with this process, together with the programs that they have started.
import { ChildProcess, ChildProcessByStdio, spawn } from 'child_process';
import type { Readable, Writable } from 'stream';

/** Outside Windows, each program gets a process group, so that its helpers can be ended with it. */
const HAS_GROUPS = process.platform !== 'win32';
export const ENDING_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

const running = new Set<ChildProcess>();

/** @param input the program's whole standard input, or null if the caller goes on writing to it */
export function startProgram(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  input: string | null = '',
): ChildProcessByStdio<Writable, Readable, Readable> {
  const child = spawn(file, args, { env, detached: HAS_GROUPS });
  // A program may end without reading its input. Its exit code then says whether that is a failure.
  child.stdin.on('error', () => undefined);
  if (input !== null) child.stdin.end(input);
  running.add(child);
  return child;
}

export function stopProgram(child: ChildProcess): void {
  running.delete(child);
  const hasEnded = child.exitCode !== null || child.signalCode !== null;
  // A program that has ended by itself may have started an agent for its credentials, which is meant to stay.
  if (child.pid !== undefined && !hasEnded) {
    try {
      process.kill(HAS_GROUPS ? -child.pid : child.pid, 'SIGKILL');
    } catch {
      // It has ended in the meantime.
    }
  }
  // Do not wait for a helper that has left the group and still holds the pipes.
  child.stdout?.destroy();
  child.stderr?.destroy();
}

/**
 * Ends every program if this process ends during `work`. In its own group, a program does not get the terminal's Ctrl-C.
 *
 * @param cleanUp runs after the programs have been ended, however `work` ends
 */
export async function withChildCleanup<T>(work: () => Promise<T>, cleanUp?: () => void): Promise<T> {
  const end = () => {
    running.forEach(stopProgram);
    cleanUp?.();
  };
  const passOn = (signal: NodeJS.Signals) => {
    end();
    // The listener is gone by now, so the signal has its usual effect.
    process.kill(process.pid, signal);
  };
  process.once('exit', end);
  for (const signal of ENDING_SIGNALS) process.once(signal, passOn);
  try {
    return await work();
  } finally {
    end();
    process.off('exit', end);
    for (const signal of ENDING_SIGNALS) process.off(signal, passOn);
  }
}
