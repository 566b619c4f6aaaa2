import type { Change, NotJudged } from './change';
import type { Procedure } from './procedures';
import type { Settings } from '../checker/settings';
import type { FieldPath, Json } from '../rules/rule';

/** Where a change is written: in an object of the new rendering, or of the old one if the object is removed. */
export interface ChangePlace {
  readonly object: Json;
  readonly path: FieldPath;
}

/** What happens to the pods of a StatefulSet that is in both renderings. */
export interface Forecast {
  readonly namespace: string;
  readonly name: string;
  /** Ordinals in the order in which their pods restart: `2, 1, 0`, `4+3, 2+1, 0` if some restart together, or `none`. */
  readonly restarts: string;
  /** The ordinals that a partition or OnDelete no longer holds. Their pods restart if they still run an earlier template. */
  readonly mayRestart?: string;
}

/** The result of comparing two renderings. */
export interface Comparison {
  readonly changes: readonly Change[];
  /** One for each StatefulSet that changes. */
  readonly forecasts: readonly Forecast[];
  readonly placeOf: (change: Change) => ChangePlace | undefined;
  /** The StatefulSet that the object of a change is, or belongs to. */
  readonly setOf: (change: Change) => Pick<Forecast, 'namespace' | 'name'> | undefined;
  /** The number of StatefulSets that are in either rendering. */
  readonly sets: number;
  /** Notes about the comparison itself, for example that a rendering seems incomplete. */
  readonly notices: readonly string[];
  readonly notJudged: readonly NotJudged[];
  /** The manual steps for changes that cannot simply be applied. */
  readonly procedures: readonly Procedure[];
}

export interface CompareOptions {
  readonly minor: number;
  /** Accepted hazards, and what counts as an error of `check`. */
  readonly settings?: Settings;
  /** The file of an object of the new rendering. */
  readonly fileOf?: (object: Json) => string | undefined;
}
