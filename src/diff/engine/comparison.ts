import type { Change, FieldChange, NotJudged } from './change';
import type { ChangePlace, Edit } from './edit';
import type { Settings } from '../../check/engine/settings';
import type { Json } from '../../rules/rule';
import type { Procedure } from '../procedures';
import type { Concern } from '../review/concern';

/** What happens to the pods of a StatefulSet that is in both renderings. */
export interface Forecast {
  readonly namespace: string;
  readonly name: string;
  /** Ordinals in the order in which their pods restart: `2, 1, 0`, `4+3, 2+1, 0` if some restart together, or `none`. */
  readonly restarts: string;
  /** The ordinals that a partition or OnDelete no longer holds. Their pods restart if they still run an earlier template. */
  readonly mayRestart?: string;
}

/** A concern about a StatefulSet or a removed custom resource. Its places are in the objects of the renderings. */
export interface Review extends Pick<Change, 'kind' | 'namespace' | 'name'> {
  readonly concern: Concern;
  readonly edit?: Edit;
  /** All fields whose changes it is about. */
  readonly places: readonly ChangePlace[];
  /** The only container of the pods, which a report need not name. */
  readonly onlyContainer?: string;
  /** False if a hazard or another concern already says it. */
  readonly isListed: boolean;
}

/** A change of something that a server class brings itself. It needs no review. */
export interface OwnPart {
  /** The new StatefulSet. */
  readonly set: Json;
  readonly kind: 'script' | 'setting' | 'container' | 'helper pod';
  readonly name: string;
  readonly change: 'added' | 'updated' | 'removed';
  /** The part, and what belongs to it. */
  readonly places: readonly ChangePlace[];
}

/** What a report for people needs to know about a change. It may hold secrets. */
export interface ChangeDetails extends Pick<FieldChange, 'finding'> {
  readonly edit: Edit;
  /** Whether its whole object is removed. */
  readonly isRemoval: boolean;
  /** For a hazard that names no values: the changes without which it would not occur. */
  readonly causes: readonly Edit[];
}

/** The result of comparing two renderings. */
export interface Comparison {
  readonly changes: readonly Change[];
  /** One for each StatefulSet that changes. */
  readonly forecasts: readonly Forecast[];
  readonly placeOf: (change: Change) => ChangePlace | undefined;
  readonly detailsOf: (change: Change) => ChangeDetails;
  /** Whether diff has reviewed the object of a change. Then a change that no concern is about is known to be harmless. */
  readonly isReviewed: (change: Change) => boolean;
  /** The object of the new rendering that an old one becomes. */
  readonly successorOf: (old: Json) => Json | undefined;
  /** The StatefulSet that the object of a change is, or belongs to. */
  readonly setOf: (change: Change) => Pick<Forecast, 'namespace' | 'name'> | undefined;
  /** The number of StatefulSets that are in either rendering. */
  readonly sets: number;
  /** Notes about the comparison itself, for example that a rendering seems incomplete. */
  readonly notices: readonly string[];
  readonly notJudged: readonly NotJudged[];
  readonly reviews: readonly Review[];
  readonly ownParts: readonly OwnPart[];
  /** The manual steps for changes that cannot simply be applied. */
  readonly procedures: readonly Procedure[];
}

/** The texts of the scripts with this file name that this release ships, by their folders in assets/. */
export type ShippedScripts = (name: string) => ReadonlyMap<string, string>;

export interface CompareOptions {
  /** @default - every changed script is to be reviewed */
  readonly shippedScripts?: ShippedScripts;
  readonly minor: number;
  /** Accepted hazards, and what counts as an error of `check`. */
  readonly settings?: Settings;
  /** The file of an object of the new rendering. */
  readonly fileOf?: (object: Json) => string | undefined;
}
