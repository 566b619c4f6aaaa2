import type { Difference } from './differences';

/** A change since the last release that the changelog announces. `compat` fails for any other, and for an entry that matches nothing. */
export interface IntendedDifference {
  /** What users gain. */
  readonly reason: string;
  readonly place: RegExp;
  /** A further condition, for a place that can also change by mistake. */
  readonly holds?: (difference: Difference) => boolean;
}

export const INTENDED_DIFFERENCES: readonly IntendedDifference[] = [];
