import type { Entry } from '../ledger/ledger';

/** The columns that show an entry of the ledger. */
export const LAST_RUN_HEAD: readonly string[] = ['Last run', 'Time'];

export function lastRunCells(entry: Entry | undefined): string[] {
  if (entry === undefined) return ['not recorded', ''];
  return [`${entry.passed ? 'passed' : '**failed**'} with ${entry.release}`, durationOf(entry.seconds)];
}

export function durationOf(seconds: number): string {
  if (seconds < 100) return `${Math.round(seconds)} s`;
  return seconds < 6000 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}
