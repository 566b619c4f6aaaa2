import type { FieldPath, Json } from '../../rules/rule';

/** Where a change is written: in an object of the new rendering, or of the old one if the object is removed. */
export interface ChangePlace {
  readonly object: Json;
  readonly path: FieldPath;
}

/** A value that differs between the renderings, with its place. It may hold secrets, so only `reports/rows.ts` turns it into text. */
export interface Edit {
  /** Undefined where there was nothing. */
  readonly from: Json;
  /** Undefined where nothing is left. */
  readonly to: Json;
  /** Where the new value is written; where the old one was, if it is gone. */
  readonly place: ChangePlace;
  /** The name of the variable that has these values, which may say that they are secret. */
  readonly variable?: string;
  /** Set if the values are the contents of a file. */
  readonly file?: FileKind;
}

/** The lines of a `secret` file are never shown. */
export type FileKind = 'script' | 'settings' | 'secret';
