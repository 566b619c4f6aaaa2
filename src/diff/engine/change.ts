import type { FieldPath, Json, Severity } from '../../rules/rule';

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
  /** The section of our pages that has the steps instead. The message names it too. */
  readonly page?: string;
  /** How to accept a hazard that nobody has accepted yet. */
  readonly accept?: Accept;
  /** The reason with which somebody has accepted this hazard. */
  readonly accepted?: string;
}

/** The lines that accept one hazard. Either is enough, and at least one is given. */
export interface Accept {
  /** A line for `metadata.annotations` of the object; undefined if the object is no longer rendered. */
  readonly annotation?: string;
  /** A line for `acceptedHazards` in the settings; undefined if it would accept the next change too. */
  readonly setting?: string;
}

/** What a change that is to be reviewed is about. `data` means that the comparison of the data has found a question that it cannot answer. */
export type Topic =
  | 'data'
  | 'version'
  | 'credentials'
  | 'ownership'
  | 'command'
  | 'privileges'
  | 'resources'
  | 'volumes'
  | 'network'
  | 'settings'
  | 'probes'
  | 'scheduling'
  | 'rollout'
  | 'metadata'
  | 'other';

/** A change that reaches a StatefulSet, and is neither a known hazard nor known to be harmless. It is to be reviewed. */
export interface NotJudged {
  readonly namespace: string;
  readonly name: string;
  readonly topic: Topic;
  /** The field or key, in the StatefulSet or in an object that it uses. */
  readonly field: string;
  /** What could go wrong. */
  readonly message: string;
}

/** A changed field with its effect, without the object that it belongs to. */
export interface FieldChange extends Pick<Change, 'ruleId' | 'severity' | 'effect' | 'message' | 'page'> {
  readonly path: FieldPath;
  /** Where the field was in the old object. */
  readonly before: FieldPath;
  readonly from: Json;
  readonly to: Json;
  /**
   * What tells a hazard from others when it is accepted: what changes, and its values unless they may be secret.
   *
   * @default - the field and its values
   */
  readonly identity?: { readonly what: string; readonly values?: readonly unknown[] };
  /** For a new finding of `check`: its rule, and its message with the fix. */
  readonly finding?: { readonly ruleId: string; readonly message: string };
}

/** The classification of a difference. */
export type Classification = Pick<FieldChange, 'ruleId' | 'severity' | 'effect' | 'message' | 'page'>;

export const none = (ruleId: string, message: string, severity: Severity = 'info'): Classification => ({
  ruleId,
  severity,
  effect: 'none',
  message,
});
export const inPlace = (ruleId: string, message: string, severity: Severity = 'info'): Classification => ({
  ruleId,
  severity,
  effect: 'in-place',
  message,
});
export const rollingRestart = (ruleId: string, message: string, severity: Severity = 'info'): Classification => ({
  ruleId,
  severity,
  effect: 'rolling-restart',
  message,
});
export const hazard = (ruleId: string, message: string, severity: Severity = 'error'): Classification => ({
  ruleId,
  severity,
  effect: 'hazard',
  message,
});
export const rejected = (ruleId: string, message: string): Classification => ({
  ruleId,
  severity: 'error',
  effect: 'rejected',
  message,
});

/** A change that concerns an object as a whole, and none of its fields. */
export function ofWholeObject(verdict: Classification): FieldChange {
  return { path: [], before: [], from: undefined, to: undefined, ...verdict };
}

/** Whether a change cannot simply be applied: the API server rejects it, or it is a hazard that nobody has accepted. */
export function needsManualSteps({ effect, accepted }: Pick<Change, 'effect' | 'accepted'>): boolean {
  return effect === 'rejected' || (effect === 'hazard' && accepted === undefined);
}
