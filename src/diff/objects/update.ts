import type { Json } from '../../model/values/json';
import { filledIn } from '../engine/filled-in';
import { withKept } from '../engine/kept';

/** An object before and after an apply, as it is written and as the API server stores it. */
export interface Update {
  /** The old object as it is written. */
  readonly old: Json;
  /** The new object as it is written. */
  readonly next: Json;
  /** The old object with its defaults. */
  readonly oldStored: Json;
  /** The new object with its defaults, and with the fields of a live object that an apply leaves in place. */
  readonly newStored: Json;
  /** Whether either object has a field that this version of the API server drops. */
  readonly hasDroppedFields: boolean;
}

/** @param applied the new manifest with the fields that stay */
export function updateOf(old: Json, next: Json, minor: number, applied: Json = withKept(old, next)): Update {
  let hasDroppedFields = false;
  const [oldStored, newStored] = [old, applied].map((object) =>
    filledIn(object, minor, () => {
      hasDroppedFields = true;
    }),
  );
  return { old, next, oldStored, newStored, hasDroppedFields };
}
