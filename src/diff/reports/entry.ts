import type { ReportRow } from './rows';
import type { Accept, Change } from '../engine/change';

/**
 * How much attention an entry needs, the most first. `change` is for what diff does not judge, such as a new StatefulSet or the Service of
 * another workload. `built-in` is for the scripts and helper pods of a server class.
 */
export const LEVELS = [
  'rejected',
  'hazard',
  'accepted',
  'warning',
  'review',
  'change',
  'built-in',
  'harmless',
] as const;
export type EntryLevel = (typeof LEVELS)[number];

/** The StatefulSet under which an entry is listed, or an object that belongs to none. */
export type EntryOwner = Pick<Change, 'kind' | 'namespace' | 'name'>;

/** Some changed fields, and what a report says about them. It holds no secrets. */
export interface ReportEntry {
  readonly owner: EntryOwner;
  readonly level: EntryLevel;
  readonly rows: readonly ReportRow[];
  /** What happens, or what could go wrong. */
  readonly message: string;
  /** Whether the message is repeated for each entry that has it. Any other risk is told once for a StatefulSet. */
  readonly isSpecific?: boolean;
  /** Only for what a rule has found. */
  readonly ruleId?: string;
  /** Further remarks on the same fields. */
  readonly remarks?: readonly string[];
  /** How to accept a hazard, and the object that gets the annotation. */
  readonly accept?: Accept & { readonly object: EntryOwner };
  /** Entries of one level are listed by this number, the lowest first. */
  readonly order?: number;
  /** For a harmless change: what the line that counts them says about it. */
  readonly gist?: Gist;
}

export interface Gist {
  readonly text: string;
  /** An image or a size is always named, because other entries cannot be judged without it. */
  readonly hasValues: boolean;
}

export function isStopping({ level }: Pick<ReportEntry, 'level'>): boolean {
  return level === 'rejected' || level === 'hazard';
}
