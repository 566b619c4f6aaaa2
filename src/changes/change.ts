import type { FieldPath, Json, Severity } from '../rules/rule';

/**
 * What a change does to what runs: nothing; something, without a restart; pods are replaced; the API server refuses the object; data, the identity of
 * members or their majority is at risk.
 */
export type Effect = 'none' | 'in-place' | 'rolling-restart' | 'rejected' | 'hazard';

/** A field that changes between two renderings, and what that does. */
export interface Change {
  readonly ruleId: string;
  readonly severity: Severity;
  readonly effect: Effect;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The field in the new rendering; in the old one where the object is gone. Empty for the whole object. */
  readonly path: string;
  /** Null where nothing was written and the server has no default. */
  readonly from: Json;
  readonly to: Json;
  readonly message: string;
  /** Commands, in order; empty where none was tried. */
  readonly procedure: readonly string[];
}

/** A change before it is known whose it is. */
export interface Draft extends Pick<Change, 'ruleId' | 'severity' | 'effect' | 'message'> {
  readonly path: FieldPath;
  /** Where the field was in the old object. */
  readonly before: FieldPath;
  readonly from: Json;
  readonly to: Json;
}

/** The classification of a difference. */
export type Verdict = Pick<Draft, 'ruleId' | 'severity' | 'effect' | 'message'>;

export const none = (ruleId: string, message: string): Verdict => ({ ruleId, severity: 'info', effect: 'none', message });
export const inPlace = (ruleId: string, message: string, severity: Severity = 'info'): Verdict => ({ ruleId, severity, effect: 'in-place', message });
export const hazard = (ruleId: string, message: string, severity: Severity = 'error'): Verdict => ({ ruleId, severity, effect: 'hazard', message });
export const rejected = (ruleId: string, message: string): Verdict => ({ ruleId, severity: 'error', effect: 'rejected', message });

/** Whether somebody has to look at it before it is applied. */
export function needsPerson({ effect }: Pick<Change, 'effect'>): boolean {
  return effect === 'rejected' || effect === 'hazard';
}
