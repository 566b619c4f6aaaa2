import { spawnSync } from 'child_process';
import { readFileSync } from 'fs';
import type { KnownSetting } from '../../../src/facts/settings/setting';

/** One version of a real server, which is asked about its settings. */
export interface Program {
  /** The id of its software. */
  readonly id: 'postgres' | 'redis' | 'valkey';
  readonly version: string;
  /** Every setting that it has. */
  settings(): Promise<KnownSetting[]>;
  /** Whether it has a setting of that name. */
  knows(name: string): boolean;
  /** The server's error message for a setting that is passed as the class passes it, or undefined if it is accepted. */
  complaint(name: string, value: string): string | undefined;
}

/** The timeout in seconds for a program that only reads its settings. */
const LIMIT = 120;

/** Runs a program that ends by itself, with or without success. */
export function ask(command: readonly string[], input = ''): { readonly ok: boolean; readonly output: string } {
  const [program, ...args] = command;
  const env = { PATH: process.env.PATH, LC_ALL: 'C' };
  const options = { encoding: 'utf8', input, env, timeout: LIMIT * 1000, killSignal: 'SIGKILL' } as const;
  const { status, stdout, stderr, error } = spawnSync(program, args, options);
  if (error) throw new Error(`${command.join(' ')}: ${error.message}`);
  return { ok: status === 0, output: stdout + stderr };
}

/** The texts in a binary that match a pattern. Among them are the names of settings that the server accepts, but does not list. */
export function textsIn(binary: string, pattern: RegExp): string[] {
  return [...new Set(readFileSync(binary, 'latin1').split('\0'))].filter((text) => pattern.test(text));
}
