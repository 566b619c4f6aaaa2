import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';

/** The PIDs of all processes on this machine. */
export function allPids(): string[] {
  return readdirSync('/proc').filter((name) => /^\d+$/.test(name));
}

/** Reads a file of a process from /proc. Returns an empty text if the process has exited in the meantime. */
export function fileOfProcess(pid: string, file: string): string {
  try {
    return readFileSync(join('/proc', pid, file), 'utf8');
  } catch {
    return '';
  }
}

/** Sends a signal, and returns whether the process still existed. */
export function sendSignal(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
