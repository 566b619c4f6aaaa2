import { PostgresProgram } from './postgres';
import type { Program } from './program';
import { RedisProgram } from './redis';
import type { Run } from '../../harness/process/run';

/** The newest patch release that conda-forge has of each release line that a class runs, from the oldest line to the newest. */
export const VERSIONS: Readonly<Record<Program['id'], readonly string[]>> = {
  postgres: ['17.10', '18.6'],
  redis: ['7.2.11', '7.4.7', '8.6.2', '8.8.0'],
  valkey: ['9.0.3', '9.1.0'],
};

export const IDS = Object.keys(VERSIONS) as Array<Program['id']>;

export function programOf(id: Program['id'], version: string, run: Run): Program {
  return id === 'postgres' ? new PostgresProgram(version, run) : new RedisProgram(id, version, run);
}

/** The servers that a command line names, or else all. */
export function chosen<T extends string>(ids: readonly T[], args: readonly string[]): readonly T[] {
  const names = args.filter((arg) => !arg.startsWith('--'));
  const unknown = names.find((name) => !ids.includes(name as T));
  if (unknown !== undefined) throw new Error(`there is no server "${unknown}"; choose from ${ids.join(', ')}`);
  return names.length === 0 ? ids : (names as T[]);
}
