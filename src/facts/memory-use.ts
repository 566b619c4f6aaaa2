import type { Sourced } from './fact';

export const MEBIBYTE = 2 ** 20;

/** The share of a memory limit that counts as full. A process needs more than its heap, so -Xmx1000m does not fit 1Gi. */
export const FULL_SHARE = 0.95;

/** The memory that a SQL server has used under load, in MiB. Large sorts and joins need more. */
export interface MemoryUse extends Sourced {
  /** The setting that sizes the cache of data pages. */
  readonly cacheSetting: string;
  readonly defaultCache: number;
  /** What the server uses besides a full cache, without clients. It includes room for the kernel's own memory. */
  readonly besidesCache: number;
  /** The default of `max_connections`. */
  readonly defaultConnections: number;
  /** What a connection uses after it has read from a few hundred tables. */
  readonly perConnection: number;
  /** Set if a lower `max_connections` has kept the server within a limit that is too low for the default. */
  readonly fewerConnectionsHelp?: true;
}

/** The MiB that the server needs besides its cache when this many connections are in use. */
export function usedBesidesCache(use: MemoryUse, connections: number): number {
  return use.besidesCache + connections * use.perConnection;
}

/** Whether a size takes up a limit by itself, which the rule memory-fits-limit reports. The limit is in bytes. */
export function fillsLimit(size: string, limit: number, unit?: string): boolean {
  return memoryBytes(size, unit) >= limit * FULL_SHARE;
}

/** Reads `4g`, `512MB` and `2GiB` as powers of 1024; NaN for anything else. */
export function memoryBytes(size: string, unit = '1b'): number {
  const [, number, prefix, suffix] = /^(\d+(?:\.\d+)?) ?([kmgt]?)(i?b?)$/.exec(size.trim().toLowerCase()) ?? [];
  if (number === undefined) return NaN;
  if (prefix === '') return Number(number) * (suffix === '' ? memoryBytes(unit) : 1);
  return Number(number) * 1024 ** ('kmgt'.indexOf(prefix) + 1);
}
